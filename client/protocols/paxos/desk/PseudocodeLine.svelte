<script lang="ts">
  import { decisionAt } from '#shared/learning/lessons/decisions.ts';
  import type { KeyDecision } from '#shared/learning/lessons/lesson.ts';
  import { actIn } from '#shared/protocols/paxos/lessons/decisions.ts';
  import { isRequest } from '#shared/protocols/paxos/letters.ts';
  import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
  import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
  import { PAXOS_PLAN } from '#shared/protocols/paxos/puzzles/plan.ts';
  import { m } from '#messages';
  import type { PlayerGame } from '../player-game.ts';
  import Pseudocode from '../Pseudocode.svelte';
  import { planHighlightOf, type PseudocodeStep } from '../words/plan-steps.ts';

  /** The line of pseudocode that the player is carrying out, from their own view alone. `due`: the move to make now. */
  let { play, due, decisions }: { play: PlayerGame; due: PlayerCommand | null; decisions: readonly KeyDecision[] } =
    $props();

  const step = $derived(stepOf(play.view));

  /** Returns `withheld` until a graded decision is made, because the line would give the answer away. */
  function stepOf(view: PlayerView): PseudocodeStep | 'withheld' | null {
    if (due === null) return view.down ? null : lastStep(view);
    if (view.cue?.open === true || decisionAt(decisions, view.seat, actIn(due, view)) !== -1) return 'withheld';
    return due.type === 'answer' ? stepOn(view, due.re) : due.type;
  }

  function stepOn({ received }: PlayerView, id: string): PseudocodeStep | null {
    const letter = received.get(id)?.letter;
    return letter !== undefined && isRequest(letter) ? `on-${letter.kind}` : null;
  }

  /** The player's last move, or the wait for promises that follows a prepare. */
  function lastStep(view: PlayerView): PseudocodeStep | null {
    const last = view.sent.at(-1);
    if (last === undefined) return null;
    if ('re' in last) return stepOn(view, last.re);
    return last.kind === 'prepare' ? 'on-promise' : last.kind;
  }
</script>

{#if step === 'withheld'}
  <p class="muted small">{m.line_withheld()}</p>
{:else}
  <div class="card"><Pseudocode plan={PAXOS_PLAN} active={planHighlightOf(step).active} folded /></div>
{/if}
