/** The sandbox: any design with a cast of the student's choosing, and a position in it as the query of a link. */
import { readDesign, writeDesign } from '#shared/learning/puzzles/workshop.ts';
import type { Challenge } from './challenge.ts';
import { planOf, powersAgainst, SANDBOX_CHOICES, TEXTBOOK, type Design } from './design.ts';
import { moveId, movesNamed } from './moves.ts';
import type { Move } from './position.ts';

const NOTATION = { textbook: TEXTBOOK, choices: SANDBOX_CHOICES };

/** A link may name rules to switch `off`. Where two change the same line, the later one wins, because it removes more. */
const WITHOUT: Readonly<Record<string, Partial<Design>>> = {
  unique: { numbers: 'shared' },
  majority: { ask: '1' },
  ask: { ask: '0' },
  senders: { count: 'letters' },
  highest: { value: 'first' },
  adopt: { value: 'own' },
  promise: { promise: 'no' },
  raise: { raise: 'no' },
  refuse: { accept: 'always', raise: 'yes' },
  store: { store: 'memory' },
};

export const GENERAL_COUNTS = [3, 5] as const;
export const OFFICER_COUNTS = [2, 3] as const;

export interface Sandbox {
  readonly design: Design;
  readonly generals: number;
  readonly officers: number;
}

export const DEFAULT_SANDBOX: Sandbox = { design: TEXTBOOK, generals: 3, officers: 3 };

export function challengeOf({ design, generals, officers }: Sandbox): Challenge {
  return { plan: planOf(design), cast: { generals, officers, powers: powersAgainst(design) }, goal: { kind: 'split' } };
}

export function sandboxQuery(
  { design, generals, officers }: Sandbox,
  moves: readonly Move[],
): Readonly<Record<string, string>> {
  const fields = {
    design: writeDesign(NOTATION, design),
    generals: `${generals}`,
    officers: `${officers}`,
    moves: moves.map(moveId).join('.'),
  };
  return Object.fromEntries(Object.entries(fields).filter(([, text]) => text !== ''));
}

export interface SharedPosition {
  readonly sandbox: Sandbox;
  readonly moves: readonly Move[];
  /** False if part of the link couldn't be read. The rest is used. */
  readonly isWhole: boolean;
}

export function readSandboxQuery(field: (name: string) => string | null): SharedPosition {
  const listIn = (name: string): readonly string[] => (field(name) ?? '').split('.').filter((one) => one !== '');
  const countIn = (name: 'generals' | 'officers', allowed: readonly number[]): number | undefined =>
    field(name) === null ? DEFAULT_SANDBOX[name] : allowed.find((count) => `${count}` === field(name));
  const generals = countIn('generals', GENERAL_COUNTS);
  const officers = countIn('officers', OFFICER_COUNTS);
  const { design, faults } = readDesign(NOTATION, field('design') ?? '');
  const off = Object.keys(WITHOUT).filter((rule) => listIn('off').includes(rule));
  const sandbox = {
    design: off.reduce((before, rule) => ({ ...before, ...WITHOUT[rule] }), design),
    generals: generals ?? DEFAULT_SANDBOX.generals,
    officers: officers ?? DEFAULT_SANDBOX.officers,
  };

  const moves = movesNamed(challengeOf(sandbox), listIn('moves'));
  const hasCast = generals !== undefined && officers !== undefined;
  const hasRules = faults.length === 0 && off.length === new Set(listIn('off')).size;
  const isWhole = hasCast && hasRules && moves.length === listIn('moves').length;
  return { sandbox, moves, isWhole };
}
