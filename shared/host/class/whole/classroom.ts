/**
 * A class: its log, its subscribers, and its rooms. A decision becomes durable first, and then the rooms are
 * reconciled. They are reconciled again whenever the class or a room is loaded. So no change is lost between the two
 * logs.
 */
import { stepId, type GameMoment, type ShownAgenda } from '#shared/class/meetings/agenda/agenda.ts';
import type { ClassProtocols } from '#shared/class/base/protocol.ts';
import { splitInstanceId } from '#shared/engine/judge/instances.ts';
import { sessionStream } from '../../base/stream-names.ts';
import type { CheckedCommand, Worksheet } from '#shared/class/homework/homework.ts';
import type { ClassCommand, ClassState, InternalClassCommand } from '#shared/class/whole/types.ts';
import type { StudentCommand } from '#shared/class/meetings/types.ts';
import { isRestarted } from '#shared/class/homework/assignments.ts';
import { peopleIn } from '#shared/class/homework/attempts.ts';
import type { Student } from '#shared/class/base/people.ts';
import { everyStudent, teacherByToken } from '#shared/class/people/students.ts';
import { findClassGame } from '#shared/class/meetings/rooms/games.ts';
import type { ClassGameEntry } from '#shared/class/meetings/rooms/types.ts';
import { decideWorksheet } from '#shared/class/homework/worksheets.ts';
import { CLOSED_CODES, refused } from '#shared/wire/refusal.ts';
import type { ClassView, DashboardView, RetentionDays, LimitWarning } from '#shared/wire/class-view.ts';
import type { RegistryItem } from '../../base/registry.ts';
import type { Room } from '../../room/room.ts';
import type { StreamLength } from '../../base/event-stream.ts';
import type { OnCommit } from '../../base/stream-writer.ts';
import { Attempts } from '../homework/attempts.ts';
import type { HostDowntime } from '../../base/clock.ts';
import { Admission } from '../people/admission.ts';
import { DeviceCommands } from '../marks/device-commands.ts';
import { HomeworkIdentities } from '../homework/identities.ts';
import { Pairing } from '../people/pairing.ts';
import { ticketHolderFor } from '#shared/class/marks/whose-work/meeting-work.ts';
import { withTryBegun } from '#shared/class/marks/whose-work/begun-tries.ts';
import type { Device } from '#shared/class/people/devices/devices.ts';
import type { RoomAccess } from '../../room/room-view.ts';
import { ClassPresence, INSTRUCTOR, type ClassViewer, type ClassViewerId } from '../base/presence.ts';
import { PersonalData, type StoredPersonalData } from '../people/personal-data.ts';
import { ClassReasons } from '../meetings/reasons.ts';
import type { StoredReason } from '#shared/class/meetings/discussion/reason.ts';
import { ClassRooms } from '../meetings/rooms.ts';
import { limitWarnings } from './limit-warnings.ts';
import { PuzzleProgress } from '../meetings/puzzle-progress.ts';
import { retentionAt } from './retention-policy.ts';
import type { ClassDeps } from '../base/deps.ts';
import { reviewGame } from '../marks/game-review.ts';
import { Enrolment } from '../people/enrolment.ts';
import { GameMarker } from '../marks/game-marker.ts';
import { activityByGame } from '../marks/student-activity.ts';
import { TermTracker } from '../marks/term-keeper.ts';
import { playersConcerned } from './players-concerned.ts';
import { dashboardView, studentView } from './views.ts';
import { WholeLog, payerOf } from './log.ts';
import type { ClassArchive } from './archive.ts';
import { CACHE_VERSION, type StoredLog } from './snapshots.ts';
import { TeachingCommands } from './teaching.ts';
import { Team } from '../people/team.ts';
import { OwnerTokens } from '../people/owner-tokens.ts';
import { TeamAccounts } from '../people/team-accounts.ts';
import { StudentAccounts } from '../people/student-accounts.ts';
import { OWNER, type Teacher } from '#shared/class/people/team.ts';
import { colleagueView } from './colleague-view.ts';
import { ClassPictures } from '../material/pictures.ts';
import { GradebookUploads } from '../marks/uploads.ts';
import { meetingsIn } from '#shared/class/meetings/meeting-list.ts';
import type { MeetingWithSteps } from '#shared/wire/meeting-view.ts';
import { decideClassInternal, decideStudent } from '#shared/class/whole/class.ts';
import { prepareCommand } from '#shared/class/whole/prepared-command.ts';
import { shownAgenda, shownSteps } from '#shared/class/meetings/agenda/shown-agenda.ts';
import { upgradeAgenda } from '#shared/class/whole/agenda-upgrade.ts';
import { isAnswerSecret } from '#shared/class/meetings/discussion/open-discussion.ts';
import { ClassDowntime } from './downtime.ts';
import { ConnectedCourse } from '../lms/connected-course.ts';
import { Recaps } from '../recap/recaps.ts';
import { deviceViews } from '#shared/class/marks/whose-work/conflicts.ts';
import { joinedNow } from '#shared/class/marks/joining.ts';
import { MarkAdjustments } from '../marks/adjustments.ts';
import type { MeetingsHooks } from '../meetings/types.ts';
import type { PeopleHooks } from '../people/types.ts';
import { RecordCommands } from './record-commands.ts';
import { SentHints } from '../meetings/sent-hints.ts';
import { TeamAccess } from '../meetings/team-access.ts';
import type { MarksDecision } from '#shared/class/marks/types.ts';
import { workLookupOf } from '#shared/class/homework/work-lookup.ts';

