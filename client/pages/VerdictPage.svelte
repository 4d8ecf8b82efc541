<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { Verdict } from '#shared/engine/game/verdict.ts';
  import { isBattle } from '#shared/engine/game/mode.ts';
  import { TRICKS } from '#shared/engine/room/battle-set.ts';
  import { pageProtocol } from '../protocol.ts';
  import { focusContent } from '../platform/browser/keep-focus.ts';
  import { tabStorage } from '../platform/browser/storage.ts';
  import { m } from '#messages';
  import AttemptOver from '../class/whole/student/AttemptOver.svelte';
  import RoomDawn from '../game/dawn/RoomDawn.svelte';
  import { lastPlayedLesson, willSeatsRotate } from '../game/model/room-view.ts';
  import { isSoloCode } from '../platform/net/solo-room-code.ts';
  import { provideCast } from '../ui/parts/cast.ts';
  import Fold from '../ui/parts/Fold.svelte';
  import { hideRuleIds } from '../ui/parts/RuleMark.svelte';
  import ChargeList from '../replay/viewer/ChargeList.svelte';
  import FactList from '../replay/viewer/FactList.svelte';
  import { ReplayedGame } from '../replay/viewer/game.svelte.ts';
  import { sessionFrom, type FullSession } from '../replay/viewer/open-session.ts';
  import type { GameSummary } from '../replay/viewer/summary.ts';
  import { playersOf } from '../replay/library/players-of.ts';
  import type { RoomProps } from '../game/model/room-model.svelte.ts';
  import AfterBattle from '../game/room/AfterBattle.svelte';
  import ChangeDialog from '../game/room/lobby/ChangeDialog.svelte';
  import FirstNight from '../game/room/lobby/FirstNight.svelte';
  import GameChoice from '../game/room/settings/GameChoice.svelte';
  import StartGameButton from '../game/room/lobby/StartGameButton.svelte';
  import LeaveButton from '../game/seat/LeaveButton.svelte';
  import NextNight from '../game/room/campaign/NextNight.svelte';
  import MatchScreen from '../game/match/MatchScreen.svelte';
  import NextBattle from '../game/room/NextBattle.svelte';
  import OtherGames from '../game/room/OtherGames.svelte';
  import OwnVerdict from '../game/room/OwnVerdict.svelte';
  import RecordButtons from '../game/room/RecordButtons.svelte';
  import ReplayButton from '../game/room/ReplayButton.svelte';
  import SeatBoard from '../game/room/lobby/SeatBoard.svelte';
  import SeatedHere from '../game/room/lobby/SeatedHere.svelte';
  import SettingsForm from '../game/room/settings/SettingsForm.svelte';
  import WaitingFor from '../game/room/lobby/WaitingFor.svelte';
  import WatcherList from '../game/room/lobby/WatcherList.svelte';

  /** Shows the dawn, the result and the next action. The full verdict and the downloads are in the replay. */
  interface Props extends RoomProps {
    more?: boolean;
    /** Gets the result's headline once it is shown. */
    onresult?: (words: string) => void;
  }
  let { model, view, more = true, onresult = () => undefined }: Props = $props();

  const protocol = pageProtocol();
  const { words } = protocol;

  const RECORD_PATIENCE_MS = 4000;

  const verdict = $derived((model.verdict ?? model.ending)?.verdict ?? null);
  /** Until a lesson's closing questions are answered, the page shows only them and the result. */
  const isOver = $derived(view.phase !== 'playing');
  const lesson = $derived(lastPlayedLesson(protocol.lessons, view));
  const seat = $derived(model.play?.seat ?? null);
  /** The room runs in this browser, so no one else can take a seat. */
  const solo = $derived(isSoloCode(view.code));

  const wasBattle = $derived(view.game !== null && isBattle(view.game.header));
  /** The header of the battle that friends have just played. Null once they choose a campaign. */
  const battle = $derived(
    view.game !== null && wasBattle && view.class === null && view.campaign === null ? view.game.header : null,
  );

  /** Whether to leave the details to the replay, which everyone may open after a battle among friends or in a series. */
  const isBrief = $derived(wasBattle && (view.class === null || view.series !== null));

  const changeWords = $derived(view.class === null && view.you.host ? m.verdict_change() : m.lobby_seats());
  let isChanging = $state(false);

  /** The set that this battle completed. */
  const endedSet = $derived(view.set?.battles.length === TRICKS.length && view.campaign === null ? view.set : null);
  /** The match of which this game was a turn. */
  const match = $derived(view.versus?.match?.last !== undefined && view.campaign === null ? view.versus.match : null);
  /** The last game after which the reader opened the set's result or the match's ladder. It survives a reload. */
  let totalled = $state(tabStorage.recall('totalled'));
  // Nobody begins a turn without having seen the time to beat.
  const isCalled = $derived(match !== null && (view.nextGame?.nextIn ?? null) !== null);
  const showsTotal = $derived(totalled === view.game?.session || isCalled);

  async function showTotal(): Promise<void> {
    totalled = view.game?.session ?? '';
    tabStorage.remember('totalled', totalled);
    await tick();
    focusContent();
  }

  /** Null if this member may not have the record. Undefined while it loads. */
  let game = $state.raw<ReplayedGame<FullSession> | null>();
  const names = $derived(playersOf(view, model.seated, game?.session.index));

  provideCast(
    () => verdict ?? view,
    () => names,
  );
  hideRuleIds();

  /** Whether the host releases the record to everyone, so that all phones can show dawn. A class decides that for itself. */
  const isShared = $derived(view.class === null && view.campaign === null && !solo);
  const releases = $derived(isOver && isShared && view.you.host ? view.game?.session : undefined);
  $effect(() => {
    if (releases !== undefined) untrack(() => void model.arrange({ type: 'release' }));
  });

  const early = $derived(model.ending?.text ?? null);
  const released = $derived(view.record || early !== null);
  const judged = $derived(verdict?.record);
  $effect(() => {
    const shown = judged === undefined ? null : untrack(() => verdict);
    if (shown === null) return undefined;
    let current = true;
    const giveUp = setTimeout(() => (game ??= null), RECORD_PATIENCE_MS);
    if (released) {
      void untrack(() => open(shown))
        .catch(() => null)
        .then((opened) => {
          if (current) game = opened;
        });
    } else if (!isShared || !untrack(() => isOver)) game = null;
    return () => {
      current = false;
      clearTimeout(giveUp);
    };
  });

  async function open(shown: Verdict): Promise<ReplayedGame<FullSession> | null> {
    const text = early ?? (await model.record().then((reply) => (reply.ok ? reply.text : null)));
    const opened = text === null ? null : sessionFrom([protocol], text);
    return opened?.ok === true ? new ReplayedGame(opened.session, shown) : null;
  }
