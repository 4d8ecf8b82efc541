<script lang="ts">
  import { grouped } from '#shared/class/base/collections.ts';
  import type { RoomView } from '#shared/wire/room-view.ts';
  import { m } from '#messages';
  import { useCast } from '#client/ui/parts/cast.ts';
  import { ruleExplanation } from '#client/ui/words/explanations.ts';
  import { listed } from '#client/ui/words/text.ts';
  import type { SeatMistake } from './room-summary.ts';

  let { view, slips }: { view: RoomView; slips: readonly SeatMistake[] } = $props();

  const uid = $props.id();
  const cast = useCast();

  const namesIn = (some: readonly SeatMistake[]): string =>
    listed(
      view.seats.filter(({ seat }) => some.some((one) => one.seat === seat)).map((at) => at.name ?? cast.seat(at.seat)),
    );
</script>

<div class="card pad-4 small stack-1">
  <p class="eyebrow" id={uid}>{m.board_mistakes()}</p>
  <ul class="stack-2" aria-labelledby={uid}>
    {#each grouped(slips, ({ rule }) => [rule]) as [rule, some] (rule)}
      <li class="breaks">
        <bdi class="bold" translate="no">{namesIn(some)}</bdi>
        <p>{ruleExplanation(rule, 'done')}</p>
      </li>
    {/each}
  </ul>
</div>
