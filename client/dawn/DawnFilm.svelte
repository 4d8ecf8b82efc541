<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import type { Setting } from '../../shared/game/header.ts';
  import type { Seat } from '../../shared/game/seats.ts';
  import type { SessionIndex } from '../../shared/replay/session-index.ts';
  import { valueAt } from '../../shared/replay/value-timeline.ts';
  import { m } from '../i18n/generated/messages.js';
  import Badge from '../parts/Badge.svelte';
  import { castHere } from '../parts/cast.ts';
  import Icon from '../parts/Icon.svelte';
  import { pageProtocol } from '../protocol.ts';
  import GameBoard from '../replay/GameBoard.svelte';
  import { replayOf, type Standing } from '../replay/replay-part.ts';
  import type { Story } from '../replay/story.ts';
  import { frameAt, heldFrame } from './timeline.ts';

  /**
   * Plays a finished game's dawn: the fog lifts, its turning points play, and the armies charge. It fills its container,
   * and never shows the result. The protocol's `replay` tells the `story`.
   */
  interface Props {
    setting: Pick<Setting, 'protocol' | 'armies'>;
    /** Null without the record. While it is undefined, the film waits at its opening. */
    index: SessionIndex | null | undefined;
    story: Story;
    /** How many milliseconds ago the film began for everyone else. */
    since?: number;
    /** Stops the film at this turning point, for a presenter. The fog comes before the first, and the charge after the last. */
    held?: number;
    /** The class is about to be asked for this seat's move. Its notebook is left out, and so are the referee's marks. */
    secret?: Seat | null;
    onend?: () => void;
    /** A control at the end of the top bar. */
    children?: Snippet;
  }
  let { setting, index, story, since = 0, held, secret = null, onend, children }: Props = $props();

  const TICK_MS = 100;

  const cast = castHere();
  let began = performance.now() - untrack(() => since);
  let elapsed = $state(untrack(() => since));
  let waited = $state(0);
  $effect(() => {
    const timer = setInterval(() => {
      elapsed = performance.now() - began;
      if (index === undefined) waited = elapsed;
    }, TICK_MS);
    return () => clearInterval(timer);
  });

  $effect.pre(() => {
    if (held === undefined) return;
    began = performance.now();
    elapsed = 0;
  });

  const frame = $derived.by(() => {
    if (index === undefined) return frameAt(0, 0, true);
    const { beats, charge } = story;
    return held === undefined
      ? frameAt(elapsed, beats.length, charge !== null, waited)
      : heldFrame(held, beats.length, elapsed);
  });
  // These change only from one scene to the next, and not with every tick.
  const scene = $derived(frame.scene);
  const step = $derived(frame.scene === 'beat' ? frame.beat : scene === 'fog' ? -1 : story.beats.length);
  const beat = $derived(story.beats[step]);
  $effect(() => {
    if (scene === 'over') untrack(() => onend?.());
  });

  const part = replayOf(pageProtocol());
  const standings = $derived(index && part.standings(index));
  const seq = $derived(beat?.seq ?? (step < 0 ? 0 : (index?.seqs.at(-1) ?? 0)));
  const battle = $derived(step === story.beats.length ? story.battle : null);
  const letters = $derived(
    (beat?.letters ?? []).map((letter) => {
      const captured = beat?.tone === 'captured';
      const { from, to, id } = letter;
      return { key: `${step} ${id}`, from, to, letter, captured, progress: captured ? 0.5 : 0.72 };
    }),
  );
  const caption = $derived(step < 0 ? m.dawn_opening() : cast.sentence(beat?.words ?? story.charge ?? ''));

  function standingOf(seat: Seat): Standing | null {
    const standing = seat === secret ? null : (standings?.(seat, seq) ?? null);
    return standing === null || secret === null ? standing : { ...standing, look: undefined, note: undefined };
  }
</script>

