<script lang="ts">
  import { untrack } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { innerHeight, innerWidth } from 'svelte/reactivity/window';
  import { acceptorOf } from '#shared/engine/game/seats.ts';
  import { accountOf, type Account } from '#shared/protocols/paxos/account/account.ts';
  import { analyseGame } from '#shared/protocols/paxos/account/ballots.ts';
  import { dawnSummaryOf } from '#shared/protocols/paxos/account/dawn.ts';
  import { playerDebriefOf } from '#shared/protocols/paxos/account/what-if.ts';
  import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
  import type { Verdict } from '#shared/protocols/paxos/judge/verdict.ts';
  import { sessionIndexOf, type SessionIndex } from '#shared/protocols/paxos/replay/session-index.ts';
  import OwnMistake from '#client/game/dawn/OwnMistake.svelte';
  import ResultHeader from '#client/game/dawn/ResultHeader.svelte';
  import { FILM_TICK_MS } from '#client/game/dawn/timeline.ts';
  import type { BattleDawnProps } from '#client/game/room/protocol-parts.ts';
  import { withBase } from '#client/platform/browser/base.ts';
  import { m } from '#messages';
  import { isOwnMove } from '#client/replay/viewer/voice.ts';
  import Aftermath from '#client/ui/board/aftermath/Aftermath.svelte';
  import type { DawnBattle } from '#client/ui/board/battle.ts';
  import Battlefield from '#client/ui/board/Battlefield.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { PolledValue } from '#client/ui/parts/ticking.svelte.ts';
  import { sceneMoral } from '#client/ui/words/story.ts';
  import { sentences } from '#client/ui/words/text.ts';
  import { experienceIn, markIdeaSeen } from '../experience.ts';
  import {
    whatIfAnswerWords,
    dawnCaptionsOf,
    questionWords,
    dawnTakeawayWords,
    revealShotWords,
    dawnNarrationFor,
    untoldMistakeWords,
    type DawnCaption,
  } from './dawn-words.ts';
  import DawnBoard from './DawnBoard.svelte';
  import ResultTable from './ResultTable.svelte';
  import { revealTimelineOf } from './reveal.ts';
  import { summaryOf } from './summary.ts';
  import TrickBoard from './TrickBoard.svelte';

  /** A battle's or a scene's dawn: the reveal that every page plays together, and then the result and what comes next. */
  type Props = BattleDawnProps<SessionIndex, Verdict, Account>;
  let { index, verdict, account, reader, summary, startedAt, predictions, isRed, retry, onrest, children }: Props =
    $props();

  const MOST_ROUNDS = 5;

  // A different game creates a new component.
  const seat = untrack(() => reader.seat ?? null);
  const game = untrack(() => analyseGame(index, verdict));
  const dawn = untrack(() => dawnSummaryOf(game, account));
  const isOwn = (seq: number): boolean => seat !== null && isOwnMove(account, { seat, seq });

  const reveal = untrack(() => revealTimelineOf(dawn, summary.battle));
  /** The armies of a scene, which stay in camp because nobody has given an order. */
  const waiting: DawnBattle = {
    won: false,
    orders: (dawn.knowledge ?? []).map(({ army, value }) => ({
      seat: acceptorOf(army),
      words: '',
      hour: value ?? '?',
      fate: 'stays',
    })),
  };

  /** `lag`: how far this page's reveal is behind the others'. `pausedAt`: where it is paused. Skipping pauses it past the end. */
  let lag = 0;
  let pausedAt = $state<number | null>(untrack(() => (account.isStopped ? Infinity : null)));
  const elapsed = (): number => performance.now() - (startedAt ?? -Infinity) - lag;
  const clock = new PolledValue(() => untrack(() => (pausedAt === Infinity ? 0 : elapsed())), FILM_TICK_MS);
  const shot = $derived(
    startedAt === null ? undefined : reveal.shots.find(({ ends }) => (pausedAt ?? clock.now) < ends),
  );
  const isRevealed = $derived(shot === undefined);
  const isWaiting = $derived(shot?.type === 'known' || shot?.type === 'moral');

  let step = $state<number | null>(null);
  let isAsked = $state(false);

  const telling = $derived(dawnNarrationFor(account, reader));
  const moral = $derived.by(() => {
    const acted = index.header['story'];
    return typeof acted === 'string' && account.outcome !== 'undecided' ? sceneMoral(acted) : '';
  });
  /** Finding the reader's move is a search, so it waits until it is needed. */
  const part = $derived(
    isRevealed
      ? untrack(() => playerDebriefOf(game, account, { seat, isOwn, experience: experienceIn(index.header.id) }))
      : null,
  );
  $effect(() => {
    if (part === null) return;
    pausedAt = Infinity;
    if (part.move !== null) markIdeaSeen(part.move.kind);
    untrack(onrest);
  });

  const takeaway = $derived.by(() => {
    if (part === null) return '';
    if (isRed && account.mistakes.length === 0 && account.outcome !== 'broken') return m.dawn_red_moral();
    return dawnTakeawayWords(dawn, part, summary, telling);
  });
  const captions = $derived(dawnCaptionsOf(dawn, telling));
  /** The steps of the explanation. It doesn't begin with the sentence that is on screen already. */
  const beats = $derived<readonly DawnCaption[]>([
    ...captions.filter((caption, i) => i > 0 || caption.table || !takeaway.includes(caption.words)),
    ...(moral ? [{ stage: 'orders', words: moral } as const] : []),
  ]);
  const beat = $derived(step === null ? undefined : beats[step]);

  const whatIf = $derived(isAsked ? (part?.whatIf ?? null) : null);
  const other = $derived.by(() => {
    if (whatIf === null) return null;
    const played = { index: sessionIndexOf(whatIf.record), verdict: judgeRecord(whatIf.record) };
    return { ...played, account: accountOf(played.verdict, played.index) };
  });
  const { headline, battle, end } = $derived(other === null ? summary : summaryOf(other.account, reader));

  const words = $derived.by(() => {
    if (shot?.type === 'moral') return moral;
    if (shot !== undefined) return revealShotWords(shot, dawn, summary.battle, predictions.length > 0, telling);
    return beat?.words ?? (whatIf ? whatIfAnswerWords(whatIf, telling) : takeaway);
  });

  /** The result is on screen, and not the reveal or a step of the explanation. */
  const isResting = $derived(isRevealed && beat === undefined);
  const laptop = new MediaQuery('(min-width: 62rem)');
  let picture = $state<HTMLElement>();
  /** How many rounds the result shows. They fold, one by one, until the picture is a third as high as it is wide. */
  let most = $derived.by(() => (void [innerWidth.current, innerHeight.current, words], MOST_ROUNDS));
  $effect(() => {
    if (most > 1 && picture && 3 * picture.clientHeight < picture.clientWidth) most -= 1;
  });

  const turning = $derived.by(() => {
    if (shot === undefined) return undefined;
    const { told } = reveal;
    if (shot.type === 'row') return { told, turned: shot.turned, pointed: dawn.table[shot.told]?.n ?? null };
    return { told, turned: shot.type === 'fog' ? 0 : Infinity, pointed: null };
  });

  function togglePause(): void {
    if (pausedAt !== null) lag += elapsed() - pausedAt;
    clock.now = elapsed();
    pausedAt = pausedAt === null ? clock.now : null;
  }

  /** One button opens the explanation, steps through it and closes it, so the focus stays where it is. */
  function explain(): void {
    isAsked = false;
    step = step === null ? 0 : step + 1 < beats.length ? step + 1 : null;
  }
