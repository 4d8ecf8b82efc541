/** Writes a puzzle's game as an ordinary record, for the referee and the replay. */
import type { Crashed, Recovered, Unstamped } from '../../game/events.ts';
import { RECORD_FORMAT } from '../../game/header.ts';
import type { SessionRecord } from '../play/record.ts';
import { toReply } from '../answer.ts';
import type { ProtocolAct } from '../events.ts';
import type { Request } from '../letters.ts';
import { acceptorOf, proposerOf } from '../../game/seats.ts';
import { generalIn, officerIn, positionsOf, storedOf, type Move, type Position, type Setup } from './position.ts';

const MS_PER_EVENT = 500;

export function recordOf(setup: Setup, moves: readonly Move[], id: string): SessionRecord {
  const acts: (ProtocolAct | Unstamped<Crashed | Recovered>)[] = [];
  /** The letter that waits on each road, and the id of the last reply that came back along it. */
  const held = new Map<string, Request>();
  const replies = new Map<string, string>();
  const roadOf = (officer: number, general: number): string => `${officer}-${general}`;
  let letters = 0;
  const nextId = (): string => `L${(letters += 1)}`;

  function send(position: Position, officer: number): void {
    const { n, value, held: generals } = officerIn(position, officer);
    for (const general of generals) {
      const older = held.get(roadOf(officer, general));
      if (older !== undefined) acts.push({ type: 'captured', letter: older.id });
    }
    for (const general of generals) {
      const envelope = { id: nextId(), from: proposerOf(officer), to: acceptorOf(general) };
      const letter: Request =
        value === null ? { ...envelope, kind: 'prepare', n } : { ...envelope, kind: 'accept', n, value };
      held.set(roadOf(officer, general), letter);
      acts.push({ type: 'sent', letter });
    }
  }

  for (const position of positionsOf(setup, moves)) {
    if (position.last === null) continue;
    const { move, reply: draft, proposed } = position.last;
    const road = roadOf(move.officer ?? 0, move.general ?? 0);
    const request = held.get(road);
    if (move.kind === 'deliver' && request !== undefined && draft !== undefined) {
      const reply = toReply(draft, request, nextId());
      const notebook = storedOf(setup.plan, generalIn(position, move.general));
      acts.push(
        { type: 'delivered', letter: request.id },
        { type: 'answered', by: request.to, re: request.id, notebook, reply },
        { type: 'delivered', letter: reply.id },
      );
      replies.set(road, reply.id);
      held.delete(road);
    }
    if (move.kind === 'copy') acts.push({ type: 'delivered', letter: replies.get(road) ?? '' });
    if (move.kind === 'raid' || move.kind === 'cut') {
      const seat = move.general === undefined ? proposerOf(move.officer) : acceptorOf(move.general);
      acts.push({ type: 'crashed', seat });
      if (move.kind === 'raid') acts.push({ type: 'recovered', seat });
    }
    if (move.officer !== undefined && (move.kind === 'start' || proposed !== undefined)) send(position, move.officer);
  }
  acts.push({ type: 'ended' });
  return {
    header: { format: RECORD_FORMAT, id, armies: setup.cast.generals, acceptRule: 'textbook', tent: 'separate' },
    events: acts.map((act, index) => ({ seq: index + 1, at: (index + 1) * MS_PER_EVENT, ...act })),
  };
}
