<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import Emblem from '../parts/Emblem.svelte';
  import Pick from './Pick.svelte';
  import { castHere } from '../parts/cast.ts';
  import type { Seat } from '../../shared/game/seats.ts';
  import { listIn, toggled } from '../letters/field-text.ts';

  interface Props {
    seats: readonly Seat[];
    legend?: string;
    /** The message for `missing`. */
    none?: string;
    /** Seats, separated by spaces. */
    to: string;
    /** The player tried to send a letter with no recipient. */
    missing: boolean;
    onchange: (to: string) => void;
  }
  let { seats, legend = m.compose_to(), none = m.compose_to_missing(), to, missing, onchange }: Props = $props();

  const cast = castHere();

  const uid = $props.id();

  const chosen = $derived(listIn(to));
</script>

<fieldset aria-describedby={missing ? `${uid}-missing` : undefined}>
  <legend class="hidden">{legend}</legend>
  <div class="who line-2" class:many={seats.length > 3}>
    <span class="muted" aria-hidden="true">{legend}</span>
    {#each seats as seat (seat)}
      <Pick checked={chosen.includes(seat)} label={cast.label(seat)} onchange={() => onchange(toggled(to, seat))}>
        <Emblem army={cast.army(seat)} />
      </Pick>
    {/each}
  </div>
  {#if missing}<p class="fault-text" id="{uid}-missing">{none}</p>{/if}
</fieldset>

<style>
  .who {
    gap: 0.4rem;
  }
  .who :global(.pick) {
    flex: 1 0 3.5rem;
    gap: 0.2rem;
    padding: 0 0.2rem;
  }
  .many > span {
    width: 100%;
  }
  .many :global(.pick) {
    flex-basis: 3.1rem;
    gap: 0;
  }
</style>
