/** The rows of "What if?": each letter that is waiting for something, and each officer, with what they can do. */
import { acceptorsOf, isProposer, type Seat } from '#shared/engine/game/seats.ts';
import { viewAt } from '#shared/engine/game/state.ts';
import type { Action } from '#shared/engine/replay/side-line.ts';
import { isRequest, type Letter } from '#shared/protocols/paxos/letters.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import { letterSentBy, type GameEvent } from '#shared/protocols/paxos/play/events.ts';
import type { SessionRecord } from '#shared/protocols/paxos/play/record.ts';
import { boardAfter, type Board } from '#shared/protocols/paxos/replay/analysis-board.ts';
import { moveAction } from '#shared/protocols/paxos/replay/play-on.ts';
import { answersTo, officerMoves, previewOf } from '#shared/protocols/paxos/replay/candidate-moves.ts';
import type { RuleId } from '#shared/protocols/paxos/rules.ts';
import { m } from '#messages';
import type { Alternative } from '#client/replay/viewer/suggester.ts';
import { letterLabel } from '../../words/letters.ts';

interface Choice {
  readonly label: string;
  readonly action: Action;
  readonly breaks?: RuleId | null;
}

export interface WhatIfRow {
  readonly key: string;
  readonly seat: Seat;
  readonly letter?: Letter;
  readonly copies?: number;
  readonly choices: readonly Choice[];
}

function labelOf(board: Board, seat: Seat, move: PlayerCommand): string {
  if (move.type === 'prepare') return m.if_ask(move);
  if (move.type === 'write') return m.if_kind_write();
  if (move.type !== 'answer') {
    const say = { accept: m.if_propose, claim: m.if_claim, announce: m.if_announce, order: m.if_order }[move.type];
    return move.value === null ? m.if_kind_hold() : say({ value: move.value });
  }
  const { reply } = move;
  if (reply?.kind !== 'promise') return reply?.kind === 'accepted' ? m.stamp_accept() : m.stamp_refuse();
  return reply.accepted === null && viewAt(board, seat).acceptor.accepted !== null ? m.if_hide() : m.stamp_promise();
}

/** Leaves out a move that would send the letter `except`. */
function choicesOf(board: Board, seat: Seat, moves: readonly PlayerCommand[], except?: Letter | null): Choice[] {
  return moves.flatMap((move) => {
    const preview = previewOf(board, seat, move);
    if ('code' in preview) return [];
    const [sent] = preview.acts.map(letterSentBy);
    if (sent && except && letterLabel(sent) === letterLabel(except)) return [];
    return [{ label: labelOf(board, seat, move), action: moveAction(seat, move), breaks: preview.breaks }];
  });
}

const fatesOf = (letter: string): readonly Choice[] => [
  { label: m.line_deliver(), action: { type: 'deliver', letter } },
  { label: m.line_lose(), action: { type: 'capture', letter } },
  { label: m.line_copy(), action: { type: 'copy', letter } },
];

/** A request and then its reply take the same position in the list, so that the rows don't jump. */
export function letterRows(board: Board): readonly WhatIfRow[] {
  const { header, messengers, referee } = board.state;
  const { letters } = referee.messages;
  const walking = [...messengers.values()].map(({ letter }) => letter);
  const underWay = [...new Set(walking)].flatMap((id): WhatIfRow[] => {
    const letter = letters.get(id);
    const copies = walking.filter((one) => one === id).length;
    return letter ? [{ key: id, seat: letter.from, letter, copies, choices: fatesOf(id) }] : [];
  });
  const answers = new Map<string, number>();
  for (const event of board.events as readonly GameEvent[])
    if (event.type === 'answered') answers.set(event.re, event.seq);
    // A copy that the reader delivers may be answered again.
    else if (event.type === 'delivered' && event.byHand) answers.delete(event.letter);
  const arrived = acceptorsOf(header.armies).flatMap((seat) =>
    [...viewAt(board, seat).received.values()].flatMap(({ letter }): WhatIfRow[] =>
      isRequest(letter) && !answers.has(letter.id)
        ? [{ key: `${letter.id} arrived`, seat, letter, choices: choicesOf(board, seat, answersTo(board, letter)) }]
        : [],
    ),
  );
  const ids = [...letters.keys()];
  const orderOf = ({ letter }: WhatIfRow): number =>
    ids.indexOf(letter && 're' in letter ? letter.re : (letter?.id ?? ''));
  return [...arrived, ...underWay].sort((a, b) => orderOf(a) - orderOf(b));
}

/** The officers, and any seat that a raid has taken down. */
export function seatRows(board: Board, seats: readonly Seat[]): readonly WhatIfRow[] {
  return seats.flatMap((seat): WhatIfRow[] => {
    if (viewAt(board, seat).down)
      return [{ key: seat, seat, choices: [{ label: m.if_recover(), action: { type: 'recover', seat } }] }];
    return isProposer(seat) ? [{ key: seat, seat, choices: choicesOf(board, seat, officerMoves(board, seat)) }] : [];
  });
}

/** What could have happened in place of an event. Its choices are made just before that event. */
export function rowInsteadOf(record: SessionRecord, event: GameEvent): WhatIfRow | null {
  const board = boardAfter(record, event.seq - 1);
  const key = 'instead';
  if (event.type === 'sent') {
    if (event.letter.kind !== 'accept') return null;
    const seat = event.letter.from;
    const choices = choicesOf(board, seat, officerMoves(board, seat), event.letter);
    return choices.length === 0 ? null : { key, seat, choices };
  }
  if (event.type !== 'answered' && event.type !== 'captured' && event.type !== 'delivered') return null;
  const letter = board.state.referee.messages.letters.get(event.type === 'answered' ? event.re : event.letter);
  if (letter === undefined) return null;
  const fate: Choice =
    event.type === 'captured'
      ? { label: m.line_deliver(), action: { type: 'deliver', letter: letter.id } }
      : { label: m.line_lose(), action: { type: 'capture', letter: letter.id } };
  const answers =
    event.type === 'answered' && isRequest(letter)
      ? choicesOf(board, event.by, answersTo(board, letter), event.reply)
      : [];
  return { key, seat: letter.from, letter, choices: [fate, ...answers] };
}

/** The questions about a move: what else its player could have done, and what else could have become of its letters. */
export function alternativesTo(record: SessionRecord, move: readonly GameEvent[]): readonly Alternative[] {
  const [first] = move;
  if (first === undefined) return [];
  const [fate, ...others] = rowInsteadOf(record, first)?.choices ?? [];
  const instead = [...others, fate].flatMap((one) => (one ? { after: first.seq - 1, action: one.action } : []));
  const fates = move.flatMap((event): readonly Alternative[] => {
    const letter = letterSentBy(event);
    if (letter === null) return [];
    const own = (record.events as readonly GameEvent[]).filter((one) => 'letter' in one && one.letter === letter.id);
    const hold = own.find((one) => one.type === 'diverted' && one.due === null);
    if (hold !== undefined) return [{ after: hold.seq, action: { type: 'deliver', letter: letter.id } }];
    const arrival = own.find(({ type }) => type === 'delivered');
    // Only replies get a "what if it were lost" here. A request gets it at the move that answers it.
    return arrival && 're' in letter
      ? [{ after: arrival.seq - 1, action: { type: 'capture', letter: letter.id } }]
      : [];
  });
  return [...instead, ...fates];
}
