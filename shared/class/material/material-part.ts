/** Adds material to a class through the commands that an instructor would send, so the same rules and limits apply. */
import { done, refuse } from '../base/decision.ts';
import type { MarksDecision, MarksEvent, MarksState } from '../marks/types.ts';
import { sealedDraft } from '../homework/homework.ts';
import { uploadColumnId, meetingColumnId } from '../base/columns.ts';
import type { GradingSettings } from './material.ts';
import type { MeetingKey } from '../meetings/meeting.ts';
import {
  FALLBACK_STEPS,
  presetAgendas,
  withIds,
  type MeetingStep,
  type StoredStep,
} from '../meetings/agenda/agenda.ts';
import { digestOfTopics } from '../meetings/agenda/concurrent-edits.ts';
import { digestOf } from '../base/digest.ts';
import { withoutId } from './agenda-file.ts';
import type { ClassProtocols } from '../base/protocol.ts';
import { meetingProtocol } from '../meetings/sittings.ts';
import { hasSittingBegun } from '../meetings/rooms/games.ts';
import { meetingSummaries, withKnownDay } from '../meetings/meeting-list.ts';
import { decideUpload } from '../marks/gradebook-part.ts';
import type { MaterialPart, MaterialDeclaration, PreparingCommand, MaterialCommand } from './types.ts';

export const materialPart: MaterialPart<MaterialDeclaration> = {
  commands: {
    'add-material'(state, command, { protocols, decide, after }) {
      if (command.seen !== undefined && command.seen !== digestOfTopics(meetingSummaries(state)))
        return refuse('changed-meanwhile');
      const events: MarksEvent[] = [];
      let now = state;
      for (const change of changesFor(protocols, state, command)) {
        const decision = typeof change === 'function' ? change(now) : decide(now, change);
        if (!decision.ok) return decision;
        now = after(now, decision.events);
        events.push(...decision.events);
      }
      return done(...events);
    },
  },
};

type Change = PreparingCommand | ((state: MarksState) => MarksDecision);

function* changesFor(
  protocols: ClassProtocols,
  state: MarksState,
  { material, first }: MaterialCommand,
): Generator<Change> {
  const { name, start, meetings, weights } = material;
  if (name !== undefined) yield { type: 'name-class', name };
  if (start !== undefined) yield () => done({ type: 'start-set', at: start });
  for (const lesson of material.lessons) yield { type: 'keep-lesson', lesson };
  const replacesFirst = first === true && isUntouched(protocols, state);
  const idOf = (i: number): string => `added-${state.agendaEdits ?? 0}-${i}`;
  const keyOf = (i: number): MeetingKey => (i === 0 && replacesFirst ? 1 : idOf(i));
  for (const [i, { topic, protocol, steps: bare }] of meetings.entries()) {
    const steps = withIds(bare) as readonly MeetingStep[];
    if (keyOf(i) === 1) {
      yield { type: 'set-steps', protocol, steps };
      yield { type: 'set-topic', meeting: 1, topic };
    } else yield { type: 'add-meeting', id: idOf(i), topic, protocol, steps };
  }
  const known = state.schedule?.flat();
  const dates = meetings.flatMap(
    (one, i) => one.dates?.map((date) => withKnownDay({ ...date, meeting: keyOf(i) }, known)) ?? [],
  );
  if (dates.length > 0) yield { type: 'set-dates', dates };
  const keys = meetings.length > 0 ? meetings.map((_, i) => keyOf(i)) : meetingSummaries(state).map(({ key }) => key);
  for (const { meeting: position, ...homework } of material.homework) {
    const meeting = keys[Number(position) - 1];
    // Whoever wrote the material may have shown its keys at once, but this class's instructor hasn't chosen to.
    yield { type: 'save-draft', homework: sealedDraft(meeting === undefined ? homework : { ...homework, meeting }) };
  }
  if (weights !== undefined) yield* weighing(weights, state.gradebook.uploads?.length ?? 0);
}

function* weighing({ gradeBy, leftOutMeetings, columns }: GradingSettings, earlierColumns: number): Generator<Change> {
  yield { type: 'grade-by', mark: gradeBy };
  for (const meeting of leftOutMeetings) yield { type: 'count-column', column: meetingColumnId(meeting), on: false };
  for (const [i, { leftOut, ...changes }] of columns.entries()) {
    const column = uploadColumnId(earlierColumns + i + 1);
    yield (now) => decideUpload(now, { type: 'add-upload', title: changes.title });
    yield (now) => decideUpload(now, { type: 'set-upload', column, changes });
    yield { type: 'count-column', column, on: !leftOut };
  }
}

/** Whether the class has only its first meeting, which nobody has begun, named or edited. */
function isUntouched(protocols: ClassProtocols, state: MarksState): boolean {
  const [only, another] = meetingSummaries(state);
  if (state.sitting > 1 || another !== undefined || only?.topic !== null || hasSittingBegun(state)) return false;
  // Earlier releases prepared the same agendas without `sets`.
  const contentOf = (steps: readonly StoredStep[]): string =>
    digestOf(steps.map((step) => ({ ...withoutId(step), sets: undefined })));
  const prepared = [
    FALLBACK_STEPS,
    ...[0, 1].flatMap((earlier) => presetAgendas(meetingProtocol(protocols, state).outline, earlier)),
  ];
  return prepared.map(contentOf).includes(contentOf(state.agenda.steps));
}
