/** Finds each person's first attempts in a finished game, from its record and the help that pages reported. */
import type { Move } from '#shared/engine/game/commands.ts';
import { personSeated, type GameEvent } from '#shared/engine/game/events.ts';
import { evolve, newGame, applyToViews } from '#shared/engine/game/evolve.ts';
import type { GameHeader } from '#shared/engine/game/header.ts';
import type { SessionRecord } from '#shared/engine/game/record.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { PlayerView } from '#shared/engine/game/view.ts';
import { causesIn, type Mistake } from '#shared/engine/replay/diagnosis.ts';
import { cuedQuestion, cuedQuestionSeed } from '#shared/learning/lessons/scene-questions.ts';
import { conceptOfRule, type Concept, type Topic } from '#shared/learning/questions/concepts.ts';
import type { Question } from '#shared/learning/questions/question.ts';
import type { HelpReceived, Member } from '#shared/engine/room/events.ts';
import { grouped } from '../../base/collections.ts';
import { answerEvidence, answeredLetterId, type Evidence, type PlayerSnapshot } from '../../evidence/evidence.ts';
import type { Decisions, MoveMarker } from '../../evidence/teaching.ts';
import { playedIn, markingProtocolOf, type ClassProtocols, type PlayedProtocol } from '../../base/protocol.ts';
import type { RuleId, Verdict } from '#shared/engine/game/verdict.ts';

export interface GameParticipation {
  readonly evidence: readonly Evidence[];
  /** The game ended while a scene was waiting for this person. */
  readonly leftEarly: boolean;
}

/**
 * How many letters are stored with a move, limited to what fits on a phone's board. `grounds`: those relevant to the
 * move. `others`: for a mistake, further ones that may have misled the player.
 */
const MAX_HELD = { grounds: 10, others: 4 };

/** Each person's evidence from a game in a meeting. A game of many instances is a race, so its moves are never graded. */
export function evidenceInMeeting(
  protocols: ClassProtocols,
  record: SessionRecord,
  verdict: Verdict,
  aids: readonly HelpReceived[],
  decisions: Decisions,
  tracksRules = false,
): ReadonlyMap<Member, readonly Evidence[]> {
  const protocol = markingProtocolOf(protocols, record.header);
  const { splitting } = protocol.teaching;
  if (splitting === undefined) {
    const people = evidenceInGame(protocol, record, aids, decisions, { tracksRules });
    const harmful = causesOfSplit(protocol, record, verdict);
    return new Map([...people].map(([member, { evidence }]) => [member, withHarm(evidence, harmful)]));
  }
  const found = new Map<Member, readonly Evidence[]>();
  const routine = new Set<string>();
  const verdicts = splitting.verdictsIn(verdict);
  for (const [i, instance] of playedIn(protocols, record.header).instances(record).entries()) {
    const own = splitting.aidsAt(record, aids, i + 1);
    const harmful = causesOfSplit(protocol, instance, verdicts[i]);
    for (const [member, { evidence }] of evidenceInGame(protocol, instance, own, decisions, { routine })) {
      found.set(member, [
        ...(found.get(member) ?? []),
        ...withHarm(evidence, harmful).map((one): Evidence => ({ ...one, ungraded: true })),
      ]);
    }
  }
  return found;
}

function causesOfSplit({ teaching }: PlayedProtocol, record: SessionRecord, verdict?: Verdict): readonly Mistake[] {
  return verdict?.outcome === 'broken' ? causesIn(teaching.discussing.diagnosisOf(record, verdict)) : [];
}

/** Flags the wrong moves that are among these causes. */
function withHarm(evidence: readonly Evidence[], causes: readonly Mistake[]): readonly Evidence[] {
  const isCause = ({ source }: Evidence): boolean =>
    source.kind === 'move' && source.rule !== null && !source.stopped && causes.some(({ seq }) => seq === source.seq);
  return evidence.map((one) => (isCause(one) ? { ...one, harmful: true } : one));
}

interface Options {
  /** The routine moves already counted, since each counts once per person and concept. Shared by all instances of a game. */
  readonly routine: Set<string>;
  /** Whether correct moves record the rules that they kept, as ungraded evidence on those rules' concepts. */
  readonly tracksRules: boolean;
}

