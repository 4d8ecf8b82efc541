/** What each move of Paxos shows about the student who makes it. */
import type { PlayerCommand } from '../play/commands.ts';
import type { GameEvent } from '../play/events.ts';
import type { GameHeader } from '../play/header.ts';
import { hintsOn } from '../play/help.ts';
import type { SessionRecord } from '#shared/engine/game/record.ts';
import { isNight } from '#shared/engine/game/mode.ts';
import type { PlayerView } from '../play/view.ts';
import { actIn, classDecisions, nightDecisions, isCorrectMove } from '../lessons/decisions.ts';
import { decisionAt, startOfPlay } from '#shared/learning/lessons/decisions.ts';
import { textbookAnswer } from '../answer.ts';
import { isRequest, type Letter, type Request } from '../letters.ts';
import { ruleCauseOf, type RuleId } from '../rules.ts';
import { highestReported } from '../safe-values.ts';
import { isProposer, type Seat } from '#shared/engine/game/seats.ts';
import type { Decisions, MoveMarker, TestedConcept } from '#shared/class/evidence/teaching.ts';

export const paxosMarking: MoveMarker<PlayerView, PlayerCommand, GameEvent, GameHeader> = {
  moveIn,
  progressOf: ({ sent, claims }) => sent.length + claims.length,
  faultOf,
  testOf,
  rulesKept,
  bearsOn: (letter, move) => bearsOn(letter as Letter, move),
  isPrompted,
  isStaged: ({ stage }, seat, rule) => stage?.[seat]?.breaks === rule,
  isUnknowable: (rule) => ruleCauseOf(rule as RuleId) === 'hidden',
  hadTask,
};

function testOf(view: PlayerView, command: PlayerCommand): TestedConcept | null {
  const { proposer, received } = view;
  switch (command.type) {
    case 'answer': {
      const request = received.get(command.re)?.letter;
      return command.reply === null || request === undefined || !isRequest(request) ? null : answerTest(view, request);
    }
    case 'prepare':
      return proposer.highest === 0 || proposer.prepared.has(command.n) ? null : { concept: 'progress', routine: true };
    case 'accept': {
      if (proposer.accepts.has(command.n)) return null;
      return {
        concept: 'choosing',
        routine: highestReported(proposer.promises.get(command.n) ?? new Map()).length === 0,
      };
    }
    case 'claim':
      return { concept: 'chosen', routine: true };
    case 'announce':
    case 'order':
    case 'write':
      return null;
  }
}

function answerTest({ acceptor }: PlayerView, request: Request): TestedConcept {
  const rejects = textbookAnswer(acceptor, request).reply?.kind === 'reject';
  if (request.kind === 'accept') {
    const replaces = acceptor.accepted !== null && acceptor.accepted.value !== request.value;
    return { concept: 'accepting', routine: !rejects && !replaces && request.n === acceptor.promised };
  }
  if (!rejects && acceptor.accepted !== null) return { concept: 'reporting', routine: false };
  return { concept: 'promising', routine: acceptor.promised === 0 };
}

function rulesKept({ acceptor, proposer, received }: PlayerView, move: PlayerCommand): readonly RuleId[] {
  const those = (conditions: Partial<Record<RuleId, boolean>>) =>
    (Object.keys(conditions) as RuleId[]).filter((rule) => conditions[rule]);
  switch (move.type) {
    case 'answer': {
      const request = received.get(move.re)?.letter;
      const { accepted } = acceptor;
      if (move.reply?.kind === 'reject') return [request?.kind === 'accept' ? 'G3' : 'G1'];
      if (accepted === null || move.reply === null) return [];
      return request?.kind === 'accept' ? those({ L1: request.value !== accepted.value }) : ['G4', 'G5'];
    }
    case 'accept': {
      if (proposer.accepts.has(move.n)) return [];
      const times = new Set([...(proposer.promises.get(move.n)?.values() ?? [])].flatMap((one) => one?.value ?? []));
      const hasDecoy = [...received.values()].some(
        ({ letter, arrivals }) => letter.kind === 'promise' && (letter.n !== move.n || arrivals > 1),
      );
      return those({ O1: true, O2: hasDecoy, O3: times.size > 0, O4: times.size > 1 });
    }
    case 'prepare':
      return those({ D3: proposer.highest > 0 && !proposer.prepared.has(move.n) });
    case 'claim':
      return ['O7'];
    case 'announce':
      return ['O8'];
    case 'order':
      return those({ X1: move.value !== null });
    case 'write':
      return [];
  }
}

