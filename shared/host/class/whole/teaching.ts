/** Carries out the instructor's commands, which may open rooms, end games or look for a question to discuss. */
import type { PreparedCommand } from '#shared/class/whole/prepared-command.ts';
import { gameStepId } from '#shared/class/meetings/agenda/agenda-part.ts';
import type { QuestionToOpen } from '#shared/class/meetings/discussion/discussion.ts';
import type { ClassEvent, ClassState, ClassContext } from '#shared/class/whole/types.ts';
import { areGamesPaused, stepId, type GameMoment } from '#shared/class/meetings/agenda/agenda.ts';
import { meetingProtocol } from '#shared/class/meetings/sittings.ts';
import type { ShortlistEntry } from '#shared/class/meetings/discussion/discussion-views.ts';
import { isDiscussStep, sittingTallies } from '#shared/class/meetings/discussion/open-discussion.ts';
import { shownAgenda } from '#shared/class/meetings/agenda/shown-agenda.ts';
import { sectionLookup } from '#shared/class/people/sections.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { OnCommit } from '../../base/stream-writer.ts';
import type { Room } from '../../room/room.ts';
import { payerOf, type WholeLog, type HostClassDecision } from './log.ts';
import { withCountedVotes } from '#shared/class/marks/whose-work/meeting-work.ts';
import type { PersonalData } from '../people/personal-data.ts';
import type { ClassPresence } from '../base/presence.ts';
import { settingsFor, type ClassRooms } from '../meetings/rooms.ts';
import type { ClassDeps } from '../base/deps.ts';
import { bestQuestion, highlightedQuestion, previewOf, shortlistOf } from '../meetings/discussion-questions.ts';
import type { GameMarker } from '../marks/game-marker.ts';
import type { TermTracker } from '../marks/term-keeper.ts';
import type { QuestionPick } from '#shared/class/meetings/steps/step-rules.ts';
import { battlesResult } from '#shared/class/marks/battles-result.ts';
import type { MeetingsLog, MeetingsHooks } from '../meetings/types.ts';

/** The instructor's rate limit is higher, because they act for a whole class. */
const PAYER = { who: 'instructor', times: 8 };

interface TeachRequest {
  readonly id: string;
  readonly instruction: PreparedCommand;
  /** The id of the only step at which the command applies. */
  readonly step: string | undefined;
}

/** What has to be awaited before a command can be decided. */
interface Gathered extends Pick<ClassContext, 'discussed' | 'recalled'> {
  readonly rooms: readonly Room[];
  readonly endsSitting: boolean;
}

interface Parts {
  readonly log: WholeLog;
  readonly rooms: ClassRooms;
  readonly presence: ClassPresence;
  readonly term: TermTracker;
  readonly marker: GameMarker;
  readonly personalData: PersonalData;
}

export class TeachingCommands {
  readonly #log: WholeLog;
  readonly #rooms: ClassRooms;
  readonly #presence: ClassPresence;
  readonly #term: TermTracker;
  readonly #marker: GameMarker;
  readonly #personalData: PersonalData;
  readonly #deps: ClassDeps;

