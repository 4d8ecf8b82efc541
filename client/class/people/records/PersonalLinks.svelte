<script lang="ts">
  import { tick } from 'svelte';
  import { FILE_TYPES, saveFile } from '#client/platform/browser/save-file.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { m } from '#messages';
  import { inviteAddress, isLoopback, personalLink } from '#client/platform/net/invite-address.svelte.ts';
  import { withRetry, type Failure } from '#client/platform/net/retry-when-busy.ts';
  import AddressChoice from '#client/ui/parts/AddressChoice.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { csvText } from '../../base/csv-text.ts';
  import LinkCards, { type LinkCard } from './LinkCards.svelte';
  import { byName } from '../../base/by-name.ts';
  import JoiningLink from '../joining/JoiningLink.svelte';
  import SectionFilter from '../sections/SectionFilter.svelte';
  import { sectionFileSuffix, inSection } from '../sections/sections.ts';
  import Fault from '#client/ui/parts/Fault.svelte';

  let { model, view }: DashboardProps = $props();

  const home = $derived(inviteAddress(view.lan));
  let section = $state<string | null>(null);
  let refusal = $state.raw<Failure | null>(null);
  let printed = $state.raw<readonly LinkCard[] | null>(null);

  /** Fetched for each press, so that a replaced link is never given out. */
  async function withCards(use: (cards: readonly LinkCard[]) => unknown): Promise<void> {
    refusal = null;
    const listed = await withRetry(() => model.request('records', {}));
    if (!listed.ok) {
      refusal = listed;
      return;
    }
    const linked = await withRetry(() => model.request('links', {}));
    if (!linked.ok) {
      refusal = linked;
      return;
    }
    const secrets = new Map(linked.links.map(({ record, link }) => [record, link]));
    const cards = inSection(listed.records, section).flatMap((student) => {
      const secret = secrets.get(student.record);
      return secret === undefined || student.key === undefined
        ? []
        : [{ student, link: personalLink(home, view.code, secret) }];
    });
    await use(cards);
  }

  function download(cards: readonly LinkCard[]): void {
    const rows = cards.map(({ student: { name, email, id }, link }) => ({
      name: name ?? '',
      email: email ?? '',
      id: id ?? '',
      link,
    }));
    saveFile(
      `personal-links-${view.code}${sectionFileSuffix(section)}.csv`,
      csvText(['name', 'email', 'id', 'link'], rows),
      FILE_TYPES.csv,
    );
  }

  async function printCards(cards: readonly LinkCard[]): Promise<void> {
    printed = cards.toSorted((a, b) => byName(a.student, b.student));
    await tick();
    print();
  }
</script>

<!-- Phones fire `afterprint` before they have read the page, so the cards stay until the user is back. -->
<svelte:window onpointerdown={() => (printed = null)} onkeydown={() => (printed = null)} />

<div class="stack-3 readable">
  {#if view.roster.length === 0}
    <p>{m.links_no_roster()}</p>
  {:else}
    <p>{m.links_words()}</p>
    <p class="muted breaks">{personalLink(home, view.code, '…')}</p>
    {#if isLoopback(home)}<p class="fault-text">{m.dashboard_only_here()}</p>{/if}
    <AddressChoice lan={view.lan} class="valley-box" />
    <div class="wrap-2">
      <SectionFilter {view} bind:section />
      <button class="button" onclick={() => void withCards(download)}><Icon name="save" />{m.links_export()}</button>
      <button class="button" onclick={() => void withCards(printCards)}><Icon name="slip" />{m.links_print()}</button>
    </div>
    <Fault of={refusal} />
  {/if}
  <JoiningLink {view} />
</div>
{#if printed !== null}<LinkCards code={view.code} cards={printed} />{/if}