function bearsOn(letter: Letter, move: PlayerCommand): boolean {
  switch (move.type) {
    case 'answer':
    case 'write':
      return false;
    case 'prepare':
      return letter.kind === 'reject';
    case 'accept':
      return letter.kind === 'promise' && letter.n === move.n;
    case 'claim':
    case 'announce':
    case 'order':
      return letter.kind === 'promise' ? letter.accepted !== null : !isRequest(letter) && letter.kind !== 'reject';
  }
}

function isPrompted(header: GameHeader, view: PlayerView, command: PlayerCommand, decisions: Decisions): boolean {
  // The prologue's two armies only exchange announcements, which no concept covers.
  if (header.letters === 'announcements') return true;
  const own = decisions ?? (isNight(header) ? nightDecisions : classDecisions)(header.armies);
  if (command.type === 'answer' || decisionAt(own, view.seat, actIn(command, view)) !== -1) return false;
  const isScripted = (header.stage?.[view.seat]?.cues?.length ?? 0) > 0;
  return command.type === 'claim' || isScripted || (view.header.level === 'guided' && !view.cue?.open);
}

/** Besides unsound moves, these show a misunderstanding: an order without knowledge, and a retry with a lower number. */
const ALSO_WRONG: ReadonlySet<RuleId> = new Set(['X1', 'D3']);

function faultOf(view: PlayerView, command: PlayerCommand): RuleId | null {
  if (view.header.letters === 'announcements') return null;
  return hintsOn(view, command).find((hint) => !isCorrectMove([hint]) || ALSO_WRONG.has(hint.rule))?.rule ?? null;
}

function moveIn(event: GameEvent, { seat, sent }: PlayerView): PlayerCommand | null {
  if (event.type === 'sent' && event.letter.from === seat) {
    const { letter } = event;
    const content = (one: object): string => JSON.stringify({ ...one, id: null, to: null });
    if (content(sent.at(-1) ?? {}) === content(letter)) return null;
    if (letter.kind === 'announce') return { type: 'announce', to: [letter.to], value: letter.value };
    const request = { to: [letter.to], n: letter.n };
    return letter.kind === 'prepare'
      ? { type: 'prepare', ...request }
      : { type: 'accept', ...request, value: letter.value };
  }
  if (!('by' in event) || event.by !== seat) return null;
  switch (event.type) {
    case 'answered':
      return { type: 'answer', re: event.re, entry: event.notebook, reply: event.reply };
    case 'wrote':
      return event.world === true ? null : { type: 'write', entry: event.notebook };
    case 'claimed':
      return { type: 'claim', n: event.n, value: event.value, evidence: event.evidence };
    case 'ordered':
      return { type: 'order', value: event.value };
  }
}

/** A general has a task once a request arrives. An officer has one, unless the lesson begins by making them wait. */
function hadTask({ header, events }: SessionRecord, seat: Seat): boolean {
  const played = events as readonly GameEvent[];
  if (isProposer(seat)) {
    if (header['scene'] !== undefined) {
      return played.some((event) => event.type === 'cued' && event.seat === seat && event.cue.task !== 'obey');
    }
    const part = (header as GameHeader).stage?.[seat];
    return (
      part?.then !== 'rest' || (part.cues ?? []).some(({ when, do: act }) => when === null && act.type !== 'order')
    );
  }
  const requests = new Set<string>();
  const start = startOfPlay({ events });
  for (const event of played) {
    if (event.type === 'sent' && event.letter.to === seat && isRequest(event.letter)) requests.add(event.letter.id);
    if (event.type === 'delivered' && event.seq > start && requests.has(event.letter)) return true;
  }
  return false;
}
