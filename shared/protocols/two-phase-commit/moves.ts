/** Turns a player's command into events. A move that only breaks the rules passes, except at the guided level. */
import { isBlocked } from '../../engine/game/header.ts';
import { letterOf } from '../../engine/game/message-log.ts';
import type { Refusal } from '../../engine/game/refusal.ts';
import type { Seat } from '../../engine/game/seats.ts';
import { nextLetterChance, type GameState as EngineState } from '../../engine/game/state.ts';
import { seatOfAct, type Act, type PlayerCommand } from './events.ts';
import type { GameHeader } from './header.ts';
import { RECORD } from './record.ts';
import { seatIn, type Referee } from './referee.ts';
import { decisionsOf, effectOf, findingOn } from './rules.ts';

export interface GameState extends EngineState {
  readonly header: GameHeader;
  readonly referee: Referee;
}

export function decideMove(state: GameState, command: PlayerCommand, seat: Seat): readonly Act[] | Refusal {
  const acts = actsOf(state, command, seat);
  if ('code' in acts) return acts;
  for (const act of acts) {
    const reason = RECORD.faultInEvent(state.referee.messages, act) ?? blocked(state, act);
    if (reason !== null) return reason;
  }
  return acts;
}

/** Fields are copied by name, so that a command's extra fields never reach the log. */
function actsOf(state: GameState, command: PlayerCommand, from: Seat): readonly Act[] | Refusal {
  const addressed = (to: Seat) => ({ id: nextLetterChance(state, { from, to }).id, from, to });
  switch (command.type) {
    case 'send': {
      const { kind, to } = command;
      if (to.length === 0 || new Set(to).size < to.length) return { code: 'bad-addressees', params: {} };
      return to.map((addressee) => ({ type: 'sent', letter: { ...addressed(addressee), kind } }));
    }
    case 'answer': {
      const { re, entry } = command;
      const letter = letterOf(state.referee.messages, re);
      if (letter === null) return { code: 'letter-unknown', params: { id: re } };
      const notebook = { state: entry.state ?? seatIn(state.referee, from).notebook.state };
      const reply = command.reply && { ...addressed(letter.from), kind: command.reply.kind, re };
      return [{ type: 'answered', by: from, re, notebook, reply }];
    }
    case 'write':
      return [{ type: 'wrote', by: from, notebook: { state: command.entry.state } }];
  }
}

/** A player whose notebook the rain has erased may follow it in good faith. */
function blocked({ header, referee }: GameState, act: Act): Refusal | null {
  if (header.level !== 'guided') return null;
  const player = seatIn(referee, seatOfAct(act));
  const finding = findingOn(player, effectOf(player, act), header.armies);
  if (finding === null || (player.soaked && !finding.root)) return null;
  const { rule, severity } = finding;
  return isBlocked(header.level, { severity, certain: true }) ? { code: 'blocked', params: { rule } } : null;
}

/** The delay before a decided game ends, in milliseconds of game time: long enough to see the last move take effect. */
const LAST_LOOK = 3000;

/** A free game ends shortly after the last seat has decided. A scene ends with its last step. */
export function dawnAfter({ referee, scene }: GameState, [act]: readonly Act[]): number | null {
  if (scene !== null || act === undefined) return null;
  const mover = seatIn(referee, seatOfAct(act));
  const decides = decisionsOf(mover, effectOf(mover, act)).length > 0;
  const isOver = [...referee.seats.values()].every((one) => one.decided !== null || (one === mover && decides));
  return isOver ? LAST_LOOK : null;
}
