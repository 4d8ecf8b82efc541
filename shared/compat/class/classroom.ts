/** A class that clients of every wire version can share. It translates commands on their way in, and views on their way out. */
import type { PreparedCommand } from '../../class/instruction.ts';
import type { ClassCommand, InternalClassCommand } from '../../class/model/class.ts';
import type { Student } from '../../class/model/people.ts';
import { stepId } from '../../class/model/agenda.ts';
import { shownAgenda } from '../../class/state/shown-agenda.ts';
import { schemeOf } from '../../class/state/sittings.ts';
import type { OnCommit } from '../../host/base/stream-writer.ts';
import type { HostClassDecision } from '../../host/class/class-log.ts';
import type { ClassViewer } from '../../host/class/class-presence.ts';
import { Classroom } from '../../host/class/classroom.ts';
import type { Room } from '../../host/room/room.ts';
import type { ClassView } from '../../wire/class-view.ts';
import { WIRE_VERSION } from '../../wire/wire.ts';
import { MARKING_SCHEME_SINCE } from '../wire/versions.ts';
import { AttemptsWithScripts } from '../lessons/attempts.ts';
import { OlderStudents } from '../mixed/older-students.ts';
import { withOlderClients } from '../mixed/seating.ts';
import { pauseForPoll, polledGames, RoomsWithPolls } from '../poll/rooms.ts';
import { needsAgendaUpgrade, upgradeAgenda } from '../rounds/stored-agendas.ts';
import { withoutDays } from '../wire/days.ts';
import { viewForVersion } from '../wire/own-questions.ts';
import { withoutSkips } from '../wire/skips.ts';
import { withTasksAsLessons } from '../wire/tasks.ts';
import { withOldFields, withoutAbsence } from '../wire/views.ts';
import { isRetiredCommand, type AnyClassCommand, type AnyStudentCommand } from './commands.ts';
import { decideMixedInternal, decideRetiredStudent } from './decide.ts';
import { translateCommand } from './instructions.ts';
import { asClassDecision, asClassEvents } from './log.ts';
import { withKnownSteps } from '../wire/steps.ts';
import { withMisses } from '../wire/misses.ts';

export class MixedClassroom extends Classroom {
  readonly older: OlderStudents;

  constructor(...[code, deps, past, drop]: ConstructorParameters<typeof Classroom>) {
    super(code, deps, past, drop, { ClassRooms: RoomsWithPolls, Attempts: AttemptsWithScripts });
    const { log, rooms, presence, names } = this;
    this.older = new OlderStudents({ log, rooms, presence, names }, deps);
  }

  /** The follow-up work awaits no timer or store, so it goes into the same commit as the command. */
  override async teach(
    id: string,
    command: AnyClassCommand,
    answer: OnCommit,
    step?: string,
    version = WIRE_VERSION,
  ): Promise<void> {
    const isInTime = step === undefined || step === stepId(shownAgenda(this.decided.plan));
    if (isInTime && !isRetiredCommand(command) && needsAgendaUpgrade(this.decided, command as ClassCommand, version))
      this.log.append(null, () => asClassEvents(upgradeAgenda(this.decided)));
    this.older.callRoll();
    if (isInTime && version < MARKING_SCHEME_SINCE) this.#recallDisconnected(command);
    await super.teach(id, command as ClassCommand, answer, step, version);
    pauseForPoll(this.#running(), this.decided);
    this.older.callRoll();
    if (command.type === 'go' || command.type === 'seat') await this.older.seat();
  }

  override viewFor(viewer: ClassViewer): ClassView | null {
    const view = super.viewFor(viewer);
    const { version } = viewer;
    const known = view && this.older.withoutMarch(withoutAbsence(withKnownSteps(view, version), version), version);
    if (known === null) return null;
    const older = [withoutSkips, withoutDays, withTasksAsLessons].reduce((one, adapt) => adapt(one, version), known);
    return viewForVersion(withOldFields(withMisses(older, this.protocols, this.state), this.state), version);
  }

  protected override decideStudent(student: Student, command: AnyStudentCommand): HostClassDecision {
    return command.type === 'guess' || command.type === 'hand-in'
      ? asClassDecision(decideRetiredStudent(this.decided, command, student))
      : super.decideStudent(student, command);
  }

  protected override decideInternal(command: InternalClassCommand): HostClassDecision {
    return decideMixedInternal(this.protocols, this.decided, command, this.deps.limits.students, this.older.versions);
  }

  protected override instructionFor(command: AnyClassCommand, version: number): PreparedCommand {
    const { protocols, older } = this;
    const instruction = translateCommand(protocols, command, version, () => polledGames(this.#running()));
    return {
      ...instruction,
      decide(state, context) {
        const decision = instruction.decide(state, context);
        return asClassDecision(
          withOlderClients(protocols, state, command.type, decision, context.playing, older.versions),
        );
      },
    };
  }

  /** Readmits students who just disconnected, so that an older client, which doesn't know they count as absent, can seat them. */
  #recallDisconnected(command: AnyClassCommand): void {
    const { decided, presence } = this;
    if (schemeOf(decided, { meeting: decided.meeting }).scheme === undefined) return;
    const students = command.type === 'swap' ? command.students : command.type === 'move' ? [command.student] : [];
    for (const student of students)
      if (presence.whereabouts(student).is === 'away' && presence.wasJustHere(student)) this.term.welcome(student);
  }

  #running(): readonly Room[] {
    return this.decided.rooms.flatMap((code) => this.deps.rooms.running(code) ?? []);
  }
}
