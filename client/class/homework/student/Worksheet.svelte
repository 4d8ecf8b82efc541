<script lang="ts">
  import { onDestroy, untrack, type Snippet } from 'svelte';
  import { protocolOfItem } from '#shared/class/homework/course-work.ts';
  import { contentsOf, type Task, type WorksheetCommand } from '#shared/class/homework/homework.ts';
  import type { WorksheetView } from '#shared/class/homework/worksheets.ts';
  import { findItem } from '#shared/learning/course/course.ts';
  import { roleInLesson } from '#shared/learning/course/lesson-outlines.ts';
  import { goToRoom } from '#client/platform/browser/navigation.ts';
  import { m } from '#messages';
  import { connectTo } from '#client/platform/net/kept-connections.ts';
  import { withRetry, type Failure } from '#client/platform/net/retry-when-busy.ts';
  import { beginAttempt } from '#client/accounts/student-requests.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import RoomNote from '#client/ui/parts/RoomNote.svelte';
  import WithAnyProtocol from '#client/ui/parts/WithAnyProtocol.svelte';
  import { offeredProtocols } from '#client/protocol.ts';
  import { puzzleTitle } from '#client/ui/words/by-id.ts';
  import { itemKindWords, itemTitle } from '#client/ui/words/course.ts';
  import { deadlineWords } from '#client/ui/words/dates.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import CourseSolution from './CourseSolution.svelte';
  import DesignTask from './DesignTask.svelte';
  import type { LiveTerms } from './live-terms.svelte.ts';
  import PuzzleTask from '../../meetings/student/PuzzleTask.svelte';
  import SignedOut from '../../people/student/SignedOut.svelte';
  import Quiz from '../../evidence/student/Quiz.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';

  /** A student's homework of questions, puzzles or parts of the course. A different student creates a new component. */
  interface Props {
    code: string;
    assignment: number;
    token: string;
    /** Says whose drafts of puzzles and designs this tab has. */
    owner: string;
    title: string;
    task: Task;
    live: LiveTerms;
    /** Says why no more work is accepted. */
    closed: Snippet;
    onleave: () => void;
    onsigninagain: () => void;
  }
  let { code, assignment, token, owner, title, task, live, closed, onleave, onsigninagain }: Props = $props();

  const protocols = offeredProtocols();

  const connection = untrack(() => connectTo(code));
  onDestroy(() => connection.close());

  let sheet = $state.raw<WorksheetView | null>(null);
  let trouble = $state.raw<Failure | null>(null);
  let isSignedOut = $state(false);
  let isRestarted = $state(false);
  let opened = $state<string | null>(null);
  let isInExam = $state(false);
  let isBeginning = $state(false);

  const { items } = $derived(contentsOf(task));
  /** Once the token is revoked, the terms are the class's, which may not be this student's. */
  const own = $derived(live.terms?.yours ? live.terms : null);
  const isClosed = $derived(own !== null && live.isClosed);

  async function send(command?: WorksheetCommand): Promise<Failure | null> {
    const request = { code, assignment, token, ...(command && { command }) };
    const reply = await withRetry(() => connection.request('worksheet', request));
    if (reply.ok) {
      sheet = reply.worksheet;
      live.takeOwn(reply.deadline);
    } else if (reply.code === 'assignment-closed') await live.refresh();
    else if (reply.code === 'bad-token') isSignedOut = true;
    else if (reply.code === 'no-worksheet') {
      if (sheet === null) onleave();
      else isRestarted = true;
    }
    return reply.ok ? null : reply;
  }

  async function load(): Promise<void> {
    trouble = await send();
  }
  void load();

  /** The student may have gone on with the homework on another device. */
  function catchUp(): void {
    if (!document.hidden && sheet !== null) void send();
  }

  /** A lesson is played in a room of its own, whose ending leads back here. */
  async function open(id: string): Promise<void> {
    if (isClosed) return;
    const item = findItem(id);
    if (item?.kind !== 'lesson') opened = id;
    else if (!isBeginning) {
      isBeginning = true;
      const reply = await beginAttempt({ code, assignment, token, role: roleInLesson(item.id), lesson: id });
      isBeginning = false;
      if (reply.ok) await goToRoom(reply.code);
      else if (reply.code === 'assignment-closed') await live.refresh();
      else if (reply.code === 'bad-token') isSignedOut = true;
      else trouble = reply;
    }
  }
</script>

<svelte:document onvisibilitychange={catchUp} />

