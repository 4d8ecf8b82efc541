<script lang="ts">
  import type { Challenge, Position } from '../../../../shared/protocols/raft/position.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';

  let { challenge, position }: { challenge: Challenge; position: Position } = $props();

  const { terms, orders, entries = 0 } = $derived(challenge);
</script>

<p class="small muted">
  {m.raft_board_last_term({ terms })}<br />
  {orders === undefined
    ? m.raft_board_entries({ entries })
    : m.raft_board_orders_left({ count: Math.max(0, orders - position.orders.length) })}
</p>

<style>
  p {
    flex: 0 0 6rem;
    line-height: 1.15;
    text-align: end;
    white-space: nowrap;
  }
</style>
