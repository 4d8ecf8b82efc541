/** The referee: a fold over a game's events that says which rule each move broke, and whether the armies are split. */
import { isRain } from '../../engine/game/events.ts';
import type { Setting } from '../../engine/game/header.ts';
import { addToLog, letterOf, newMessageLog, type MessageLog } from '../../engine/game/message-log.ts';
import { acceptorsOf, isAcceptor, type Seat } from '../../engine/game/seats.ts';
import { seatOfAct, type MoveEvent, type ProtocolEvent } from './events.ts';
import { STATE_OF, type Decision, type Letter } from './letters.ts';
import { OFFICER, outline, type RuleId, type Violation } from './outline.ts';
import {
  decisionsOf,
  effectOf,
  findingOn,
  isInDoubt,
  newSeatState,
  noteEffect,
  noteLetter,
  noteRaid,
  type SeatState,
} from './rules.ts';

export interface TimedDecision {
  readonly value: Decision;
  readonly seq: number;
}

export interface RefereedSeat extends SeatState {
  /** Its first decision. */
  decided: TimedDecision | null;
  /** Each rule is reported only once for a seat. */
  readonly reported: Set<RuleId>;
  /** Rain has erased its notebook at some point. */
  soaked: boolean;
}

export interface Referee {
  readonly messages: MessageLog<Letter>;
  /** The officer first. */
  readonly seats: ReadonlyMap<Seat, RefereedSeat>;
  /** Everything that any general has decided. */
  readonly decisions: Set<Decision>;
  /** The seq at which each property first broke. */
  readonly broken: { atomicity: number | null; validity: number | null };
}

export type Outcome = 'broken' | 'committed' | 'aborted' | 'blocked' | 'undecided';

export function newReferee({ armies }: Setting): Referee {
  const seats = outline
    .seats(armies)
    .map((seat): RefereedSeat => ({ ...newSeatState(seat), decided: null, reported: new Set(), soaked: false }));
  return {
    messages: newMessageLog(armies),
    seats: new Map(seats.map((player) => [player.seat, player])),
    decisions: new Set(),
    broken: { atomicity: null, validity: null },
  };
}

export function seatIn({ seats }: Referee, seat: Seat): RefereedSeat {
  const player = seats.get(seat);
  if (player === undefined) throw new RangeError(`no seat ${seat}: an impossible event reached the referee`);
  return player;
}

function generalsIn(referee: Referee): readonly RefereedSeat[] {
  return acceptorsOf(referee.messages.armies).map((seat) => seatIn(referee, seat));
}

/** Applies an event that is possible, and returns the violation that is reported for it, if any. */
export function advance(referee: Referee, event: ProtocolEvent): Violation | null {
  addToLog(referee.messages, event);
  switch (event.type) {
    case 'sent':
    case 'answered':
    case 'wrote':
      return judgeMove(referee, event);
    case 'delivered': {
      const letter = letterOf(referee.messages, event.letter);
      if (letter !== null) noteLetter(seatIn(referee, letter.to), letter);
      return null;
    }
    case 'crashed':
      noteRaid(seatIn(referee, event.seat));
      return null;
    case 'captured':
    case 'recovered':
    case 'ended':
      return null;
  }
}

function judgeMove(referee: Referee, event: MoveEvent): Violation | null {
  const { seq } = event;
  const player = seatIn(referee, seatOfAct(event));
  const effect = effectOf(player, event);
  const finding = findingOn(player, effect, referee.messages.armies);
  const decisions = decisionsOf(player, effect);

  noteEffect(player, effect);
  if (isRain(event)) player.soaked = true;
  for (const value of decisions) {
    player.decided ??= { value, seq };
    if (isAcceptor(player.seat)) checkSafety(referee, { value, seq });
  }

  if (finding === null || player.reported.has(finding.rule)) return null;
  player.reported.add(finding.rule);
  const isExcused = isRain(event) || (player.soaked && !finding.root);
  return { seq, by: player.seat, ...finding, ...(isExcused ? { world: true } : {}) };
}

/** Call this after the general's move has been applied, because a promise in the same move counts. */
function checkSafety(referee: Referee, { value, seq }: TimedDecision): void {
  const { decisions, broken } = referee;
  if (decisions.add(value).size > 1) broken.atomicity ??= seq;
  if (value === 'commit' && !generalsIn(referee).every(({ duty }) => duty.promised)) broken.validity ??= seq;
}

export function isBroken({ broken }: Referee): boolean {
  return broken.atomicity !== null || broken.validity !== null;
}

export function seatsInDoubt(referee: Referee): readonly Seat[] {
  return generalsIn(referee).flatMap(({ seat, duty }) => (isInDoubt(duty) ? [seat] : []));
}

export function outcomeOf(referee: Referee): Outcome {
  if (isBroken(referee)) return 'broken';
  const generals = generalsIn(referee);
  const [decision] = referee.decisions;
  if (decision !== undefined && generals.every(({ decided }) => decided !== null)) return STATE_OF[decision];
  const { down } = referee.messages;
  const up = generals.filter(({ seat }) => !down.has(seat));
  const allWait = up.length > 0 && up.every(({ duty, held }) => isInDoubt(duty) && held.decisions.size === 0);
  return down.has(OFFICER) && allWait ? 'blocked' : 'undecided';
}
