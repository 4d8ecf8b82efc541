<script lang="ts">
  import type { TicketView } from '../../../shared/class/questions/quiz.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { formatMinutes } from '../../class/step-times.ts';
  import WallTerms from './WallTerms.svelte';
  import type { Named } from '../../../shared/game/protocol-id.ts';

  /** `left`: the milliseconds left in this step, or null if it is not timed. */
  let { of, ticket, left }: { of: Named; ticket: TicketView; left: number | null } = $props();
</script>

<div class="ticket">
  <div class="task">
    <h1>{m.plan_ticket()}</h1>
    {#if left !== null && left > 0}<p class="clock" role="timer">{formatMinutes(left)}</p>{/if}
    <p>{m.wall_ticket()}</p>
    <p class="bold" role="status">{m.quiz_finished({ count: ticket.finished, all: ticket.students })}</p>
  </div>
  <div class="terms"><WallTerms {of} /></div>
</div>

<style>
  .ticket {
    display: grid;
    grid-template-columns: minmax(0, 5fr) minmax(0, 7fr);
    min-height: 0;
  }
  .task,
  .terms {
    display: grid;
    align-content: center;
    gap: 2vh;
    padding: 2vh 4vw;
  }
  .task {
    background: var(--valley);
    color: var(--on-valley);
    font-size: 4vh;
    text-align: center;
  }
  h1 {
    font: 700 7vh / 1.2 var(--font-display);
  }
  .clock {
    color: var(--lantern);
    font: 700 min(18vh, 11vw) / 1 var(--font-display);
    font-variant-numeric: tabular-nums lining-nums;
  }
</style>
