/** Exports progress sheets as CSV, with a row per lesson played and per rule broken. */
import type { SheetView } from '#shared/class/marks/progress-sheets-part.ts';
import { selectableProtocols, type Outlined } from '#shared/engine/game/outline.ts';
import { csvText } from '../../base/csv-text.ts';

const COLUMNS = ['sheet', 'name', 'what', 'id', 'step', 'times', 'goals_reached', 'goals', 'done', 'done_at'] as const;
type Cells = Readonly<Record<(typeof COLUMNS)[number], string | number>>;

/** Each lesson's number in the release that introduced this file. The course has been reordered since. */
const STEPS = new Map([
  ['two-armies', '0'],
  ['one-officer', '1'],
  ['one-after-another', '2'],
  ['crossing', '3'],
  ['no-general-knows', '3b'],
  ['retry', '4'],
  ['vanished', '5'],
  ['overtaken', '6'],
  ['ghost-letter', '7'],
  ['sleeping-officer', '8'],
  ['duel', '9'],
  ['lost-notebook', '10'],
  ['stubborn-officer', '11'],
  ['five-armies', '12'],
  ['red-army', '13'],
]);

export function sheetsCsv(protocols: Outlined, sheets: readonly SheetView[]): string {
  return csvText(
    COLUMNS,
    sheets.flatMap((sheet) => rowsOf(protocols, sheet)),
  );
}

function rowsOf(protocols: Outlined, { key, name, sheet }: SheetView): readonly Cells[] {
  const blank = { sheet: key, name: name ?? '', step: '', goals_reached: '', goals: '', done: '', done_at: '' };
  const played = [...new Set([...STEPS.keys(), ...Object.keys(sheet.lessons).toSorted()])].flatMap((id): Cells[] => {
    const lesson = sheet.lessons[id];
    if (lesson === undefined) return [];
    const { times, best, goals, done } = lesson;
    return [
      {
        ...blank,
        what: 'lesson',
        id,
        step: STEPS.get(id) ?? '',
        times,
        goals_reached: best,
        goals,
        done: best === goals ? 'yes' : 'no',
        done_at: done === undefined ? '' : new Date(done).toISOString(),
      },
    ];
  });
  const broken = selectableProtocols(protocols)
    .flatMap(({ outline }) => outline.rules)
    .flatMap(({ id }): Cells[] => {
      const times = sheet.mistakes[id] ?? 0;
      return times === 0 ? [] : [{ ...blank, what: 'mistake', id, times }];
    });
  return [...played, ...broken];
}
