<script lang="ts">
  import { PLANS, SLIDES } from '../../../shared/class/plan.ts';
  import type { OldStep as PlanStep } from '../../../shared/compat/views.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { formatCode } from '../../net/credentials.ts';
  import Dialog from '../../parts/Dialog.svelte';
  import PrintButton from '../../parts/PrintButton.svelte';
  import NoteList from './NoteList.svelte';
  import { notesFor } from './notes.ts';
  import { STEP_NAMES } from './plan-words.ts';
  import type { Lecture } from '../../class/protocol-parts.ts';

  /** The whole plan with its notes, to read beforehand or to print on one page. A repeated step's notes appear once. */
  let { view, lecture, onclose }: { view: DeskView; lecture: Lecture; onclose: () => void } = $props();

  const { steps } = $derived(view.plan);
  const kinds = $derived([...new Set(steps.map(({ kind }) => kind))]);

  const minutesOf = (some: readonly PlanStep[]): number => some.reduce((sum, { minutes }) => sum + (minutes ?? 0), 0);
</script>

<Dialog title={m.notes_sheet({ code: formatCode(view.code) })} close={m.lesson_close()} {onclose} low>
  <div class="plan-sheet stack-4" class:long={steps.length > PLANS[90].length || kinds.length > PLANS[50].length}>
    <p class="screen-only"><PrintButton /></p>
    <ol>
      {#each steps as { kind, minutes }, i (i)}
        {@const from = minutesOf(steps.slice(0, i))}
        <li>
          <b>{STEP_NAMES[kind]()}</b>
          {#if minutes !== null}{m.notes_span({ from, to: from + minutes })}{/if}
        </li>
      {/each}
    </ol>
    {#each kinds as kind (kind)}
      {#each kind === 'brief' ? SLIDES : [] as slide, i (slide)}
        <section>
          <h3 class="heading-4">{m.plan_slide({ number: i + 1, title: lecture.slides[slide].title() })}</h3>
          <NoteList notes={lecture.slides[slide].notes} />
        </section>
      {/each}
      {#if kind !== 'brief'}
        <section>
          <h3 class="heading-4">{STEP_NAMES[kind]()}</h3>
          <NoteList notes={notesFor(kind, lecture)} />
        </section>
      {/if}
    {/each}
  </div>
</Dialog>

<style>
  @media print {
    /* While the sheet is open, it is all that prints. */
    :global(body:has(.plan-sheet) :not(:has(.plan-sheet), dialog *)) {
      display: none !important;
    }
    :global(dialog:has(.plan-sheet)) {
      position: absolute !important;
      inset: 0 0 auto !important;
      width: auto !important;
      max-width: none !important;
      max-height: none !important;
      margin: 0 !important;
      padding: 0 !important;
      border: 0 !important;
      box-shadow: none !important;
      animation: none !important;
    }
    :global(dialog:has(.plan-sheet))::backdrop {
      display: none;
    }
    .plan-sheet {
      display: block;
      columns: 2;
      column-gap: 6mm;
      font-size: 8pt;
    }
    .long {
      font-size: 6.5pt;
    }
    ol {
      display: flex;
      flex-wrap: wrap;
      column-span: all;
      gap: 0 4mm;
      margin-bottom: 2mm;
    }
    section {
      margin-bottom: 2mm;
      break-inside: avoid;
    }
    h3 {
      font-size: 9.5pt;
    }
  }
</style>
