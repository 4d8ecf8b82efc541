<script lang="ts">
  import Badge from '../parts/Badge.svelte';
  import { provideCast } from '../parts/cast.ts';
  import Term from '../parts/Term.svelte';
  import type { PlayerGame } from '../play/player-game.ts';
  import { castOf } from '../protocols.ts';

  /** Shows the seat, and what it has been dealt in secret. */
  let { play }: { play: Pick<PlayerGame, 'header' | 'seat'> } = $props();

  provideCast(() => play.header);
  const cast = $derived(castOf(play.header));
  const secret = $derived(cast.secret(play.header));
</script>

<Badge seat={play.seat} />
<div>
  <h1 class="capital">{cast.label(play.seat)}</h1>
  <Term of={cast.term(play.seat)} below />
</div>
{#if secret !== ''}<p class="muted">{secret}</p>{/if}

<style>
  h1 {
    font: 700 var(--text-4) / 1.1 var(--font-display);
  }
  p {
    margin-left: auto;
    font-size: 1rem;
  }
</style>
