<script lang="ts">
  import { untrack } from 'svelte';
  import { protocolOfLesson } from '../../../shared/course/lesson-outlines.ts';
  import type { LessonAssignmentView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { classPart } from '../../class/load-parts.ts';
  import { replaysHere } from '../../class/replays.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { withRetry } from '../../net/retry-when-busy.ts';
  import { dateWords } from '../../words/dates.ts';
  import { refusalWords } from '../../words/refusals.ts';

  /** One student's attempts at an assigned lesson. */
  let { model, assignment, record }: { model: ClassModel; assignment: LessonAssignmentView; record: string } = $props();

  const results = untrack(() => withRetry(() => model.request('results', { assignment: assignment.assignment })));
  const outcomes = $derived(classPart(protocolOfLesson(assignment.lesson.id), 'dashboard')?.outcomes);
  const replays = replaysHere();
  let error = $state<string | null>(null);
</script>

{#await results then reply}
  <ol>
    {#each reply.ok ? reply.attempts.filter((one) => one.record === record) : [] as { room, number, begun, result, session } (room)}
      {@const replay = result && session !== null ? replays(session) : null}
      <li class="spread ruled">
        <p>
          <b>{m.assign_attempt({ number })}</b> <span class="small quiet">{dateWords(begun)}</span><br />
          {#if result === null}{m.assign_unfinished()}{:else}
            {m.assign_goals({ count: result.goals.filter(Boolean).length, all: result.goals.length })} ·
            {outcomes?.[result.outcome]?.()} · {m.keep_violations({ count: result.broken.length })}
          {/if}
        </p>
        {#if replay !== null}
          {@const label = m.assign_about({ what: m.library_replay(), title: m.assign_attempt({ number }) })}
          <button class="button" aria-label={label} onclick={async () => (error = await replay(0))}>
            {m.library_replay()}
          </button>
        {/if}
      </li>
    {/each}
  </ol>
  {#if !reply.ok || error !== null}<p class="fault-text" role="alert">{reply.ok ? error : refusalWords(reply)}</p>{/if}
{/await}
