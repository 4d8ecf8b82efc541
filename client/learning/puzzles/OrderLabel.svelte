<script lang="ts">
  import { isProposer } from '#shared/engine/game/seats.ts';
  import type { ArmyAtDawn } from '../../ui/board/battle.ts';
  import { m } from '#messages';

  /** The label for an army's order at dawn. It is placed at the gate of the seat that gave the order, or was told to give it. */
  let { order, isTold = false }: { order: ArmyAtDawn; isTold?: boolean | undefined } = $props();
</script>

<p class={['order', { spoken: isProposer(order.seat) }]} aria-hidden="true">
  {order.hour === undefined
    ? order.words
    : (isTold ? m.puzzle_dawn_told : m.puzzle_dawn_ordered)({ value: order.hour })}
</p>

<style>
  .order {
    position: relative;
    place-self: start center;
    margin-top: calc(-1 * var(--gate-inset));
    padding: 0 0.4em;
    border: 1px solid var(--ink);
    border-radius: var(--r-paper);
    background: var(--raised);
    font-size: var(--size);
    font-weight: 700;
    line-height: 1.15;
    text-align: center;
  }
  /* A speech bubble, whose tail points at the officer below. */
  .spoken {
    margin-block: 0 0.3em;
    padding-block: 0.15em;
    border-radius: var(--r-control);
  }
  .spoken::after {
    content: '';
    position: absolute;
    top: 100%;
    left: 50%;
    width: 0.55em;
    height: 0.55em;
    border: inherit;
    border-width: 0 1px 1px 0;
    background: inherit;
    transform: translate(-50%, -45%) rotate(45deg);
  }
</style>
