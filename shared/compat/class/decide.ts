/** Decides the students' retired commands, and limits the class's own commands for polls and older clients. */
import { decideClassInternal } from '../../class/class.ts';
import type { InternalClassCommand } from '../../class/model/class.ts';
import type { ClassDecision } from '../../class/model/decision.ts';
import type { Student } from '../../class/model/people.ts';
import type { ClassProtocols } from '../../class/protocol.ts';
import { isOnMissions } from '../../class/steps/missions.ts';
import { canPlayIn, decideKnownMission, isMarching, type Versions } from '../mixed/seating.ts';
import { activePoll, decideGuess } from '../poll/poll.ts';
import { decideHandIn, NO_SHEETS, sheetKey } from '../sheets/sheets.ts';
import type { RetiredStudentCommand } from './commands.ts';
import { acceptStored, refuse, type StoredClass, type StoredDecision } from './log.ts';

export function decideRetiredStudent(state: StoredClass, command: RetiredStudentCommand, by: Student): StoredDecision {
  const enrolled = state.students.get(by);
  if (enrolled === undefined) return refuse('unknown-student');
  if (command.type === 'guess') return decideGuess(state, command.guess, by);
  return acceptStored(...decideHandIn(state.sheets ?? NO_SHEETS, command, by, sheetKey(state.code, enrolled.token)));
}

export function decideMixedInternal(
  protocols: ClassProtocols,
  state: StoredClass,
  command: InternalClassCommand,
  mostStudents: number,
  versions: Versions,
): ClassDecision {
  if (command.type === 'next-mission')
    return { ok: true, events: decideKnownMission(protocols, state, command, versions) };
  const decision = decideClassInternal(protocols, state, command, mostStudents);
  if (!decision.ok || (command.type !== 'arrive' && command.type !== 'return')) return decision;
  const version = command.type === 'arrive' ? command.version : versions.versionOf(command.student);
  // A student who arrives during a poll doesn't take a bot's seat, and an older client doesn't join a march.
  const mayJoin = (room: string): boolean =>
    isMarching(protocols, state)
      ? canPlayIn(state, room, version, versions)
      : !activePoll(state) || isOnMissions(state);
  const events = decision.events.filter(
    (event) => event.type !== 'placed' || !event.place || mayJoin(event.place.room),
  );
  return { ok: true, events };
}
