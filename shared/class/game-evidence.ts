/** Finds each person's first attempts in a finished game, from its record and the aid that their pages reported. */
import type { PlayerCommand } from '../paxos/play/commands.ts';
import { personSeated } from '../game/events.ts';
import type { GameEvent } from '../paxos/play/events.ts';
import { playerHeader, type GameHeader } from '../paxos/play/header.ts';
import { hintsOn } from '../paxos/play/help.ts';
import { isProtocolType } from '../paxos/play/record-validation.ts';
import type { SessionRecord } from '../paxos/play/record.ts';
import { redactForPlayer, redactionContext } from '../paxos/play/redact.ts';
import { newView, viewEvent, type PlayerView } from '../paxos/play/view.ts';
import { decisionAt } from '../lessons/decisions.ts';
import { actIn, isSound } from '../paxos/lessons/decisions.ts';
import type { Decision } from '../lessons/lesson.ts';
import { questionAt, seedAt } from '../lessons/scene-questions.ts';
import { dutifulAnswer } from '../paxos/answer.ts';
import type { ProtocolEvent } from '../paxos/events.ts';
import { isRequest, type Request } from '../paxos/letters.ts';
import { advance, newReferee } from '../paxos/referee.ts';
import type { RuleId } from '../paxos/rules.ts';
import { highestReported } from '../paxos/safe-values.ts';
import { seatsOf, type Seat } from '../game/seats.ts';
import { conceptOfRule, TOPICS, type Concept } from '../paxos/questions/concepts.ts';
import type { Question } from '../paxos/questions/question.ts';
import type { Aided, Member } from '../room/events.ts';
import { answerEvidence, type Evidence } from './evidence.ts';

/** What a move tests. A routine move is one that a player can get right without looking at the letters. */
interface Test {
  readonly concept: Concept;
  readonly routine: boolean;
}

