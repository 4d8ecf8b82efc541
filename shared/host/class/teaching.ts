/** Carries out the instructor's commands, which may open rooms, end games or look for a question to discuss. */
import type { PreparedCommand } from '../../class/whole/prepared-command.ts';
import { gameStepId } from '../../class/meetings/agenda/agenda-part.ts';
import type { SubjectToOpen } from '../../class/meetings/discussion/discussion.ts';
import type { ClassContext, ClassEvent, ClassState } from '../../class/whole/types.ts';
import { areGamesPaused, stepId, type GameMoment } from '../../class/meetings/agenda/agenda.ts';
import { meetingProtocol } from '../../class/meetings/sittings.ts';
import type { ShortlistEntry } from '../../class/meetings/discussion/discussion-views.ts';
import { isDiscussStep } from '../../class/meetings/discussion/open-discussion.ts';
import { shownAgenda } from '../../class/meetings/agenda/shown-agenda.ts';
import { sectionLookup } from '../../class/people/sections.ts';
import { refused, type Refused } from '../../wire/refusal.ts';
import type { OnCommit } from '../base/stream-writer.ts';
import type { Room } from '../room/room.ts';
import { payerOf, type ClassLog, type HostClassDecision } from './class-log.ts';
import { withCountedVotes } from '../../class/marks/whose-work/meeting-work.ts';
import type { ClassNames } from './class-names.ts';
import type { ClassPresence } from './class-presence.ts';
import { settingsFor, type ClassRooms } from './class-rooms.ts';
import type { ClassDeps } from './deps.ts';
import { bestSubject, highlightedSubject, previewOf, shortlistOf } from './discussion-subject.ts';
import type { GameMarker } from './game-marker.ts';
import type { TermTracker } from './term-keeper.ts';
import type { SubjectSource } from '../../class/meetings/steps/step-rules.ts';
import { pairedWith } from '../../class/people/devices/devices.ts';
import { partIn } from '../../class/people/records/records.ts';

/** The instructor's rate limit is higher, because they act for a whole class. */
const PAYER = { who: 'instructor', times: 8 };

interface TeachRequest {
  readonly id: string;
  readonly instruction: PreparedCommand;
  /** The id of the only step at which the command applies. */
  readonly step: string | undefined;
}

/** What has to be awaited before a command can be decided. */
interface Gathered extends Pick<ClassContext, 'subject' | 'recalled'> {
  readonly rooms: readonly Room[];
  readonly endsSitting: boolean;
}

interface Parts {
  readonly log: ClassLog;
  readonly rooms: ClassRooms;
  readonly presence: ClassPresence;
  readonly term: TermTracker;
  readonly marker: GameMarker;
  readonly names: ClassNames;
}

export class TeachingCommands {
  readonly #log: ClassLog;
  readonly #rooms: ClassRooms;
  readonly #presence: ClassPresence;
  readonly #term: TermTracker;
  readonly #marker: GameMarker;
  readonly #names: ClassNames;
  readonly #deps: ClassDeps;

  constructor({ log, rooms, presence, term, marker, names }: Parts, deps: ClassDeps) {
    this.#log = log;
    this.#rooms = rooms;
    this.#presence = presence;
    this.#term = term;
    this.#marker = marker;
    this.#names = names;
    this.#deps = deps;
  }

