<script lang="ts" module>
  // eslint-disable-next-line svelte/prefer-svelte-reactivity -- It is read only when a page opens.
  const watched = new Set<string>();
</script>

<script lang="ts">
  import { tick, untrack, type Snippet } from 'svelte';
  import { prefersReducedMotion } from 'svelte/motion';
  import type { Verdict } from '../../../shared/engine/game/verdict.ts';
  import type { GameView, RoomView } from '../../../shared/wire/room-view.ts';
  import { focusContent } from '../../platform/browser/keep-focus.ts';
  import { goToTour } from '../../platform/browser/navigation.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { lessonPlayed } from '../model/room-view.ts';
  import { castHere } from '../../ui/parts/cast.ts';
  import type { RoomModel } from '../model/room-model.svelte.ts';
  import { pageProtocol } from '../../protocol.ts';
  import type { ReplayedGame } from '../../replay/viewer/game.svelte.ts';
  import type { FullSession } from '../../replay/viewer/open-session.ts';
  import { linesToOpen, type PreparedLine } from '../../replay/viewer/prepared-lines.ts';
  import { replayOf } from '../../replay/viewer/replay-part.ts';
  import { commanderOf, peopleIn, placeIn } from '../../replay/library/players-of.ts';
  import { openFort, openReplay, replayOpener } from '../room/open-replay.ts';
  import ReplayButton from '../room/ReplayButton.svelte';
  import type { Headline } from '../../ui/words/protocol-words.ts';
  import { sceneMoral } from '../../ui/words/story.ts';
  import DawnFilm from './DawnFilm.svelte';
  import FullScreenDawn from './FullScreenDawn.svelte';
  import GameEnding from './GameEnding.svelte';
  import OwnMove from './OwnMove.svelte';
  import { asRed, plainRecap, type Story } from '../../replay/viewer/story.ts';
  import { LONGEST_FILM } from './timeline.ts';

  /** How every game in a room ends: the film, and only then the result. A different game creates a new component. */
  interface Props {
    model: RoomModel;
    view: RoomView;
    played: GameView;
    verdict: Verdict;
    /** Null if the reader may not have the record. Undefined while it loads. */
    game: ReplayedGame<FullSession> | null | undefined;
    /** Gets the headline once it is shown. */
    onresult: (words: string) => void;
    /** What to do next. */
    next: Snippet;
    /** `next` has the replay's button among its own. */
    offersReplay: boolean;
    /** The details, below the result. */
    children: Snippet<[story: Story]>;
  }
  let { model, view, played, verdict, game, onresult, next, offersReplay, children }: Props = $props();

  const protocol = pageProtocol();
  const { lessons, road, ending: Debrief } = protocol;
  const cast = castHere();
  const { session, header } = $derived(played);
  const lesson = $derived(lessonPlayed(lessons, view));
  const index = $derived(game && game.session.index);
  const place = $derived(placeIn(view, model.play?.seat ?? null));
  const part = replayOf(protocol);
  const account = $derived(game?.account ?? part.account(verdict, null));
  const seat = $derived(place === 'red' ? null : place);
  const reader = $derived({
    cast,
    people: peopleIn(view),
    seat,
    red: place === 'red' ? m.valley_you() : commanderOf(view),
    plain: cast.isPlain?.(header) === true,
    isScene: header.story !== undefined,
  });
  const told = $derived(part.story(account, reader));
  const recapping = $derived(
    (game?.verdict && part.recap?.(game.session.index, game.verdict, account, seat)) ?? plainRecap,
  );
  const recap = $derived(header.battle && !reader.plain ? recapping(told, reader) : null);
  const brief = $derived({ ...told, cause: recap?.cause ?? told.cause });
  const story = $derived(place === 'red' && lesson === null ? asRed(brief) : brief);

  /** A battle's players are waiting for its verdict, and its replay has the other turning points. */
  const filmed = $derived(header.battle ? { ...told, beats: recap?.beats ?? [] } : told);

  /** A campaign says when its dawn began. Any other dawn is for the pages that saw the game end. */
  const since = untrack(() => view.campaign?.sinceDawn ?? (model.seated.length > 0 ? 0 : Infinity));
  let filming = $state(untrack(() => since < LONGEST_FILM && !prefersReducedMotion.current && !watched.has(session)));
  let judgement = $state<string | null>(null);
  $effect(() => {
    const words = road ? story.headline.words : judgement;
    if (!filming && words !== null) onresult(words);
  });

  let error = $state<string | null>(null);
  /** Without the record, a player still has their own view of each fort. */
  const onopen = $derived.by(() => {
    if (view.record) return (fort: number) => void openFort(model, session, fort).then((why) => (error = why));
    const id = model.ownSession;
    return id === null ? undefined : (fort: number) => (model.replay = { id, seq: 0, fort });
  });

  async function show(line: PreparedLine): Promise<void> {
    linesToOpen.set(session, line);
    error = await openReplay(model, view, replayOpener(model, goToTour));
    if (error !== null) linesToOpen.delete(session);
  }

  async function showResult(): Promise<void> {
    watched.add(session);
    filming = false;
    await tick();
    if (document.activeElement === document.body) focusContent();
  }

  function causeIn({ won }: Headline): readonly string[] {
    if (lesson === null || cast.isPlain?.(header) === true) return story.cause;
    // A lesson that is meant to end undecided names nobody as the cause.
    if (won === true) return lesson.headline !== undefined && account.outcome === 'undecided' ? [] : story.cause;
    // A lesson is missed by the player's own mistakes, even if the armies got away with them.
    const own = story.charges.filter(({ kind, isOwn }) => kind === 'mistake' && isOwn).slice(0, 2);
    if (own.length === 0 || account.blame.length > 0) return story.cause;
    return [...own.map(({ words }) => words), m.dawn_sentence({ words: story.headline.words })];
  }
