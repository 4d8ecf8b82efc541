<script lang="ts">
  import { Dice } from '../../../shared/game/dice.ts';
  import {
    LINE_IDS,
    LINES,
    planOf,
    type Choices,
    type Design,
    type Line,
  } from '../../../shared/paxos/puzzles/design.ts';
  import type { PlanLine } from '../../parts/plan-sections.ts';
  import PlanEditor from '../../puzzles/PlanEditor.svelte';
  import { planLines, planSections } from '../words/plan.ts';

  /** The plan editor, for a design. `seed` shuffles the choices, so that the textbook's has no fixed place. */
  interface Props {
    design: Design;
    choices: Choices;
    seed: string;
    /** The lines whose choice in `design` is hidden. */
    blanks?: readonly Line[];
    /** A word or two beside a line. */
    markOf?: (line: Line) => string | undefined;
    onpick: (line: Line, choice: string) => void;
  }
  let { design, choices, seed, blanks = [], markOf, onpick }: Props = $props();

  let editor = $state<ReturnType<typeof PlanEditor>>();

  const lineWith = (id: string | null | undefined): Line | undefined => LINES.find((one) => LINE_IDS[one] === id);

  export const openLine = (): Line | undefined => lineWith(editor?.openLine());
  export const show = (line: Line, isOpen: boolean): void => void editor?.show(LINE_IDS[line], isOpen);

  const wordsOf = (line: Line, choice: string): string =>
    planLines(planOf({ ...design, [line]: choice })).find(({ id }) => id === LINE_IDS[line])?.gap?.words ?? '';

  /** Without phase 1, some lines read the same whatever is chosen. */
  function choicesFor(line: Line): { id: string; text: string }[] {
    const all = new Dice(`${seed} ${line}`)
      .shuffled<string>(choices[line] ?? [])
      .map((id) => ({ id, text: wordsOf(line, id) }));
    return new Set(all.map(({ text }) => text)).size > 1 ? all : [];
  }

  /** Drops the textbook's terms, because "quorum" or "stable storage" beside a gap would fill it. */
  function edited(shown: PlanLine): PlanLine {
    const line = lineWith(shown.id);
    if (line === undefined || shown.gap === undefined) return { ...shown, term: '' };
    const gap = blanks.includes(line) ? { ...shown.gap, words: null } : shown.gap;
    return { ...shown, term: markOf?.(line) ?? '', gap };
  }

  function pick(id: string, choice: string): void {
    const line = lineWith(id);
    if (line !== undefined) onpick(line, choice);
  }
</script>

<PlanEditor
  bind:this={editor}
  plan={planSections(planOf(design)).map((section) => ({ ...section, lines: section.lines.map(edited) }))}
  choices={Object.fromEntries(LINES.map((line) => [LINE_IDS[line], choicesFor(line)]))}
  onpick={pick}
/>
