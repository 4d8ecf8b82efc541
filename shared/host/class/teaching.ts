/** Carries out the instructor's commands, which may open rooms, end games or look for a question to discuss. */
import { meetingProtocol } from '../../class/protocol.ts';
import { isDiscussStep } from '../../class/state/discussion.ts';
import type { Opening } from '../../class/model/discussion.ts';
import { gamesStep } from '../../class/decide/plan.ts';
import { isPaused, stepId } from '../../class/model/plan.ts';
import type { ShortlistEntry } from '../../class/questions/discussion-views.ts';
import type { ClassState } from '../../class/model/state.ts';
import type { AnyClassCommand } from '../../compat/class/commands.ts';
import { decideAnyClass, endsGames, newRoomsFor, wantsSubject } from '../../compat/class/decide.ts';
import type { StoredDecision, StoredEvent } from '../../compat/class/log.ts';
import type { OlderStudents } from '../../compat/mixed/older-students.ts';
import { withOlderClients } from '../../compat/mixed/seating.ts';
import { pauseForPoll, polledGames } from '../../compat/poll/rooms.ts';
import { needsUpgrade, upgradedPlan } from '../../compat/rounds/stored-plans.ts';
import { refused, type Refused } from '../../wire/refusal.ts';
import type { Room } from '../room/room.ts';
import type { Answer } from '../base/stream-writer.ts';
import type { ClassNames } from './class-names.ts';
import { ClassPresence } from './class-presence.ts';
import { ClassRooms, settingsFor } from './class-rooms.ts';
import type { ClassDeps } from './deps.ts';
import { GameMarker } from './game-marker.ts';
import { bestSubject, chosenSubject, shortlistOf } from './discussion-subject.ts';
import { TermKeeper } from './term-keeper.ts';
import { payerOf, type ClassLog } from './class-log.ts';
import { sectionLookup } from '../../class/students/sections.ts';

/** An instructor acts for a whole class. */
const PAYER = { who: 'instructor', times: 8 };

interface Parts {
  readonly log: ClassLog;
  readonly rooms: ClassRooms;
  readonly presence: ClassPresence;
  readonly term: TermKeeper;
  readonly marker: GameMarker;
  readonly names: ClassNames;
  readonly older: OlderStudents;
}

export class Teaching {
  readonly #log: ClassLog;
  readonly #rooms: ClassRooms;
  readonly #presence: ClassPresence;
  readonly #term: TermKeeper;
  readonly #marker: GameMarker;
  readonly #names: ClassNames;
  readonly #older: OlderStudents;
  readonly #deps: ClassDeps;

  constructor({ log, rooms, presence, term, marker, names, older }: Parts, deps: ClassDeps) {
    this.#log = log;
    this.#rooms = rooms;
    this.#presence = presence;
    this.#term = term;
    this.#marker = marker;
    this.#names = names;
    this.#older = older;
    this.#deps = deps;
  }

