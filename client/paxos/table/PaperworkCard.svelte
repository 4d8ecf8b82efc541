<script lang="ts">
  import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
  import type { Refused } from '../../../shared/wire/refusal.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Icon from '../../parts/Icon.svelte';
  import { refusalWords } from '../../words/refusals.ts';

  /** Makes the closing moves with one press, for a player who no longer needs to practise them. */
  interface Props {
    /** A claim, an announcement and an order, or those of them that are left. */
    moves: readonly PlayerCommand[];
    disabled: boolean;
    /** Resolves to the first refusal, or to null once all moves are in the log. */
    onpress: () => Promise<Refused | null>;
  }
  let { moves, disabled, onpress }: Props = $props();

  let refused = $state.raw<Refused | null>(null);

  const label = $derived.by(() => {
    const last = moves.at(-1);
    const value = last !== undefined && 'value' in last ? (last.value ?? '') : '';
    if (last?.type === 'claim') return m.paperwork_claim({ value });
    if (last?.type === 'announce') return m.paperwork_announce({ value });
    return moves.some(({ type }) => type === 'announce') ? m.paperwork_all({ value }) : m.paperwork_order({ value });
  });

  async function press(): Promise<void> {
    if (!disabled) refused = await onpress();
  }
</script>

<button class="button primary main-button" type="button" aria-disabled={disabled} onclick={() => void press()}>
  <Icon name="attack" />{label}
</button>
{#if refused !== null}<p class="fault-text" role="alert">{refusalWords(refused)}</p>{/if}
