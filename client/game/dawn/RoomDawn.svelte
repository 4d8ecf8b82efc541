<script lang="ts" module>
  // eslint-disable-next-line svelte/prefer-svelte-reactivity -- It is read only when a page opens.
  const watched = new Set<string>();
</script>

<script lang="ts">
  import { tick, untrack, type Snippet } from 'svelte';
  import { prefersReducedMotion } from 'svelte/motion';
  import type { Verdict } from '#shared/engine/game/verdict.ts';
  import { isBattle } from '#shared/engine/game/mode.ts';
  import type { GameView, RoomView } from '#shared/wire/room-view.ts';
  import { focusContent } from '../../platform/browser/keep-focus.ts';
  import { causesIn } from '#shared/engine/replay/diagnosis.ts';
  import { m } from '#messages';
  import { lastPlayedLesson } from '../model/room-view.ts';
  import { stoppedMovesIn } from '../model/stopped-moves.ts';
  import { useCast } from '../../ui/parts/cast.ts';
  import { PolledValue } from '../../ui/parts/ticking.svelte.ts';
  import type { RoomModel } from '../model/room-model.svelte.ts';
  import { pageProtocol } from '../../protocol.ts';
  import type { ReplayedGame } from '../../replay/viewer/game.svelte.ts';
  import type { FullSession } from '../../replay/viewer/open-session.ts';
  import { replayPartOf } from '../../replay/viewer/replay-part.ts';
  import { redCommanderName, namesByPseudonym, readerPlaceIn } from '../../replay/library/players-of.ts';
  import { turnHeadline } from '../model/match-words.ts';
  import { openFort } from '../room/open-replay.ts';
  import ReplayButton from '../room/ReplayButton.svelte';
  import type { Headline } from '../../ui/words/protocol-words.ts';
  import DawnFilm from './DawnFilm.svelte';
  import GameEnding from './GameEnding.svelte';
  import { summaryForRedArmy, type GameSummary } from '../../replay/viewer/summary.ts';
  import { stoppedMovesWords } from './stopped-words.ts';
  import { MAX_FILM_MS } from './timeline.ts';

  /** How every game in a room ends: a film, or a battle's reveal, and only then the result. A different game creates a new component. */
  interface Props {
    model: RoomModel;
    view: RoomView;
    played: GameView;
    verdict: Verdict;
    /** Null if the reader may not have the record. Undefined while it loads. */
    game: ReplayedGame<FullSession> | null | undefined;
    /** Gets the headline once it is shown. */
    onresult: (words: string) => void;
    next: Snippet;
    children: Snippet<[summary: GameSummary]>;
  }
  let { model, view, played, verdict, game, onresult, next, children }: Props = $props();

  const protocol = pageProtocol();
  const { lessons, road, dawn, ending: Debrief } = protocol;
  const cast = useCast();
  const { session, header } = $derived(played);
  const lesson = $derived(lastPlayedLesson(lessons, view));
  const index = $derived(game && game.session.index);
  /** A snapshot of the view, so that taking the red army's seat for the next game doesn't change who commanded it in this one. */
  const atDawn = untrack(() => view);
  const asPlayed = $derived({ ...view, red: atDawn.red, you: atDawn.you });
  const place = $derived(readerPlaceIn(asPlayed, model.play?.seat ?? null));
  const part = replayPartOf(protocol);
  const seat = $derived(place === 'red' ? null : place);
  const winner = $derived(view.versus?.winner ?? view.set?.battles.find((one) => one.session === session)?.winner);
  const account = $derived({ ...(game?.account ?? part.account(verdict, null)), winner });
  const reader = $derived({
    cast,
    people: namesByPseudonym(view),
    seat,
    red: place === 'red' ? m.valley_you() : redCommanderName(asPlayed),
    plain: cast.isPlain?.(header) === true,
    header,
  });
  const told = $derived(part.summary(account, reader));
  /** A game of announcements comes before the rules are taught, so nothing in it counts as a slip. */
  const ownMistake = $derived(
    seat === null || reader.plain ? '' : stoppedMovesWords(stoppedMovesIn(header.id, seat), atDawn.you.stopped),
  );
  const usual = $derived(place === 'red' && lesson === null ? summaryForRedArmy(told) : { ...told, ownMistake });
  const turn = $derived(view.versus?.match?.last);
  const summary = $derived({ ...usual, headline: (turn && turnHeadline(view, turn)) ?? usual.headline });

  /** What the protocol's own pictures need. A game of announcements has no rounds to draw. */
  const finished = $derived(dawn && index && !reader.plain ? { index, verdict, account, reader } : null);
  const hasReveal = untrack(() => isBattle(header) && !reader.plain && dawn !== undefined);

  /** Milliseconds since the film began. A campaign reports this. Other films play only on pages that saw the game end. */
  const since = untrack(() => view.campaign?.sinceDawn ?? (model.seated.length > 0 ? 0 : Infinity));
  let filming = $state(
    untrack(() => since < MAX_FILM_MS && !watched.has(session)) && !hasReveal && !prefersReducedMotion.current,
  );
  const dawnAt = untrack(() => (watched.has(session) || prefersReducedMotion.current ? null : model.dawnAt));
  /** The result appears this long before the next game, even if the player has paused the reveal. */
  const RESULT_MS = 15_000;
  const clock = new PolledValue(() => performance.now());
  const isHurried = $derived(clock.now > (model.nextAt ?? Infinity) - RESULT_MS);
  let judgement = $state<string | null>(null);
  $effect(() => {
    // Announce the headline at once, so that a screen reader doesn't have to wait for a battle's reveal.
    const words = road || (hasReveal && game) ? summary.headline.words : judgement;
    if (!filming && words !== null) onresult(words);
  });

  let error = $state<string | null>(null);
  /** Without the record, a player still has their own view of each fort. */
  const onopen = $derived.by(() => {
    if (view.record) return (fort: number) => void openFort(model, session, fort).then((why) => (error = why));
    const id = model.ownSession;
    return id === null ? undefined : (fort: number) => (model.replay = { id, seq: 0, fort });
  });

  async function showResult(): Promise<void> {
    watched.add(session);
    filming = false;
    await tick();
    if (document.activeElement === document.body) focusContent();
  }

  function causeIn({ won }: Headline): readonly string[] {
    if (lesson === null || cast.isPlain?.(header) === true) return summary.cause;
    // A lesson that is meant to end undecided names nobody as the cause.
    if (won === true) return lesson.headline !== undefined && account.outcome === 'undecided' ? [] : summary.cause;
    // The player's own mistakes explain a failed lesson, even if they did the armies no harm.
    const own = summary.charges.filter(({ kind, isOwn }) => kind === 'mistake' && isOwn).slice(0, 2);
    if (own.length === 0 || causesIn(account).length > 0) return summary.cause;
    return [...own.map(({ words }) => words), m.dawn_sentence({ words: summary.headline.words })];
  }
