<script lang="ts">
  import { nightOf } from '../../../shared/room/campaign.ts';
  import { STARS_A_NIGHT, totalStars } from '../../room/campaign/score.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { nightTitle } from '../../words/missions.ts';
  import type { RoomProgress } from './mission-progress.ts';

  /** A room's night, and the stars of its campaign so far. A room that an older client started has only a number. */
  interface Props {
    progress: RoomProgress;
    /** Leaves out the night's name. */
    brief?: boolean;
  }
  let { progress, brief = false }: Props = $props();

  const { protocol, mission, nights } = $derived(progress);
  const { number: night, length } = $derived(nightOf({ protocol }, mission));
</script>

{#if nights === null}
  {m.wall_mission({ mission })}
{:else}
  {brief ? m.clock_night({ night, length }) : nightTitle({ protocol }, mission)}
  {#if nights.length > 0}
    {@const score = { stars: totalStars(nights), most: nights.length * STARS_A_NIGHT }}
    <b role="img" aria-label={m.campaign_so_far(score)}>★&nbsp;{score.stars}/{score.most}</b>
  {/if}
{/if}
