/**
 * The turn-based game behind the puzzles. Bots follow a plan, and the red army decides which letter arrives next and who
 * loses patience. Each road holds at most one letter in each direction: the officer's decision replaces its prepare.
 */
import { acceptorOf, armiesOf, quorumOf, type Seat } from '#shared/engine/game/seats.ts';
import { gameOf } from '#shared/learning/puzzles/part.ts';
import type { ProtocolAct } from '../events.ts';
import { decisionIn, STATE_OF, type Decision, type NotebookState, type Reply, type SentLetter } from '../letters.ts';
import { OFFICER } from '../outline.ts';

/** The protocol that the bots follow. A flaw or a repair is a different value in one of its fields. */
export interface Plan {
  /**
   * What the officer needs in order to commit. `letters` counts a copy again. With `quiet-majority`, a majority is enough
   * once the officer's patience has run out.
   */
  readonly commit: 'majority' | 'quiet-majority' | 'letters' | 'all';
  /** What a general in doubt does when nobody can tell it the decision. With `leave-later`, it waits once and then leaves. */
  readonly doubt: 'leave' | 'leave-later' | 'attack' | 'wait';
}

export interface Challenge {
  readonly plan: Plan;
  /** Whether each army is ready, army 1 first. */
  readonly ready: readonly boolean[];
  /** How often the red army may raid a camp, and copy a vote. */
  readonly powers: { readonly raid: number; readonly copy: number };
}

/**
 * `camp` is a general's army, or 0 for the officer. `deliver` lets the officer's letter through to that general, and
 * `vote` lets the general's vote through to the officer.
 */
export interface Move {
  readonly kind: 'deliver' | 'vote' | 'copy' | 'time-out' | 'raid';
  readonly camp: number;
}

export interface Camp {
  readonly state: NotebookState;
  readonly hasPromised: boolean;
  /** A raided camp stays down, and the letters to and from it are captured. */
  readonly isDown: boolean;
  /** It has already asked in vain once. */
  readonly hasWaited: boolean;
  /** The letters in the valley between a general and the officer. */
  readonly letter: SentLetter | null;
  readonly vote: Reply | null;
}

export interface TwoPhasePosition {
  /** The officer first. */
  readonly camps: readonly Camp[];
  /** The army behind each yes that the officer has received. */
  readonly yes: readonly number[];
  readonly powers: Challenge['powers'];
  /** The last move, or null at the start, and the events that record it. */
  readonly move: Move | null;
  readonly acts: readonly ProtocolAct[];
  /** How many questions have been sent, so that each gets an id of its own. */
  readonly asked: number;
}

const FRESH: Camp = { state: 'working', hasPromised: false, isDown: false, hasWaited: false, letter: null, vote: null };

export const seatOfCamp = (camp: number): Seat => (camp === 0 ? OFFICER : acceptorOf(camp));
export const campIn = ({ camps }: TwoPhasePosition, camp: number): Camp => camps[camp] ?? FRESH;
export const generalsIn = ({ camps }: TwoPhasePosition): readonly number[] => armiesOf(camps.length - 1);

const isUndecided = ({ state, isDown }: Camp): boolean => !isDown && decisionIn(state) === null;

export function isSplit(position: TwoPhasePosition): boolean {
  const states = generalsIn(position).map((general) => campIn(position, general).state);
  return states.includes('committed') && states.includes('aborted');
}

function opening({ ready, powers }: Challenge): TwoPhasePosition {
  const camps = [FRESH, ...ready.map(() => FRESH)];
  return broadcast({ camps, yes: [], powers, move: null, acts: [], asked: 0 }, 'prepare');
}

function legalMoves(_: Challenge, position: TwoPhasePosition): readonly Move[] {
  const { camps, yes, powers } = position;
  const where = (kind: Move['kind'], isLegal: (camp: Camp, index: number) => boolean): readonly Move[] =>
    camps.flatMap((camp, index) => (isLegal(camp, index) ? [{ kind, camp: index }] : []));
  return [
    ...where('vote', ({ vote }) => vote !== null),
    ...where('deliver', ({ letter }) => letter !== null),
    ...where('copy', (_camp, index) => powers.copy > 0 && yes.includes(index) && isUndecided(campIn(position, 0))),
    ...where('raid', ({ isDown }) => powers.raid > 0 && !isDown),
    ...where('time-out', isUndecided),
  ];
}

function play(challenge: Challenge, before: TwoPhasePosition, move: Move): TwoPhasePosition {
  const { kind, camp } = move;
  const position = { ...before, move, acts: [] };
  switch (kind) {
    case 'deliver':
      return deliver(challenge, position, camp);
    case 'vote':
      return hear(
        challenge,
        withCamp(position, camp, { vote: null }),
        camp,
        campIn(position, camp).vote?.kind === 'yes',
      );
    case 'copy':
      return hear(challenge, used(position, kind), camp, true);
    case 'time-out':
      return timeOut(challenge, position, camp);
    case 'raid':
      return raid(used(position, kind), camp);
  }
}

const INITIALS = { deliver: 'd', vote: 'v', copy: 'c', 'time-out': 't', raid: 'r' } as const;

export const GAME = gameOf({ opening, legalMoves, play, moveId: ({ kind, camp }) => `${INITIALS[kind]}${camp}` });