/** Null for a move that shows nothing unless it breaks a rule, such as a first prepare, a resend or silence. */
export function testOf(view: PlayerView, command: PlayerCommand): Test | null {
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

function answerTest({ acceptor }: PlayerView, request: Request): Test {
  const rejects = dutifulAnswer(acceptor, request).reply?.kind === 'reject';
  if (request.kind === 'accept') {
    const replaces = acceptor.accepted !== null && acceptor.accepted.value !== request.value;
    return { concept: 'accepting', routine: !rejects && !replaces && request.n === acceptor.promised };
  }
  if (!rejects && acceptor.accepted !== null) return { concept: 'reporting', routine: false };
  return { concept: 'promising', routine: acceptor.promised === 0 };
}

export interface PersonInGame {
  readonly evidence: readonly Evidence[];
  /** The game ended while a scene was waiting for this person. */
  readonly leftEarly: boolean;
}

/** `decisions`: the moves that the game's lesson leaves to the player. Bots' moves count for nobody. */
export function evidenceIn(
  record: SessionRecord,
  aids: readonly Aided[],
  decisions: readonly Decision[],
): ReadonlyMap<Member, PersonInGame> {
  const header = record.header as GameHeader;
  const referee = newReferee(header);
  const around = redactionContext(referee);
  const seats = seatsOf(header.armies).map((seat) => new SeatAttempts(header, seat, decisions));
  for (const event of record.events as readonly GameEvent[]) {
    const reported = aids.filter(({ seq }) => seq === event.seq);
    for (const seat of seats) {
      seat.before(event);
      const seen = redactForPlayer(event, seat.view.seat, around);
      if (seen !== null) viewEvent(seat.view, seen);
      seat.after(event, reported);
    }
    if (isProtocolType(event.type)) advance(referee, event as ProtocolEvent);
  }
  return new Map(seats.flatMap((seat) => seat.people()));
}

/** Follows one seat through a game. */
class SeatAttempts {
  readonly view: PlayerView;
  readonly #header: GameHeader;
  readonly #decisions: readonly Decision[];
  readonly #evidence = new Map<Member, Evidence[]>();
  /** The decisions that have had their first attempt, and those for which help was shown. */
  readonly #tried = new Set<string>();
  readonly #helped = new Set<string>();
  /** Each person's routine moves count once for each concept. */
  readonly #routine = new Set<string>();
  /** Null while a bot or a program plays. */
  #player: Member | null = null;
  /** The scene's open question. It is generated when it is asked, because its key may depend on the letters so far. */
  #question: Question | null = null;

  constructor(header: GameHeader, seat: Seat, decisions: readonly Decision[]) {
    this.view = newView(playerHeader(header, seat), seat);
    this.#header = header;
    this.#decisions = decisions;
  }

  before(event: GameEvent): void {
    const { seat } = this.view;
    if (event.type === 'seated' && event.seat === seat) {
      this.#player = personSeated(event);
      this.#add();
    }
    if (event.type === 'chose' && event.seat === seat) this.#answer(event.option);
    const command = commandOf(event, this.view);
    if (command !== null) this.#attempt(command, event.seq, false);
  }

  after(event: GameEvent, aids: readonly Aided[]): void {
    if (event.type === 'cued' && event.seat === this.view.seat) {
      this.#question = questionAt(this.view) as Question | null;
      this.#answer(null);
    }
    for (const { member, aid, seq } of aids) {
      if (member !== this.#player) continue;
      if (aid.type === 'stopped') this.#attempt(aid.command as PlayerCommand, seq, true);
      else this.#helped.add(aid.re === null ? this.#nextMove : `answer ${aid.re}`);
    }
  }

  people(): readonly (readonly [Member, PersonInGame])[] {
    const task = this.view.cue?.task;
    const leftEarly = task !== undefined && task !== 'play' && task !== 'obey';
    return [...this.#evidence].map(([member, evidence]) => [member, { evidence, leftEarly }]);
  }

  /** A stopped move and its correction have the same key, because nothing is sent between them. */
  get #nextMove(): string {
    return `move ${this.view.sent.length + this.view.claims.length}`;
  }

  #answer(option: string | null): void {
    const topic = TOPICS.find((one) => one === this.view.cue?.topic);
    if (this.#question === null || topic === undefined) return;
    this.#add(answerEvidence(this.#question, topic, seedAt(this.view), option));
  }

  #attempt(command: PlayerCommand, seq: number, stopped: boolean): void {
    const { view } = this;
    const decision = command.type === 'answer' ? `answer ${command.re}` : this.#nextMove;
    if (this.#player === null || this.#tried.has(decision) || view.header.letters === 'announcements') return;
    const rule = faultOf(view, command);
    // A saboteur is told to break a rule.
    if (rule !== null && rule === this.#header.stage?.[view.seat]?.breaks) return;
    const test = rule === null ? this.#testOf(command) : { concept: conceptOfRule(rule), routine: false };
    if (test === null) return;
    this.#tried.add(decision);
    const routine = `${this.#player} ${test.concept}`;
    if (test.routine && this.#routine.has(routine)) return;
    if (test.routine) this.#routine.add(routine);
    const letter = command.type === 'answer' ? view.received.get(command.re)?.letter : undefined;
    const move = { session: this.#header.id, seq, seat: view.seat, decision, command, rule, stopped };
    this.#add({
      concept: test.concept,
      right: rule === null,
      helped: this.#helped.has(decision) || this.#helped.has(this.#nextMove),
      source: { kind: 'move', ...move, ...(letter === undefined ? {} : { letter }) },
    });
  }

  /** Null also where the page names the move or makes it with one press. */
  #testOf(command: PlayerCommand): Test | null {
    const { view } = this;
    const isScripted = (this.#header.stage?.[view.seat]?.cues?.length ?? 0) > 0;
    const isNamed = command.type === 'claim' || isScripted || (view.header.level === 'guided' && !view.cue?.open);
    const isOwn = command.type === 'answer' || decisionAt(this.#decisions, view.seat, actIn(command, view)) !== -1;
    return isOwn || !isNamed ? testOf(view, command) : null;
  }

  #add(...evidence: Evidence[]): void {
    const player = this.#player;
    if (player !== null) this.#evidence.set(player, [...(this.#evidence.get(player) ?? []), ...evidence]);
  }
}

/** Besides unsound moves, these show a misunderstanding: an order without knowledge, and a retry with a lower number. */
const ALSO_WRONG: ReadonlySet<RuleId> = new Set(['X1', 'D3']);

function faultOf(view: PlayerView, command: PlayerCommand): RuleId | null {
  return hintsOn(view, command).find((hint) => !isSound([hint]) || ALSO_WRONG.has(hint.rule))?.rule ?? null;
}

/** The seat's command behind an event. A letter to several seats is one move, which its first copy stands for. */
function commandOf(event: GameEvent, { seat, sent }: PlayerView): PlayerCommand | null {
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
