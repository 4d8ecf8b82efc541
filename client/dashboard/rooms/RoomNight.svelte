<script lang="ts">
  import { STARS_A_NIGHT, totalStars } from '../../campaign/score.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { nightTitle } from '../../words/missions.ts';
  import type { RoomProgress } from './mission-progress.ts';

  /** A room's night, and the stars of its campaign so far. A room that an older client started has only a number. */
  let { progress }: { progress: RoomProgress } = $props();

  const { protocol, mission, nights } = $derived(progress);
</script>

{#if nights === null}
  {m.wall_mission({ mission })}
{:else}
  {nightTitle({ protocol }, mission)}
  {#if nights.length > 0}
    {@const score = { stars: totalStars(nights), most: nights.length * STARS_A_NIGHT }}
    <b role="img" aria-label={m.campaign_so_far(score)}>★&nbsp;{score.stars}/{score.most}</b>
  {/if}
{/if}
