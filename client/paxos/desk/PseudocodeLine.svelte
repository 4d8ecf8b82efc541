<script lang="ts">
  import type { Decision } from '../../../shared/lessons/lesson.ts';
  import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
  import { PAXOS } from '../../../shared/paxos/puzzles/plan.ts';
  import Note from '../../board/Note.svelte';
  import { m } from '../../i18n/generated/messages.js';
  import type { PlayerGame } from '../player-game.ts';
  import Pseudocode from '../Pseudocode.svelte';
  import { linesOf } from '../words/plan-steps.ts';
  import { stepOf } from './pseudocode-line.ts';

  /** The line of pseudocode that the player is carrying out. */
  let { play, due, decisions }: { play: PlayerGame; due: PlayerCommand | null; decisions: readonly Decision[] } =
    $props();

  const step = $derived(stepOf(play.view, due, decisions));
</script>

{#if step === 'withheld'}
  <Note>{m.line_withheld()}</Note>
{:else}
  <div class="note card"><Pseudocode plan={PAXOS} active={linesOf(step).active} folded /></div>
{/if}