</script>

{#snippet board(until: number)}
  {#if dawn && finished}<dawn.Board {...finished} {until} />{/if}
{/snippet}

{#snippet rounds()}
  {#if dawn && finished}<dawn.Result {...finished} />{/if}
{/snippet}

{#snippet layout(headline: Headline, lead: Snippet, more?: Snippet)}
  <GameEnding
    setting={header}
    index={index ?? null}
    {summary}
    {headline}
    cause={causeIn(headline)}
    board={finished ? rounds : undefined}
    isScored={lesson === null && !isBattle(header)}
    onjudge={(words) => (judgement = words)}
    {lead}
    children={more}
  />
{/snippet}

{#snippet lead()}
  <div class="stack-3 screen-only">
    {@render next()}
    {#if !isBattle(header)}<ReplayButton {model} {view} />{/if}
  </div>
{/snippet}

{#if filming}
  {const onend = $derived(() => void showResult())}
  {#if road}
    <road.Film summary={told} {since} {onend} />
  {:else}
    <DawnFilm setting={header} {index} summary={told} board={finished ? board : undefined} {since} {onend} />
  {/if}
{/if}
<!-- The result is mounted but hidden during dawn's animation, so a lesson counts even if the player leaves early. -->
<div hidden={filming}>
  <div class="stack-4">
    {#if road}
      {const isLast = $derived(view.campaign !== null && view.campaign.night === view.campaign.length)}
      {#if error !== null}<p class="fault-text" role="alert">{error}</p>{/if}
      <road.Ending {summary} {onopen} {isLast}><div class="stack-3 screen-only">{@render next()}</div></road.Ending>
    {:else if hasReveal && game === undefined}
      <p class="waiting-note heading-5" role="status">{m.dawn_opening()}</p>
    {:else if hasReveal && dawn && finished}
      {const retry = $derived(model.ownSession && `/replay/${encodeURIComponent(model.ownSession)}/retry`)}
      {const onrest = $derived(() => void ((judgement = summary.headline.words), showResult()))}
      <div class="whole">
        <dawn.Battle
          {...finished}
          {summary}
          startedAt={judgement === null && !isHurried ? dawnAt : null}
          predictions={view.predictions ?? []}
          isRed={place === 'red'}
          {retry}
          {onrest}
          children={next}
        />
      </div>
    {:else if lesson === null || Debrief === undefined}
      {@render layout(summary.headline, lead)}
    {:else}
      <Debrief {model} {view} {lesson} {session} {verdict} {game} {summary} {layout} {next} />
    {/if}
    {#if !hasReveal || judgement !== null}{@render children(told)}{/if}
  </div>
</div>

<style>
  /* A battle's dawn extends over the page's padding. */
  .whole {
    margin: calc(-1 * var(--page-padding)) calc(-1 * var(--page-padding)) 0;
  }
</style>
