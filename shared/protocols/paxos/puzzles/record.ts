import type { Crashed, Recovered, Unstamped } from '#shared/engine/game/events.ts';
import { RECORD_FORMAT } from '#shared/engine/game/header.ts';
import type { SessionRecord } from '../play/record.ts';
import { toReply, type ReplyDraft } from '../answer.ts';
import type { ProtocolAct } from '../events.ts';
import type { Request } from '../letters.ts';
import { acceptorOf, armiesOf, proposerOf } from '#shared/engine/game/seats.ts';
import { misledOfficer } from './advice.ts';
import { generalIn, officerIn, storedOf, timesChosen, type PaxosPosition, type Setup } from './position.ts';

const MS_PER_EVENT = 500;

/** A general who has promised nothing may report its time under #0. Numbers in a record begin at 1. */
function recordable(draft: ReplyDraft): ReplyDraft {
  if (draft.kind !== 'promise' || draft.accepted?.n !== 0) return draft;
  return { ...draft, accepted: { ...draft.accepted, n: 1 } };
}

/**
 * The orders that end the game. An officer who got a time chosen orders its army to attack then. If that is the only
 * chosen time, the officer also announces it, and the other armies get the same order, from their general if they have no
 * officer. An army whose general is cut off doesn't attack. An officer who mistook unmatched votes for a chosen time is
 * never corrected, and attacks alone.
 */
function lastOrders(setup: Setup, positions: readonly PaxosPosition[], nextId: () => string): readonly ProtocolAct[] {
  const { cast } = setup;
  const end = positions.at(-1);
  if (end === undefined) return [];
  const hasOfficer = (army: number): boolean => army <= cast.officers && !officerIn(end, army).isCut;
  const canAttack = (army: number): boolean => !generalIn(end, army).isCut;
  const commanderOf = (army: number) => (hasOfficer(army) ? proposerOf(army) : acceptorOf(army));
  const order = (army: number, value: string): ProtocolAct => ({ type: 'ordered', army, by: commanderOf(army), value });

  const choices = positions.flatMap(({ last }) => {
    const army = last?.move.officer ?? 0;
    return last?.chose !== undefined && hasOfficer(army) ? [{ army, value: last.chose.value }] : [];
  });
  const firsts = timesChosen(end).flatMap((time) => choices.find(({ value }) => value === time) ?? []);
  const [first] = firsts;
  if (first === undefined || timesChosen(end).length > 1) {
    return firsts.filter(({ army }) => canAttack(army)).map(({ army, value }) => order(army, value));
  }
  const { value } = first;
  const misled = misledOfficer(setup, positions);
  if (misled !== null && misled.value !== value) return [order(misled.officer, misled.value), order(first.army, value)];
  return armiesOf(cast.generals)
    .filter(canAttack)
    .flatMap((army): readonly ProtocolAct[] => {
      if (army === first.army) return [order(army, value)];
      const letter = {
        id: nextId(),
        from: proposerOf(first.army),
        to: commanderOf(army),
        kind: 'announce',
        value,
      } as const;
      return [{ type: 'sent', letter }, { type: 'delivered', letter: letter.id }, order(army, value)];
    });
}

export function puzzleRecordOf(setup: Setup, positions: readonly PaxosPosition[], id: string): SessionRecord {
  const acts: (ProtocolAct | Unstamped<Crashed | Recovered>)[] = [];
  /** For each road: the letter that waits there, a late prepare, and the id of the last promise that was counted. */
  const held = new Map<string, Request>();
  const late = new Map<string, Request>();
  const promises = new Map<string, string>();
  const roadOf = (officer: number, general: number): string => `${officer}-${general}`;
  let letters = 0;
  const nextId = (): string => `L${(letters += 1)}`;

  function send(position: PaxosPosition, officer: number): void {
    const { n, value, held: generals, stragglers } = officerIn(position, officer);
    for (const general of generals) {
      const road = roadOf(officer, general);
      const older = held.get(road);
      const oldest = late.get(road);
      if (oldest !== undefined) acts.push({ type: 'captured', letter: oldest.id });
      late.delete(road);
      if (older === undefined) continue;
      if (stragglers.some((one) => one.kind === 'prepare' && one.general === general)) late.set(road, older);
      else acts.push({ type: 'captured', letter: older.id });
    }
    for (const general of generals) {
      const envelope = { id: nextId(), from: proposerOf(officer), to: acceptorOf(general) };
      const letter: Request =
        value === null ? { ...envelope, kind: 'prepare', n } : { ...envelope, kind: 'accept', n, value };
      held.set(roadOf(officer, general), letter);
      acts.push({ type: 'sent', letter });
    }
  }

  for (const position of positions) {
    if (position.last === null) continue;
    const { move, request: arrived, reply: draft, proposed } = position.last;
    const road = roadOf(move.officer ?? 0, move.general ?? 0);
    const waiting = move.kind === 'late' ? late : held;
    const request = waiting.get(road);
    if (move.general !== undefined && arrived !== undefined && request !== undefined && draft !== undefined) {
      const reply = toReply(recordable(draft), request, nextId());
      const notebook = storedOf(setup.plan, generalIn(position, move.general));
      acts.push(
        { type: 'delivered', letter: request.id },
        { type: 'answered', by: request.to, re: request.id, notebook, reply },
        { type: 'delivered', letter: reply.id },
      );
      if (move.kind === 'deliver' && reply.kind === 'promise') promises.set(road, reply.id);
      waiting.delete(road);
    } else if (move.kind === 'copy' || move.kind === 'late') {
      acts.push({ type: 'delivered', letter: promises.get(road) ?? '' });
    }
    if (move.kind === 'raid' || move.kind === 'cut') {
      const seat = move.general === undefined ? proposerOf(move.officer) : acceptorOf(move.general);
      acts.push({ type: 'crashed', seat });
      if (move.kind === 'raid') acts.push({ type: 'recovered', seat });
    }
    if (move.officer !== undefined && (move.kind === 'start' || move.kind === 'raid' || proposed !== undefined)) {
      send(position, move.officer);
    }
  }
  acts.push(...lastOrders(setup, positions, nextId), { type: 'ended' });
  return {
    header: { format: RECORD_FORMAT, id, armies: setup.cast.generals, acceptRule: 'textbook', tent: 'separate' },
    events: acts.map((act, index) => ({ seq: index + 1, at: (index + 1) * MS_PER_EVENT, ...act })),
  };
}
