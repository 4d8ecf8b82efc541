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
  import PlanEditor from '../../puzzles/PlanEditor.svelte';
  import { planLines, planSections } from '../words/plan.ts';

  /** The plan editor, for a design. `seed` shuffles the choices, so that the textbook's has no fixed place. */
  interface Props {
    design: Design;
    choices: Choices;
    seed: string;
    faulty?: Line | undefined;
    onchange: (design: Design) => void;
  }
  let { design, choices, seed, faulty, onchange }: Props = $props();

  const textOf = (line: Line, choice: string): string =>
    planLines(planOf({ ...design, [line]: choice })).find(({ id }) => id === LINE_IDS[line])?.text ?? '';

  /** Without phase 1, some lines read the same whatever is chosen. */
  function choicesFor(line: Line): { id: string; text: string }[] {
    const all = new Dice(`${seed} ${line}`)
      .shuffled<string>(choices[line] ?? [])
      .map((id) => ({ id, text: textOf(line, id) }));
    return new Set(all.map(({ text }) => text)).size > 1 ? all : [];
  }

  function pick(id: string, choice: string): void {
    const line = LINES.find((one) => LINE_IDS[one] === id);
    if (line !== undefined && design[line] !== choice) onchange({ ...design, [line]: choice });
  }
</script>

<PlanEditor
  plan={planSections(planOf(design))}
  choices={Object.fromEntries(LINES.map((line) => [LINE_IDS[line], choicesFor(line)]))}
  faulty={faulty === undefined ? [] : [LINE_IDS[faulty]]}
  onpick={pick}
/>
