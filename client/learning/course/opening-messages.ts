/** The messages in the course's opening: from a client to a replica, or from an officer to a general. */
import { acceptorOf, armyOf, isAcceptor, proposerOf, quorumOf } from '#shared/engine/game/seats.ts';
import { m } from '#messages';
import type { BoardCamp, BoardPosition, RoadSpot } from '../puzzles/board-position.ts';

export const REPLICAS: readonly number[] = [1, 2, 3];
export const OPENING_CLIENTS: readonly number[] = [1, 2];

export type DeliveryState = 'unsent' | 'travelling' | 'delivered' | 'lost';

export interface Message {
  readonly from: number;
  readonly to: number;
  readonly value: string;
  readonly fate: DeliveryState;
}

export function broadcast(from: number, value: string, fateOf: (to: number) => DeliveryState): readonly Message[] {
  return REPLICAS.map((to) => ({ from, to, value, fate: fateOf(to) }));
}

/** A replica keeps the value of the first message delivered to it. `messages` are in the order of arrival. */
export function replicaValue(replica: number, messages: readonly Message[]): string | undefined {
  return messages.find(({ to, fate }) => to === replica && fate === 'delivered')?.value;
}

/** The same messages as letters in the valley. A letter's move is named after its general. `red` names the red camp. */
export function valleyPictureOf(messages: readonly Message[], red: string): BoardPosition {
  const delivered = messages.filter(({ fate }) => fate === 'delivered');
  const waiting = messages.filter(({ fate }) => fate !== 'delivered');
  const roadOf = ({ from, to }: Message): RoadSpot => ({ from: proposerOf(from), to: acceptorOf(to), row: 0 });

  function generalCamp(general: number): BoardCamp {
    const entry = replicaValue(general, messages);
    const isChosen = delivered.filter(({ value }) => value === entry).length >= quorumOf(REPLICAS.length);
    const written = entry
      ? { entry, look: isChosen ? ('chosen' as const) : undefined }
      : { spoken: m.replicas_empty() };
    return { lines: [{ label: m.replicas_acceptor() }, written], room: 2, kept: 'notebook' };
  }

  return {
    turn: delivered.length,
    far: REPLICAS.map(acceptorOf),
    near: REPLICAS.map(proposerOf),
    campOf: (seat) =>
      isAcceptor(seat) ? generalCamp(armyOf(seat)) : { lines: [{ label: m.replicas_proposer() }], room: 1 },
    rows: 2,
    stops: waiting.map((message) => ({
      ...roadOf(message),
      letter: {
        id: `${message.to}`,
        title: message.value,
        label: m.replicas_choose_button({ number: message.to }),
        look: message.fate === 'lost' ? 'lost' : 'tell',
        note: message.to === 1 ? m.replicas_letter() : undefined,
      },
    })),
    used: delivered.map(roadOf),
    delivered: delivered.map(roadOf).at(-1),
    red,
  };
}
