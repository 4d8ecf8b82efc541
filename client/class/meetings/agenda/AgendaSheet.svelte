<script lang="ts">
  import { minutesOf, AGENDAS } from '#shared/class/meetings/agenda/agenda.ts';
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import type { Lecture } from '../../base/protocol-parts.ts';
  import { m } from '#messages';
  import { formatCode } from '#client/platform/net/credentials.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import PrintButton from '#client/ui/parts/PrintButton.svelte';
  import { stepNotesOf, titleOf, stepViewsOf } from '../steps/table.ts';
  import NoteList from './NoteList.svelte';
  import StepLine from './StepLine.svelte';

  let { view, lecture, onclose }: { view: DashboardView; lecture: Lecture; onclose: () => void } = $props();

  const { steps } = $derived(view.agenda);
  const sections = $derived(
    steps.flatMap((step, at) => {
      const outline = stepViewsOf(step).outline?.(step) ?? [];
      const isRepeated = steps.slice(0, at).some(({ kind, notes }) => kind === step.kind && notes === undefined);
      return stepNotesOf(step, lecture, view)
        .map((notes) => ({ ...notes, step, outline, builtIn: isRepeated ? null : notes.builtIn }))
        .filter(({ own, builtIn }) => own !== undefined || builtIn !== null || outline.length > 0);
    }),
  );
</script>

<Dialog title={m.notes_sheet({ code: formatCode(view.code) })} {onclose} low>
  <div class={['agenda-sheet stack-4 breaks', { long: steps.length > AGENDAS[90].length }]}>
    <p class="screen-only"><PrintButton /></p>
    <ol>
      {#each steps as step, i (step.id)}
        {const from = $derived(minutesOf(steps.slice(0, i)))}
        <li>
          <b><bdi>{titleOf(step)}</bdi></b>
          {#if step.minutes !== null}{m.notes_span({ from, to: from + step.minutes })}{/if}
        </li>
      {/each}
    </ol>
    {#each sections as { heading, step, outline, builtIn, own }, i (i)}
      <section>
        <h3 class="heading-4">{heading}</h3>
        {#each outline as line, at (at)}
          <p class="bold"><StepLine {step} text={line} /></p>
        {/each}
        <NoteList notes={builtIn} {own} />
      </section>
    {/each}
  </div>
</Dialog>

<style>
  @media print {
    /* While the sheet is open, it is all that prints. */
    :global(body:has(.agenda-sheet) :not(:has(.agenda-sheet), dialog *)) {
      display: none !important;
    }
    :global(dialog:has(.agenda-sheet)) {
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
    :global(dialog:has(.agenda-sheet))::backdrop {
      display: none;
    }
    .agenda-sheet {
      display: block;
      columns: 2;
      column-gap: 6mm;
      padding-bottom: 1mm;
      font-size: 0.71em;
    }
    .long {
      font-size: 0.58em;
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
      font-size: 1.2em;
    }
  }
</style>