function deliver({ ready }: Challenge, before: TwoPhasePosition, general: number): TwoPhasePosition {
  const { letter, state } = campIn(before, general);
  if (letter === null) return before;
  const position = recorded(withCamp(before, general, { letter: null }), { type: 'delivered', letter: letter.id });
  if (letter.kind === 'commit' || letter.kind === 'abort') {
    return decisionIn(state) === null ? decide(position, general, letter.kind) : position;
  }
  const agrees = state === 'working' && ready[general - 1] === true;
  const notebook = { state: agrees ? 'prepared' : 'aborted' } as const;
  const { id: re, to: by } = letter;
  const reply: Reply = { id: `vote-${general}`, from: by, to: OFFICER, kind: agrees ? 'yes' : 'no', re };
  const voted = recorded(withCamp(position, general, notebook), { type: 'answered', by, re, notebook, reply });
  return withCamp(voted, general, { vote: reply, hasPromised: agrees });
}

function hear({ plan, ready }: Challenge, before: TwoPhasePosition, general: number, isYes: boolean): TwoPhasePosition {
  const position = recorded(before, { type: 'delivered', letter: `vote-${general}` });
  if (!isUndecided(campIn(position, 0))) return position;
  if (!isYes) return decide(position, 0, 'abort');
  const yes = [...position.yes, general];
  const count = plan.commit === 'letters' ? yes.length : new Set(yes).size;
  const needed = plan.commit === 'majority' ? quorumOf(ready.length) : ready.length;
  return count >= needed ? decide({ ...position, yes }, 0, 'commit') : { ...position, yes };
}

function timeOut({ plan, ready }: Challenge, before: TwoPhasePosition, camp: number): TwoPhasePosition {
  const { state, hasWaited } = campIn(before, camp);
  if (state === 'working') {
    const hasMajority = camp === 0 && new Set(before.yes).size >= quorumOf(ready.length);
    return decide(before, camp, plan.commit === 'quiet-majority' && hasMajority ? 'commit' : 'abort');
  }
  let position = before;
  for (const [other, { isDown }] of before.camps.entries()) {
    if (other === camp || isDown) continue;
    position = ask(position, camp, other);
    const answer = decisionIn(campIn(position, other).state);
    if (answer !== null) return decide(position, camp, answer);
  }
  if (plan.doubt === 'wait') return position;
  if (plan.doubt === 'leave-later' && !hasWaited) return withCamp(position, camp, { hasWaited: true });
  return decide(position, camp, plan.doubt === 'attack' ? 'commit' : 'abort');
}

/** A question and its answer get through at once. A seat that is still free to abort does so first. */
function ask(before: TwoPhasePosition, asker: number, other: number): TwoPhasePosition {
  const from = seatOfCamp(asker);
  const to = seatOfCamp(other);
  const asked = before.asked + 1;
  const re = `ask-${asked}`;
  const arrived = recorded(
    { ...before, asked },
    { type: 'sent', letter: { id: re, from, to, kind: 'ask' } },
    { type: 'delivered', letter: re },
  );
  const position = campIn(arrived, other).state === 'working' ? decide(arrived, other, 'abort') : arrived;
  const { state } = campIn(position, other);
  const reply: Reply = { id: `answer-${asked}`, from: to, to: from, kind: decisionIn(state) ?? 'unsure', re };
  return recorded(
    position,
    { type: 'answered', by: to, re, notebook: { state }, reply },
    { type: 'delivered', letter: reply.id },
  );
}

function raid(before: TwoPhasePosition, camp: number): TwoPhasePosition {
  const down = recorded(withCamp(before, camp, { isDown: true }), { type: 'crashed', seat: seatOfCamp(camp) });
  return (camp === 0 ? generalsIn(down) : [camp]).reduce(
    (position, general) => capture(capture(position, general, 'letter'), general, 'vote'),
    down,
  );
}

/** The officer also sends its decision to every general. */
function decide(before: TwoPhasePosition, camp: number, decision: Decision): TwoPhasePosition {
  const notebook = { state: STATE_OF[decision] };
  const position = recorded(withCamp(before, camp, notebook), { type: 'wrote', by: seatOfCamp(camp), notebook });
  return camp === 0 ? broadcast(position, decision) : position;
}

function broadcast(before: TwoPhasePosition, kind: 'prepare' | Decision): TwoPhasePosition {
  return generalsIn(before).reduce((position, general) => {
    const letter = { id: `${kind}-${general}`, from: OFFICER, to: seatOfCamp(general), kind } as const;
    const sent = recorded(withCamp(capture(position, general, 'letter'), general, { letter }), {
      type: 'sent',
      letter,
    });
    return campIn(sent, general).isDown ? capture(sent, general, 'letter') : sent;
  }, before);
}

function capture(position: TwoPhasePosition, general: number, which: 'letter' | 'vote'): TwoPhasePosition {
  const letter = campIn(position, general)[which];
  if (letter === null) return position;
  return recorded(withCamp(position, general, { [which]: null }), { type: 'captured', letter: letter.id });
}

const withCamp = (position: TwoPhasePosition, camp: number, change: Partial<Camp>): TwoPhasePosition => ({
  ...position,
  camps: position.camps.with(camp, { ...campIn(position, camp), ...change }),
});

const recorded = (position: TwoPhasePosition, ...acts: readonly ProtocolAct[]): TwoPhasePosition => ({
  ...position,
  acts: [...position.acts, ...acts],
});

const used = (position: TwoPhasePosition, power: 'raid' | 'copy'): TwoPhasePosition => ({
  ...position,
  powers: { ...position.powers, [power]: position.powers[power] - 1 },
});
