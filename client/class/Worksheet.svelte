<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import type { Task } from '../../shared/class/model/homework.ts';
  import type { WorksheetCommand } from '../../shared/class/model/commands.ts';
  import type { WorksheetView } from '../../shared/class/questions/worksheets.ts';
  import { protocolOfPuzzle, type PuzzleId } from '../../shared/puzzles/puzzles.ts';
  import { m } from '../i18n/generated/messages.js';
  import { Connection } from '../net/connection.svelte.ts';
  import { rememberPerson } from '../net/credentials.ts';
  import { openSocket } from '../net/open-socket.ts';
  import { withRetry, type Refusal } from '../net/retry-when-busy.ts';
  import Icon from '../parts/Icon.svelte';
  import RoomNote from '../parts/RoomNote.svelte';
  import WithProtocol from '../parts/WithProtocol.svelte';
  import { offeredProtocols } from '../protocol.ts';
  import { puzzleTitle } from '../words/by-id.ts';
  import { refusalWords } from '../words/refusals.ts';
  import PuzzleTask from './PuzzleTask.svelte';
  import Quiz from './Quiz.svelte';

  /** One person's homework of questions or puzzles. A different token creates a new component. */
  interface Props {
    code: string;
    assignment: number;
    token: string;
    title: string;
    task: Task;
    /** Returns to the assignment's page. */
    onleave: () => void;
  }
  let { code, assignment, token, title, task, onleave }: Props = $props();

  const protocols = offeredProtocols();

  const connection = untrack(() => new Connection(openSocket(code)));
  onDestroy(() => connection.close());

  let sheet = $state.raw<WorksheetView | null>(null);
  let trouble = $state.raw<Refusal | null>(null);
  let wasClosed = $state(false);
  let puzzle = $state<PuzzleId | null>(null);

  async function send(command?: WorksheetCommand): Promise<Refusal | null> {
    const request = { code, assignment, token, ...(command && { command }) };
    const reply = await withRetry(() => connection.request('worksheet', request));
    if (reply.ok) sheet = reply.worksheet;
    else if (reply.code === 'bad-token') {
      // This may be somebody else's homework, so the page must ask again before it continues under that name.
      rememberPerson(code, null);
      if (sheet === null) onleave();
      else wasClosed = true;
    }
    return reply.ok ? null : reply;
  }

  async function load(): Promise<void> {
    trouble = await send();
  }
  void load();
</script>

{#if wasClosed}
  <RoomNote heading={m.worksheet_closed()} words={m.worksheet_closed_words()}>
    <button class="button primary" onclick={onleave}>{m.assignment_to()}</button>
  </RoomNote>
{:else if sheet === null && trouble !== null}
  <RoomNote heading={m.assignment_not_here()} words={refusalWords(trouble)}>
    <button class="button primary" onclick={() => void load()}>{m.room_again()}</button>
  </RoomNote>
{:else if sheet === null}
  <p class="muted waiting-note" role="status">{m.assignment_looking()}</p>
{:else if puzzle !== null}
  {@const id = puzzle}
  {@const solved = sheet.solved.includes(id)}
  <WithProtocol of={{ protocol: protocolOfPuzzle(protocols, id).outline.id }} full>
    {#snippet children({ puzzleKit: kit })}{#if kit !== undefined}
        <PuzzleTask {kit} {id} owner={token} eyebrow={m.homework_heading()} {solved} {send}>
          {#snippet leave()}<button class="button" onclick={() => (puzzle = null)}>
              {m.homework_all_puzzles()}
            </button>{/snippet}
        </PuzzleTask>{/if}{/snippet}
  </WithProtocol>
{:else}
  {@const { quiz, solved } = sheet}
  <div class="sheet page-body stack-3">
    <h1 class="eyebrow breaks">{title}</h1>
    {#if quiz !== null}
      <Quiz {quiz} {send}><p>{m.assignment_told()}</p></Quiz>
    {:else if task.kind === 'puzzles'}
      <p class="large" role="status">{m.homework_solved({ count: solved.length, all: task.puzzles.length })}</p>
      <ul class="stack-2">
        {#each task.puzzles as id (id)}
          <li class="line-2">
            <button class="button" onclick={() => (puzzle = id)}>{puzzleTitle(id)}</button>
            {#if solved.includes(id)}<span class="chip soft-good">
                <Icon name="check" />{m.homework_is_solved()}
              </span>{/if}
          </li>
        {/each}
      </ul>
    {/if}
    <p><button class="button plain" onclick={onleave}>{m.assignment_to()}</button></p>
  </div>
{/if}

<style>
  .sheet {
    grid-template-columns: minmax(0, 1fr);
    max-width: 36rem;
  }
</style>
