<script lang="ts">
  import { untrack } from 'svelte';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import Card from '../../ui/board/Card.svelte';
  import Badge from '../../ui/parts/Badge.svelte';
  import type { BoardLetter } from './board-position.ts';

  interface Props {
    letter: BoardLetter;
    from: Seat;
    label: string | undefined;
    hinted: boolean;
    /** `sent`: the letter has just been sent. `late`: its animation waits until the letter that caused it has arrived. */
    sent: boolean;
    late: boolean;
    onpress: (() => unknown) | undefined;
  }
  let { letter, from, label, hinted, sent, late, onpress }: Props = $props();

  // Read only once, so that the departure animation doesn't repeat while the letter waits through later moves.
  const departure = untrack(() => ({ sent, late }));
</script>

<div class={['envelope', letter.look, departure]} data-from={from}>
  <Card move={letter.id} title={letter.title} detail={letter.detail} {label} {hinted} {onpress} />
  <Badge seat={from} />
  {#if letter.note}<i>{letter.note}</i>{/if}
</div>

<style>
  /* The gradients draw the flap. */
  .envelope {
    --flap: #e3d6b8;
    --slip:
      linear-gradient(to top right, transparent 49%, var(--flap) 51%) 0 0 / 50% 45% no-repeat,
      linear-gradient(to top left, transparent 49%, var(--flap) 51%) 100% 0 / 50% 45% no-repeat var(--bright);
    --ink: var(--on-bright);
    --lift-1: 0 0 14px 2px rgb(244 207 124 / 0.28);
    --text-1: var(--size);
    --text-2: calc(1.1 * var(--size));
    --s-1: 0px;
    position: relative;
    display: grid;
    width: max-content;
    /* Five letters lie side by side on the narrowest screen. */
    min-width: min(5.5em, 19vw);
    font-size: var(--size);
    white-space: nowrap;
  }
  .ask {
    --flap: #c9d6ea;
  }
  .lost {
    --slip: var(--valley-deep);
    --ink: var(--red-on-valley);
    --edge: var(--red-on-valley);
    --lift-1: none;
  }
  .envelope :global(b) {
    padding-inline: 0.45em;
  }
  .lost :global(b) {
    text-decoration: line-through;
  }
  .envelope :global(small) {
    font-weight: 700;
  }
  /* The sender's badge fits between this letter's text and that of the letter above. */
  .envelope > :global(.badge) {
    position: absolute;
    top: -0.75em;
    left: -0.25em;
    width: 1.35em;
    height: 1.35em;
    filter: drop-shadow(0 0 1px var(--bright));
    pointer-events: none;
  }
  i {
    position: absolute;
    top: 105%;
    left: 0;
    color: var(--on-valley);
    font: var(--text-2) var(--font-body);
  }
  .sent {
    animation: sent 280ms var(--ease) backwards;
  }
  .sent.late {
    animation: sent 400ms 200ms var(--ease) backwards;
  }
  @keyframes sent {
    from {
      transform: translate(var(--from-x), var(--from-y)) scale(0);
    }
  }
  .envelope :global(.hinted) {
    box-shadow: 0 0 0 6px var(--violation);
  }
  @media (forced-colors: active) {
    .envelope :global(.hinted) {
      border: 4px double;
    }
  }
</style>