/** Bots' moves count for nobody. */
export function evidenceInGame(
  protocol: PlayedProtocol,
  record: SessionRecord,
  aids: readonly HelpReceived[],
  decisions: Decisions,
  { routine = new Set(), tracksRules = false }: Partial<Options> = {},
): ReadonlyMap<Member, GameParticipation> {
  const header = record.header as GameHeader;

  const state = newGame(protocol, header);
  const seats = protocol.outline
    .seats(header.armies)
    .map((seat) => new SeatAttempts(protocol, header, seat, decisions, { routine, tracksRules }));
  for (const event of record.events as readonly GameEvent[]) {
    const reported = aids.filter(({ seq }) => seq === event.seq);
    for (const seat of seats) {
      seat.before(event);
      applyToViews(protocol, state.referee, [seat.view], event);
      seat.after(event, reported);
    }
    evolve(protocol, state, event);
  }
  return new Map(seats.flatMap((seat) => seat.people()));
}

class SeatAttempts {
  readonly view: PlayerView;
  readonly #protocol: PlayedProtocol;
  readonly #header: GameHeader;
  readonly #marking: MoveMarker;
  readonly #decisions: Decisions;
  readonly #evidence = new Map<Member, Evidence[]>();
  /** The decisions that have had their first attempt, and those for which help was shown. */
  readonly #tried = new Set<string>();
  readonly #helped = new Set<string>();
  readonly #options: Options;
  /** Null while a bot or a program plays. */
  #player: Member | null = null;
  /** The scene's open question. It is generated when it is asked, because its key may depend on the letters so far. */
  #asked: { readonly topic: Topic; readonly question: Question } | null = null;

  constructor(protocol: PlayedProtocol, header: GameHeader, seat: Seat, decisions: Decisions, options: Options) {
    const { newView, playerHeader } = protocol;
    this.#protocol = protocol;
    this.#marking = protocol.teaching.marking;
    this.view = newView(playerHeader(header, seat), seat);
    this.#header = header;
    this.#decisions = decisions;
    this.#options = options;
  }

  before(event: GameEvent): void {
    const { seat } = this.view;
    if (event.type === 'seated' && event.seat === seat) {
      this.#player = personSeated(event);
      this.#add();
    }
    if (event.type === 'chose' && event.seat === seat) this.#answer(event.option);
    const command = this.#marking.moveIn(event, this.view);
    if (command !== null) this.#attempt(command, event.seq, false);
  }