  /**
   * Runs a command in three stages, whose order matters.
   *
   * 1. Gather whatever needs the store or the judge. Other commands run meanwhile, and one may be a resend of this one.
   *    So the id is checked again afterwards, and every later stage reads `log.decided` afresh.
   * 2. Decide. The roll is called and games are ended first, because the decision seats those who are present, and
   *    reseats only the rooms that aren't playing. The log can name only rooms that exist, so new ones are opened before
   *    the decision, and a trial run makes sure that a refused command opens none. Unless a room has to be opened,
   *    nothing is awaited here, so two commands that arrive together are decided one after the other.
   * 3. Apply the decision to the rooms, with no `await` since it was made. Both then go into one commit, and a crash
   *    can't separate them. Only what the new state doesn't say is done here. Seats and the start of games follow from
   *    that state once it is durable (`ClassRooms.settle`).
   */
  async run(request: TeachRequest, answer: OnCommit): Promise<void> {
    const { instruction, step } = request;
    const payer = payerOf(instruction, PAYER);
    const log = this.#log;
    const id = `instructor:${request.id}`;
    if (log.writer.answerAtOnce(id, payer, answer)) return;
    if (step !== undefined && step !== stepId(shownAgenda(log.decided.plan))) return answer(refused('too-late'));

    const gathered = await this.#gather(instruction);
    if ('code' in gathered) return answer(gathered);
    if (log.writer.answerAtOnce(id, payer, answer)) return;

    const fresh: Room[] = [];
    const context = (): ClassContext => this.#context(gathered, fresh);
    this.#term.callRoll();
    if (instruction.needsConnection(log.decided)) this.#term.sendDisconnectedHome();
    if (gathered.endsSitting || instruction.endsGames(log.decided, context())) endGames(gathered.rooms);
    const trial = instruction.decide(log.decided, context());
    if (!trial.ok) return answer(refused(trial.code));
    const newRooms = (): number => instruction.newRooms(log.decided, context());
    log.writer.pay(payer, this.#rooms.sizeOfSettings(newRooms()));
    // Somebody may arrive while a room is opened.
    while (fresh.length < newRooms()) fresh.push(await this.#rooms.open());
    const { decided: before, gathered: size } = log;
    const decide = () => withoutBarred(instruction, instruction.decide(before, context()), before, gathered.rooms);
    // The budget was checked above, and the rooms exist by now, so the command is charged without another check.
    log.run(id, null, decide, answer);
    log.writer.pay(payer, log.gathered - size);

    this.#apply(instruction, before, gathered, fresh);
  }

  async shortlist(): Promise<Refused | { readonly ok: true; readonly moments: readonly ShortlistEntry[] }> {
    await this.#markGames(await this.#rooms.all());
    const counted = withCountedVotes(this.#log.decided, this.#names.register);
    const state = { ...counted, plan: shownAgenda(counted.plan) };
    return isDiscussStep(state)
      ? { ok: true, moments: await shortlistOf(this.#reading, state) }
      : refused('no-discussion');
  }

  preview(moment: GameMoment): Promise<readonly ShortlistEntry[]> {
    return previewOf(this.#reading, this.#log.state, moment);
  }

  get #reading(): ClassDeps & Pick<ClassLog, 'archive'> & Pick<ClassNames, 'register'> {
    return { ...this.#deps, archive: this.#log.archive, register: this.#names.register };
  }

  /** A sitting's marks are final, so its games are ended and marked first. If storing that fails, the sitting continues. */
  async #gather({ recalls, ...instruction }: PreparedCommand): Promise<Gathered | Refused> {
    const endsSitting = instruction.endsSitting(this.#log.decided, this.#context({ rooms: [] }, []));
    const unstored = endsSitting ? await this.#windUp() : null;
    if (unstored !== null) return unstored;
    const rooms = await this.#rooms.all();
    const source = instruction.subject(this.#log.decided);
    return {
      rooms,
      endsSitting,
      ...(source && { subject: await this.#subject(source, rooms) }),
      ...(recalls && { recalled: await this.#log.archive.recallAll(recalls) }),
    };
  }

  #context({ rooms, subject, recalled }: Omit<Gathered, 'endsSitting'>, fresh: readonly Room[]): ClassContext {
    return {
      ...(subject && { subject }),
      ...(recalled && { recalled }),
      fresh: fresh.map(({ code }) => code),
      playing: new Set(rooms.filter(({ playing }) => playing).map(({ code }) => code)),
      sections: sectionLookup(this.#log.decided, this.#names.register),
      peopleOf: (student) => this.#peopleOf(student),
      now: this.#deps.wallTime(),
    };
  }

  #apply(instruction: PreparedCommand, before: ClassState, gathered: Gathered, fresh: readonly Room[]): void {
    const { rooms, endsSitting, subject } = gathered;
    const after = this.#log.decided;
    const hasMoved = stepId(after.plan) !== stepId(before.plan) || after.plan.recess !== before.plan.recess;
    if (endsSitting || subject || hasMoved) this.#presence.presenter.stop();
    // The class can't return to games whose step has been removed.
    if (instruction.type === 'set-steps' && ![null, gameStepId(after.plan)].includes(gameStepId(before.plan)))
      endGames(rooms);
    if (after.settings !== before.settings && !endsSitting) {
      this.#log.writer.pay(payerOf(instruction, PAYER), this.#rooms.sizeOfSettings(rooms.length));
      const { outline } = meetingProtocol(this.#deps.protocols, after);
      for (const room of [...rooms, ...fresh]) room.classControl.settle(settingsFor(outline, after, room.code));
    }
    this.#term.readmit(before);
  }

  /** The student's homework pseudonyms. Empty if they are also in the class under another name, so that their homework is kept. */
  #peopleOf(student: string): readonly string[] {
    const record = this.#names.recordOf(student);
    const part = partIn(record, student);
    // An unknown device takes only its own homework with it.
    const whose = record && part?.unknown ? pairedWith(record, part) : record;
    const others = whose?.pseudonyms.filter((who) => who !== student) ?? [];
    return others.some((who) => who.startsWith('s')) ? [] : others;
  }

  async #subject(source: SubjectSource, rooms: readonly Room[]): Promise<SubjectToOpen> {
    // End the games: a question without a shortlist fills every phone, so nobody could give last orders.
    if (source === 'best' && !areGamesPaused(this.#log.decided.plan)) endGames(rooms);
    await this.#markGames(rooms);
    return (source === 'best' ? bestSubject : highlightedSubject)(this.#reading, this.#log.decided);
  }

  /** Games that have just been ended can be discussed too. The moves that the referee stopped are known from the marks. */
  async #markGames(rooms: readonly Room[]): Promise<void> {
    await Promise.all(rooms.map((room) => room.settled()));
    await this.#marker.catchUp(({ assignment }) => assignment === undefined);
  }

  /** Ends the meeting's games, and stores their marks. */
  async #windUp(): Promise<Refused | null> {
    const rooms = await this.#rooms.all();
    endGames(rooms);
    await Promise.all(rooms.map((room) => room.settled()));
    return this.#term.storeMarks();
  }
}

function endGames(rooms: readonly Room[]): void {
  for (const room of rooms) room.classControl.end();
}

/** Blocks the placements that would show a student a second seat of a running game. The others go ahead. */
function withoutBarred(
  instruction: PreparedCommand,
  decision: HostClassDecision,
  { students }: ClassState,
  rooms: readonly Room[],
): HostClassDecision {
  if (!decision.ok) return decision;
  const barred = (event: ClassEvent): boolean => {
    if (event.type !== 'placed' || event.place === null) return false;
    const { place } = event;
    const token = students.get(event.student)?.token;
    const sight = place.role === 'red' ? 'red' : place.seat;
    const room = rooms.find(({ code }) => code === place.room);
    return token !== undefined && sight !== null && room?.classControl.mayTake(token, sight) === false;
  };
  if (!decision.events.some(barred)) return decision;
  const rest = decision.events.filter((event) => !barred(event));
  const some = rest.some(({ type }) => type === 'stepped' || (type === 'placed' && instruction.type === 'seat'));
  return some ? { ok: true, events: rest } : { ok: false, code: 'seen-too-much' };
}
