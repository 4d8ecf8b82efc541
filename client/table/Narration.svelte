<script lang="ts">
  import type { PlayerView } from '../../shared/game/view.ts';
  import { m } from '../i18n/generated/messages.js';
  import Said from '../lessons/Said.svelte';

  /** What the world has just done to this seat, and what the lesson has to say at this point. */
  interface Props {
    view: PlayerView;
    /** Why the player's last move wasn't enough. */
    again?: string;
  }
  let { view, again = '' }: Props = $props();
</script>

<div class="no-gap" role="status">
  {#if view.mishap !== null || view.narration !== null || again !== ''}
    <div class="stack-2">
      {#if view.mishap !== null}
        <p class="mishap" class:rain={view.mishap === 'rain'}>
          {view.mishap === 'rain' ? m.table_rain() : view.down ? m.table_raided() : m.table_recovered()}
        </p>
      {/if}
      {#if view.narration !== null}<p class="narration"><Said text={view.narration} /></p>{/if}
      {#if again !== ''}<p class="narration">{again}</p>{/if}
    </div>
  {/if}
</div>

<style>
  .narration {
    color: var(--ink-2);
    line-height: 1.35;
  }
  .mishap {
    padding: var(--s-3);
    border-radius: var(--r-paper);
    background-color: var(--valley);
    color: var(--on-valley);
    font: 700 var(--text-3) / 1.35 var(--font-display);
  }
  .rain {
    background-image:
      linear-gradient(transparent 45%, var(--valley) 45%),
      repeating-linear-gradient(90deg, transparent 0 17px, rgb(160 200 255 / 35%) 17px 19px);
    background-size:
      100% 2rem,
      auto;
  }
  @media (prefers-reduced-motion: no-preference) {
    .rain {
      animation: rain 0.4s linear 12;
    }
  }
  @keyframes rain {
    to {
      background-position:
        0 2rem,
        0 0;
    }
  }
</style>
