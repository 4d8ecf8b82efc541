<script lang="ts" module>
  import { untrack } from 'svelte';
  import { grouped } from '../../../shared/class/collections.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import WallCode from '../projector/WallCode.svelte';
  import { withBase } from '../../platform/browser/base.ts';
  import { byName } from '../model/by-name.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { formatCode } from '../../platform/net/credentials.ts';
  import { chosenHost, hostsFor, isOwnMachine, joinLink } from '../../platform/net/invite-address.ts';
  import AddressChoice from '../../ui/parts/AddressChoice.svelte';
  import Icon from '../../ui/parts/Icon.svelte';
  import QrCode from '../../ui/parts/QrCode.svelte';
  import { conceptWords } from '../../ui/words/by-id.ts';
  import { allStudents, attendanceOf, rollOf } from '../../ui/words/identities.ts';
  import type { DashboardProps, ProjectorProps, StepInfo } from './step-views.ts';
  import { watchRecords } from '../model/records.svelte.ts';
  import { sentenceGap } from '../../ui/words/text.ts';
  import { traitsOf } from '../../../shared/class/steps/traits.ts';

  export const info: StepInfo<'arrive'> = {
    about: m.plan_about_arrive,
    summary: () => '',
    material: () => [],
    blank: () => ({ kind: 'arrive', minutes: 3 }),
    notes: () => ({ goal: m.notes_arrive_goal, say: m.notes_arrive_say, tip: m.notes_arrive_tip }),
    start: m.plan_arrive,
    showsCode: true,
  };

  export { projector };
</script>

<script lang="ts">
  let { model, view, access }: DashboardProps<'arrive'> = $props();

  const uid = $props.id();

  const hosts = $derived(hostsFor(location, view.lan));
  let host = $derived(chosenHost(hosts));
  const link = $derived(joinLink(host, view.code));
  const { steps, at, finished, games } = $derived(view.agenda);
  const missions = $derived(steps.findIndex((step) => traitsOf(step).games === 'nights'));

  const section = $derived(view.sittings?.at(-1)?.section ?? null);
  const records = untrack(() => watchRecords(model, () => section !== null));
  /** The records begin with the roster, in its order. */
  const isExpected = (line: number): boolean => section === null || records.all?.[line]?.section === section;

  /** Students who have joined, and roster entries still missing. Names keep their position, so gaps stand out. */
  const people = $derived.by(() => {
    const isHere = (some: DeskView['absent']): boolean => some.some((one) => 'is' in one && one.is === 'here');
    const listed = rollOf(view)
      .filter(({ students }, line) => isExpected(line) || isHere(students))
      .map(({ label, students }) => ({
        name: label,
        here: isHere(students),
        stranger: false,
      }));
    // Without a roster, the students of earlier meetings are the ones expected.
    const rest = view.roster.length > 0 ? view.students.filter((one) => !one.listed) : allStudents(view);
    const others = [...grouped(rest, ({ record }) => [record]).values()].map((students) => ({
      name: students[0]?.name ?? m.room_nameless(),
      here: isHere(students),
      stranger: view.roster.length > 0,
    }));
    return [...listed, ...others].sort(byName);
  });
</script>

