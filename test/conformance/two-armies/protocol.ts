/**
 * The smallest protocol: two generals who must attack together. The first proposes a time, each letter can be
 * acknowledged, and each general writes down whether to attack. docs/contributors/adding-a-protocol.md walks through it.
 */
import * as v from 'valibot';
import { defineFullProtocol } from '#shared/full-protocol.ts';
import type { GameEvent, UnstampedEvent } from '#shared/engine/game/events.ts';
import type { Outline } from '#shared/engine/game/outline.ts';
import { defineProtocol } from '#shared/engine/game/protocol.ts';
import { recordFormat, standardEvents } from '#shared/engine/game/record-format.ts';
import { expect, textField } from '#shared/engine/game/record-validation.ts';
import type { SessionRecord } from '#shared/engine/game/record.ts';
import { letterId } from '#shared/engine/game/schemas.ts';
import { acceptorsOf, type Seat } from '#shared/engine/game/seats.ts';
import { nextLetterChance, type GameState } from '#shared/engine/game/state.ts';
import { classifyGame, type Verdict, type Violation } from '#shared/engine/game/verdict.ts';
import type { PlayerView } from '#shared/engine/game/view.ts';

const outline: Outline = {
  id: 'two-armies',
  armies: { least: 2, most: 2 },
  seats: acceptorsOf,
  rules: [{ id: 'W1', name: 'attack-unheard', severity: 'unsafe' }],
};

const record = recordFormat({
  outline,
  maySend: ({ kind, from }) => kind === 'propose' && from === 'A1',
  replies: { propose: ['ack'], ack: ['ack'] },
  events: standardEvents(
    { attack: expect((value) => value === null || typeof value === 'boolean', 'value-or-null') },
    { time: textField },
  ),
});

const move = v.variant('type', [
  v.strictObject({ type: v.literal('propose'), time: v.picklist(['06:00', '07:00']) }),
  v.strictObject({ type: v.literal('acknowledge'), re: letterId }),
  v.strictObject({ type: v.literal('decide'), attack: v.boolean() }),
]);
export type Move = v.InferOutput<typeof move>;

const UNDECIDED = { attack: null };
const attackIn = (notebook: object) => (notebook as { attack: boolean | null }).attack;

function eventOf(state: GameState, command: Move, from: Seat): UnstampedEvent {
  const to: Seat = from === 'A1' ? 'A2' : 'A1';
  const envelope = { id: nextLetterChance(state, { from, to }).id, from, to };
  switch (command.type) {
    case 'propose': {
      const letter = { ...envelope, kind: 'propose', time: command.time };
      return { type: 'sent', letter };
    }
    case 'acknowledge': {
      const { re } = command;
      return { type: 'answered', by: from, re, notebook: UNDECIDED, reply: { ...envelope, kind: 'ack', re } };
    }
    case 'decide':
      return { type: 'wrote', by: from, notebook: { attack: command.attack } };
  }
}

/** The one rule: don't attack before hearing from the other general. Keeping it isn't enough, as the paradox says. */
function judge({ header, events }: SessionRecord): Verdict {
  const addressees = new Map<string, Seat>();
  const heard = new Set<Seat | undefined>();
  const attacks = new Map<Seat, boolean | null>();
  const violations: Violation[] = [];
  for (const event of events as readonly GameEvent[]) {
    const letter = event.type === 'sent' ? event.letter : event.type === 'answered' ? event.reply : null;
    if (letter !== null) addressees.set(letter.id, letter.to);
    if (event.type === 'delivered') heard.add(addressees.get(event.letter));
    if (event.type !== 'wrote') continue;
    const { seq, by, notebook } = event;
    attacks.set(by, attackIn(notebook));
    if (attackIn(notebook) && !heard.has(by)) violations.push({ seq, by, rule: 'W1', severity: 'unsafe', root: true });
  }
  const attackers = [...attacks.values()].filter(Boolean).length;
  const outcome = attackers === 2 ? 'decided' : attackers === 1 ? 'broken' : 'undecided';
  // An army can attack alone although every rule was kept, and that is no success.
  const quadrant = attackers === 1 && violations.length === 0 ? 'stuck' : classifyGame(outcome, violations);
  return { record: header.id, protocol: outline.id, outcome, quadrant, violations };
}

/** Acknowledges the first letter that arrives, and then attacks. */
function botMove({ seat, sent, received, notebook }: PlayerView): Move | null {
  if (seat === 'A1' && sent.length === 0) return { type: 'propose', time: '06:00' };
  const [first] = received.values();
  if (first === undefined || attackIn(notebook) !== null) return null;
  return first.answered ? { type: 'decide', attack: true } : { type: 'acknowledge', re: first.letter.id };
}

const protocol = defineProtocol<{ move: Move }>({
  outline,
  record,
  judge,
  blankNotebook: UNDECIDED,
  decide(state, command, seat) {
    const event = eventOf(state, command, seat);
    return record.faultInEvent(state.referee.messages, event) ?? [event];
  },
});

export const twoArmies = defineFullProtocol(protocol, {
  hosting: { move, forGame: () => ({ newBot: (view: PlayerView) => ({ next: () => botMove(view) }) }) },
});