<section class="film" aria-label={m.dawn_film()}>
  <div class="bar">
    <p class="row-2 heading-4"><Icon name="dawn" />{m.dawn_film()}</p>
    <span class="pips" aria-hidden="true">
      {#each { length: story.beats.length + Number(secret === null) }, i (i)}<i class:lit={i <= step}></i>{/each}
    </span>
    {@render children?.()}
  </div>
  <div class="stage">
    <GameBoard
      {setting}
      standing={standingOf}
      down={index ? valueAt(index.down, seq) : []}
      lit={beat?.seats ?? []}
      {letters}
      {battle}
      charging={scene === 'charge'}
      filmed
    />
    {#if step < 0}<div class="fog" aria-hidden="true"><i></i><i></i></div>{/if}
  </div>
  <div class={['caption', beat?.tone]} aria-live="polite">
    {#key step}
      <p>
        {#if beat}
          <span class="faces">
            {#each new Set(beat.seats) as seat (seat)}<Badge {seat} />{/each}
          </span>
        {/if}
        <span class="breaks">{caption}</span>
      </p>
    {/key}
  </div>
</section>

<style>
  .film {
    display: grid;
    grid-template: 'bar' auto 'stage' minmax(0, 1fr) 'caption' auto / minmax(0, 1fr);
    height: 100%;
    background: var(--paper);
  }
  .bar {
    display: flex;
    grid-area: bar;
    align-items: center;
    gap: var(--s-3);
    padding: 2px var(--s-2) 2px var(--s-3);
    border-bottom: 1px solid var(--edge);
  }
  .pips {
    display: flex;
    flex: 1;
    gap: var(--s-1);
  }
  .pips i {
    flex: 1;
    height: 4px;
    border-radius: var(--r-round);
    background: var(--edge);
  }
  .pips .lit {
    background: var(--ink);
  }
  .stage {
    position: relative;
    grid-area: stage;
    overflow: hidden;
  }
  /* Two banks of fog draw apart. */
  .fog,
  .fog i {
    position: absolute;
    inset: 0;
    overflow: hidden;
    pointer-events: none;
  }
  .fog i {
    --side: -1;
    --mist: #8996b3;
    inset: -10% 0 -10% -30%;
    background:
      radial-gradient(ellipse 42% 24% at 56% 18%, var(--mist) 55%, transparent),
      radial-gradient(ellipse 46% 26% at 52% 48%, #a9b4cc 55%, transparent),
      radial-gradient(ellipse 42% 26% at 57% 80%, var(--mist) 55%, transparent),
      linear-gradient(90deg, #6b7999 50%, transparent 80%);
    animation: lift 1.7s 0.3s cubic-bezier(0.5, 0, 0.7, 1) both;
  }
  .fog i + i {
    inset: -10% -30% -10% 0;
    animation-name: lift-right;
  }
  @keyframes lift {
    to {
      opacity: 0;
      transform: translate(-70%, -8%);
    }
  }
  @keyframes lift-right {
    from {
      transform: scale(-1);
    }
    to {
      opacity: 0;
      transform: translate(70%, -8%) scale(-1);
    }
  }
  /* Four lines fit, so the board keeps its size. */
  .caption {
    display: grid;
    grid-area: caption;
    place-content: center;
    min-height: 8.25rem;
    padding: var(--s-2) var(--s-4);
    border-top: 4px solid var(--edge);
    background: var(--raised);
    font: 700 clamp(var(--text-4), 3vmin, var(--text-6)) / 1.2 var(--font-display);
    font-variant-numeric: lining-nums;
    text-align: center;
  }
  .caption p {
    display: grid;
    gap: var(--s-1);
    animation: rise var(--t-seal) var(--ease);
  }
  .faces {
    display: flex;
    justify-content: center;
    gap: var(--s-2);
  }
  .faces :global(.badge) {
    width: 2.25rem;
    height: 2.25rem;
  }
  .chosen {
    border-color: var(--chosen);
    background: var(--chosen-soft);
  }
  .known {
    border-color: var(--known);
    background: var(--known-soft);
  }
  .warning,
  .captured {
    border-color: var(--violation);
    background: var(--violation-soft);
  }
  @keyframes rise {
    from {
      opacity: 0;
      transform: translateY(0.6rem);
    }
  }
  /* On a phone held sideways, the caption goes beside the board. */
  @media (max-height: 500px) and (min-width: 38rem) {
    .film {
      grid-template: 'stage bar' auto 'stage caption' minmax(0, 1fr) / minmax(0, 1fr) 17rem;
    }
  }
</style>