</script>

{#snippet layout(headline: Headline, lead: Snippet, more?: Snippet)}
  <GameEnding
    setting={header}
    index={index ?? null}
    {story}
    {headline}
    cause={causeIn(headline)}
    isScored={lesson === null && header.story === undefined}
    onjudge={(words) => (judgement = words)}
    {lead}
    children={more}
  />
{/snippet}

{#snippet lead()}
  {#if recap?.own && seat !== null}<OwnMove
      {seat}
      own={recap.own}
      onshow={view.record ? (line: PreparedLine) => void show(line) : null}
    />{/if}
  {#if error !== null}<p class="fault-text" role="alert">{error}</p>{/if}
  {#if recap?.red}<p class={['red', told.won ? 'bold' : 'lost small']}>{recap.red}</p>{/if}
  <div class="stack-3 screen-only">
    {@render next()}
    {#if !offersReplay}<ReplayButton {model} {view} />{/if}
  </div>
  {#if header.story !== undefined && account.outcome !== 'undecided'}<p class="muted">
      {sceneMoral(header.story)}
    </p>{/if}
{/snippet}

{#if filming}
  {@const onend = () => void showResult()}
  <FullScreenDawn {onend}>
    {#snippet film(skip: Snippet)}
      {#if road}<road.Film story={told} {since} {onend} children={skip} />
      {:else}<DawnFilm
          setting={header}
          {index}
          story={filmed}
          brisk={header.battle === true}
          {since}
          {onend}
          children={skip}
        />{/if}
    {/snippet}
  </FullScreenDawn>
{/if}
<!-- The result exists during the film, so that a lesson is counted even if the player leaves early. -->
<div hidden={filming}>
  <div class="stack-4">
    {#if road}
      {@const isLast = view.campaign !== null && view.campaign.night === view.campaign.length}
      {#if error !== null}<p class="fault-text" role="alert">{error}</p>{/if}
      <road.Ending {story} {onopen} {isLast}><div class="stack-3 screen-only">{@render next()}</div></road.Ending>
    {:else if lesson === null || Debrief === undefined}
      {@render layout(story.headline, lead)}
    {:else}
      <Debrief {model} {view} {lesson} {session} {verdict} {game} {story} {layout} {next} />
    {/if}
    {@render children(told)}
  </div>
</div>

<style>
  .red {
    line-height: 1.3;
  }
  /* A defeat takes longer to explain, and the next step has to stay in sight. */
  .lost {
    order: 1;
    color: var(--captured);
  }
</style>
