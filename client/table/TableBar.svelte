<script lang="ts">
  import { armyOf, isAcceptor } from '../../shared/game/seats.ts';
  import { m } from '../i18n/generated/messages.js';
  import Seal from '../parts/Seal.svelte';
  import Term from '../parts/Term.svelte';
  import type { PlayerGame } from '../play/player-game.svelte.ts';
  import { seatLabel } from '../words/judge.ts';

  /** Shows the seat and its wished time. A wish earns no reward. */
  let { play }: { play: PlayerGame } = $props();
</script>

<Seal army={armyOf(play.seat)} />
<div>
  <h1 class="capital">{seatLabel(play.seat)}</h1>
  <Term of={isAcceptor(play.seat) ? 'acceptor' : 'proposer'} below />
</div>
{#if play.header.wish !== null}<p class="muted">{m.officer_wish({ time: play.header.wish })}</p>{/if}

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
