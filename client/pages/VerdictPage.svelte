<script lang="ts">
  import { untrack } from 'svelte';
  import { readRecord } from '../../shared/game/record.ts';
  import { filmOf } from '../../shared/replay/film.ts';
  import { sessionIndexOf, type SessionIndex } from '../../shared/replay/session-index.ts';
  import type { RoomView } from '../../shared/wire/room-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import AttemptOver from '../class/AttemptOver.svelte';
  import Ending from '../film/Ending.svelte';
  import Film from '../film/Film.svelte';
  import LessonDebrief from '../lessons/LessonDebrief.svelte';
  import { lessonPlayed } from '../lessons/lesson-at.ts';
  import Fold from '../parts/Fold.svelte';
  import Icon from '../parts/Icon.svelte';
  import PrintButton from '../parts/PrintButton.svelte';
  import type { RoomModel } from '../play/room-model.svelte.ts';
  import HostDesk from '../room/HostDesk.svelte';
  import LinkedVerdict from '../room/LinkedVerdict.svelte';
  import OwnVerdict from '../room/OwnVerdict.svelte';
  import RecordButtons from '../room/RecordButtons.svelte';
  import SeatBoard from '../room/SeatBoard.svelte';
  import SeatedHere from '../room/SeatedHere.svelte';
  import SettingsForm from '../room/SettingsForm.svelte';
  import WaitingFor from '../room/WaitingFor.svelte';
  import WatcherList from '../room/WatcherList.svelte';
  import { QUADRANTS } from '../words/quadrants.ts';

  /** Shows the game as a film, the reason for its outcome, and the next action. The rest is in collapsible sections. */
  let { model, view, more = true }: { model: RoomModel; view: RoomView; more?: boolean } = $props();

  const verdict = $derived(model.verdict?.verdict ?? null);
  const lesson = $derived(lessonPlayed(view));
  const seat = $derived(model.play?.seat ?? null);

  /** The record's index. Null if this player may not have the record. Undefined while it loads. */
  let fetched = $state.raw<SessionIndex | null>();
  const index = $derived(view.record ? fetched : null);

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
    <AttemptOver code={view.class} assignment={view.attempt} />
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
    <div class="told">
      <div class="film">
        {#if index !== undefined}
          {#key index}<Film film={filmOf(index)} battle={verdict.battle} armies={view.armies} {seat} />{/key}
        {/if}
      </div>
      <div class="words stack-4">
        <Ending {verdict} index={index ?? null} {seat} />
        {#if lesson !== null && view.game !== null}
          <LessonDebrief {model} {view} {lesson} {verdict} session={view.game.session} index={index ?? null} />
        {:else if model.ownSession !== null}
          <p>
            <a class="button" href="/replay/{encodeURIComponent(model.ownSession)}">
              <Icon name="back" />{m.library_replay_mine()}
            </a>
          </p>
        {/if}
        {#if lesson === null || !view.you.host}<div class="screen-only">{@render next()}</div>{/if}
      </div>
    </div>
    <div class="stack-2">
      {#if seat !== null}<OwnVerdict {verdict} {seat} />{/if}
      <Fold heading={m.verdict_all()} beside={QUADRANTS[verdict.quadrant]()} kept>
        {#key view.record}<LinkedVerdict {model} {view} {verdict} />{/key}
      </Fold>
      <div class="stack-2 screen-only">
        <Fold heading={m.verdict_record()} open={lesson === null}>
          <div class="stack-3">
            <RecordButtons {model} {view} />
            <p><PrintButton /></p>
          </div>
        </Fold>
        <Fold heading={more ? m.verdict_next() : m.lobby_seats()} open={lesson === null}>
          <div class="stack-3">
            {#if lesson !== null && view.you.host}{@render next()}{/if}
            {#if view.attempt === null}<SeatBoard {model} {view} />{/if}
            <WatcherList {model} {view} />
            {#if view.you.host}<SettingsForm {model} />{/if}
          </div>
        </Fold>
      </div>
    </div>
  {/if}
</div>

<style>
  .page-body {
    max-width: 76rem;
  }
  .told {
    display: grid;
    gap: var(--s-3) var(--s-6);
  }
  .film {
    display: grid;
    height: min(27rem, 52svh);
  }
  .film > :global(*) {
    min-height: 0;
  }
  @media (max-width: 900px) {
    .page-body {
      padding-top: 0;
    }
    /* From edge to edge. */
    .film :global(.valley) {
      margin: 0 calc(-1 * var(--s-4));
    }
  }
  @media (min-width: 901px) {
    .told {
      grid-template-columns: minmax(0, 25rem) minmax(0, 1fr);
      align-items: start;
    }
    .film {
      order: 1;
      height: min(36rem, 72svh);
    }
  }
  @media print {
    .film {
      display: none;
    }
    /* Collapsed sections are printed too. */
    .page-body :global(details::details-content) {
      content-visibility: visible;
      block-size: auto;
    }
  }
</style>
