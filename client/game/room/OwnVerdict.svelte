<script lang="ts">
  import type { Seat } from '#shared/engine/game/seats.ts';
  import { m } from '#messages';
  import ChargeList from '../../replay/viewer/ChargeList.svelte';
  import { useCast } from '../../ui/parts/cast.ts';
  import Fold from '../../ui/parts/Fold.svelte';
  import { countMistakes, type GameSummary } from '../../replay/viewer/summary.ts';

  interface Props {
    summary: GameSummary;
    seat: Seat;
  }
  let { summary, seat }: Props = $props();

  const cast = useCast();
  const own = $derived(summary.charges.filter(({ isOwn }) => isOwn));
  const beside = $derived(m.verdict_mistakes({ count: countMistakes(own) }));
</script>

{#if own.length > 0}
  <Fold heading={m.verdict_own({ who: cast.seat(seat) })} {beside} kept>
    <ChargeList charges={own} showsId={false} />
  </Fold>
{/if}
