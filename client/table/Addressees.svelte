<script lang="ts">
  import { acceptorsOf, armyOf } from '../../shared/game/seats.ts';
  import { m } from '../i18n/generated/messages.js';
  import Emblem from '../parts/Emblem.svelte';
  import { seatLabel } from '../words/judge.ts';
  import { listIn, toggled } from '../paxos/table/compose-sheet.ts';
  import Pick from './Pick.svelte';

  interface Props {
    armies: number;
    /** Seats, separated by spaces. */
    to: string;
    /** The player tried to send a letter with no recipient. */
    missing: boolean;
    onchange: (to: string) => void;
  }
  let { armies, to, missing, onchange }: Props = $props();

  const uid = $props.id();

  const chosen = $derived(listIn(to));
</script>

<fieldset aria-describedby={missing ? `${uid}-missing` : undefined}>
  <legend class="hidden">{m.compose_to()}</legend>
  <div class="who line-2" class:many={armies > 3}>
    <span class="muted" aria-hidden="true">{m.compose_to()}</span>
    {#each acceptorsOf(armies) as general (general)}
      <Pick
        checked={chosen.includes(general)}
        label={seatLabel(general)}
        onchange={() => onchange(toggled(to, general))}
      >
        <Emblem army={armyOf(general)} />
      </Pick>
    {/each}
  </div>
  {#if missing}<p class="fault-text" id="{uid}-missing">{m.compose_to_missing()}</p>{/if}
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
