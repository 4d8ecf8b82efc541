<script lang="ts">
  import type { PlayerView } from '../../shared/game/view.ts';
  import { armyOf } from '../../shared/paxos/seats.ts';
  import { m } from '../i18n/generated/messages.js';
  import Emblem from '../parts/Emblem.svelte';
  import { seatLabel } from '../words/judge.ts';
  import { letterLabel } from '../words/letters.ts';
  import { listIn, toggled } from './compose-sheet.ts';
  import Pick from './Pick.svelte';

  /** Selects the letters to attach to a claim. Only opened letters can be evidence. */
  interface Props {
    view: PlayerView;
    isOpened: (id: string) => boolean;
    /** Letter ids, separated by spaces. */
    evidence: string;
    onchange: (evidence: string) => void;
  }
  let { view, isOpened, evidence, onchange }: Props = $props();

  const attached = $derived(listIn(evidence));
  const letters = $derived(
    [...view.received.values()].flatMap(({ letter }) => (isOpened(letter.id) ? [letter] : [])).reverse(),
  );
</script>

<fieldset>
  <legend class="muted">{m.claim_evidence()}</legend>
  {#if letters.length === 0}<p class="muted">{m.claim_no_letters()}</p>{/if}
  <ul>
    {#each letters as letter (letter.id)}
      <li>
        <Pick checked={attached.includes(letter.id)} onchange={() => onchange(toggled(evidence, letter.id))}>
          <Emblem army={armyOf(letter.from)} /><span class="hidden">{seatLabel(letter.from)}: </span><span>
            {letterLabel(letter)}
          </span>
        </Pick>
      </li>
    {/each}
  </ul>
</fieldset>

<style>
  legend {
    padding: 0 0 0.25rem;
  }
  /* A long list of letters scrolls in its own box. */
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 0.4rem;
    max-height: 10rem;
    padding: 3px;
    margin: -3px;
    overflow-y: auto;
  }
  span {
    font: 600 var(--text-2) / 1.25 var(--font-display);
  }
</style>
