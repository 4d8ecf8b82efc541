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
import { peopleIn } from '#shared/class/homework/attempts.ts';
import type { JoiningRule, Student } from '#shared/class/base/people.ts';
import { teacherByToken } from '#shared/class/people/students.ts';
import { findClassGame } from '#shared/class/meetings/rooms/games.ts';
import type { ClassGameEntry } from '#shared/class/meetings/rooms/types.ts';
import { decideWorksheet } from '#shared/class/homework/worksheets.ts';
import { CLOSED_CODES, refused, type Refused } from '#shared/wire/refusal.ts';
import type { ClassView, DashboardView, RetentionDays, LimitWarning } from '#shared/wire/class-view.ts';
import type { RegistryItem } from '../../base/registry.ts';
import type { Room } from '../../room/room.ts';
import type { StreamLength } from '../../base/event-stream.ts';
import type { OnCommit } from '../../base/stream-writer.ts';
import { Attempts } from '../homework/attempts.ts';
import type { HostDowntime } from '../../base/clock.ts';
import { Admission } from '../people/admission.ts';
import { HomeworkIdentities } from '../homework/identities.ts';
import { ticketHolderIn } from '#shared/class/marks/whose-work/meeting-work.ts';
import { withTryBegun } from '#shared/class/marks/whose-work/begun-tries.ts';
import { ClassPresence, INSTRUCTOR, type ClassViewer, type ClassViewerId } from '../base/presence.ts';
import { PersonalData, type StoredPersonalData } from '../people/personal-data.ts';
import { ClassReasons } from '../meetings/reasons.ts';
import type { StoredReason } from '#shared/class/meetings/discussion/reason.ts';
import { ClassRooms } from '../meetings/rooms.ts';
import { limitWarnings } from './limit-warnings.ts';
import { PuzzleProgress } from '../meetings/puzzle-progress.ts';
import { forgetGone } from './removal.ts';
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
import { joinedNow } from '#shared/class/marks/joining.ts';
import { MarkAdjustments } from '../marks/adjustments.ts';
import type { MeetingsHooks } from '../meetings/types.ts';
import type { PeopleHooks } from '../people/types.ts';
import { RecordCommands } from './record-commands.ts';
import { SentHints } from '../meetings/sent-hints.ts';
import { TeamAccess } from '../meetings/team-access.ts';
import type { MarksDecision } from '#shared/class/marks/types.ts';
import { hasWorked } from '#shared/class/homework/work-lookup.ts';
import { typedWorkOf } from '#shared/class/homework/typed-work.ts';
import type { SignedIn } from '#shared/class/people/sign-in/browsers.ts';
import { joiningRuleOf } from '#shared/class/people/sign-in/joining.ts';
import { upgradeRegister } from '#shared/class/whole/earlier-register.ts';
import type { SignInView } from '#shared/wire/wire.ts';
import { WhoseWork } from '../marks/whose-work.ts';
import { NameSignIn } from '../people/name-sign-in.ts';
import { signInVerified, type VerifiedRequest } from '../people/verified-sign-in.ts';
import { followLeavers, followSignIns, keepOneSeat, type SeatParts } from './one-seat.ts';
import { roomKeysOf } from './room-access.ts';
import type { StudentRecord } from '#shared/class/people/records/records.ts';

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
  readonly names: NameSignIn;
  readonly signIn: (request: VerifiedRequest) => Promise<SignInView | Refused>;
  readonly whoseWork: WhoseWork;
  readonly identities: HomeworkIdentities;
  readonly #deps: ClassDeps;
  readonly #log: WholeLog;
  readonly #rooms: ClassRooms;
  readonly #teaching: TeachingCommands;
  readonly #seats: SeatParts;
  readonly roomKeysOf = (tokenHash: string): readonly string[] => roomKeysOf(this, tokenHash);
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
      sitting: () => log.decided.sitting,
      hasCourse: () => this.course.isConnected,
      hasWorked: (who) => hasWorked(log.decided, who),
      typedWork: (record) => typedWorkOf(log.decided, record, this.personalData.of),
      upgrade: (register, nameOf) =>
        upgradeRegister(deps.protocols, log.state, register, { nameOf, tokenHash: deps.ids.tokenHash }),
      afterEdit: async (before, after) => {
        await followSignIns(this.#seats, before, after);
        await this.course.forgetGone(before, after);
      },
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
    this.enrolment = new Enrolment<InternalClassCommand>(log, this.personalData, hooks);
    this.marker = new GameMarker(log, presence.history, deps);
    this.term = new TermTracker(log, presence, this.marker, this.personalData, deps);
    const { personalData, term, marker, enrolment } = this;
    const admission = new Admission(log, personalData, enrolment, hooks, deps);
    const people = { log, personalData, presence, enrolment, admission, hooks };
    const adjustments = new MarkAdjustments(log, personalData, enrolment, deps);
    const whoseWork = new WhoseWork({ log, personalData, enrolment, marker }, deps);
    const letIn = (students: readonly string[]) => this.#letIn(students);
    this.#seats = { log, presence, personalData, rooms: deps.rooms };
    this.admission = admission;
    this.whoseWork = whoseWork;
    this.names = new NameSignIn(people, deps);
    this.signIn = (request) => signInVerified(people, request);
    this.records = new RecordCommands({ log, personalData, enrolment, adjustments, whoseWork, letIn });
    this.identities = new HomeworkIdentities(log, personalData, deps);
    this.attempts = new Attempts(log, personalData, this.#rooms, this.identities, {
      ...deps,
      wallTime: () => this.now(),
    });
    this.uploads = new GradebookUploads(log, this.personalData);
    this.team = new Team(log, this.personalData, presence, deps);
    this.access = new TeamAccess(log, personalData, deps);
    this.ownerTokens = new OwnerTokens(log, deps.store);
    this.teamAccounts = new TeamAccounts(log, deps.store);
    this.studentAccounts = new StudentAccounts(hooks, this.personalData, this.enrolment, this.admission);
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

  get joining(): JoiningRule {
    return joiningRuleOf(this.state, this.course.isConnected);
  }

  get turnedAway(): number {
    return this.names.turnedAway;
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
    const signedIn = this.signedInAs(viewer);
    return signedIn && studentView(this, who, signedIn);
  }

  /** Null once the browser with which a student has entered is signed out, or is no longer that student's. */
  signedInAs({ who, token }: ClassViewer): SignedIn | null {
    const signedIn = this.personalData.signedInWith(token);
    return signedIn?.record.pseudonyms.includes(who) ? signedIn : null;
  }

  #dashboardViewFor(teacher: Teacher | null, atServer: boolean): DashboardView | null {
    const view = dashboardView(this, atServer);
    return teacher === OWNER ? view : teacher && colleagueView(view, teacher, this);
  }

  /** The holder of the token with this hash. Null if nobody in the class has it. */
  whoHas(tokenHash: string): ClassViewerId | null {
    return teacherByToken(this.state, tokenHash)
      ? INSTRUCTOR
      : (this.personalData.signedInWith(tokenHash)?.student ?? null);
  }

  /** Whether a replay could give away the answer to an open question. */
  get hidesReplays(): boolean {
    return isAnswerSecret(this.state) || isAnswerSecret(this.decided);
  }

  async #letIn(students: readonly string[]): Promise<Refused | null> {
    const refusal = await this.admission.letIn(students);
    const connected = students.filter((student) => this.presence.whereabouts(student).is === 'here');
    if (refusal === null) for (const student of connected) this.term.welcome(student);
    return refusal;
  }

  async noteEntry(student: Student): Promise<void> {
    const record = this.personalData.recordOf(student);
    if (record !== null) await keepOneSeat(this.#log, record);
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

  study(student: Student, record: StudentRecord, id: string, command: StudentCommand, answer: OnCommit): void {
    const own = `${student}:${id}`;
    const decide = () => {
      const sender = { aliases: record.pseudonyms, holder: ticketHolderIn(this.decided, record) ?? student };
      return this.#withTry(decideStudent(this.protocols, this.decided, command, student, this.now(), sender));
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
      ...this.identities.termsOf(this.personalData.recordOf(sheet.person), sheet.assignment),
    };
    this.#log.run(
      null,
      { who: sheet.person },
      () => this.#withTry(decideWorksheet(this.protocols, this.decided, sheet, command, context)),
      answer,
    );
  }

  #withTry(decision: MarksDecision): MarksDecision {
    return withTryBegun(this.decided, decision, this.now());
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
    followLeavers(this.#seats, before);
    const hasLostVotes = state.deleted !== before.deleted || state.discussions.length < before.discussions.length;
    if (hasLostVotes || state.sitting !== before.sitting) this.reasons.reconcile();
    if (state.sitting > before.sitting) this.recaps.prepare(before.sitting);
    forgetGone(this, before).catch((error: unknown) => {
      this.#deps.log.error({ error, class: this.code }, 'failed to delete a name');
    });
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
}
