/** A few of the repository's example records, which the build includes. */
import { m } from '#messages';

const files = import.meta.glob<string>(
  ['../../../examples/*.jsonl', '../../../examples/two-phase-commit/{blocked-after-commit,break-t3}.jsonl'],
  { query: '?url', import: 'default', eager: true },
);

export const examples: readonly { readonly name: string; readonly title: () => string }[] = [
  { name: 'story-sequential', title: m.acted_one_after_another_title },
  { name: 'story-crossing', title: m.acted_crossing_title },
  { name: 'story-stubborn', title: m.acted_stubborn_officer_title },
  { name: 'minority-overtaken', title: m.example_minority_overtaken },
  { name: 'trap-moved-on', title: m.example_trap_moved_on },
  { name: 'duel', title: m.example_duel },
  { name: 'lucky-report', title: m.example_lucky_report },
  { name: 'battle-luck', title: m.example_battle_luck },
  { name: 'five-armies', title: m.example_five_armies },
  { name: 'blocked-after-commit', title: m.example_tpc_blocked },
  { name: 'break-t3', title: m.example_tpc_split },
];

export const exampleUrl = (name: string): string | undefined =>
  Object.entries(files).find(([path]) => path.endsWith(`/${name}.jsonl`))?.[1];
