<script lang="ts">
  import { untrack } from 'svelte';
  import type { Scope } from '../../../shared/class/evidence.ts';
  import type { Part, Standing } from '../../../shared/class/grade.ts';
  import { MARK_KINDS } from '../../../shared/class/marks.ts';
  import { ALL_CONCEPTS, type Concept } from '../../../shared/questions/concepts.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { MarksView } from '../../../shared/wire/marks-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { withRetry, type Refusal } from '../../net/retry-when-busy.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { markWords } from '../../words/marks.ts';
  import { conceptWords } from '../../questions/words.ts';
  import { refusalWords } from '../../words/refusals.ts';
  import AssignPractice from './AssignPractice.svelte';
  import EvidenceDialog from './EvidenceDialog.svelte';
  import { gradesCsv } from './grade-files.ts';
  import { classWeakest, withMarks, type GradeRow } from './grade-rows.ts';
  import GradeExports from './GradeExports.svelte';
  import MarksGrid from './MarksGrid.svelte';
  import NotOnRoster from './NotOnRoster.svelte';

  /** Everyone's marks by concept in one meeting or assignment, with file exports for external gradebooks. */
  interface Props {
    model: Pick<ClassModel, 'request' | 'teach' | 'view'>;
    view: Pick<DeskView, 'marking'>;
    scope: Scope;
    /** The rows, before their marks are added. */
    people: readonly GradeRow[];
    /** The server's last answer. */
    loaded?: MarksView | null;
    /** The parts of the earlier grading rule, which the spreadsheet still lists. */
    parts: readonly Part['what'][];
    /** Replaces the usual explanation of the understanding mark. */
    rule?: string;
    /** The grade's name in a gradebook. */
    title: string;
    /** Context for the buttons' screen reader labels. */
    about: string;
    /** The base name of the exported files, without a suffix. */
    file: string;
    /** Progress while data for the grades is still loading. */
    waiting?: { readonly done: number; readonly count: number } | null;
    /** Links a student to a roster entry, and gives them its name. */
    onname: (student: string, name: string, key: string) => void;
  }
  let {
    model,
    view,
    scope,
    people,
    loaded = $bindable(null),
    parts,
    rule,
    title,
    about,
    file,
    waiting = null,
    onname,
  }: Props = $props();

  let refusal = $state.raw<Refusal | null>(null);
  let opened = $state.raw<{ readonly who: string; readonly name: string; readonly concept: Concept } | null>(null);

  const changes = $derived(view.marking.changes);
  $effect(() => {
    void changes;
    untrack(() => void fetch());
  });

  let asked = 0;
  async function fetch(): Promise<void> {
    asked += 1;
    const mine = asked;
    const reply = await withRetry(() => model.request('marks', { scope }));
    // Use only the response to the latest request.
    if (mine !== asked) return;
    refusal = reply.ok ? null : reply;
    if (reply.ok) loaded = reply;
  }

  const rows = $derived(loaded === null ? [] : withMarks(people, loaded, view.marking.gradeBy));
  const legacy = $derived(loaded?.legacy === true);
  const concepts = $derived(ALL_CONCEPTS.filter((concept) => rows.some(({ marks }) => marks?.byConcept[concept])));
  const weakest = $derived(classWeakest(rows));
  const busy = $derived(loaded === null || waiting !== null);

  function standingWords(standing: Standing): string {
    if (standing === 'active') return '';
    if (standing === 'absent') return 'assignment' in scope ? m.grades_untried() : m.grades_absent();
    return { unseated: m.grades_unseated, open: m.grades_open, idle: m.grades_idle }[standing]();
  }
</script>

<p class="readable small">
  <b>{m.marks_understanding_label()}</b>
  {rule ?? m.marks_understanding_rule()}
  {#if 'assignment' in scope && rule === undefined}{m.marks_first_attempt()}{/if}
  <b>{m.marks_participation_label()}</b>
  {'assignment' in scope ? m.marks_participation_homework() : m.marks_participation_rule()}
</p>
{#if legacy}<p class="readable">{m.marks_legacy()}</p>{/if}
{#if refusal !== null}<p class="fault-text" role="alert">{refusalWords(refusal)}</p>{/if}
{#if weakest !== null}
  <div class="stack-1">
    <p>{m.marks_class_weakest({ concept: conceptWords(weakest.concept), count: weakest.count })}</p>
    {#key weakest.concept}<AssignPractice {model} concept={weakest.concept} />{/key}
  </div>
{/if}
<NotOnRoster {rows} free={rows.filter(({ grade }) => grade.standing === 'absent')} {onname} />
<MarksGrid label={m.assign_about({ what: m.grades_heading(), title: about })} {rows}>
  {#snippet headings()}
    {#if legacy}<th class="muted" scope="col">{m.grades_grade()}</th>{/if}
    {#each MARK_KINDS as kind (kind)}<th class="muted" scope="col">{markWords(kind)}</th>{/each}
    {#each concepts as concept (concept)}<th class="muted" scope="col">{conceptWords(concept)}</th>{/each}
  {/snippet}
  {#snippet cells({ name, grade, marks, who }: GradeRow)}
    {#if legacy}<td class="bold">{grade.grade}</td>{/if}
    {#if marks === undefined}
      <td class="quiet note" colspan={2 + concepts.length}>{standingWords(grade.standing)}</td>
    {:else}
      {#each MARK_KINDS as kind (kind)}<td class="bold">{marks[kind]}</td>{/each}
      {#each concepts as concept (concept)}
        {@const count = marks.byConcept[concept]}
        {@const weak = marks.weakest.includes(concept)}
        <td class="concept">
          {#if count !== undefined}
            <button
              class="bare-button"
              class:weak
              aria-label={(weak ? m.marks_cell_weakest : m.marks_cell)({
                ...count,
                name: name ?? '',
                concept: conceptWords(concept),
              })}
              onclick={() => (opened = { who: who[0] ?? '', name: name ?? '', concept })}
            >
              {count.right}/{count.asked}
            </button>
          {/if}
        </td>
      {/each}
    {/if}
  {/snippet}
</MarksGrid>
{#if concepts.length > 0}<p class="readable small muted">{m.marks_cells()}</p>{/if}
{#if opened !== null}
  {@const { concept } = opened}
  <EvidenceDialog {model} {scope} {...opened} onclose={() => (opened = null)}>
    <AssignPractice {model} {concept} />
  </EvidenceDialog>
{/if}
<p role="status">{waiting === null ? '' : m.keep_progress(waiting)}</p>
<GradeExports
  {model}
  gradeBy={legacy ? null : view.marking.gradeBy}
  {rows}
  titles={[title]}
  spreadsheet={() => gradesCsv(rows, parts)}
  {about}
  {file}
  {busy}
/>

<style>
  .note {
    text-align: start;
  }
  td.concept {
    padding: 0;
  }
  .concept button {
    width: 100%;
    min-height: var(--touch);
    text-decoration: underline dotted;
    text-underline-offset: 3px;
  }
  .concept .weak {
    background: var(--sunk);
    box-shadow: inset 0 0 0 2px var(--ink-2);
    font-weight: 700;
  }
</style>
