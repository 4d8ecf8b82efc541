<script lang="ts" generics="T extends Types, D extends Design">
  import { Dice } from '#shared/engine/game/dice.ts';
  import type { Types } from '#shared/learning/puzzles/part.ts';
  import type { DesignChoices, Design } from '#shared/learning/puzzles/workshop.ts';
  import type { PlanLine } from '../../ui/parts/plan-sections.ts';
  import PlanEditor from '../puzzles/PlanEditor.svelte';
  import { gapOfLine, designPlanOf, type WorkshopKit } from './kit.ts';

  /** The plan editor, for a design. `seed` shuffles the choices, so that the textbook's has no fixed place. */
  interface Props {
    kit: WorkshopKit<T, D>;
    design: D;
    choices: DesignChoices;
    seed: string;
    /** The lines whose choice in `design` is hidden. */
    blanks?: readonly string[];
    markOf?: (line: string) => string | undefined;
    onpick: (line: string, choice: string) => void;
  }
  let { kit, design, choices, seed, blanks = [], markOf, onpick }: Props = $props();

  let editor = $state<ReturnType<typeof PlanEditor>>();

  const lineWith = (id: string | null | undefined): string | undefined =>
    Object.keys(kit.lineIds).find((one) => kit.lineIds[one] === id);

  export const openLine = (): string | undefined => lineWith(editor?.openLine());
  export const show = (line: string, isOpen: boolean): void => void editor?.show(kit.lineIds[line] ?? line, isOpen);

  /** A line's shuffled choices. Empty if they all read the same, which a choice on another line can cause. */
  function choicesFor(line: string): { id: string; text: string }[] {
    const all = new Dice(`${seed} ${line}`)
      .shuffled<string>(choices[line] ?? [])
      .map((id) => ({ id, text: gapOfLine(kit, { ...design, [line]: id }, line)?.words ?? '' }));
    return new Set(all.map(({ text }) => text)).size > 1 ? all : [];
  }

  /** Drops the textbook's terms, because "quorum" or "stable storage" beside a gap would give the answer away. */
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
  plan={designPlanOf(kit, design).map((section) => ({ ...section, lines: section.lines.map(edited) }))}
  choices={Object.fromEntries(Object.entries(kit.lineIds).map(([line, id]) => [id, choicesFor(line)]))}
  onpick={pick}
/>
