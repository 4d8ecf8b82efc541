<script lang="ts">
  import { isAcceptor, type Seat } from '#shared/engine/game/seats.ts';
  import { useCast, useIsPlain } from './cast.ts';

  /** A general's shield or an officer's round seal, in the army's colour and with its emblem. A lone officer has a pen, and a plain seal only a number. */
  let { seat, size }: { seat: Seat; size?: string } = $props();

  const cast = useCast();
  const isPlain = useIsPlain();
  const army = $derived(cast.army(seat));
</script>

<svg
  class="badge a{army}"
  aria-hidden="true"
  style:width={size}
  style:height={size}
  style:--emblem-ink="var(--army-{army}, var(--ink-2))"
>
  {#if army > 0 && isPlain(seat)}
    <use href="#plain-seal-{army}" />
  {:else}
    <use href="#{isAcceptor(seat) ? 'shield' : 'seal'}" />
    <use class="face" href={army > 0 ? `#emblem-${army}` : '#i-write'} x="16%" y="13%" width="68%" height="68%" />
  {/if}
</svg>

<style>
  .badge {
    width: 1.875rem;
    height: 1.875rem;
    flex: none;
  }
  .face {
    color: var(--on-army);
  }
</style>
