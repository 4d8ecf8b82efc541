<script lang="ts">
  import type { BattleScore } from '#shared/engine/room/battle-set.ts';
  import { m } from '#messages';

  let { score }: { score: BattleScore } = $props();
</script>

<p class="heading-6">{m.wall_score_class(score)} <span class="fault-text">{m.wall_score_red(score)}</span></p>
