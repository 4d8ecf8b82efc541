<script lang="ts">
  import { untrack } from 'svelte';
  import { readRecord } from '../../shared/paxos/play/record.ts';
  import { sessionIndexOf, type SessionIndex } from '../../shared/paxos/replay/session-index.ts';
  import type { RoomView } from '../../shared/wire/room-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import AttemptOver from '../class/AttemptOver.svelte';
  import Ending from '../paxos/film/Ending.svelte';
  import LessonDebrief from './LessonDebrief.svelte';
  import { lessonPlayed } from '../lessons/lesson-at.ts';
  import { isAlone } from '../net/alone-room-code.ts';
  import Fold from '../parts/Fold.svelte';
  import PrintButton from '../parts/PrintButton.svelte';
  import type { RoomModel } from '../play/room-model.svelte.ts';
  import HostDesk from '../room/HostDesk.svelte';
  import LinkedVerdict from '../room/LinkedVerdict.svelte';
  import NextMission from '../room/NextMission.svelte';
  import OwnVerdict from '../room/OwnVerdict.svelte';
  import RecordButtons from '../room/RecordButtons.svelte';
  import ReplayButton from '../room/ReplayButton.svelte';
  import SeatBoard from '../room/SeatBoard.svelte';
  import SeatedHere from '../room/SeatedHere.svelte';
  import SettingsForm from '../room/SettingsForm.svelte';
  import WaitingFor from '../room/WaitingFor.svelte';
  import WatcherList from '../room/WatcherList.svelte';
  import { battleHeadline, redHeadline } from '../words/outcome.ts';
  import { QUADRANTS } from '../words/quadrants.ts';

  /** Shows the game as a film, the reason for its outcome, and the next action. The rest is in collapsible sections. */
  let { model, view, more = true }: { model: RoomModel; view: RoomView; more?: boolean } = $props();

  const verdict = $derived(model.verdict?.verdict ?? null);
  const lesson = $derived(lessonPlayed(view));
  const seat = $derived(model.play?.seat ?? null);
  /** With announcements only, the referee's findings would use terms that the player hasn't met. */
  const plain = $derived(view.game?.header.letters === 'announcements');
  /** The room runs in this browser, so no one else can take a seat. */
  const solo = $derived(isAlone(view.code));

  /** The record's index. Null if this player may not have the record. Undefined while it loads. */
  let fetched = $state.raw<SessionIndex | null>();
  const index = $derived(view.record ? fetched : null);
  const chosenAt = $derived(index?.events.find(({ seq }) => seq === verdict?.chosen[0]?.seq)?.at ?? null);

  // The record may be released some time after the game ends.
  const released = $derived(view.record);
  $effect(() => {
    if (released) void untrack(fetch);
  });

  async function fetch(): Promise<void> {
    const reply = await model.record();
    const read = reply.ok ? readRecord(reply.text) : null;
    fetched = read?.ok === true ? sessionIndexOf(read.record) : null;
  }
</script>

{#snippet next()}
  {#if view.attempt !== null && view.class !== null && !view.you.host}
    <AttemptOver {model} code={view.class} assignment={view.attempt} />
  {:else if view.mission?.finished === true}<NextMission {model} {view} mission={view.mission} />
  {:else if view.you.host}<HostDesk {model} {view} />
  {:else if view.class !== null}<SeatedHere {view} {more} />
  {:else}<WaitingFor {model} {view} />{/if}
{/snippet}

<div class="page-body stack-4">
  {#if verdict === null}
    <h1 class="heading-6">{m.verdict_heading()}</h1>
    <p class="eyebrow" role="status">{m.judging_short()}</p>
    {#if !view.you.host}{@render next()}{/if}
  {:else}
    {@const headline = view.you.role === 'red' ? redHeadline(verdict, chosenAt) : battleHeadline(verdict.battle)}
    {#if lesson !== null && view.game !== null}
      <LessonDebrief {model} {view} {lesson} {verdict} session={view.game.session} {index} {chosenAt} {headline}>
        {@render next()}
      </LessonDebrief>
    {:else}
      <Ending {headline} {verdict} {index} {seat} {plain}>
        {#snippet lead()}
          <div class="stack-3 screen-only">
            <ReplayButton {model} {view} />
            {@render next()}
          </div>
        {/snippet}
      </Ending>
    {/if}
    <div class="stack-2">
      {#if !plain}
        {#if seat !== null}<OwnVerdict {verdict} {seat} stopped={view.you.stopped} />{/if}
        <Fold heading={m.verdict_all()} beside={QUADRANTS[verdict.quadrant]()} kept>
          {#key view.record}<LinkedVerdict {model} {view} {verdict} />{/key}
        </Fold>
      {/if}
      <div class="stack-2 screen-only">
        <Fold heading={m.verdict_record()} open={lesson === null && !solo}>
          <div class="stack-3">
            <RecordButtons {model} {view} />
            <p><PrintButton /></p>
          </div>
        </Fold>
        {#if lesson === null || !solo}
          <Fold heading={more ? m.verdict_next() : m.lobby_seats()} open={lesson === null && !solo}>
            <div class="stack-3">
              {#if lesson !== null && view.you.host}{@render next()}{/if}
              {#if view.attempt === null}<SeatBoard {model} {view} />{/if}
              <WatcherList {model} {view} />
              {#if view.you.host}<SettingsForm {model} />{/if}
            </div>
          </Fold>
        {/if}
      </div>
    </div>
  {/if}
</div>

<style>
  .page-body {
    max-width: 76rem;
  }
  @media print {
    /* Collapsed sections are printed too. */
    .page-body :global(details::details-content) {
      content-visibility: visible;
      block-size: auto;
    }
  }
</style>