  after(event: GameEvent, aids: readonly HelpReceived[]): void {
    if (event.type === 'cued' && event.seat === this.view.seat) {
      const topic = this.#protocol.outline.syllabus?.topics.find((one) => one === event.cue.topic);
      const question = cuedQuestion(this.#protocol, this.view);
      this.#asked = topic && question ? { topic, question } : null;
      this.#answer(null);
    }
    for (const { member, aid, seq } of aids) {
      if (member !== this.#player) continue;
      if (aid.type === 'stopped') this.#attempt(aid.command, seq, true);
      else this.#helped.add(aid.re === null ? this.#nextMove : `answer ${aid.re}`);
    }
  }

  people(): readonly (readonly [Member, GameParticipation])[] {
    const task = this.view.cue?.task;
    const leftEarly = task !== undefined && task !== 'play' && task !== 'obey';
    return [...this.#evidence].map(([member, evidence]) => [member, { evidence, leftEarly }]);
  }

  /** A stopped move and its correction have the same key, because nothing is sent between them. */
  get #nextMove(): string {
    return `move ${this.#marking.progressOf(this.view)}`;
  }

  #answer(option: string | null): void {
    if (this.#asked === null) return;
    const { question, topic } = this.#asked;
    this.#add(answerEvidence(question, topic, cuedQuestionSeed(this.#protocol, this.view), option));
  }

  #attempt(command: Move, seq: number, stopped: boolean): void {
    const { view } = this;
    const { faultOf, testOf, isPrompted, isStaged, rulesKept } = this.#marking;
    const re = answeredLetterId(command);
    const decision = re === null ? this.#nextMove : `answer ${re}`;
    if (this.#player === null) return;
    if (this.#tried.has(decision)) return stopped ? undefined : this.#noteInsisting(decision, command, seq);
    const rule = faultOf(view, command);
    // A harmless move that drew a warning counts only if the player goes on to make it.
    if (stopped && rule === null) return;
    const isGiven =
      rule === null
        ? isPrompted(this.#header, view, command, this.#decisions)
        : isStaged?.(this.#header, view.seat, rule);
    const helped = this.#helped.has(decision) || this.#helped.has(this.#nextMove);
    const { tracksRules } = this.#options;
    const kept = tracksRules && rule === null && !helped ? (rulesKept?.(view, command) ?? []) : [];
    const letter = re === null ? undefined : view.received.get(re)?.letter;
    const conceptOf = (one: RuleId): Concept => conceptOfRule([this.#protocol], one, letter?.kind);
    const test = rule === null ? testOf(view, command) : { concept: conceptOf(rule), routine: false };
    const move = { session: this.#header.id, seq, seat: view.seat, decision, command, rule, stopped };
    const source = { kind: 'move', ...move, ...(letter === undefined ? {} : { letter }) } as const;
    const graded = isGiven === true ? null : test;
    const keptOn = grouped(kept, (one) => [conceptOf(one)]);
    if (graded !== null) {
      const { concept, routine } = graded;
      this.#tried.add(decision);
      const ownRules = keptOn.get(concept);
      const own = { held: this.#held(command, rule !== null), ...(ownRules && { kept: ownRules }) };
      const isEasy = routine && tracksRules && !helped && !ownRules && ({ routine } as const);
      if (!routine || this.#isFirst(concept))
        this.#add({ concept, right: rule === null, helped, ...isEasy, source: { ...source, ...own } });
    }
    for (const [concept, rules] of keptOn) {
      if (concept === graded?.concept || !this.#isFirst(rules.join())) continue;
      const also = { ...source, decision: `${decision} ${concept}`, kept: rules, held: this.#held(command, false) };
      this.#add({ concept, right: true, helped, ungraded: true, practice: true, source: also });
    }
  }

  /** Whether this is the player's first routine move of this kind. Also records the kind as seen. */
  #isFirst(kind: string): boolean {
    const { routine } = this.#options;
    const key = `${this.#player} ${kind}`;
    return !routine.has(key) && Boolean(routine.add(key));
  }

  /** Pages report warnings and blocks alike. This marks a mistake `warned` if the player made it anyway. */
  #noteInsisting(decision: string, command: Move, seq: number): void {
    const own = this.#evidence.get(this.#player ?? '') ?? [];
    const index = own.findIndex(
      ({ source }) => source.kind === 'move' && source.stopped && source.decision === decision,
    );
    const first = own[index];
    if (first?.source.kind !== 'move' || first.source.rule !== this.#marking.faultOf(this.view, command)) return;
    const held = this.#held(command, true);
    own[index] = { ...first, source: { ...first.source, seq, command, stopped: false, warned: true, held } };
  }

  #held(command: Move, isWrong: boolean): PlayerSnapshot {
    const { header, notebook, received } = this.view;
    const all = [...received.values()].filter(({ letter }) => letter.id !== answeredLetterId(command));
    const grounds = all.filter(({ letter }) => this.#marking.bearsOn(letter, command)).slice(-MAX_HELD.grounds);
    const others = isWrong ? all.filter((one) => !grounds.includes(one)).slice(-MAX_HELD.others) : [];
    const letters = all
      .filter((one) => grounds.includes(one) || others.includes(one))
      .flatMap(({ letter, arrivals }) => {
        const fields = Object.entries(letter).filter(([field]) => !['id', 'to', 're'].includes(field));
        const face = Object.fromEntries(fields) as PlayerSnapshot['letters'][number];
        return arrivals > 1 ? [face, face] : [face];
      });
    return { armies: header.armies, notebook, letters };
  }

  #add(...evidence: Evidence[]): void {
    const player = this.#player;
    if (player !== null) this.#evidence.set(player, [...(this.#evidence.get(player) ?? []), ...evidence]);
  }
}
