<script lang="ts">
  import type { PlayerView } from '../../../shared/paxos/play/view.ts';
  import type { Letter, Pair } from '../../../shared/paxos/letters.ts';
  import { armyOf } from '../../../shared/game/seats.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Emblem from '../../parts/Emblem.svelte';
  import { seatLabel } from '../../words/judge.ts';
  import { letterLabel } from '../words/letters.ts';
  import Pick from '../../table/Pick.svelte';
  import { listIn, toggled } from '../../letters/field-text.ts';

  /** Selects the letters to attach to a claim. Only opened letters can be evidence. */
  interface Props {
    view: PlayerView;
    isOpened: (id: string) => boolean;
    /** Letter ids, separated by spaces. */
    evidence: string;
    /** `pair` is the acceptance shown by the letter that was just attached, if any. */
    onchange: (evidence: string, pair: Pair | null) => void;
  }
  let { view, isOpened, evidence, onchange }: Props = $props();

  const attached = $derived(listIn(evidence));
  const letters = $derived(
    [...view.received.values()].flatMap(({ letter }) => (isOpened(letter.id) ? [letter] : [])).reverse(),
  );
  let all = $state(false);
  /** At first, only the latest letters: as many as one prepare and one accept can bring. */
  const shown = $derived(letters.filter(({ id }, i) => all || i < 2 * view.header.armies || attached.includes(id)));

  function toggle(letter: Letter): void {
    const pair = letter.kind === 'accepted' ? letter : letter.kind === 'promise' ? letter.accepted : null;
    onchange(toggled(evidence, letter.id), attached.includes(letter.id) ? null : pair);
  }
</script>

<fieldset>
  <legend class="muted">{m.claim_evidence()}</legend>
  {#if letters.length === 0}<p class="muted">{m.claim_no_letters()}</p>{/if}
  <ul>
    {#each shown as letter (letter.id)}
      <li>
        <Pick checked={attached.includes(letter.id)} onchange={() => toggle(letter)}>
          <Emblem army={armyOf(letter.from)} /><span class="hidden">{seatLabel(letter.from)}: </span><span>
            {letterLabel(letter)}
          </span>
        </Pick>
      </li>
    {/each}
  </ul>
  {#if shown.length < letters.length}
    <button class="button plain" type="button" onclick={() => (all = true)}>
      {m.claim_all_letters({ count: letters.length })}
    </button>
  {/if}
</fieldset>

<style>
  legend {
    padding: 0 0 0.25rem;
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 0.4rem;
  }
  span {
    font: 600 var(--text-2) / 1.25 var(--font-display);
  }
</style>
