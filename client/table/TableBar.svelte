<script lang="ts">
  import Seal from '../parts/Seal.svelte';
  import Term from '../parts/Term.svelte';
  import type { PlayerGame } from '../play/player-game.ts';
  import { castOf } from '../protocols.ts';

  /** Shows the seat, and what it has been dealt in secret. */
  let { play }: { play: Pick<PlayerGame, 'header' | 'seat'> } = $props();

  const cast = $derived(castOf(play.header));
  const secret = $derived(cast.secret(play.header));
</script>

<Seal army={cast.army(play.seat)} />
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
  /* On wide screens, the valley is behind the other end of the bar. */
  @media (min-width: 62rem) {
    p {
      margin-left: var(--s-3);
    }
  }
</style>
