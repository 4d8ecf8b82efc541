<script lang="ts">
  import { untrack } from 'svelte';
  import type { Verdict } from '../../shared/game/verdict.ts';
  import { castOf, pagePart } from '../protocols.ts';
  import type { RoomView } from '../../shared/wire/room-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import AttemptOver from '../class/AttemptOver.svelte';
  import { lessonPlayed } from '../lessons/lesson-at.ts';
  import { isAlone } from '../net/alone-room-code.ts';
  import { provideCast } from '../parts/cast.ts';
  import Fold from '../parts/Fold.svelte';
  import PrintButton from '../parts/PrintButton.svelte';
  import { hideRuleIds } from '../parts/RuleMark.svelte';
  import { ReplayedGame } from '../replay/game.svelte.ts';
  import { openBody, type FullSession } from '../replay/open-session.ts';
  import { playersOf } from '../room/players-of.ts';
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
  import Part from '../parts/Part.svelte';
  import type { Words } from '../words/protocol-words.ts';

  /** Shows the result, the reason for it, and the next action. The rest is in collapsible sections. */
  let { model, view, more = true }: { model: RoomModel; view: RoomView; more?: boolean } = $props();

  const verdict = $derived(model.verdict?.verdict ?? null);
  const lesson = $derived(lessonPlayed(view));
  const seat = $derived(model.play?.seat ?? null);
  /** The room runs in this browser, so no one else can take a seat. */
  const solo = $derived(isAlone(view.code));

  /** Null if this member may not have the record. Undefined while it loads. */
  let game = $state.raw<ReplayedGame<FullSession> | null>();
  const names = $derived(playersOf(view, model.seated, game?.session.index));

  provideCast(
    () => verdict ?? view,
    () => names,
  );
  hideRuleIds();

  // The record may be released some time after the game ends.
  const released = $derived(view.record);
  const judged = $derived(verdict?.record);
  $effect(() => {
    const shown = judged === undefined ? null : untrack(() => verdict);
    if (shown === null) return undefined;
    let current = true;
    const opening = released ? untrack(() => open(shown)) : withoutRecord(shown);
    void opening
      .catch(() => null)
      .then((opened) => {
        if (current) game = opened;
      });
    return () => (current = false);
  });

  async function open(shown: Verdict): Promise<ReplayedGame<FullSession> | null> {
    const reply = await model.record();
    const opened = reply.ok ? await openBody({ kind: 'record', text: reply.text }) : null;
    if (opened?.ok !== true || opened.session.kind !== 'record') return withoutRecord(shown);
    return new ReplayedGame(opened.session, shown);
  }

  /** Loads what it takes to draw the battle from the verdict alone. */
  const withoutRecord = (shown: Verdict): Promise<null> => pagePart(shown, 'replay').then(() => null);
</script>

{#snippet next()}
  {#if view.attempt !== null && view.class !== null && !view.you.host}
    <AttemptOver {model} code={view.class} assignment={view.attempt} />
  {:else if view.mission?.finished === true}<NextMission {model} {view} mission={view.mission} />
  {:else if view.you.host}<HostDesk {model} {view} />
  {:else if view.class !== null}<SeatedHere {view} {more} />
  {:else}<WaitingFor {model} {view} />{/if}
{/snippet}

{#snippet lead()}
  <div class="stack-3 screen-only">
    <ReplayButton {model} {view} />
    {@render next()}
  </div>
{/snippet}

<div class="page-body stack-4">
  {#if verdict === null}
    <h1 class="heading-6">{m.verdict_heading()}</h1>
    <p class="eyebrow" role="status">{m.judging_short()}</p>
    {#if !view.you.host}{@render next()}{/if}
  {:else}
    <Part of={verdict} name="ending">
      {#snippet children(Ending)}<Ending {model} {view} {verdict} {game} {lead} {next} />{/snippet}
    </Part>
    <div class="stack-2">
      <Part of={verdict} name="words">
        {#snippet children(words: Words)}
          {#if view.game === null || words.cast.isPlain?.(view.game.header) !== true}
            {#if seat !== null}<OwnVerdict {verdict} {seat} {words} stopped={view.you.stopped} />{/if}
            <Fold heading={m.verdict_all()} beside={castOf(verdict).quadrant(verdict.quadrant)} kept>
              {#key view.record}<LinkedVerdict {model} {view} {verdict} />{/key}
            </Fold>
          {/if}
        {/snippet}
      </Part>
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
