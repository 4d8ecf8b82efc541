/** Which lines of Paxos a move or an event carries out, and which of them it breaks. */
import { binarySearch } from '#shared/engine/diagram/binary-search.ts';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import { isRain } from '#shared/engine/game/events.ts';
import type { LetterKind } from '#shared/protocols/paxos/letters.ts';
import type { RuleId } from '#shared/protocols/paxos/rules.ts';
import type { SessionIndex } from '#shared/protocols/paxos/replay/session-index.ts';
import { isSameAct } from '#shared/engine/replay/steps.ts';
import type { LineId } from '#shared/protocols/paxos/puzzles/plan.ts';

/** A move that a player starts, or the handling of a letter of some kind. */
export type PseudocodeStep = 'prepare' | 'accept' | 'claim' | 'announce' | 'order' | 'write' | `on-${LetterKind}`;

const LINES: Readonly<Record<PseudocodeStep, readonly [LineId, ...LineId[]]>> = {
  prepare: ['number', 'prepare'],
  accept: ['pick', 'propose'],
  claim: ['chosen'],
  announce: ['chosen'],
  order: ['chosen'],
  write: ['store'],
  'on-prepare': ['promise', 'store'],
  'on-accept': ['accept', 'store'],
  'on-promise': ['wait'],
  'on-accepted': ['chosen'],
  'on-reject': ['retry'],
  'on-announce': ['chosen'],
};

/** The line that a rule is about. Null: the first line of the step that breaks it. */
const LINE_OF_RULE: Readonly<Record<RuleId, LineId | null>> = {
  G1: null,
  G2: 'store',
  G3: null,
  G4: null,
  G5: null,
  G6: null,
  G7: null,
  G8: 'store',
  G9: null,
  G10: 'store',
  G11: null,
  O1: 'wait',
  O2: 'wait',
  O3: null,
  O4: null,
  O5: 'propose',
  O6: null,
  O7: null,
  O8: null,
  X1: null,
  L1: null,
  L2: null,
  D1: 'store',
  D2: null,
  D3: null,
  D4: null,
};

export interface PlanHighlight {
  readonly active: readonly LineId[];
  readonly faulty: readonly LineId[];
}

export function planHighlightOf(step: PseudocodeStep | null, broken: readonly RuleId[] = []): PlanHighlight {
  if (step === null) return { active: [], faulty: [] };
  const lines = LINES[step];
  const faulty = [...new Set(broken.map((rule) => LINE_OF_RULE[rule] ?? lines[0]))];
  return { active: [...new Set([...lines, ...faulty])], faulty };
}

/** The lines at an event of a record. The letters of one move share a verdict, which the referee gives at the first. */
export function planHighlightAt({ seen, drawing }: SessionIndex, seq: number): PlanHighlight {
  const at = binarySearch(seen, ({ event }) => event.seq >= seq);
  const judged = seen[at];
  if (judged?.event.seq !== seq) return planHighlightOf(null);
  const { event } = judged;
  const broken = [...judged.broken];
  for (let i = at - 1; event.type === 'sent' && i >= 0; i -= 1) {
    const earlier = seen[i];
    if (earlier === undefined || earlier.event.type === 'departed' || earlier.event.type === 'delivered') continue;
    if (!isSameAct(earlier.event, event)) break;
    broken.push(...earlier.broken);
  }
  const step = stepOf(event, (id) => drawing.posted.get(id)?.letter.kind);
  return planHighlightOf(step, broken);
}

/** Null if the event is caused by the network or the environment. `kindOf` looks up a letter by its id. */
function stepOf(event: GameEvent, kindOf: (id: string) => LetterKind | undefined): PseudocodeStep | null {
  if (event.type === 'sent') return event.letter.kind;
  if (event.type === 'claimed') return 'claim';
  if (event.type === 'wrote') return isRain(event) ? null : 'write';
  if (event.type === 'ordered') return event.value === null ? null : 'order';
  if (event.type !== 'delivered' && event.type !== 'answered') return null;
  const kind = kindOf(event.type === 'delivered' ? event.letter : event.re);
  return kind === undefined ? null : `on-${kind}`;
}