<section class="join line-0" aria-labelledby="{uid}-heading">
  <div class="qr"><QrCode text={link} label={m.desk_qr({ address: link })} /></div>
  <div class="words stack-1">
    <h2 class="label" id="{uid}-heading">{m.desk_join()}</h2>
    <!-- Screen readers read the code letter by letter, not as a word. -->
    <p class="code">
      <span class="hidden">{[...view.code].join(' ')}</span><span aria-hidden="true">{formatCode(view.code)}</span>
    </p>
    <p class="address">{host}/class/{view.code}</p>
    {#if isOwnMachine(host)}<p class="alone">{m.desk_only_here()}</p>{/if}
    <AddressChoice {hosts} bind:host />
    <a class="button" href={withBase(`/desk/${view.code}/wall`)} target="_blank">{m.plan_wall_open()}</a>
  </div>
</section>
{#if view.name === undefined && view.meeting === 1 && view.rehearsal === undefined && model.may('co-instructor')}
  <p class="muted">{m.now_unnamed()}</p>
{/if}
{#if view.meeting > 1}
  <p class="readable">
    <b>{m.term_meeting({ meeting: view.meeting })}</b> · {m.term_welcome()}{sentenceGap()}{#if view.revisit.length > 0}
      {m.term_revisit({ concepts: view.revisit.map(conceptWords).join(m.list_comma()) })}
    {/if}
  </p>
{/if}
{@render access()}
<section class="stack-3" aria-labelledby="who-is-here">
  <h2 class="heading-5" id="who-is-here">{m.now_here(attendanceOf(view))}</h2>
  {#if people.length === 0}
    <p class="quiet large">{m.now_nobody()}</p>
  {:else}
    <ul>
      {#each people as { name, here: is, stranger }, i (i)}
        <li class:is>
          <Icon name={is ? 'check' : 'wait'} /><span>
            <bdi>{name}</bdi>{#if stranger}<small class="fault-text">{m.desk_unlisted()}</small>{/if}
          </span>{#if !is}<span class="hidden">
              {m.now_not_yet()}
            </span>{/if}
        </li>
      {/each}
    </ul>
  {/if}
</section>
<p class="wrap-2">
  {#if model.may('co-instructor')}<a class="button" href={withBase(`/desk/${view.code}?tab=students`)}>
      {m.now_roster()}
    </a>{/if}
  {#if missions > at + 1 && games === 'none' && !finished.includes(steps[missions]?.id ?? '')}
    <button class="button" onclick={() => void model.teach({ type: 'go', from: at, to: missions, preview: true })}>
      {m.plan_skip()}
    </button>
  {/if}
</p>

{#snippet projector({ view }: ProjectorProps<'arrive'>)}<WallCode {view} />{/snippet}

<style>
  .join {
    gap: var(--s-4);
    min-width: 0;
    padding: var(--s-4);
    border-radius: var(--r-paper);
    background: var(--valley);
    color: var(--on-valley);
    box-shadow: var(--lift-1);
  }
  .qr {
    width: 9.5rem;
    flex: none;
  }
  .words {
    container-type: inline-size;
    justify-items: start;
    flex: 1 1 13rem;
  }
  .label {
    font: var(--slanted) 400 var(--text-3) / 1.2 var(--font-display);
    color: var(--on-valley-2);
  }
  .code {
    font: 700 2rem / 1.1 var(--font-display);
    /* However wide its letters are, a code stays on one line. */
    font-size: min(3.75rem, 14cqi);
    font-variant-numeric: lining-nums;
    letter-spacing: 0.04em;
    color: var(--lantern);
    white-space: nowrap;
  }
  .address {
    max-width: 100%;
    font-size: var(--text-3);
    overflow-wrap: anywhere;
  }
  .alone {
    padding-left: var(--s-2);
    border-left: 4px solid var(--lantern);
    font-weight: 600;
  }
  .join .button {
    margin-top: var(--s-2);
  }
  .join :focus-visible {
    outline-color: var(--lantern);
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 10.5rem), 1fr));
    gap: 0.35rem;
  }
  li {
    display: flex;
    align-items: center;
    gap: var(--s-2);
    min-width: 0;
    min-height: 2.6rem;
    padding: 0 var(--s-3);
    border-radius: var(--r-paper);
    color: var(--ink-3);
    overflow-wrap: anywhere;
  }
  li :global(.icon) {
    flex: none;
    width: 1.1rem;
    height: 1.1rem;
  }
  small {
    display: block;
  }
  .is {
    background: var(--raised);
    box-shadow: var(--lift-1);
    color: var(--ink);
    font-weight: 600;
  }
  .is :global(.icon) {
    color: var(--army-3);
  }
  @media (forced-colors: active) {
    .is {
      border: 1px solid;
    }
  }
</style>
