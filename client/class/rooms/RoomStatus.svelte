<script lang="ts">
  import Icon from '../../ui/parts/Icon.svelte';

  import GoalMark from './GoalMark.svelte';
  import type { RoomCardModel } from './room-card-model.svelte.ts';

  /** How a room's game stands. Each outcome has a shape of its own. */
  let { card }: { card: RoomCardModel } = $props();

  const { summary } = $derived(card);
  const { view } = $derived(card.model);
  const kind = $derived(summary?.outcome?.kind);
</script>

<p class="line-1-2 breaks">
  <b class="row-2" class:fault-text={kind === 'broken'}>
    {#if kind === 'chosen'}<svg class="icon" aria-hidden="true"><use href="#lozenge" /></svg>
    {:else if kind === 'broken'}<Icon name="warn" />
    {:else if kind === 'stuck'}<Icon name="duel" />{/if}
    {card.outcomeWords}
  </b>
  <GoalMark isMet={card.isGoalMet} />
  {#if summary?.outcome && view !== null && (card.review === null || card.breachWords !== undefined)}<span
      class="small muted"
    >
      {card.protocol.dashboard.rooms.lineWords(summary, view.armies, card.now)}
    </span>{/if}
</p>
