<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import type { Setting } from '#shared/engine/game/header.ts';
  import { isAcceptor, type Seat } from '#shared/engine/game/seats.ts';
  import type { SessionIndex } from '#shared/engine/replay/session-index.ts';
  import { valueAt } from '#shared/engine/replay/value-timeline.ts';
  import { m } from '#messages';
  import Battlefield from '../../ui/board/Battlefield.svelte';
  import Badge from '../../ui/parts/Badge.svelte';
  import { useCast } from '../../ui/parts/cast.ts';
  import { PolledValue } from '../../ui/parts/ticking.svelte.ts';
  import { pageProtocol } from '../../protocol.ts';
  import GameBoard from '../../replay/viewer/GameBoard.svelte';
  import { replayPartOf, type SeatCard } from '../../replay/viewer/replay-part.ts';
  import type { GameSummary } from '../../replay/viewer/summary.ts';
  import FilmFrame from './FilmFrame.svelte';
  import { filmFrameAt, pausedFrame, FILM_TICK_MS } from './timeline.ts';

  /**
   * Plays a finished game's dawn: the fog lifts, its turning points play, and the armies charge. It fills its container,
   * and never shows the result. The protocol's `replay` tells the `story`.
   */
  interface Props {
    setting: Pick<Setting, 'protocol' | 'armies'>;
    /** Null if the record is unavailable. While it is undefined, the film waits at its opening. */
    index: SessionIndex | null | undefined;
    summary: GameSummary;
    /** How many milliseconds ago the film began for everyone else. */
    since?: number;
    /** A protocol's own picture of the game after an event, which takes the place of the usual board. */
    board?: Snippet<[seq: number]> | undefined;
    /** Stops the film at this turning point, for a presenter. The fog comes before the first, and the charge after the last. */
    held?: number;
    /** The class is about to be asked for this seat's move. The referee's marks are left out, and so is an officer's count of replies. */
    secret?: Seat | null;
    onend?: () => void;
  }
  let { setting, index, summary, since = 0, board, held, secret = null, onend }: Props = $props();

  const cast = useCast();
  let began = performance.now() - untrack(() => since);
  const clock = new PolledValue(() => performance.now() - began, FILM_TICK_MS);
  const elapsed = $derived(clock.now);
  let waited = $state(0);
  $effect(() => {
    if (index === undefined) waited = elapsed;
  });
  $effect.pre(() => {
    if (held !== undefined) {
      began = performance.now();
      clock.now = 0;
    }
  });

  const frame = $derived.by(() => {
    if (index === undefined) return filmFrameAt(0, 0, true);
    const { beats, charge } = summary;
    return held === undefined
      ? filmFrameAt(elapsed, beats.length, charge !== null, waited)
      : pausedFrame(held, beats.length, elapsed);
  });
  // These change only from one scene to the next, and not with every tick.
  const shot = $derived(frame.shot);
  const step = $derived(frame.shot === 'beat' ? frame.beat : shot === 'fog' ? -1 : summary.beats.length);
  const beat = $derived(summary.beats[step]);
  $effect(() => {
    if (shot === 'over') untrack(() => onend?.());
  });

  const part = replayPartOf(pageProtocol());
  const standings = $derived(index && part.standings(index));
  const seq = $derived(beat?.seq ?? (step < 0 ? 0 : (index?.seqs.at(-1) ?? 0)));
  const battle = $derived(step === summary.beats.length ? summary.battle : null);
  const letters = $derived(
    (beat?.letters ?? []).map(
      (letter) => ({ letter, fate: beat?.tone === 'captured' ? 'captured' : 'walking' }) as const,
    ),
  );
  const isLoss = $derived(shot === 'clash' && battle?.orders.some(({ fate }) => fate === 'repelled') === true);
  const tone = $derived(isLoss ? 'warning' : beat?.tone);
  const words = $derived(step < 0 ? m.dawn_opening() : cast.sentence(beat?.words ?? summary.charge ?? ''));

  function standingOf(seat: Seat): SeatCard | null {
    const standing = standings?.(seat, seq) ?? null;
    if (standing === null || secret === null) return standing;
    return {
      ...standing,
      look: undefined,
      note: undefined,
      ...(seat === secret && !isAcceptor(seat) && { detail: '' }),
    };
  }
</script>

<FilmFrame steps={summary.beats.length + Number(secret === null)} {step} {tone} {onend}>
  {#if board && battle}
    <div class="field"><Battlefield {battle} charging={shot === 'charge'} /></div>
  {:else if board}
    {@render board(seq)}
  {:else}
    <GameBoard
      {setting}
      standing={standingOf}
      down={index ? valueAt(index.down, seq) : []}
      lit={beat?.seats ?? []}
      {letters}
      {battle}
      charging={shot === 'charge'}
      filmed
    />
  {/if}
  {#snippet caption()}
    {#if beat}
      <span class="faces">
        {#each new Set(beat.seats) as seat (seat)}<Badge {seat} size="2.25rem" />{/each}
      </span>
    {/if}
    <span class="breaks">{words}</span>
  {/snippet}
</FilmFrame>

<style>
  .field {
    --t-charge: calc(2.5 * var(--t-mark));
    height: 100%;
  }
  .faces {
    display: flex;
    justify-content: center;
    gap: var(--s-2);
  }
</style>
