/**
 * Release 0.5.0 put a student with "A and B" or "A, B" in section A, if A and B were both other students' sections. Its stored
 * rosters are read in that way once, so that no later upload moves these students.
 */
import { rosterOf, withRecords, type Register } from '../records/records.ts';
import { withMeetsWith, type RosterEntry } from './roster.ts';
import type { PeopleState } from '../types.ts';

type Edited = Pick<PeopleState, 'sections'>;

const SEPARATOR = /,? and |\s*[,;，；、和]\s*/g;

function firstSectionIn({ sections }: Edited, roster: readonly RosterEntry[]): (cell: string) => string {
  const cells = new Set(roster.map(({ section }) => section));
  return (cell) => {
    if (sections?.renamed.has(cell) === true || !cells.has(cell)) return cell;
    const gaps = [...cell.matchAll(SEPARATOR)];
    const first = gaps.map(({ index }) => cell.slice(0, index)).find((head) => cells.has(head));
    return gaps.some((gap) => cells.has(cell.slice(gap.index + gap[0].length))) ? (first ?? cell) : cell;
  };
}

export function withFirstSections(state: Edited, register: Register): Register {
  const firstIn = firstSectionIn(state, rosterOf(register));
  const settled = [...register.stored.values()].flatMap((part) => {
    if (part.entry?.section === undefined || part.entry.meetsWith !== undefined) return [];
    const entry = withMeetsWith(part.entry, firstIn(part.entry.section));
    return entry === part.entry ? [] : [{ ...part, entry }];
  });
  return settled.length === 0 ? register : withRecords(register, settled);
}
