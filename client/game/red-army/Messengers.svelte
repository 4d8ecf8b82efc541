<script lang="ts" module>
  import type { BoardFlight } from '../../ui/board/layout.ts';
  import type { LetterFace } from '../../ui/words/protocol-words.ts';

  export interface MessengerInFlight extends BoardFlight {
    readonly letter: string;
    readonly copy: number;
    readonly held: boolean;
    /** How its walk is going: "held for 3 s". */
    readonly state: string;
    /** Without a face, the letter is sealed. */
    readonly face?: LetterFace;
    /** The valley is going to capture it. */
    readonly doomed?: boolean;
  }
</script>

<script lang="ts">
  import type { Seat } from '#shared/engine/game/seats.ts';
  import Badge from '../../ui/parts/Badge.svelte';
  import { useCast } from '../../ui/parts/cast.ts';
  import { placeInLanes, type LanePlacement } from './lanes.ts';
  import { m } from '#messages';

  interface Props {
    far: readonly Seat[];
    near: readonly Seat[];
    messengers: readonly MessengerInFlight[];
    /** The selected messenger. Null if a tap acts at once, so that none is ever selected. */
    picked: string | null | undefined;
    /** Screen readers announce each one as it sets out. */
    announced: boolean;
    label: (messenger: MessengerInFlight) => string;
    onpick: (messenger: MessengerInFlight, event: MouseEvent) => void;
  }
  let { far, near, messengers, picked, announced, label, onpick }: Props = $props();

  const SEALED = { width: 60, height: 58 };
  const SEALED_WIDE = { width: 92, height: 64 };
  const OPEN = { width: 100, height: 58 };

  const cast = useCast();

  let width = $state(0);
  let height = $state(0);
  let before: LanePlacement | undefined;

  const size = $derived(
    messengers[0]?.face !== undefined ? OPEN : width >= 2 * far.length * SEALED_WIDE.width ? SEALED_WIDE : SEALED,
  );
  const { scale, points } = $derived.by(() => {
    before = placeInLanes({ far, near, width: width || 390, height: height || 240 }, size, messengers, before);
    return before;
  });

  /** One sender's letters differ by their addressees, and the replies by their senders. */
  function nameOn({ from, to }: MessengerInFlight): string {
    const nameOf = (seat: Seat): string => cast.player(seat) ?? m.red_bot();
    return far.includes(from) ? nameOf(from) : m.red_to({ name: nameOf(to) });
  }
</script>

<div aria-live={announced ? 'polite' : 'off'} bind:clientWidth={width} bind:clientHeight={height}>
  {#each messengers as messenger (messenger.key)}
    {const { key, from, to, copy, held, doomed, face } = $derived(messenger)}
    <button
      class={['messenger', face === undefined && (far.includes(to) ? 'up' : 'down'), { held, doomed }]}
      aria-pressed={picked === null ? undefined : key === picked}
      style:left="{points.get(key)?.x}px"
      style:top="{points.get(key)?.y}px"
      style:width="{size.width - 4}px"
      style:height="{size.height - 4}px"
      style:transform="translate(-50%, -50%) scale({scale})"
      onclick={(event) => onpick(messenger, event)}
    >
      <span class="hidden">{label(messenger)}</span>
      {#if face === undefined}
        <b class="one-line" aria-hidden="true" data-cuts>
          {nameOn(messenger)}
        </b>
      {/if}
      <span class="way" aria-hidden="true"><Badge seat={from} />›<Badge seat={to} /></span>
      {#if face !== undefined}
        <b aria-hidden="true" data-cuts>{face.title}</b><span aria-hidden="true" data-cuts>{face.detail}</span>
      {/if}
      {#if copy > 1}<b class="copy" aria-hidden="true">×{copy}</b>{/if}
    </button>
  {/each}
</div>

<style>
  div {
    position: absolute;
    inset: 0;
  }
  /* Sizes are in pixels, as the lanes are. */
  button {
    position: absolute;
    display: grid;
    align-content: center;
    padding: 0;
    border: 2px solid var(--line);
    border-radius: var(--r-paper);
    background: var(--slip);
    box-shadow: 0 0 10px rgb(244 207 124 / 0.35);
    font-size: var(--text-1);
    white-space: nowrap;
    cursor: pointer;
    transition:
      left var(--t-seal),
      top var(--t-seal);
  }
  button > * {
    line-height: 1.1;
  }
  .up {
    border-radius: 16px 16px 2px 2px;
  }
  .down {
    border-radius: 2px 2px 16px 16px;
  }
  .way {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 1px;
  }
  .way :global(.badge) {
    width: 22px;
    height: 22px;
  }
  .held {
    border: 2px dashed var(--ink);
    background: var(--sunk);
  }
  .doomed {
    border-color: var(--red-on-valley);
    background: var(--violation-soft);
  }
  [aria-pressed='true'] {
    box-shadow: 0 0 0 4px var(--red-on-valley);
  }
  button:focus-visible {
    outline-color: var(--on-valley);
  }
  .copy {
    position: absolute;
    top: -6px;
    right: -2px;
    padding: 0 2px;
    background: var(--action);
    color: var(--on-action);
  }
</style>
