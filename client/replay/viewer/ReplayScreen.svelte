<script lang="ts" module>
  import { PICTURE_MODES, type PictureMode } from '#shared/wire/debrief.ts';
  import { recall, remember } from '../../platform/browser/storage.ts';
  import { ReplayLayout, WIDE_QUERY } from './layout.svelte.ts';

  /** The picture that the reader last chose. A screen with tabs opens on its first tab instead. */
  export function firstPicture(): PictureMode {
    const last = matchMedia(WIDE_QUERY).matches ? recall('replay-picture') : null;
    return PICTURE_MODES.find((one) => one === last) ?? 'board';
  }
</script>

<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import type { BlockedMove } from '#shared/class/marks/games/blocked-moves.ts';
  import { m } from '#messages';
  import { provideCast } from '../../ui/parts/cast.ts';
  import { provideEventNamer, provideGoToEvent } from '../../ui/parts/event-target.ts';
  import Dialog from '../../ui/parts/Dialog.svelte';
  import { viewerProtocol } from '../../protocol.ts';
  import type { Names } from '../../ui/words/named-cast.ts';
  import { provideShownGame } from '../library/on-screen.ts';
  import { GameAnalysis } from './analysis.svelte.ts';
  import Commentary from './Commentary.svelte';
  import Controls from './Controls.svelte';
  import type { ReplayedGame } from './game.svelte.ts';
  import { syncOwnLines } from './own-lines.ts';
  import Picture from './Picture.svelte';
  import PicturePicker from './PicturePicker.svelte';
  import Questions from './Questions.svelte';
  import { ReplayReading } from './reading.svelte.ts';
  import ReplayGrid from './ReplayGrid.svelte';
  import ReplayKeys from './ReplayKeys.svelte';
  import ReplayMenu from './ReplayMenu.svelte';
  import ResultLine from './ResultLine.svelte';
  import SidePanel from './SidePanel.svelte';
  import { syncAddress } from './sync-address.svelte.ts';
  import type { Viewpoint } from './track.ts';
  import VerdictPanel from './VerdictPanel.svelte';
  import ViewTabs from './ViewTabs.svelte';
  import WaysToAsk from './WaysToAsk.svelte';

  /** One screen for studying a game and its side lines. It connects the game to the page, and fills the grid with its parts. */
  interface Props {
    /** The game as played. It never changes: another game gets a new instance of this component. */
    game: ReplayedGame;
    /** The game's analysis, from a caller that moves or watches the screen. It never changes either. */
    analysis?: GameAnalysis;
    as?: Viewpoint;
    picture?: PictureMode;
    /** The players' names, if the viewer may know them. */
    names?: Names;
    /** The moves that the referee blocked. Only the teaching team sees them. */
    blocked?: readonly BlockedMove[] | undefined;
    /** The name of an exported picture. */
    name?: string;
    /** The library's id for the game, or for its night. */
    stored?: string | null;
    /** Keeps the side lines and the position in the URL. */
    addressed?: boolean;
    /** For a viewer who can follow a presenter. A follower sees the events up to this moment, and no later ones. */
    presenter?: { readonly follows: boolean; readonly onrejoin: () => void };
    /** Buttons that leave the replay. A phone shows only their icons. */
    exits?: Snippet;
    /** The share button and the menu's actions. A debrief has neither: its class may not have released the game. */
    share?: Snippet;
    actions?: Snippet;
  }
  let {
    game: played,
    analysis: given,
    as = $bindable('all'),
    picture = $bindable(firstPicture()),
    names = new Map(),
    blocked = [],
    name = '',
    stored = null,
    addressed = false,
    presenter,
    exits,
    share,
    actions,
  }: Props = $props();

  const { replay } = viewerProtocol();
  const analysis = untrack(() => given ?? new GameAnalysis(played, replay?.analyser?.(played.setting)));
  const { game, head } = $derived(analysis);
  untrack(() => syncOwnLines(analysis, !addressed));
  // svelte-ignore state_referenced_locally
  const address = addressed
    ? syncAddress(
        analysis,
        () => as,
        (to) => (as = to),
      )
    : null;

  provideCast(
    () => played.setting,
    () => names,
  );
  const reading = new ReplayReading(analysis, { as: () => as, followsPresenter: () => presenter?.follows === true });
  const layout = new ReplayLayout(reading, { get: () => picture, set: (to) => (picture = to) });
  const { position } = reading;
  const { analyser, isLed, isVeiled, hasVerdict } = $derived(reading);

  let isVerdictOpen = $state(false);
  let areKeysListed = $state(false);
  let keys = $state<ReplayKeys>();
  let exports = $state(false);
  let commentary = $state<{ run: (act: () => unknown) => Promise<void> }>();

  provideShownGame(() => reading.shownGame);
  provideEventNamer((seq) => game.momentWords(seq));
  provideGoToEvent((seq) => {
    isVerdictOpen = false;
    head.go(seq);
  });

  const run = (act: () => unknown): void => void commentary?.run(act);

  function choosePicture(one: PictureMode): void {
    picture = one;
    remember('replay-picture', one);
  }

  function openExport(): void {
    layout.showDiagram();
    head.pause();
    exports = true;
  }
