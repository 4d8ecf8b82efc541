<script lang="ts">
  import type { Seat } from '../../../shared/engine/game/seats.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import ChargeList from '../../replay/viewer/ChargeList.svelte';
  import { useCast } from '../../ui/parts/cast.ts';
  import Fold from '../../ui/parts/Fold.svelte';
  import { countMistakes, type Story } from '../../replay/viewer/story.ts';

  interface Props {
    story: Story;
    seat: Seat;
    /** How often the referee stopped a move before it was sent. */
    stopped?: number;
  }
  let { story, seat, stopped = 0 }: Props = $props();

  const cast = useCast();
  const own = $derived(story.charges.filter(({ isOwn }) => isOwn));
  const count = $derived(countMistakes(own));
  const beside = $derived(count === 0 && stopped > 0 ? m.dawn_star_clean() : m.verdict_mistakes({ count }));
</script>

{#if own.length > 0 || stopped > 0}
  <Fold heading={m.verdict_own({ who: cast.seat(seat) })} {beside} kept>
    <div class="stack-3">
      <ChargeList charges={own} showsId={false} />
      {#if stopped > 0}<p>{m.verdict_own_stopped({ count: stopped })}</p>{/if}
    </div>
  </Fold>
{/if}
