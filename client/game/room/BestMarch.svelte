<script lang="ts">
  import type { CampaignView } from '#shared/wire/room-view.ts';
  import { m } from '#messages';
  import { formatGameTime } from '../../ui/words/events.ts';

  let { best }: { best: CampaignView['best'] } = $props();
</script>

{#if best}
  <p class="small">
    {m.march_best({ taken: best.taken, of: best.of, time: formatGameTime(best.length) })}
    {#if best.road !== null}· {m.march_road_code({ road: best.road })}{/if}
  </p>
{/if}