{#snippet leave()}
  <button
    class="button"
    onclick={() => {
      opened = null;
      isInExam = false;
    }}
  >
    {task.kind === 'puzzles' ? m.homework_all_puzzles() : m.homework_all_items()}
  </button>
{/snippet}

{#snippet row(name: string, kind: string, isDone: boolean, onclick: () => void, id: string | null = null)}
  <li class="line-2">
    <button class="button" aria-disabled={isBeginning || isClosed} {onclick}>{name}</button>
    {#if isDone}
      <span class="chip soft-good">
        <Icon name="check" />{task.kind === 'puzzles' ? m.homework_is_solved() : m.homework_finished()}
      </span>
    {:else if task.kind === 'course'}
      <span class="small muted">{kind}</span>
    {/if}
    {#if !isDone && !isClosed && id !== null}<CourseSolution {id} title={name} {send} />{/if}
  </li>
{/snippet}

{#if isSignedOut}
  <SignedOut onagain={onsigninagain} />
{:else if isRestarted}
  <RoomNote heading={m.worksheet_closed()} words={m.worksheet_closed_words()}>
    <button class="button primary" onclick={onleave}>{m.assignment_to()}</button>
  </RoomNote>
{:else if sheet === null && trouble !== null}
  <RoomNote heading={m.assignment_not_here()} words={refusalWords(trouble)}>
    <button class="button primary" onclick={() => void load()}>{m.room_again()}</button>
  </RoomNote>
{:else if sheet === null}
  <p class="muted waiting-note" role="status">{m.assignment_looking()}</p>
{:else if opened !== null && !isClosed}
  {const item = $derived(findItem(opened))}
  {const id = $derived(opened)}
  {const solved = $derived(sheet.solved.includes(id))}
  {const protocol = $derived(protocolOfItem(protocols, id))}
  <WithAnyProtocol of={protocol ? { protocol: protocol.outline.id } : {}}>
    {#snippet children({ puzzleKit: kit, workshopScreen })}
      {#if item?.kind === 'workshop'}
        <!-- A draft outlives the tab, so its storage key has only a prefix of the token, which can't open the worksheet. -->
        <DesignTask {item} {workshopScreen} owner={owner.slice(0, 6)} {solved} {send} {leave} />
      {:else if kit !== undefined}
        <PuzzleTask {kit} {id} {owner} eyebrow={m.homework_heading()} {solved} {send} {leave} />
      {/if}
    {/snippet}
  </WithAnyProtocol>
{:else}
  {const { quiz, solved } = $derived(sheet)}
  <div class="page-body narrow one-column stack-3">
    <h1 class="eyebrow breaks"><bdi>{title}</bdi></h1>
    {#if isClosed}{@render closed()}{/if}
    {#if quiz !== null && (isInExam || items.length === 0)}
      {#key isClosed}
        <Quiz {quiz} {send} {isClosed}><p>{m.assignment_told()}</p></Quiz>
      {/key}
    {:else}
      {const isExamDone = $derived(quiz !== null && quiz.answered === quiz.size)}
      {const counts = $derived({
        count: solved.length + Number(isExamDone),
        all: items.length + Number(quiz !== null),
      })}
      <p class="large" role="status">
        {task.kind === 'puzzles' ? m.homework_solved(counts) : m.homework_items_done(counts)}
      </p>
      <Fault of={trouble} />
      <ul class="stack-2">
        {#each items as id (id)}
          {const item = $derived(findItem(id))}
          {@render row(
            item ? itemTitle(item) : puzzleTitle(id),
            item ? itemKindWords(item) : '',
            solved.includes(id),
            () => void open(id),
            id,
          )}
        {/each}
        {#if quiz !== null}
          {@render row(
            m.course_item_exam(),
            m.homework_questions({ count: quiz.size }),
            isExamDone,
            () => (isInExam = !isClosed),
          )}
        {/if}
      </ul>
      {#if task.kind === 'course'}<p class="small muted">{m.homework_course_how()}</p>{/if}
    {/if}
    <p class="line-2">
      {#if isInExam}
        {@render leave()}
      {:else}
        <button class="button plain" onclick={onleave}>
          {m.assignment_to()}
        </button>
      {/if}
      {#if own !== null && own.until !== null}
        <span class="small muted">{m.assignment_deadline({ time: deadlineWords(own.until) })}</span>
      {/if}
    </p>
  </div>
{/if}