</script>

{#snippet next()}
  <FirstNight {model} {view} />
  {#if view.attempt !== null && view.class !== null && !view.you.host}
    <AttemptOver {model} code={view.class} assignment={view.attempt} />
  {:else if view.mission?.finished === true && view.campaign !== null}
    <NextNight {model} {view} campaign={view.campaign} />
  {:else if (endedSet ?? match) !== null && !showsTotal}
    <button class="button primary main-button" onclick={showTotal}>
      {match === null ? m.set_final() : match.isOver ? m.match_see_result() : m.match_see_ladder()}
    </button>
  {:else if view.series && !view.you.host}
    <NextBattle {model} {view} series={view.series} />
  {:else if battle !== null}
    <AfterBattle {model} {view} played={battle} />
  {:else if view.you.host}
    <StartGameButton {model} {view} main={view.lesson === null} />
  {:else if view.class !== null}
    <SeatedHere {view} {more} />
  {:else}
    <WaitingFor {model} {view} />
  {/if}
{/snippet}

{#snippet change()}
  <div class="stack-3">
    {#if lesson !== null && view.you.host}{@render next()}{/if}
    {#if battle !== null && view.you.host}
      <div class="line-1"><OtherGames {model} played={battle} /></div>
    {/if}
    {#if view.class === null && view.you.host}
      <div class="readable"><GameChoice {model} {view} /></div>
    {/if}
    {#if willSeatsRotate(view) && more}<p class="muted">{m.campaign_seats_rotate()}</p>{/if}
    {#if view.attempt === null}<SeatBoard {model} {view} />{/if}
    <WatcherList {model} {view} />
    {#if view.you.host}
      <SettingsForm {model} />
    {:else if view.class === null && (view.campaign ?? battle) !== null}
      <p>
        <LeaveButton {model} code={view.code} />
      </p>
    {/if}
  </div>
{/snippet}

<!-- The buttons that lead on. A battle's dawn fills the screen, so they are shown inside it. -->
{#snippet onward()}
  {@render next()}
  {#if wasBattle && isOver}
    <div class="others">
      <!-- A set's result has a button for each of its battles. -->
      {#if endedSet === null || match !== null || !showsTotal}<ReplayButton {model} {view} plain />{/if}
      <button class="button plain" aria-haspopup="dialog" onclick={() => (isChanging = true)}>{changeWords}</button>
    </div>
  {/if}
{/snippet}

{#snippet details(summary: GameSummary | null)}
  <div class="stack-2">
    <div class="screen-only"><RecordButtons {model} {view} /></div>
    {#if !isBrief && summary !== null && (view.game === null || words.cast.isPlain?.(view.game.header) !== true)}
      {#if seat !== null}<OwnVerdict {summary} {seat} />{/if}
      <!-- Without the full record, the player's replay has no verdict, so it is shown here. -->
      {#if !view.record}
        <Fold heading={m.verdict_all()} kept>
          <div class="stack-3"><FactList facts={summary.facts} /><ChargeList charges={summary.charges} /></div>
        </Fold>
      {/if}
    {/if}
    {#if !wasBattle && (lesson === null || !solo)}
      <div class="screen-only"><Fold heading={changeWords} children={change} /></div>
    {/if}
  </div>
{/snippet}

<div class="page-body stack-4">
  {#if verdict === null || view.game === null}
    <h1 class="heading-6">{m.verdict_heading()}</h1>
    <p class="eyebrow" role="status">{m.judging_short()}</p>
    <!-- A campaign's panel has the score, which would give the result away. -->
    {#if !view.you.host && view.campaign === null}{@render next()}{/if}
  {:else if match !== null && showsTotal}
    <MatchScreen {model} {view} {match} children={onward} />
    {@render details(null)}
  {:else if endedSet !== null && showsTotal && protocol.dawn}
    <protocol.dawn.Set {model} {view} set={endedSet} children={onward} />
    {@render details(null)}
  {:else}
    {const played = $derived(view.game)}
    {#key judged}
      <RoomDawn {model} {view} {played} {verdict} {game} {onresult} next={onward}>
        {#snippet children(summary: GameSummary)}
          {#if isOver}{@render details(summary)}{/if}
        {/snippet}
      </RoomDawn>
    {/key}
  {/if}
</div>
{#if isChanging}
  <ChangeDialog {model} {view} title={changeWords} onclose={() => (isChanging = false)} children={change} />
{/if}

<style>
  .others {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-evenly;
    margin-top: calc(-1 * var(--s-2));
  }
  .others :global(.button) {
    padding-inline: var(--s-1);
  }
  .page-body {
    --page-padding: var(--s-4);
    padding: var(--page-padding);
  }
  @media print {
    /* Collapsed sections are printed too. */
    .page-body :global(details::details-content) {
      content-visibility: visible;
      block-size: auto;
    }
  }
</style>