</script>

<section
  class={[
    'dawn',
    { resting: isResting, paused: !isRevealed && pausedAt !== null, map: isWaiting || shot?.type === 'charge' },
  ]}
  aria-label={m.dawn_film()}
  data-scene={shot?.type}
>
  {#if isResting && end}
    <div class="picture" bind:this={picture}><Aftermath {...end} /></div>
  {/if}
  <div class="banner">
    {#if isRevealed}
      <ResultHeader
        headline={whatIf ? { ...(seat === null ? { won: null } : headline), words: questionWords(whatIf) } : headline}
      />
    {:else}
      <h1 class="heading-5">{m.dawn_opening()}</h1>
      <button
        class="button plain square"
        aria-label={pausedAt === null ? m.host_pause() : m.host_resume()}
        onclick={togglePause}
      >
        <Icon name={pausedAt === null ? 'pause' : 'play'} />
      </button>
      <button class="button plain" onclick={() => (pausedAt = Infinity)}>{m.dawn_skip()}</button>
    {/if}
  </div>
  <div class="board" inert={!isRevealed && pausedAt === null}>
    {#if shot?.type === 'charge' && battle !== null}
      <Battlefield {battle} wave={shot.wave} charging={shot.charging} />
    {:else if isWaiting}
      <Battlefield battle={waiting} charging={false} isNight />
    {:else if shot?.type === 'trick' && dawn.strike !== null}
      <TrickBoard strike={dawn.strike} armies={index.header.armies} you={seat} />
    {:else if isResting}
      {#key other}
        <ResultTable
          {...other ?? { index, verdict, account, part, predictions }}
          {reader}
          {most}
          dense={!laptop.current}
        />
      {/key}
    {:else}
      <DawnBoard
        {index}
        {verdict}
        {account}
        {reader}
        stage={beat?.stage ?? 'orders'}
        pointed={beat?.n ?? null}
        picture={beat?.table}
        {predictions}
        {turning}
      />
    {/if}
  </div>
  <div class="desk">
    {#if part !== null && step === null && !isAsked}
      <OwnMistake words={sentences([untoldMistakeWords(part, words, telling), summary.ownMistake])} />
    {/if}
    <p class={['line breaks', { caption: !isRevealed }]} aria-live={isRevealed ? 'polite' : 'off'}>
      {reader.cast.sentence(words)}
    </p>
    {#if part !== null}
      {#key isAsked}<div class="settling"></div>{/key}
      <div class="asides screen-only">
        {#if beats.length > 0}
          <button class="button plain" onclick={explain}>
            {step === null
              ? m.dawn_why()
              : step + 1 < beats.length
                ? m.dawn_next({ step: step + 1, steps: beats.length })
                : m.dawn_explained()}
          </button>
        {/if}
        {#if part.whatIf !== null && step === null}
          <button class="button plain" onclick={() => (isAsked = !isAsked)}>
            {isAsked ? m.what_if_back() : questionWords(part.whatIf)}
          </button>
        {/if}
        {#if part.mistake !== null && retry !== null && step === null}
          <a class="button plain" href={withBase(retry)}>
            {m.retry_title()}
          </a>
        {/if}
      </div>
      <div class="stack-1 screen-only">{@render children()}</div>
    {/if}
  </div>
</section>

<style>
  /* It fills the screen under the page's header, from edge to edge. */
  .dawn {
    display: grid;
    grid-template: 'banner' auto 'board' minmax(15rem, 1fr) 'desk' auto / minmax(0, 1fr);
    min-height: calc(100dvh - 3.5rem);
  }
  /* The picture takes the height that is left, and keeps its least however long the words are. */
  .resting {
    grid-template: 'picture' minmax(6.5rem, 1fr) 'banner' auto 'board' auto 'desk' auto / minmax(0, 1fr);
  }
  .picture {
    grid-area: picture;
  }
  .banner {
    display: grid;
    grid-area: banner;
    grid-auto-flow: column;
    grid-template-columns: minmax(0, 1fr);
    align-items: center;
    min-height: 3.25rem;
  }
  h1 {
    padding-left: var(--s-3);
  }
  .board {
    --cell: 2.5rem;
    --t-charge: calc(2.5 * var(--t-mark));
    grid-area: board;
  }
  .dawn:not(.resting) .board {
    contain: size;
  }
  .paused .board :global(.battlefield *) {
    animation-play-state: paused;
  }
  .desk {
    position: relative;
    display: grid;
    grid-area: desk;
    align-content: end;
    padding: 0 var(--s-3);
  }
  .desk > :global(:first-child:not(.line)) {
    margin-top: var(--s-1);
  }
  .line {
    align-content: center;
    min-height: 3rem;
    padding-block: var(--s-1);
    font: 600 var(--text-3) / 1.25 var(--font-display);
  }
  .caption {
    min-height: 7rem;
    font-size: var(--text-4);
    text-align: center;
  }
  .asides {
    display: flex;
    justify-content: space-between;
    margin: calc(-1 * var(--s-1)) calc(-1 * var(--s-1)) 0;
  }
  .asides .button {
    padding-inline: var(--s-1);
    line-height: 1.1;
    text-align: center;
  }
  @media (min-width: 62rem) {
    .dawn:not(.map) {
      grid-template: 'board banner' auto 'board desk' minmax(0, 1fr) / minmax(0, 1fr) 24rem;
      min-height: max(32rem, 100dvh - 3.5rem);
    }
    .dawn.resting {
      grid-template:
        'picture banner' auto 'picture desk' minmax(3rem, 1fr)
        'board desk' auto / minmax(0, 1fr) 24rem;
    }
    .asides {
      flex-wrap: wrap;
    }
    .banner,
    .desk {
      padding: var(--s-5);
      background: var(--sunk);
    }
    .banner {
      min-height: 9rem;
      align-items: start;
    }
    h1 {
      padding-left: 0;
    }
    .desk {
      align-content: start;
      gap: var(--s-3);
      padding-top: 0;
    }
    .line {
      align-content: start;
      min-height: 10rem;
      font-size: var(--text-5);
      text-align: start;
    }
    .map :is(.banner, .desk) {
      min-height: 0;
      padding-block: var(--s-2);
      background: none;
    }
    .map .line {
      min-height: 3rem;
      text-align: center;
    }
  }
</style>
