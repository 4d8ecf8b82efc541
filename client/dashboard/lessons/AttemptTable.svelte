<script lang="ts">
  import { severityOf } from '../../../shared/protocols.ts';
  import type { LessonAssignmentView } from '../../../shared/wire/class-view.ts';
  import { dateWords } from '../../words/dates.ts';
  import { m } from '../../i18n/generated/messages.js';
  import RuleMark from '../../parts/RuleMark.svelte';
  import { goalWords, roleWords } from '../../words/lessons.ts';
  import Icon from '../../parts/Icon.svelte';
  import { formatGameTime } from '../../words/events.ts';
  import PersonName from '../../room/PersonName.svelte';
  import { withIdentifier } from '../../words/identities.ts';
  import { bestAttempts, byPerson, ownerOf, type Attempt } from '../gradebook/best-attempts.ts';
  import { protocolOfLesson } from '../../../shared/course/lesson-outlines.ts';
  import { classPart } from '../../class/load-parts.ts';
  import { replaysHere } from '../../class/replays.ts';

  interface Props {
    assignment: LessonAssignmentView;
    attempts: readonly Attempt[];
    title: string;
  }
  let { assignment, attempts, title }: Props = $props();

  const rows = $derived(byPerson(attempts));
  const best = $derived(bestAttempts(attempts));
  const replays = replaysHere();
  let error = $state<string | null>(null);

  const named = $derived(protocolOfLesson(assignment.lesson.id));
  const outcomes = $derived(classPart(named, 'dashboard')?.outcomes);

  function tries(attempt: Attempt): number {
    return rows.filter((one) => ownerOf(one) === ownerOf(attempt)).length;
  }

  async function replay(session: string): Promise<void> {
    error = (await replays(session)?.(0)) ?? null;
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls can be reached) -->
<div class="scrolls" tabindex="0" role="region" aria-label={m.assign_results({ title })}>
  <table>
    <thead>
      <tr>
        <th class="muted" scope="col">{m.assign_person()}</th>
        <th class="muted" scope="col">{m.assign_attempt()}</th>
        <th class="muted" scope="col">{m.assign_goals()}</th>
        <th class="muted" scope="col">{m.assign_agreement()}</th>
        <th class="muted" scope="col">{m.assign_broken()}</th>
        {#if assignment.lesson.questions > 0}<th class="muted" scope="col">{m.assign_answers()}</th>{/if}
        <th class="muted" scope="col">{m.assign_begun()}</th>
        <th class="muted" scope="col"><span class="hidden">{m.library_replay()}</span></th>
      </tr>
    </thead>
    <tbody>
      {#each rows as attempt, i (attempt.room)}
        {@const { person, student, name, number, role, result, session, kept } = attempt}
        {@const before = rows[i - 1]}
        {@const first = before === undefined || ownerOf(before) !== ownerOf(attempt)}
        {@const who = m.assign_who({ name: name ?? person, number })}
        <tr class:first>
          {#if first}
            <th scope="rowgroup" rowspan={tries(attempt)}>
              <PersonName {name} />
              <span class="small quiet breaks">{withIdentifier(person, student)}</span>
            </th>
          {/if}
          <td>
            {m.assign_number({ number })}
            <span class="small quiet">{roleWords(role, named)}</span>
            {#if best.has(attempt)}<span class="chip soft-good"><Icon name="check" />{m.assign_best()}</span>{/if}
          </td>
          {#if result === null}
            <td colspan={assignment.lesson.questions > 0 ? 4 : 3} class="quiet">{m.assign_unfinished()}</td>
          {:else}
            <td>
              {m.assign_of({ count: result.goals.filter(Boolean).length, all: result.goals.length })}
              <ul class="muted">
                {#each (attempt.lesson ?? assignment.lesson).goals as goal, at (at)}
                  {@const reached = result.goals[at] === true}
                  <li class:reached>
                    <Icon name={reached ? 'check' : 'close'} /><span class="hidden">
                      {reached ? m.lesson_goal_reached() : m.lesson_goal_missed()}
                    </span>{goalWords(goal)}
                  </li>
                {/each}
              </ul>
            </td>
            <td class:bad={result.outcome === 'broken'}>{outcomes?.[result.outcome]?.()}</td>
            <td>
              {#if result.broken.length === 0}<span class="quiet">{m.keep_violations_none()}</span>{/if}
              <span class="marks">
                {#each result.broken as { rule }, at (at)}<RuleMark {rule} severity={severityOf(rule)} />{/each}
              </span>
            </td>
            {#if assignment.lesson.questions > 0}
              <td>
                {m.assign_of({
                  count: result.answers.filter((mark) => mark === 'right').length,
                  all: result.answers.length,
                })}
              </td>
            {/if}
          {/if}
          <td>
            {dateWords(attempt.begun)}
            {#if result !== null}<span class="small quiet">
                {m.keep_lasted({ time: formatGameTime(result.lasted) })}
              </span>{/if}
          </td>
          <td>
            {#if result !== null && session !== null && kept}
              <button
                class="button"
                aria-label={m.assign_about({ what: m.library_replay(), title: who })}
                onclick={() => void replay(session)}
              >
                <Icon name="play" />{m.library_replay()}
              </button>
            {/if}
          </td>
        </tr>
      {/each}
    </tbody>
  </table>
</div>
{#if error !== null}<p class="bad" role="alert">{error}</p>{/if}

<style>
  table {
    width: 100%;
    min-width: 52rem;
    border-collapse: collapse;
    line-height: 1.35;
  }
  th,
  td {
    padding: var(--s-2) var(--s-3) var(--s-2) 0;
    text-align: start;
    vertical-align: top;
  }
  thead th {
    border-bottom: 1px solid var(--line);
    font-size: var(--text-1);
  }
  .first > * {
    border-top: 1px solid var(--edge);
  }
  tbody th {
    min-width: 9rem;
    overflow-wrap: anywhere;
  }
  .small {
    display: block;
  }
  ul {
    font-size: var(--text-1);
  }
  li {
    display: flex;
    gap: var(--s-1);
  }
  .reached :global(.icon) {
    color: var(--army-3);
  }
  .marks {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s-1);
  }
  .marks :global(svg) {
    width: 2.1rem;
    height: 1.8rem;
  }
  .bad {
    color: var(--violation);
    font-weight: 600;
  }
</style>
