<script lang="ts">
  import { m } from '#messages';
  import type { DashboardAddress } from '../../base/dashboard-address.ts';

  /** The Marks tab of a class that has no marks yet, with a faint picture of what will be there. */
  let { address }: { address: DashboardAddress } = $props();

  const BINS = [0, 0, 8, 8, 16, 32, 48, 80, 100, 64];
</script>

<div class="card stack-3">
  <div class="bins" aria-hidden="true">
    {#each BINS as height, i (i)}<i style:height="{height}%"></i>{/each}
  </div>
  <h3 class="heading-5">{m.term_gradebook_empty()}</h3>
  <p class="muted">{m.term_gradebook_empty_words()}</p>
  <button class="button primary" onclick={() => address.showStep()}>{m.term_gradebook_teach()}</button>
</div>

<style>
  .card {
    justify-items: center;
    padding: var(--s-7) var(--s-4);
    text-align: center;
  }
  p {
    max-width: 30rem;
  }
  .bins {
    display: flex;
    align-items: end;
    gap: 3px;
    height: 4rem;
    border-bottom: 1px solid var(--edge);
  }
  i {
    width: 1.1rem;
    border-radius: 2px 2px 0 0;
    background: var(--sunk);
  }
</style>