  constructor({ log, rooms, presence, term, marker, personalData }: Parts, deps: ClassDeps) {
    this.#log = log;
    this.#rooms = rooms;
    this.#presence = presence;
    this.#term = term;
    this.#marker = marker;
    this.#personalData = personalData;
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
    if (step !== undefined && step !== stepId(shownAgenda(log.decided.agenda))) return answer(refused('too-late'));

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
    const counted = withCountedVotes(this.#log.decided, this.#personalData.register);
    const state = { ...counted, agenda: shownAgenda(counted.agenda) };
    return isDiscussStep(state)
      ? { ok: true, moments: await shortlistOf(this.#reading(state), state) }
      : refused('no-discussion');
  }

  preview(moment: GameMoment): Promise<readonly ShortlistEntry[]> {
    const { state } = this.#log;
    return previewOf(this.#reading(state), state, moment);
  }

  /** What a search for a discussion needs beside `state`. */
  #reading(state: ClassState): ClassDeps & Pick<MeetingsLog, 'archive'> & Pick<MeetingsHooks, 'leadingConcepts'> {
    const { register } = this.#personalData;
    const leadingConcepts = (): readonly string[] => {
      const result = state.tracksRules ? battlesResult(this.#deps.protocols, state, register) : null;
      return result?.needWork.map(({ concept }) => concept) ?? [];
    };
    return { ...this.#deps, archive: this.#log.archive, leadingConcepts };
  }

  /** A sitting's marks are final, so its games are ended and marked first. If storing that fails, the sitting continues. */
  async #gather({ recalls, ...instruction }: PreparedCommand): Promise<Gathered | Refused> {
    const endsSitting = instruction.endsSitting(
      this.#log.decided,
      this.#context({ rooms: [], endsSitting: false }, []),
    );
    const unstored = endsSitting ? await this.#windUp() : null;
    if (unstored !== null) return unstored;
    const rooms = await this.#rooms.all();
    const source = instruction.questionPick(this.#log.decided);
    return {
      rooms,
      endsSitting,
      ...(source && { discussed: await this.#discussed(source, rooms) }),
      ...(recalls && { recalled: await this.#log.archive.recallAll(recalls) }),
    };
  }

  #context({ rooms, endsSitting, discussed, recalled }: Gathered, fresh: readonly Room[]): ClassContext {
    return {
      ...(endsSitting && { tallies: sittingTallies(withCountedVotes(this.#log.decided, this.#personalData.register)) }),
      ...(discussed && { discussed }),
      ...(recalled && { recalled }),
      fresh: fresh.map(({ code }) => code),
      playing: new Set(rooms.filter(({ playing }) => playing).map(({ code }) => code)),
      sections: sectionLookup(this.#log.decided, this.#personalData.register),
      aliasesOf: (student) => this.#personalData.recordOf(student)?.pseudonyms ?? [student],
      now: this.#deps.wallTime(),
    };
  }

  #apply(instruction: PreparedCommand, before: ClassState, gathered: Gathered, fresh: readonly Room[]): void {
    const { rooms, endsSitting, discussed } = gathered;
    const after = this.#log.decided;
    const hasMoved = stepId(after.agenda) !== stepId(before.agenda) || after.agenda.recess !== before.agenda.recess;
    if (endsSitting || discussed || hasMoved) this.#presence.presenter.stop();
    // The class can't return to games whose step has been removed.
    if (instruction.type === 'set-steps' && ![null, gameStepId(after.agenda)].includes(gameStepId(before.agenda)))
      endGames(rooms);
    if (after.settings !== before.settings && !endsSitting) {
      this.#log.writer.pay(payerOf(instruction, PAYER), this.#rooms.sizeOfSettings(rooms.length));
      const { outline } = meetingProtocol(this.#deps.protocols, after);
      for (const room of [...rooms, ...fresh]) room.classControl.settle(settingsFor(outline, after, room.code));
    }
    this.#term.readmit(before);
  }

  async #discussed(source: QuestionPick, rooms: readonly Room[]): Promise<QuestionToOpen> {
    // End the games: a question without a shortlist fills every phone, so nobody could give last orders.
    if (source === 'best' && !areGamesPaused(this.#log.decided.agenda)) endGames(rooms);
    await this.#markGames(rooms);
    const { decided } = this.#log;
    return (source === 'best' ? bestQuestion : highlightedQuestion)(this.#reading(decided), decided);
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
  { present }: ClassState,
  rooms: readonly Room[],
): HostClassDecision {
  if (!decision.ok) return decision;
  const barred = (event: ClassEvent): boolean => {
    if (event.type !== 'placed' || event.place === null) return false;
    const { place } = event;
    const token = present.get(event.student)?.token;
    const sight = place.role === 'red' ? 'red' : place.seat;
    const room = rooms.find(({ code }) => code === place.room);
    return token !== undefined && sight !== null && room?.classControl.mayTake(token, sight) === false;
  };
  if (!decision.events.some(barred)) return decision;
  const rest = decision.events.filter((event) => !barred(event));
  const some = rest.some(({ type }) => type === 'stepped' || (type === 'placed' && instruction.type === 'seat'));
  return some ? { ok: true, events: rest } : { ok: false, code: 'seen-too-much' };
}
