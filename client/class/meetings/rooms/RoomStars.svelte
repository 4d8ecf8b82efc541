<script lang="ts">
  import { m } from '#messages';
  import { STARS_A_NIGHT, totalStars } from '#client/game/room/campaign/score.ts';
  import type { RoomProgress } from './campaign-progress.ts';

  let { nights }: Pick<RoomProgress, 'nights'> = $props();

  const score = $derived({ stars: totalStars(nights), most: nights.length * STARS_A_NIGHT });
</script>

{#if nights.length > 0}<b role="img" aria-label={m.campaign_so_far(score)}>★&nbsp;{score.stars}/{score.most}</b>{/if}
