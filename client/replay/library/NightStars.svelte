<script lang="ts">
  import { countStars, type Stars } from '#shared/engine/game/verdict.ts';
  import { m } from '#messages';

  let { stars }: { stars: Stars } = $props();

  const all = $derived([stars.agreed, stars.together, stars.clean]);
</script>

<span class="large" role="img" aria-label={m.library_stars({ stars: countStars(stars), most: all.length })}>
  {all.map((earned) => (earned ? '★' : '☆')).join('')}
</span>
