<script lang="ts">
  import type { PlayerView } from '../../../shared/paxos/play/view.ts';
  import { linesOf } from '../words/plan-steps.ts';
  import { PAXOS } from '../../../shared/paxos/puzzles/plan.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { lessonContext } from '../lessons/lesson-context.svelte.ts';
  import Pseudocode from '../Pseudocode.svelte';
  import { kindIn, kindOf } from './compose-sheet.ts';
  import type { Correspondence } from './correspondence.svelte.ts';
  import { stepAtTable } from './line-at-table.ts';
  import type { Turn } from './turn.svelte.ts';

  /** The line of pseudocode that the player is carrying out. */
  interface Props {
    view: PlayerView;
    mail: Correspondence;
    turn: Turn;
    /** The player can no longer write, so the table shows no form. */
    over: boolean;
  }
  let { view, mail, turn, over }: Props = $props();

  const here = lessonContext();

  /** Where a scene leaves the kind of move open, there is none until the player has picked one. */
  const kind = $derived.by(() => {
    const { kind: picked } = mail.drafts.read('compose', { kind: '' });
    if (picked === '' && view.cue?.open === true) return null;
    return kindIn({ kind: picked || (kindOf(turn.wanted) ?? '') }, mail.rounds[0] ?? null);
  });
  const step = $derived.by(() => {
    const letter = mail.open?.letter ?? null;
    if (!over) return stepAtTable({ view, card: turn.card, letter, kind, decisions: here?.decisions ?? [] });
    return stepAtTable({ view, card: letter === null ? 'wait' : 'letter', letter, kind: null, decisions: [] });
  });
</script>

{#if step === 'withheld'}
  <p class="small muted">{m.line_withheld()}</p>
{:else}
  <Pseudocode plan={PAXOS} active={linesOf(step).active} folded />
{/if}
