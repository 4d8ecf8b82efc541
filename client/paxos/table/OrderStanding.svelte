<script lang="ts">
  import type { PlayerView } from '../../../shared/paxos/play/view.ts';
  import { m } from '../../i18n/generated/messages.js';

  /** Shows the army's latest order. `past`: the view shows an earlier moment. */
  let { view, past = false }: { view: PlayerView; past?: boolean } = $props();

  const words = $derived.by(() => {
    const { order } = view;
    if (order === undefined) return past ? m.order_standing_none_past() : m.order_standing_none();
    return order === null ? m.order_standing_hold() : m.order_standing_attack({ value: order });
  });
</script>

<span role="status">{words}</span>
