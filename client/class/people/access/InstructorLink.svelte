<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { m } from '#messages';
  import { formatCode } from '#client/platform/net/credentials.ts';
  import { adoptLink, recallOwnClass } from '#client/accounts/instructor-credentials.ts';
  import { forgetOpenedLink, takeOpenedLink, type OpenedLink } from '#client/accounts/link-secrets.ts';
  import { withRetry, type Failure } from '#client/platform/net/retry-when-busy.ts';
  import Page from '#client/ui/parts/Page.svelte';
  import RoomNote from '#client/ui/parts/RoomNote.svelte';
  import { refusalWords } from '#client/ui/words/refusals.ts';

  /** Holds an instructor's page back until a person confirms its link, because mail scanners open links too. */
  interface Props {
    code: string;
    /** Called once this browser has adopted the link as its credential for the class. */
    onadopted: () => void;
    children: Snippet;
  }
  let { code, onadopted, children }: Props = $props();

  let link = $state.raw<(OpenedLink & { readonly refusal?: Failure }) | null>(null);
  let isBusy = $state(false);

  function close(): void {
    forgetOpenedLink('desk', code);
    link = null;
  }

  function look(): void {
    link = takeOpenedLink('desk', code);
    const secret = link?.secret ?? null;
    if (secret !== null && recallOwnClass(code)?.token.startsWith(secret) === true) close();
  }

  async function adopt(secret: string): Promise<void> {
    if (isBusy) return;
    isBusy = true;
    const reply = await withRetry(() => adoptLink(code, secret));
    isBusy = false;
    if (link?.secret !== secret) return;
    if (reply.ok) {
      onadopted();
      close();
    } else link = { secret, refusal: reply };
  }

  untrack(look);
</script>

<svelte:window onhashchange={look} />

{#if link === null}
  {@render children()}
{:else}
  {const { secret, refusal } = $derived(link)}
  {const title = $derived(m.dashboard_title({ code: formatCode(code) }))}
  <Page {title}>
    {#if secret === null || refusal?.code === 'bad-token'}
      <RoomNote
        heading={m.link_failed()}
        words={secret === null ? m.dashboard_link_damaged() : m.dashboard_link_refused()}
      >
        <button class="button primary" onclick={close}>{m.link_without()}</button>
      </RoomNote>
    {:else}
      <RoomNote
        heading={title}
        words={refusal === undefined ? m.dashboard_link_confirm_words() : refusalWords(refusal)}
      >
        <button class="button primary" aria-disabled={isBusy} onclick={() => void adopt(secret)}>
          {m.dashboard_link_confirm()}
        </button>
        <button class="button" onclick={close}>{m.link_without()}</button>
      </RoomNote>
    {/if}
  </Page>
{/if}
