<script lang="ts" module>
  /** A debrief or a replay takes this tab's place, and the instructor then returns to the list of games. */
  let areGamesOpen = $state(false);
</script>

<script lang="ts">
  import { tick } from 'svelte';
  import type { MeetingKey, MeetingSummary } from '../../../../shared/class/model/meetings.ts';
  import { minutesOf } from '../../../../shared/class/model/plan.ts';
  import { protocolIn } from '../../../../shared/engine/game/protocol-id.ts';
  import type { DeskView } from '../../../../shared/wire/class-view.ts';
  import type { DebriefPlace } from '../../../../shared/wire/debrief.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { newId } from '../../../platform/net/new-id.ts';
  import Fold from '../../../ui/parts/Fold.svelte';
  import MoveButtons from '../../../ui/parts/MoveButtons.svelte';
  import { dayWords } from '../../../ui/words/dates.ts';
  import type { ClassModel } from '../../model/class-model.svelte.ts';
  import { classProtocols } from '../../model/class-protocols.ts';
  import { storedEdits } from '../../model/unsaved-plan.ts';
  import { meetingTitle, nearestPlan } from '../../meetings/meeting-list.ts';
  import CountsBox from '../../rooms/CountsBox.svelte';
  import NextMeeting from '../../meetings/NextMeeting.svelte';
  import AddUnit from '../../material/AddUnit.svelte';
  import NextTerm from '../../material/NextTerm.svelte';
  import SessionsBoard from '../games/SessionsBoard.svelte';
  import MeetingPage from './MeetingPage.svelte';
  import { hasHeld } from '../../meetings/sections.ts';

  /** The class's meetings in order, or the one that is open. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    opened: MeetingKey | null;
    onopen: (key: MeetingKey | null) => Promise<unknown>;
    /** Starts a debrief of a game with the whole class. */
    onlead: (session: string, from?: DebriefPlace) => void;
    /** Called once the next meeting has started. */
    onstarted: () => void;
  }
  let { model, view, opened, onopen, onlead, onstarted }: Props = $props();

  const uid = $props.id();
  const protocols = classProtocols();

  const mayEdit = $derived(model.may('co-instructor'));
  const numbered = $derived(view.meetings.filter(({ number }) => number !== null));
  /** A move shows at once, so that the focus can follow it. */
  let upcoming: readonly MeetingSummary[] = $derived(view.meetings.slice(numbered.length));

  function detailsOf({ key, number, topic, protocol, began }: MeetingSummary): string {
    const count = view.played.filter(({ meeting, gone }) => meeting === number && !gone).length;
    const { sittings = [], sections = [] } = view;
    const due = sections.filter((section) => !hasHeld(sittings, { meeting: number ?? 0, section }));
    const held = sittings.flatMap((one) =>
      one.held && one.meeting === number && one.section !== null && one.began !== null
        ? m.assign_about({ what: one.section, title: dayWords(one.began) })
        : [],
    );
    const subject = protocolIn(protocols, { protocol }).cast.title();
    return [
      // A topic that names the protocol may be more exact, as "Multi-Paxos" is.
      topic?.includes(subject) !== true && subject,
      ...new Set(held),
      held.length === 0 && began !== null && dayWords(began),
      count > 0 && m.meetings_games({ count }),
      due.length > 0 && due.length < sections.length && m.meetings_due({ sections: due.join(m.list_comma()) }),
      storedEdits(view.code, key).value !== null && m.meetings_unsaved(),
    ]
      .filter(Boolean)
      .join(' · ');
  }

  function add(): void {
    const { outline } = protocolIn(protocols, view.meetings.at(-1) ?? {});
    const steps = nearestPlan(outline, minutesOf(view.agenda.steps), view.meetings);
    void model.teach({ type: 'add-meeting', id: newId(), topic: null, protocol: outline.id, steps });
  }

  async function move(one: MeetingSummary, moved: readonly MeetingSummary[]): Promise<void> {
    upcoming = moved;
    const before = moved[moved.indexOf(one) + 1]?.key.toString() ?? null;
    const refusal = await model.teach({ type: 'move-meeting', meeting: String(one.key), before });
    if (refusal !== null) upcoming = view.meetings.slice(numbered.length);
  }

  async function showList(): Promise<void> {
    const row = `${uid}-${opened ?? ''}`;
    await onopen(null);
    await tick();
    document.getElementById(row)?.focus();
  }
</script>

{#snippet entry(one: MeetingSummary)}
  <button class="button plain entry breaks" id="{uid}-{one.key}" onclick={() => void onopen(one.key)}>
    <span class="line-2">
      <span class="heading-3">{meetingTitle(view, one)}</span>
      {#if one.number === view.meeting}<span class="chip">{m.meetings_current()}</span>{/if}
    </span>
    <small class="muted">{detailsOf(one)}</small>
  </button>
{/snippet}

{#if opened !== null}
  {#key opened}<MeetingPage {model} {view} key={opened} {onlead} onback={() => void showList()} />{/key}
{:else}
  <div class="lists">
    <section class="stack-2" aria-labelledby="{uid}/held">
      <h2 class="heading-5" id="{uid}/held">{m.meetings_so_far()}</h2>
      <ol class="stack-2">
        {#each numbered as one (one.key)}<li class="card line-0">{@render entry(one)}</li>{/each}
      </ol>
      {#if !view.otherSection}
        {#if view.counting}<CountsBox {model} counting={view.counting} />{/if}
        <NextMeeting {model} {view} {onstarted} />
      {/if}
    </section>
    <section class="stack-2" aria-labelledby="{uid}/upcoming">
      <h2 class="heading-5" id="{uid}/upcoming">{m.meetings_upcoming()}</h2>
      <ol class="stack-2 no-gap" aria-live="polite">
        {#each upcoming as one, at (one.key)}
          <li class="card line-0">
            {@render entry(one)}
            {#if mayEdit && upcoming.length > 1}<MoveButtons
                name={meetingTitle(view, one)}
                {at}
                items={upcoming}
                onmove={(moved: readonly MeetingSummary[]) => void move(one, moved)}
              />{/if}
          </li>
        {/each}
      </ol>
      <p class="small muted">{m.meetings_upcoming_words()}</p>
      {#if mayEdit}<p class="wrap-2">
          <button class="button" onclick={({ detail }) => detail > 1 || add()}>{m.meetings_add()}</button>
        </p>{/if}
      {#if mayEdit}<AddUnit {model} meetings={view.meetings} />{/if}
    </section>
  </div>
  <Fold
    level={2}
    heading={m.keep_heading()}
    beside={String(view.played.filter(({ gone }) => !gone).length)}
    bind:open={areGamesOpen}
  >
    <SessionsBoard {model} {view} {onlead} />
  </Fold>
  {#if mayEdit && view.rehearsal === undefined}<NextTerm {model} {view} />{/if}
{/if}

<style>
  .lists {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(22rem, 100%), 1fr));
    align-items: start;
    gap: var(--s-5);
  }
  .entry {
    display: grid;
    flex: 1 1 9rem;
    place-content: center start;
    gap: 0;
    padding: var(--s-2) var(--s-4);
    text-align: start;
  }
  small {
    font-weight: 400;
  }
  li {
    padding: 0;
  }
</style>
