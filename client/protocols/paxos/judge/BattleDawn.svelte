<script lang="ts">
  import { untrack } from 'svelte';
  import { prefersReducedMotion } from 'svelte/motion';
  import { accountOf, type Account } from '../../../../shared/protocols/paxos/account/account.ts';
  import { gameOf } from '../../../../shared/protocols/paxos/account/ballots.ts';
  import { dawnOf } from '../../../../shared/protocols/paxos/account/dawn.ts';
  import { partIn } from '../../../../shared/protocols/paxos/account/what-if.ts';
  import { judgeRecord } from '../../../../shared/protocols/paxos/judge/judge.ts';
  import type { Verdict } from '../../../../shared/protocols/paxos/judge/verdict.ts';
  import { sessionIndexOf, type SessionIndex } from '../../../../shared/protocols/paxos/replay/session-index.ts';
  import ResultHeader from '../../../game/dawn/ResultHeader.svelte';
  import type { BattleDawnProps } from '../../../game/room/protocol-parts.ts';
  import { withBase } from '../../../platform/browser/base.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { isOwnMove } from '../../../replay/viewer/voice.ts';
  import { sceneMoral } from '../../../ui/words/story.ts';
  import { experienceIn, meet } from '../experience.ts';
  import { answerWords, beatsOf, questionWords, restingWords, tellingFor, type Beat } from './dawn-words.ts';
  import DawnBoard from './DawnBoard.svelte';
  import { storyOf } from './story.ts';

  /** A battle's or a scene's dawn: a few beats to tap through, the charge, and then one sentence and what comes next. */
  type Props = BattleDawnProps<SessionIndex, Verdict, Account>;
  let { index, verdict, account, reader, story, isFresh, isRed, retry, onrest, children }: Props = $props();

  const CHARGE_MS = 1900;

  // Another game makes another dawn.
  const seat = untrack(() => reader.seat ?? null);
  const game = untrack(() => gameOf(index, verdict));
  const dawn = untrack(() => dawnOf(game, account, seat));
  const isOwn = (seq: number): boolean => seat !== null && isOwnMove(account, { seat, seq });

  let at = $state(untrack(() => (isFresh ? 0 : Infinity)));
  let charging = $state(false);
  let isAsked = $state(false);

  const telling = $derived(tellingFor(account, reader));
  const beats = $derived.by((): readonly Beat[] => {
    const scene = index.header['story'];
    const hasMoral = typeof scene === 'string' && account.outcome !== 'undecided';
    return [...beatsOf(dawn, telling), ...(hasMoral ? [{ stage: 'orders', words: sceneMoral(scene) } as const] : [])];
  });
  const beat = $derived(beats[at]);
  const isResting = $derived(beat === undefined && !charging);

  /** Finding the reader's move is a search, so it waits until it is needed. */
  const part = $derived(
    isResting
      ? untrack(() => partIn(game, account, dawn.culprits, { seat, isOwn, experience: experienceIn(index.header.id) }))
      : null,
  );
  $effect(() => {
    if (part === null) return;
    if (part.move !== null) meet(part.move.kind);
    untrack(onrest);
  });

  const whatIf = $derived(isAsked ? (part?.whatIf ?? null) : null);
  const other = $derived.by(() => {
    if (whatIf === null) return null;
    const played = { index: sessionIndexOf(whatIf.record), verdict: judgeRecord(whatIf.record) };
    return { ...played, account: accountOf(played.verdict, played.index) };
  });
  const { headline, battle } = $derived(other === null ? story : storyOf(other.account, reader));

  const words = $derived.by(() => {
    if (part === null) return beat?.words ?? '';
    if (isRed && account.mistakes.length === 0 && account.outcome !== 'broken') return m.dawn_red_moral();
    return whatIf ? answerWords(whatIf) : restingWords(dawn, part, story, telling);
  });

  $effect(() => {
    if (!isFresh) [at, charging] = [Infinity, false];
  });

  function advance(): void {
    at += 1;
    charging = at === beats.length && story.battle !== null && !prefersReducedMotion.current;
  }
  $effect(() => {
    if (!charging) return undefined;
    const timer = setTimeout(() => (charging = false), CHARGE_MS);
    return () => clearTimeout(timer);
  });
</script>

<section class="dawn" aria-label={m.dawn_film()}>
  <div class="banner">
    {#if isResting}<ResultHeader
        headline={whatIf ? { ...(seat === null ? { won: null } : headline), words: questionWords(whatIf) } : headline}
      />
    {:else}
      <h1 class="heading-5">{m.dawn_opening()}</h1>
      <button class="button plain" onclick={() => ([at, charging] = [Infinity, false])}>{m.dawn_skip()}</button>
    {/if}
  </div>
  <div class="board">
    {#key other}
      <DawnBoard
        {...other ?? { index, verdict, account }}
        {reader}
        battle={beat === undefined ? battle : null}
        {charging}
        stage={beat?.stage ?? 'orders'}
      />
    {/key}
  </div>
  <div class="desk">
    <p class="line breaks" aria-live="polite">{reader.cast.sentence(words)}</p>
    {#if part !== null}
      {#key isAsked}<div class="settling"></div>{/key}
      <div class="asides screen-only">
        {#if part.whatIf !== null}
          <button class="button plain" onclick={() => (isAsked = !isAsked)}>
            {isAsked ? m.what_if_back() : questionWords(part.whatIf)}
          </button>
        {/if}
        {#if part.mistake !== null && retry !== null}<a class="button plain" href={withBase(retry)}>
            {m.retry_title()}
          </a>{/if}
      </div>
      <div class="stack-1 screen-only">{@render children()}</div>
    {:else}
      <button class="button primary main-button" aria-disabled={charging} onclick={() => charging || advance()}>
        {at >= beats.length - 1 && story.battle !== null ? m.dawn_charge() : m.dawn_next()}
      </button>
    {/if}
  </div>
</section>

<style>
  /* It fills the screen under the page's header, from edge to edge. */
  .dawn {
    display: grid;
    grid-template: 'banner' auto 'board' minmax(19rem, 1fr) 'desk' auto / minmax(0, 1fr);
    min-height: calc(100dvh - 3.5rem);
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
    grid-area: board;
    contain: size;
  }
  .desk {
    position: relative;
    display: grid;
    grid-area: desk;
    align-content: end;
    min-height: 9.5rem;
    padding: 0 var(--s-3) var(--s-2);
  }
  .line {
    align-content: center;
    min-height: 4.25rem;
    padding-block: var(--s-1) var(--s-2);
    font: 600 var(--text-3) / 1.25 var(--font-display);
  }
  .asides {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-evenly;
    margin-top: calc(-1 * var(--s-1));
  }
  .asides .button {
    padding-inline: var(--s-1);
  }
  @media (min-width: 62rem) {
    .dawn {
      grid-template: 'board banner' auto 'board desk' minmax(0, 1fr) / minmax(0, 1fr) 24rem;
      min-height: max(32rem, 100dvh - 3.5rem);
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
    }
  }
</style>
