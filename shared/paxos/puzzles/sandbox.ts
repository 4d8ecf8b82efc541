/** The sandbox: Paxos with any of its rules switched off, and a position in it as the query of a link. */
import type { Challenge } from './challenge.ts';
import type { Plan } from './plan.ts';
import { moveId, movesNamed, positionsOf, type Move, type Position } from './position.ts';
import { PUZZLES } from './puzzles.ts';

/** The plan without each rule. Where two change the same field, the later one wins, because it removes more. */
const WITHOUT = {
  unique: { numbers: 'shared' },
  majority: { wait: 'one' },
  ask: { wait: 'nobody' },
  senders: { count: 'letters' },
  highest: { pick: 'first' },
  adopt: { pick: 'own' },
  promise: { promise: 'none' },
  raise: { accept: 'unraised' },
  refuse: { accept: 'all' },
  store: { storage: 'nothing' },
} as const satisfies Readonly<Record<string, Partial<Plan>>>;

export type Rule = keyof typeof WITHOUT;
export const SANDBOX_RULES = Object.keys(WITHOUT) as readonly Rule[];
export const GENERALS = [3, 5] as const;
export const OFFICERS = [2, 3] as const;

export interface Sandbox {
  readonly off: readonly Rule[];
  readonly generals: number;
  readonly officers: number;
}

export const DEFAULT_SANDBOX: Sandbox = { off: [], generals: 3, officers: 3 };

/** Each officer gets one round. The red army gets a raid or a copy only where a missing rule would have stopped it. */
export function challengeOf({ off, generals, officers }: Sandbox): Challenge {
  const plan = SANDBOX_RULES.filter((rule) => off.includes(rule)).reduce<Plan>(
    (before, rule) => ({ ...before, ...WITHOUT[rule] }),
    { ...PUZZLES.paxos.plan, storage: 'both' },
  );
  const powers = { raid: Number(off.includes('store')), copy: Number(off.includes('senders')) };
  return { plan, cast: { generals, officers, powers }, goal: { kind: 'split' } };
}

/**
 * The same moves under the whole of Paxos, up to the first whose outcome differs. That is where a missing rule mattered.
 * Null if there is no such move.
 */
export function underPaxos(
  challenge: Challenge,
  moves: readonly Move[],
): { readonly setup: Challenge; readonly positions: readonly Position[] } | null {
  const setup = { ...challenge, plan: challengeOf(DEFAULT_SANDBOX).plan };
  const outcome = ({ last }: Position): string =>
    JSON.stringify([last?.reply?.kind === 'reject' ? 'reject' : last?.reply, last?.proposed?.value]);
  const played = positionsOf(challenge, moves).map(outcome);
  const positions = positionsOf(setup, movesNamed(setup, moves.map(moveId)));
  const at = positions.findIndex((position, index) => outcome(position) !== played[index]);
  return at < 0 ? null : { setup, positions: positions.slice(0, at + 1) };
}

export function queryOf(
  { off, generals, officers }: Sandbox,
  moves: readonly Move[],
): Readonly<Record<string, string>> {
  const fields = {
    off: off.join('.'),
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

export function readQuery(field: (name: string) => string | null): SharedPosition {
  const listIn = (name: string): readonly string[] => (field(name) ?? '').split('.').filter((one) => one !== '');
  const countIn = (name: 'generals' | 'officers', allowed: readonly number[]): number | undefined =>
    field(name) === null ? DEFAULT_SANDBOX[name] : allowed.find((count) => `${count}` === field(name));
  const [generals, officers] = [countIn('generals', GENERALS), countIn('officers', OFFICERS)];
  const off = SANDBOX_RULES.filter((rule) => listIn('off').includes(rule));
  const sandbox = {
    off,
    generals: generals ?? DEFAULT_SANDBOX.generals,
    officers: officers ?? DEFAULT_SANDBOX.officers,
  };

  const moves = movesNamed(challengeOf(sandbox), listIn('moves'));
  const hasCast = generals !== undefined && officers !== undefined;
  const isWhole = hasCast && off.length === new Set(listIn('off')).size && moves.length === listIn('moves').length;
  return { sandbox, moves, isWhole };
}
