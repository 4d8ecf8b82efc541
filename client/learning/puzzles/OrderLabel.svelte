<script lang="ts">
  import { armyOf, proposerOf } from '../../../shared/engine/game/seats.ts';
  import type { Order } from '../../ui/board/battle.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import type { Scene } from './scene.ts';

  /** An army's order at dawn. It stands under the general's card, which may show another time, so it names its source. */
  let { order, scene }: { order: Order; scene: Scene } = $props();

  const army = $derived(armyOf(order.seat));
  const hasOfficer = $derived(scene.near.includes(proposerOf(army)) && !scene.down?.includes(proposerOf(army)));
</script>

<p class="order" aria-hidden="true">
  {#if order.hour !== undefined}
    <small>{hasOfficer ? m.puzzle_dawn_ordered({ officer: army }) : m.puzzle_dawn_told()}</small>
  {/if}
  <b>{order.hour ?? order.words}</b>
</p>

<style>
  .order {
    display: grid;
    place-self: start center;
    margin-top: calc(-1 * var(--gate-inset));
    padding: 0 0.4em;
    border: 1px solid var(--ink);
    border-radius: var(--r-paper);
    background: var(--raised);
    font-size: var(--size);
    line-height: 1.15;
    text-align: center;
  }
  .order small {
    font-size: calc(0.92 * var(--size));
  }
</style>