  /** With `step`, the command is refused if it arrives while the class is at any other. */
  async run(id: string, command: AnyClassCommand, answer: Answer, step?: string): Promise<void> {
    const { protocols } = this.#deps;
    const own = `instructor:${id}`;
    const payer = payerOf(command, PAYER);
    if (this.#log.writer.answerAtOnce(own, payer, answer)) return;
    if (step !== undefined && step !== stepId(upgradedPlan(this.#log.decided.plan))) {
      answer(refused('too-late'));
      return;
    }
    if (needsUpgrade(this.#log.decided, command)) this.#log.runInternal({ type: 'upgrade' });
    const endsMeeting = this.#endsSitting(command);
    const unstored = endsMeeting ? await this.#windUp() : null;
    if (unstored !== null) {
      answer(unstored);
      return;
    }
    const rooms = await this.#rooms.all();
    const subject = wantsSubject(this.#log.decided, command) ? { subject: await this.#subject(command, rooms) } : {};
    const recalled = command.type === 'correct-key' && (await this.#log.archive.recallAll(command));
    // Other commands may have run during the await.
    if (this.#log.writer.answerAtOnce(own, payer, answer)) return;
    this.#term.callRoll();
    this.#older.callRoll();
    if (
      endsMeeting ||
      endsGames(
        this.#log.decided,
        command,
        rooms.some(({ playing }) => playing),
      )
    ) {
      for (const room of rooms) room.classControl.end();
    }
    // Decides once in advance, so that a refused command creates no room.
    const context = this.#context(rooms, []);
    const first = decideAnyClass(protocols, this.#log.decided, command, context);
    if (!first.ok) {
      answer(refused(first.code));
      return;
    }
    const fresh: Room[] = [];
    this.#log.writer.pay(
      payer,
      this.#rooms.sizeOfSettings(newRoomsFor(protocols, this.#log.decided, command, context)),
    );
    // Somebody may arrive while a room is opened.
    while (fresh.length < newRoomsFor(protocols, this.#log.decided, command, context))
      fresh.push(await this.#rooms.open());
    const before = this.#log.decided;
    const { gathered } = this.#log;
    const decide = (): StoredDecision => {
      const latest = this.#context(rooms, fresh);
      const decision = decideAnyClass(protocols, this.#log.decided, command, {
        ...latest,
        ...subject,
        ...(recalled && { recalled }),
        ...(command.type === 'remove' && { people: this.#peopleOf(command.student) }),
      });
      const adjusted = withOlderClients(protocols, this.#log.decided, command, decision, latest);
      return withoutBarred(command, adjusted, this.#log.decided, rooms);
    };
    // The budget check passed above, and the rooms exist. So the command is only charged here, not checked again.
    this.#log.run(own, null, decide, answer);
    this.#log.writer.pay(payer, this.#log.gathered - gathered);
    const hasMovedOn = endsMeeting || stepId(this.#log.decided.plan) !== stepId(before.plan);
    if (hasMovedOn || 'subject' in subject) this.#presence.presenter.stop();
    // The room changes below go into the same commit as the class's decision. A crash cannot separate them.
    const { settings, plan } = this.#log.decided;
    // The class can't return to games whose step has been removed.
    if (command.type === 'set-steps' && ![null, gamesStep(plan)].includes(gamesStep(before.plan))) {
      for (const room of rooms) room.classControl.end();
    }
    if (settings !== before.settings && !endsMeeting) {
      this.#log.writer.pay(payer, this.#rooms.sizeOfSettings(rooms.length));
      const { outline } = meetingProtocol(protocols, this.#log.decided);
      for (const room of [...rooms, ...fresh])
        room.classControl.settle(settingsFor(outline, this.#log.decided, room.code));
    }
    pauseForPoll(rooms, before, this.#log.decided);
    this.#term.readmit(before);
    this.#older.callRoll();
    if (command.type === 'go' || command.type === 'seat') await this.#older.seat();
  }

  #context(rooms: readonly Room[], fresh: readonly Room[]) {
    return {
      ...polledGames(rooms),
      fresh: fresh.map(({ code }) => code),
      playing: new Set(rooms.filter(({ playing }) => playing).map(({ code }) => code)),
      sections: sectionLookup(this.#log.decided, this.#names.register),
      versionOf: this.#presence.versionOf,
      now: this.#deps.wallTime(),
    };
  }

  #endsSitting(command: AnyClassCommand): boolean {
    if (command.type !== 'next-meeting' && command.type !== 'hold-meeting') return false;
    const decision = decideAnyClass(this.#deps.protocols, this.#log.decided, command, this.#context([], []));
    return decision.ok && decision.events.some(({ type }) => type === 'meeting-ended');
  }

  /** The homework stays if the student is also in the class under another name. */
  #peopleOf(student: string): readonly string[] {
    const others = this.#names.recordOf(student)?.pseudonyms.filter((who) => who !== student) ?? [];
    return others.some((who) => who.startsWith('s')) ? [] : others;
  }

  async shortlist(): Promise<Refused | { readonly ok: true; readonly moments: readonly ShortlistEntry[] }> {
    await this.#markGames(await this.#rooms.all());
    const state = { ...this.#log.decided, plan: upgradedPlan(this.#log.decided.plan) };
    return isDiscussStep(state)
      ? { ok: true, moments: await shortlistOf(this.#deps, state) }
      : refused('no-discussion');
  }

  async #subject({ type }: AnyClassCommand, rooms: readonly Room[]): Promise<Opening> {
    // An older client's question covers every phone at once, so nobody could give last orders.
    if (type !== 'open-moment' && !isPaused(this.#log.decided.plan)) for (const room of rooms) room.classControl.end();
    await this.#markGames(rooms);
    return (type === 'open-moment' ? chosenSubject : bestSubject)(this.#deps, this.#log.decided);
  }

  /** Games that have just been ended can be discussed too. The moves that the referee stopped are known from the marks. */
  async #markGames(rooms: readonly Room[]): Promise<void> {
    await Promise.all(rooms.map((room) => room.settled()));
    await this.#marker.catchUp(({ assignment }) => assignment === undefined);
  }

  /** Ends the meeting's games, and stores what they showed. */
  async #windUp(): Promise<Refused | null> {
    await endGames(await this.#rooms.all());
    return this.#term.storeMarks();
  }
}

/** Resolves once the games' ends are durable. */
async function endGames(rooms: readonly Room[]): Promise<void> {
  for (const room of rooms) room.classControl.end();
  await Promise.all(rooms.map((room) => room.settled()));
}

/**
 * Blocks placements that would show a student a second seat of a running game. When many students are seated at once,
 * only the blocked ones keep waiting.
 */
function withoutBarred(
  command: AnyClassCommand,
  decision: StoredDecision,
  { students }: ClassState,
  rooms: readonly Room[],
): StoredDecision {
  if (!decision.ok) return decision;
  const barred = (event: StoredEvent): boolean => {
    if (event.type !== 'placed' || event.place === null) return false;
    const { place } = event;
    const token = students.get(event.student)?.token;
    const sight = place.role === 'red' ? 'red' : place.seat;
    const room = rooms.find(({ code }) => code === place.room);
    return token !== undefined && sight !== null && room?.classControl.mayTake(token, sight) === false;
  };
  if (!decision.events.some(barred)) return decision;
  const rest = decision.events.filter((event) => !barred(event));
  const some = rest.some(({ type }) => type === 'stepped' || (type === 'placed' && command.type === 'seat'));
  return some ? { ok: true, events: rest } : { ok: false, code: 'seen-too-much' };
}