</script>

{#snippet items()}
  {@render actions?.()}
  {#if replay?.PlayLive && !played.followsPlan}<replay.PlayLive session={played.session} id={stored} />{/if}
{/snippet}
{#snippet picker()}
  <PicturePicker bind:shown={() => layout.picture, choosePicture} roomy={layout.roomy.current} />
{/snippet}
{#snippet questions()}<WaysToAsk {reading} {layout} {run} />{/snippet}
{#snippet correction()}<Questions {position} {analysis} {run} isFirstOnly />{/snippet}

{#if address?.isReading}
  <p class="muted waiting-note" role="status">{m.replay_opening()}</p>
{:else}
  <ReplayGrid {reading} {layout} onkey={(event: KeyboardEvent) => keys?.press(event)}>
    {#snippet result()}
      <ResultLine
        {position}
        withheld={reading.isResultWithheld}
        tellsAnswer={!analysis.hidesFuture}
        isEmptyBoard={analysis.isEmptyBoard}
      />
      {@render exits?.()}
      {@render share?.()}
      <ReplayMenu
        {analysis}
        bind:as
        actions={actions && items}
        wide={layout.wide.current}
        led={isLed}
        hasPseudocode={reading.facts !== undefined}
        onverdict={hasVerdict ? () => (isVerdictOpen = true) : undefined}
        onexport={hasVerdict && !isVeiled ? openExport : undefined}
        onkeys={() => (areKeysListed = true)}
      />
    {/snippet}
    {#snippet picture()}
      <Picture
        {position}
        shown={layout.picture}
        only={layout.isTable && layout.hasPanel ? 'table' : undefined}
        veiled={isVeiled}
        {name}
        bind:exports
        analysis={analyser && analysis}
      />
    {/snippet}
    {#snippet comment()}
      <Commentary
        bind:this={commentary}
        {position}
        {analysis}
        led={isLed}
        canMove={analyser !== undefined}
        children={!layout.isTabbed ? questions : layout.offersCorrection ? correction : undefined}
      />
    {/snippet}
    {#snippet side()}<SidePanel {reading} {layout} {blocked} {questions} />{/snippet}
    {#snippet helm()}
      <Controls
        {position}
        veiled={isVeiled}
        children={reading.whole === null || layout.isTabbed ? undefined : picker}
      />
      {#if layout.isTabbed && layout.views.length > 1}
        <ViewTabs views={layout.views} bind:view={() => layout.view, (to) => layout.openTab(to)} />
      {/if}
    {/snippet}
    {#if layout.printed.current && hasVerdict}
      <div class="pad-4 stack-3"><VerdictPanel {game} /></div>
    {/if}
  </ReplayGrid>
{/if}
<ReplayKeys bind:this={keys} {reading} {layout} onrejoin={presenter?.onrejoin} bind:isListed={areKeysListed} />
{#if isVerdictOpen}
  <Dialog title={m.verdict_heading()} onclose={() => (isVerdictOpen = false)}><VerdictPanel {game} /></Dialog>
{/if}