export type LoadedClass = StoredLog &
  StoredPersonalData & { readonly reasons: readonly StoredReason[]; readonly course: ReadonlyMap<string, string> };

export class Classroom implements RegistryItem {
  readonly code: string;
  readonly protocols: ClassProtocols;
  readonly presence: ClassPresence;
  readonly hints = new SentHints();
  readonly attempts: Attempts;
  readonly puzzle: PuzzleProgress;
  readonly marker: GameMarker;
  readonly recaps: Recaps;
  readonly personalData: PersonalData;
  readonly reasons: ClassReasons;
  readonly enrolment: Enrolment<InternalClassCommand>;
  readonly uploads: GradebookUploads;
  readonly team: Team;
  readonly access: TeamAccess;
  readonly ownerTokens: OwnerTokens;
  readonly teamAccounts: TeamAccounts;
  readonly studentAccounts: StudentAccounts;
  readonly course: ConnectedCourse;
  readonly pictures: ClassPictures;
  readonly term: TermTracker;
  readonly downtime: ClassDowntime;
  readonly records: RecordCommands;
  readonly admission: Admission;
  readonly pairing: Pairing;
  readonly identities: HomeworkIdentities;
  readonly #deps: ClassDeps;
  readonly #log: WholeLog;
  readonly #rooms: ClassRooms;
  readonly #teaching: TeachingCommands;
  readonly held = (): readonly StreamLength[] => [this.#log.held];
  readonly outdated = (): void => this.#log.outdated();
  readonly size = (): number => this.#log.writer.size;
  readonly settled = (): Promise<void> => this.#log.writer.settled();
  /** Loads the rooms to find the unreadable ones, and wakes the others. */
  readonly readRooms = async (): Promise<void> => {
    for (const room of await this.#rooms.all()) room.wake();
  };

  /** `drop` evicts a class from memory after another writer has appended to its log. */
  constructor(code: string, deps: ClassDeps, past: LoadedClass, drop: (classroom: Classroom) => void) {
    const log = new WholeLog(code, deps, past, {
      changed: (before) => this.#changedFrom(before),
      outdated: () => drop(this),
      history: () => this.presence.history,
      decide: (command) => decideClassInternal(this.protocols, this.decided, command),
    });
    const presence = new ClassPresence(
      deps.clock,
      (viewer) => this.viewFor(viewer),
      (student) => this.hints.noteWarning(student),
    );
    const hooks: PeopleHooks & Pick<MeetingsHooks, 'settleAttempt'> = {
      homeworkPseudonyms: () => peopleIn(log.state),
      renameInRooms: (token, name) => this.#rooms.rename(token, name),
      joinedNow: () => joinedNow(log.decided, deps.wallTime()),
      workLookup: () => workLookupOf(log.decided),
      hasHandedIn: (record) => deviceViews(log.decided, record).some(({ work }) => work.length > 0),
      afterEdit: (before, after) => this.course.forgetGone(before, after),
      settleAttempt: (room) => {
        const attempt = log.state.attempts.get(room.code);
        return attempt === undefined ? null : this.attempts.settle(room, attempt);
      },
    };
    this.code = code;
    this.protocols = deps.protocols;
    this.presence = presence;
    this.#deps = deps;
    this.#log = log;
    this.course = new ConnectedCourse(log, presence, deps.store, past.course);
    this.personalData = new PersonalData(log, presence, hooks, deps, past);
    this.reasons = new ClassReasons(log, presence, deps, past.reasons);
    this.#rooms = new ClassRooms(log, this.personalData, presence, hooks, deps);
    this.puzzle = new PuzzleProgress(deps);
    this.enrolment = new Enrolment<InternalClassCommand>(log, this.personalData, hooks, deps);
    this.marker = new GameMarker(log, presence.history, deps);
    this.term = new TermTracker(log, presence, this.marker, this.personalData, deps);
    const { personalData, term, marker, enrolment } = this;
    const devices = new DeviceCommands({ log, personalData, presence, enrolment, term }, deps);
    const adjustments = new MarkAdjustments(log, personalData, enrolment, deps);
    this.records = new RecordCommands({ log, personalData, enrolment, adjustments, devices });
    this.pairing = new Pairing({ log, personalData, presence, enrolment }, deps);
    this.admission = new Admission(log, personalData, enrolment, this.pairing, hooks, deps);
    this.identities = new HomeworkIdentities(log, this.personalData, this.admission, deps);
    this.attempts = new Attempts(log, personalData, this.#rooms, this.identities, {
      ...deps,
      wallTime: () => this.now(),
    });
    this.uploads = new GradebookUploads(log, this.personalData);
    this.team = new Team(log, this.personalData, presence, deps);
    this.access = new TeamAccess(log, personalData, deps);
    this.ownerTokens = new OwnerTokens(log, deps.store);
    this.teamAccounts = new TeamAccounts(log, deps.store);
    this.studentAccounts = new StudentAccounts(log, this.personalData, this.enrolment, this.admission, deps);
    this.pictures = new ClassPictures(log, deps);
    this.recaps = new Recaps(log, this.marker, CACHE_VERSION, deps);
    this.downtime = new ClassDowntime(log, this.personalData, deps);
    this.#teaching = new TeachingCommands({ log, rooms: this.#rooms, presence, personalData, term, marker }, deps);
  }

  get state(): ClassState {
    return this.#log.state;
  }

  get decided(): ClassState {
    return this.#log.decided;
  }

  get archive(): ClassArchive {
    return this.#log.archive;
  }

  /** The class was evicted from memory. */
  get gone(): boolean {
    return this.#log.writer.closed;
  }

  get unreadable(): ReadonlySet<string> {
    return this.#rooms.unreadable;
  }

  get keeping(): RetentionDays {
    const hasRecords = this.personalData.register.stored.size > 0;
    return retentionAt(this.state, hasRecords, this.#deps.wallTime(), this.#deps.limits);
  }

  get warnings(): readonly LimitWarning[] {
    return limitWarnings(this.#deps, this.state, this.archive.size);
  }

  /** Milliseconds since 1970. */
  now(): number {
    return this.downtime.now();
  }

  get lan(): readonly string[] {
    return this.#deps.lan();
  }

  get stalled(): boolean {
    return this.#log.writer.stalled;
  }

  get agenda(): ShownAgenda {
    return shownAgenda(this.state.agenda);
  }

  /** Every meeting with its agenda: past, current and prepared. */
  get meetings(): readonly MeetingWithSteps[] {
    return meetingsIn(this.state).map((one) => ({ ...one, steps: shownSteps(one.steps) }));
  }

  viewFor(viewer: ClassViewer): ClassView | null {
    const { who, teacher, atServer } = viewer;
    if (who === INSTRUCTOR) return this.#dashboardViewFor(this.team.find(teacher), atServer);
    const device = this.deviceOf(viewer);
    return device && studentView(this, who, device);
  }

  /** The device with which a student has entered. Null once it is signed out, or is no longer that student's. */
  deviceOf({ who, token }: ClassViewer): Device | null {
    const device = this.personalData.deviceWith(token);
    return device?.held.pseudonyms.includes(who) ? device : null;
  }

  /** What a token opens in one of the class's rooms. A room knows a student by the token with which they arrived. */
  passFor(room: string, tokenHash: string): RoomAccess {
    // An attempt's room knows the attempt's own token, which may also be a device's.
    const student = this.state.rooms.includes(room) && this.personalData.deviceWith(tokenHash)?.student;
    const key = student ? this.state.present.get(student)?.token : undefined;
    return key === undefined ? this.access.passFor(room, tokenHash) : { key };
  }

  /** The tokens by which rooms knew the students whose work this device may see. */
  roomKeysOf(tokenHash: string): readonly string[] {
    const { present, absent } = this.state;
    const pseudonyms = this.personalData.deviceWith(tokenHash)?.own.pseudonyms ?? [];
    return pseudonyms.flatMap((who) => present.get(who)?.token ?? absent.get(who) ?? []);
  }

  #dashboardViewFor(teacher: Teacher | null, atServer: boolean): DashboardView | null {
    const view = dashboardView(this, atServer);
    return teacher === OWNER ? view : teacher && colleagueView(view, teacher, this);
  }

  /** The holder of the token with this hash. Null if nobody in the class has it. */
  whoHas(tokenHash: string): ClassViewerId | null {
    return teacherByToken(this.state, tokenHash)
      ? INSTRUCTOR
      : (this.personalData.deviceWith(tokenHash)?.student ?? null);
  }

  /** Whether a replay could give away the answer to an open question. */
  get hidesReplays(): boolean {
    return isAnswerSecret(this.state) || isAnswerSecret(this.decided);
  }

  async noteEntry(student: Student): Promise<void> {
    await this.#rooms.welcome(student);
  }

  runInternal(command: InternalClassCommand, answer: OnCommit): void {
    this.#log.runInternal(command, answer);
  }

  afterStandstill(standstill: HostDowntime): void {
    this.downtime.noteStandstill(standstill);
  }

  /** Runs an instructor's command. With `step`, it is refused at any other step. */
  teach(id: string, command: ClassCommand, answer: OnCommit, step?: string): Promise<void> {
    if (!this.gone) this.pictures.adopt(command);
    const isInTime = step === undefined || step === stepId(shownAgenda(this.decided.agenda));
    const upgrade = isInTime ? upgradeAgenda(this.decided, command) : [];
    if (upgrade.length > 0) this.#log.append(null, () => upgrade);
    return this.#teaching.run({ id, instruction: prepareCommand(this.protocols, command), step }, answer);
  }

  shortlist(): ReturnType<TeachingCommands['shortlist']> {
    return this.#teaching.shortlist();
  }

  preview(moment: GameMoment): ReturnType<TeachingCommands['preview']> {
    return this.#teaching.preview(moment);
  }

  study(student: Student, device: Device, id: string, command: StudentCommand, answer: OnCommit): void {
    const own = `${student}:${id}`;
    // An unknown device can't ask for the deletion of the student whose name it typed.
    const allowed =
      command.type === 'leave' && device.part.unknown ? ({ type: 'leave', keep: true } as const) : command;
    const decide = () => {
      const sender = { aliases: device.held.pseudonyms, holder: ticketHolderFor(this.decided, device, student) };
      return this.#withTry(decideStudent(this.protocols, this.decided, allowed, student, this.now(), sender));
    };
    this.#log.run(own, payerOf(command, { who: student }), decide, (refusal) => {
      if (refusal !== null && CLOSED_CODES.has(refusal.code)) this.#log.noteLate(student, command);
      answer(refusal);
    });
  }

