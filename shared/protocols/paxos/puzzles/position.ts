/** A position in the turn-based game behind puzzles and the workshop. moves.ts has the game's rules. */
import type { ReplyDraft } from '../answer.ts';
import type { Pair } from '../letters.ts';
import { EMPTY_NOTEBOOK, type Notebook } from '../notebook.ts';
import { armiesOf, quorumOf } from '#shared/engine/game/seats.ts';
import type { Plan } from './plan.ts';

/** Who takes part, and what the red army may do besides holding letters back. */
export interface PuzzleCast {
  readonly generals: number;
  readonly officers: number;
  /** All officers but the first arrive only once a time is chosen. */
  readonly late?: boolean;
  /** After the prologue, only this officer acts. The others' letters are lost. */
  readonly only?: number | undefined;
  /** How often the red army may use each power. */
  readonly powers?: Powers;
}

/**
 * `raid` wipes a general's memory, `copy` delivers a reply again, and `cut` isolates a general or an officer for good.
 * `timeout` makes an officer begin a new round, and so does `restart`, which is a raid on it.
 */
export type Power = 'raid' | 'copy' | 'cut' | 'timeout' | 'restart';
type Powers = Readonly<Partial<Record<Power, number>>>;

export interface Setup {
  readonly plan: Plan;
  readonly cast: PuzzleCast;
}

/** Officers and generals are named by their army's number, from 1. */
export type Move =
  | { readonly kind: 'start'; readonly officer: number; readonly general?: never }
  | { readonly kind: 'deliver' | 'copy' | 'late'; readonly officer: number; readonly general: number }
  | { readonly kind: 'raid' | 'cut'; readonly officer?: never; readonly general: number }
  | { readonly kind: 'raid' | 'cut'; readonly officer: number; readonly general?: never };

/** What a general remembers. `storedOf` gives the part that it has written down. */
export interface General extends Notebook {
  readonly hasSwitched: boolean;
  readonly isCut: boolean;
}

export interface Report {
  readonly general: number;
  readonly accepted: Pair | null;
}

/** A prepare that arrives after its officer has proposed, or a promise that arrives in the round after its own. */
export type LateLetter = { readonly n: number } & (
  | { readonly kind: 'prepare'; readonly general: number }
  | ({ readonly kind: 'promise' } & Report)
);

/** An officer in its current round. */
export interface Officer {
  /** 0 until it starts. */
  readonly n: number;
  /** The time that it proposes if it adopts none. */
  readonly wish: string;
  /** The time that it proposes, or null while it is still asking. */
  readonly value: string | null;
  readonly heard: readonly Report[];
  /** The generals whose letters are still held in the valley. */
  readonly held: readonly number[];
  readonly stragglers: readonly LateLetter[];
  readonly acceptedBy: readonly number[];
  /** The proposal that it made before a raid, and the generals who accepted that. */
  readonly forgotten: ChosenProposal | null;
  /** The letter that was refused in this round. An accept outweighs a prepare. */
  readonly refused: 'prepare' | 'accept' | null;
  readonly isCut: boolean;
}

export interface MoveResult {
  readonly move: Move;
  /** The letter that arrived. A prepare has no value. */
  readonly request?: { readonly n: number; readonly value: string | null };
  readonly reply?: ReplyDraft;
  /** The officer has heard enough and proposes. `from` is the general whose report it adopted. */
  readonly proposed?: { readonly value: string; readonly from: number | null };
  readonly chose?: ChosenProposal;
}

export interface ChosenProposal extends Pair {
  readonly by: readonly number[];
}

export interface PaxosPosition {
  readonly generals: readonly General[];
  readonly officers: readonly Officer[];
  readonly chosen: readonly ChosenProposal[];
  /** The rounds in which a proposal was refused. */
  readonly spoiled: number;
  /** The powers that are left. */
  readonly powers: Powers;
  readonly last: MoveResult | null;
}

export const IDLE_OFFICER: Officer = {
  n: 0,
  wish: '',
  value: null,
  heard: [],
  held: [],
  stragglers: [],
  acceptedBy: [],
  forgotten: null,
  refused: null,
  isCut: false,
};
const FRESH: General = { ...EMPTY_NOTEBOOK, hasSwitched: false, isCut: false };

export function opening({ cast }: Setup): PaxosPosition {
  return {
    generals: armiesOf(cast.generals).map(() => FRESH),
    officers: armiesOf(cast.officers).map((officer) => ({ ...IDLE_OFFICER, wish: initialWish(officer) })),
    chosen: [],
    spoiled: 0,
    powers: cast.powers ?? {},
    last: null,
  };
}

export function officerIn({ officers }: PaxosPosition, officer: number): Officer {
  return officers[officer - 1] ?? IDLE_OFFICER;
}

export function generalIn({ generals }: PaxosPosition, general: number): General {
  return generals[general - 1] ?? FRESH;
}

/** The time that an officer wants at first: 06:00, 07:00 or 08:00. */
export function initialWish(officer: number): string {
  return `0${5 + officer}:00`;
}

export function timesChosen({ chosen }: PaxosPosition): readonly string[] {
  return [...new Set(chosen.map(({ value }) => value))];
}

export function repliesNeeded({ plan, cast }: Setup): number {
  const { generals } = cast;
  return { nobody: 0, one: 1, 'first-general': 1, majority: quorumOf(generals), all: generals }[plan.wait];
}

export function votesNeeded({ plan, cast }: Setup): number {
  return { one: 1, majority: quorumOf(cast.generals), all: cast.generals }[plan.chosen];
}

export function storedOf({ storage = 'both' }: Plan, { promised, accepted }: Notebook): Notebook {
  return {
    nothing: EMPTY_NOTEBOOK,
    promise: { promised, accepted: null },
    vote: { promised: accepted?.n ?? 0, accepted },
    both: { promised, accepted },
  }[storage];
}
