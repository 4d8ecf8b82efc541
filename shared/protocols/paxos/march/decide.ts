/** Turns a move into events. The fort's own game decides it, and the night adds only what the forts share. */
import type { Refusal } from '#shared/engine/game/refusal.ts';
import { isAcceptor, isProposer, proposersOf, seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import { nextLetterChance, viewAt } from '#shared/engine/game/state.ts';
import { canProve } from '../knowledge.ts';
import type { Letter } from '../letters.ts';
import { isOwnNumber } from '../own-numbers.ts';
import { decideMove } from '../play/act.ts';
import type { Act } from '../play/events.ts';
import { knowledgeOf } from '../referee.ts';
import { envelopeOf, fortStepsOf, type MarchAct, type MarchMove, type SignalKind, type FortStep } from './events.ts';
import { ACCUSE_FROM_MS, atFort, hasLongLetters, ANNOUNCE_GRACE_MS, type MarchHeader } from './header.ts';
import { messengersHome, type MarchView } from './view.ts';
import type { MarchState } from './world.ts';

type Decided = readonly MarchAct[] | Refusal;

/** Tolerance for a client's clock running slightly ahead, so that a button works as soon as it is enabled. */
const CLOCK_SKEW_MS = 750;

export function mayMove({ march }: MarchHeader, seat: Seat, type: string): boolean {
  if (type === 'signal' || type === 'accuse') return true;
  if (type === 'answer' || type === 'long-answer') return isAcceptor(seat);
  return isProposer(seat) && (type !== 'long-prepare' || hasLongLetters(march));
}

export function mayAccuse({ header, accusation }: MarchView, now: number): boolean {
  return header.march.night === 'turncoat' && accusation === null && now >= ACCUSE_FROM_MS;
}

function refusalIfTooSoon(ready: number, at: number): Refusal | null {
  const seconds = Math.ceil((ready - at - CLOCK_SKEW_MS) / 1000);
  return seconds > 0 ? { code: 'too-soon', params: { seconds } } : null;
}

/** Limits on a player are read from that player's own view, so a refusal reveals nothing. */
function refusalOfMove(view: MarchView, move: MarchMove, at: number): Refusal | null {
  const { march, armies } = view.header;
  if (move.type === 'accuse') {
    const isSuspect = move.seat !== view.seat && proposersOf(armies).some((one) => one === move.seat);
    return isSuspect && mayAccuse(view, at + CLOCK_SKEW_MS)
      ? null
      : { code: 'not-your-act', params: { act: move.type } };
  }
  if (view.councilAt !== null) return { code: 'dawn-called', params: {} };
  const forts = 'fort' in move ? [move.fort] : fortStepsOf(move).map(({ fort }) => fort);
  if (forts.some((fort) => fort > march.forts)) return { code: 'unknown-fort', params: { forts: march.forts } };
  if (move.type === 'signal') return refusalIfTooSoon(view.signalAt, at);
  const answered =
    move.type === 'long-answer' ? move.answers.flatMap(({ re }) => view.received.get(re)?.letter ?? []) : [];
  if (new Set(forts).size < forts.length || new Set(answered.map(envelopeOf)).size > 1)
    return { code: 'bad-envelope', params: {} };
  if ('horse' in move) return refusalIfTooSoon(view.horseAt, at);
  const home = messengersHome(view, at + CLOCK_SKEW_MS);
  return 'to' in move && move.to.length > home ? { code: 'too-few-messengers', params: { home } } : null;
}

export function decideMarchMove(state: MarchState, move: MarchMove, by: Seat, at: number): Decided {
  const obstacle = refusalOfMove(viewAt(state, by), move, at);
  if (obstacle !== null) return obstacle;
  if (move.type === 'accuse') return vote(state, by, move.seat);
  // The turncoat may delay Paxos, but never break it. The guided level alone would not block another officer's number.
  const isTurncoat = state.header.turncoat?.seat === by;
  if (isTurncoat && 'to' in move && !isOwnNumber(by, state.header, move.n))
    return { code: 'blocked', params: { rule: 'O6' } };
  if (move.type !== 'attack') return decideAtForts(state, move, by, isTurncoat);

  // The armies obey an order only if the officer can prove it, like a Paxos learner.
  const { referee } = atFort(state.referee.forts, move.fort);
  if (canProve(knowledgeOf(referee, by), move, referee.quorum)) return decideAtForts(state, move, by, isTurncoat);
  const claim = takeSteps(state, fortStepsOf(move), by, isTurncoat);
  return 'code' in claim ? claim : [...claim, ...signals(state, by, move.fort, 'unproven')];
}

/** `isGuarded`: a move that breaks a rule is refused, whatever the night's level. */
function decideAtForts(state: MarchState, move: MarchMove, by: Seat, isGuarded: boolean): Decided {
  if (move.type === 'signal') return signals(state, by, move.fort, move.say);
  const steps = [...fortStepsOf(move)];
  if (move.type === 'attack') {
    const { fort, value } = move;
    steps.push({ fort, command: { type: 'announce', to: othersThan(by, state), value } });
    steps.push({ fort, command: { type: 'order', value } });
  }
  const taken = takeSteps(state, steps, by, isGuarded);
  if ('code' in taken) return taken;
  const acts =
    move.type === 'long-prepare' || move.type === 'long-answer' ? taken.map((act) => enclosed(state, act)) : taken;
  const replied = steps.find(({ command }) => command.type === 'answer' && command.reply !== null);
  return 'horse' in move && replied ? [...acts, { type: 'galloped', by, fort: replied.fort }] : acts;
}

function takeSteps(
  { referee: { forts } }: MarchState,
  steps: readonly FortStep[],
  by: Seat,
  isGuarded: boolean,
): Decided {
  // A long letter has to outbid the highest number that its writer has met at any of its forts.
  const known = new Map([[by, Math.max(...forts.map((game) => game.known.get(by) ?? 0))]]);
  const acts: MarchAct[] = [];
  for (const { fort, command } of steps) {
    const game = atFort(forts, fort);
    const header = isGuarded ? ({ ...game.header, level: 'guided' } as const) : game.header;
    const decided = decideMove({ ...game, header, known }, command, by);
    if ('code' in decided) return decided;
    acts.push(...decided.map((act) => placed(act, fort)));
  }
  return acts;
}

/** Marks an act of a fort's game with that fort. */
function placed(act: Act, fort: number): MarchAct {
  const marked = <L extends Letter>(letter: L): L => ({ ...letter, id: `${fort}.${letter.id}` });
  if (act.type === 'sent') return { ...act, letter: marked(act.letter) };
  if (act.type === 'answered') return { ...act, reply: act.reply && marked(act.reply) };
  return { ...act, fort } as MarchAct;
}

/** Adds the `envelope` id. The letters that one move sends to one seat share an envelope, and so a fate. */
function enclosed(state: MarchState, act: MarchAct): MarchAct {
  const marked = <L extends Pick<Letter, 'from' | 'to'>>(letter: L): L => ({
    ...letter,
    envelope: nextLetterChance(state, letter).id,
  });
  if (act.type === 'sent') return { ...act, letter: marked(act.letter) };
  return act.type === 'answered' ? { ...act, reply: act.reply && marked(act.reply) } : act;
}

const othersThan = (seat: Seat, { header }: MarchState): readonly Seat[] =>
  seatsOf(header.armies).filter((other) => other !== seat);

function signals(state: MarchState, from: Seat, fort: number, say: SignalKind): readonly MarchAct[] {
  return othersThan(from, state).map((to) => {
    const { id } = nextLetterChance(state, { from, to });
    return { type: 'sent', letter: { id, from, to, kind: 'signal', fort, say } };
  });
}

/** An accusation takes a majority of the people other than the accused. Bots have no vote. A council counts its votes later. */
function vote(state: MarchState, by: Seat, seat: Seat): readonly MarchAct[] {
  const voters = [...state.people].filter((one) => one !== seat);
  const votes = voters.filter((one) => one === by || viewAt(state, by).votes.get(one)?.seat === seat).length;
  const needed = Math.floor(voters.length / 2) + 1;
  const suspected = { type: 'suspected', by, seat, votes, needed } as const;
  return votes < needed || viewAt(state, by).councilAt !== null
    ? [suspected]
    : [suspected, { type: 'accused', by, seat }];
}

/** The night ends early once every fort has its order. */
export function dawnAfter({ referee: { forts } }: MarchState, acts: readonly MarchAct[]): number | null {
  const order = acts.find((act) => act.type === 'ordered');
  return order && forts.every(({ referee }, i) => i + 1 === order.fort || referee.orders.size > 0)
    ? ANNOUNCE_GRACE_MS
    : null;
}