  /** Runs a command on a worksheet. Repeating one changes nothing, so it needs no id. */
  work(sheet: Worksheet, command: CheckedCommand, answer: OnCommit): void {
    const context = {
      student: this.personalData.studentOf(sheet.person),
      now: this.now(),
      ...this.identities.termsOfPerson(sheet.person, sheet.assignment),
    };
    this.#log.run(
      null,
      { who: sheet.person },
      () => this.#withTry(decideWorksheet(this.protocols, this.decided, sheet, command, context)),
      answer,
    );
  }

  #withTry(decision: MarksDecision): MarksDecision {
    return withTryBegun(this.decided, this.personalData.register, decision, this.now());
  }

  /** Deletes the record of a finished game of this class. Refuses if the game is unknown or still running. */
  async erase(session: string, answer: OnCommit): Promise<void> {
    const played = findClassGame(this.state, session);
    if (played === null) {
      answer(refused('unknown-session'));
      return;
    }
    const room = await this.#rooms.find(played.room);
    if (room?.playing === true && room.state.session === session) {
      answer(refused('game-on'));
      return;
    }
    // Deleting a game leaves the marks as they are.
    const unstored = await this.term.storeMarks();
    if (unstored !== null) {
      answer(unstored);
      return;
    }
    room?.classControl.clear(session);
    for (const presenter of [this.presence.presenter, room?.presence.presenter]) {
      if (splitInstanceId(presenter?.cursor?.session ?? '').game === session) presenter?.stop();
    }
    await this.#deps.store.remove(sessionStream(session));
    this.#deps.verdicts.forget(session);
    this.runInternal({ type: 'erase', session, due: false }, answer);
  }

  activity(sessions: readonly string[]): ReturnType<typeof activityByGame> {
    return activityByGame(this.#deps, this.state, sessions);
  }

  review(game: ClassGameEntry, sees: (student: string) => boolean): ReturnType<typeof reviewGame> {
    return reviewGame(this.#deps, this.state, (student) => this.personalData.of(student), game, sees);
  }

  /** Called when a room of this class was loaded, or a game began or ended in it. */
  async follow(room: Room): Promise<void> {
    const { session } = room.state;
    // Uses the lesson in the game's header, because the class may have set another lesson since.
    const id = room.game?.header.lesson;
    const lesson = id === undefined ? {} : { lesson: id };
    const at = this.#deps.wallTime();
    if (session !== null) this.runInternal({ type: 'play', room: room.code, session, at, ...lesson }, () => undefined);
    await this.#rooms.settle(room.code);
    await this.attempts.score(room);
    await this.marker.catchUp(
      (game) => game.room === room.code && !(room.playing && game.session === room.state.session),
    );
  }

  idleFor(): number {
    return this.presence.emptyFor();
  }

  /** Closes the class for eviction. The next request loads the class again. */
  close(reason: 'moved' | null): void {
    this.#log.writer.close();
    this.presence.close();
    if (reason === null) return;
    this.presence.dismiss(reason, () => true);
    this.team.renewPasses();
  }

  /** Runs after a durable change. Deletes what the log no longer refers to, and reconciles the rooms. */
  #changedFrom(before: ClassState): void {
    const { state } = this;
    const isSamePeople = state.present === before.present && state.absent === before.absent;
    for (const [student, token] of isSamePeople ? [] : everyStudent(before)) {
      const now = state.present.get(student)?.token ?? state.absent.get(student);
      // This runs before the rooms are reconciled, so the old connections learn why they were dismissed.
      if (now !== undefined && now !== token) this.presence.dismissStudent(student);
      // A student who has left can be back, under a new token, before the next views are sent.
      if (now === undefined) this.presence.dismiss('removed', ({ who }) => who === student);
    }
    const hasLostVotes = state.deleted !== before.deleted || state.discussions.length < before.discussions.length;
    if (hasLostVotes || state.sitting !== before.sitting) this.reasons.reconcile();
    if (state.sitting > before.sitting) this.recaps.prepare(before.sitting);
    this.#forgetGone(before).catch((error: unknown) => {
      this.#deps.log.error({ error, class: this.code }, 'failed to delete a name');
    });
    if (state.attempts !== before.attempts) this.attempts.revoke(before);
    this.team.follow(before);
    if (
      before.ownerTokenHash !== '' &&
      (state.ownerTokenHash !== before.ownerTokenHash || state.team !== before.team)
    ) {
      this.teamAccounts.prune().catch((error: unknown) => {
        this.#deps.log.error({ error, class: this.code }, 'failed to delete an untied account');
      });
    }
    if (state.ownerTokenHash !== before.ownerTokenHash) this.attempts.rekey(state.ownerTokenHash);
    this.#rooms
      .settleAll(before)
      .catch((error: unknown) => {
        this.#deps.log.error({ error, class: this.code }, 'failed to sync rooms with their class');
      })
      // Views are sent after the rooms are reconciled, so a student can enter the room shown.
      .finally(() => {
        const players = playersConcerned(before, state);
        if (players === null) this.presence.changed();
        else this.presence.changedFor(players);
      });
  }

  /** Deletes the names and attempts of deleted students, restarted attempts, and the names of people whose homework is all gone. */
  async #forgetGone(before: ClassState): Promise<void> {
    const { state } = this;
    const isErased =
      state.games !== before.games && [...before.attempts.keys()].some((room) => !state.attempts.has(room));
    if (state.deleted === before.deleted && state.assignments === before.assignments && !isErased) return;
    const deleted = [...state.deleted].filter((who) => !before.deleted.has(who));
    const people = peopleIn(this.decided);
    const idle = [...peopleIn(before)].filter((person) => !people.has(person));
    for (const person of idle) this.attempts.forget(person);
    const attempts = [...before.attempts.values()].filter(
      ({ assignment, person }) => state.deleted.has(person) || isRestarted(state, assignment, person),
    );
    await Promise.all([
      this.personalData.forget([...new Set([...deleted, ...idle])]),
      ...attempts.map((attempt) => this.attempts.delete(attempt)),
    ]);
  }
}
