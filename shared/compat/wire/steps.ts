/** Hides the kinds and fields of steps that a client doesn't know, and restores them when it sends a step back. */
import type { ClassCommand, ClassState } from '../../class/model/class.ts';
import type { MeetingStep, StepKind, StoredStep } from '../../class/model/agenda.ts';
import { canonicalJson, digestOf } from '../../class/agenda-edits.ts';
import { findMeeting, meetingsIn } from '../../class/state/meeting-list.ts';
import { shownSteps } from '../../class/state/shown-agenda.ts';
import { sittingOf } from '../../class/state/sittings.ts';
import { isPlayActivity } from '../../class/state/turnout.ts';
import { hasOtherConcept } from '../../class/steps/table.ts';
import type { Outlined } from '../../engine/game/outline.ts';
import { findProtocol, type Named } from '../../engine/game/protocol-id.ts';
import type { ClassView } from '../../wire/class-view.ts';
import { CLASS_BATTLES_SINCE, DISCUSSION_FIELDS_SINCE, MASTERY_SINCE, SETS_SINCE } from './versions.ts';

/** The version that introduced each field. */
const SINCE: Readonly<Record<string, number>> = {
  rich: 7,
  puzzle: 7,
  clock: 7,
  firstNight: 8,
  story: 9,
  optional: 9,
  concepts: 9,
  sets: SETS_SINCE,
  campaign: MASTERY_SINCE,
  concept: DISCUSSION_FIELDS_SINCE,
  reasons: DISCUSSION_FIELDS_SINCE,
};

/** The version that introduced each kind, and the kind that is shown in its place before that. */
const STAND_INS: Readonly<Record<string, { readonly since: number; readonly kind: StepKind }>> = {
  // `play` is the closest kind, because there too the rooms play whatever they are set up for.
  battles: { since: CLASS_BATTLES_SINCE, kind: 'play' },
};

const ALL_KNOWN_SINCE = Math.max(...Object.values(SINCE), ...Object.values(STAND_INS).map(({ since }) => since));

const isUnknown = (version: number, field: string): boolean => version < (SINCE[field] ?? 0);

function kindShownTo<Kind extends string>(version: number, kind: Kind): Kind | StepKind {
  const standIn = STAND_INS[kind];
  return standIn && version < standIn.since ? standIn.kind : kind;
}

/** The fields hidden from clients that don't know them. Earlier releases sent the rest to all clients, which may pass them on. */
export const HIDDEN_STEP_FIELDS = ['story', 'optional', 'sets', 'campaign', 'concept', 'reasons'];
const STARTED_WITHOUT = HIDDEN_STEP_FIELDS.filter((field) => field !== 'optional');

/** The step as this version is shown it. Returns the same object if nothing has to be hidden. */
export function stepForVersion<One extends StoredStep>(version: number, step: One, hidden = HIDDEN_STEP_FIELDS): One {
  const kind = kindShownTo(version, step.kind);
  const fields = Object.entries(step).filter(([field]) => !hidden.includes(field) || !isUnknown(version, field));
  const isWhole = kind === step.kind && fields.length === Object.keys(step).length;
  return isWhole ? step : ({ ...Object.fromEntries(fields), kind } as One);
}

/** A step stays optional whoever starts it, so that nobody loses a mark for a game that they were told wouldn't count. */
export const stepAsStartedBy = (version: number, step: StoredStep): StoredStep =>
  stepForVersion(version, step, STARTED_WITHOUT);

export function withoutHiddenConcept<One extends StoredStep>(version: number, step: One): One {
  return 'concept' in step ? stepForVersion(version, step, ['concept']) : step;
}

export function stepsForVersion<One extends StoredStep>(steps: readonly One[], version: number): readonly One[] {
  const shown = steps.map((step) => stepForVersion(version, step));
  return shown.every((step, i) => step === steps[i]) ? steps : shown;
}

export function withKnownSteps(view: ClassView, version: number): ClassView {
  if (version >= ALL_KNOWN_SINCE) return view;
  if (view.role === 'student') {
    const kind = kindShownTo(version, view.activity.kind);
    return kind === view.activity.kind ? view : { ...view, activity: { ...view.activity, kind } };
  }
  const { agenda, counting, ...rest } = view;
  const steps = agenda.steps;
  const previous = agenda.previous;
  return {
    ...rest,
    ...(counting && (version >= CLASS_BATTLES_SINCE || !isPlayActivity(counting.activity)) && { counting }),
    agenda: {
      ...agenda,
      steps: stepsForVersion(steps, version),
      previous: previous && stepsForVersion(previous, version),
    },
  };
}

/** Leaves out what the protocol would refuse and this version can't see: battles become `play`, and a discussion loses its concept. */
export function fitStepsToProtocol<One extends StoredStep>(
  protocols: Outlined,
  meeting: Named,
  steps: readonly One[],
  version: number,
): readonly One[] {
  const outline = findProtocol(protocols, meeting)?.outline;
  const fitted = steps.map((step) => {
    if (step.kind === 'battles' && outline?.hasCunning === undefined) return stepForVersion(version, step);
    return outline && hasOtherConcept(outline, step) ? withoutHiddenConcept(version, step) : step;
  });
  return fitted.every((step, i) => step === steps[i]) ? steps : fitted;
}

/** The command as it would be if its sender had known every field of the class's agendas. */
export function withHiddenFields<Command extends ClassCommand>(
  protocols: Outlined,
  state: ClassState,
  command: Command,
  version: number,
): Command;
export function withHiddenFields(
  protocols: Outlined,
  state: ClassState,
  command: ClassCommand,
  version: number,
): ClassCommand {
  if (version >= ALL_KNOWN_SINCE) return command;
  const { type } = command;
  if (type === 'add-material') {
    const meetings = command.material.meetings.map((one) => ({
      ...one,
      steps: fitStepsToProtocol(protocols, one, one.steps, version),
    }));
    return { ...command, material: { ...command.material, meetings } };
  }
  if (type !== 'set-steps' && type !== 'add-meeting' && type !== 'swap-meeting' && type !== 'remove-meeting')
    return command;
  const all = meetingsIn(state);
  const key = type === 'set-steps' || type === 'remove-meeting' ? command.meeting : undefined;
  const meeting = type === 'add-meeting' ? undefined : findMeeting(all, key ?? sittingOf(state).meeting);
  const own = shownSteps(meeting?.steps ?? []);
  const isFresh = 'replaces' in command && command.replaces === digestOf(stepsForVersion(own, version));
  const checked = isFresh ? { ...command, replaces: digestOf(own) } : command;
  if (checked.type !== 'set-steps' && checked.type !== 'add-meeting') return checked;
  const protocol = checked.protocol ?? meeting?.protocol;
  const plans = [meeting, ...all].flatMap((one) => (one?.protocol === protocol && one ? [shownSteps(one.steps)] : []));
  const source = sourceOf(checked.steps, plans, version) ?? (meeting?.protocol === protocol ? own : []);
  const steps = checked.steps.map((step) => restored(step, source, version));
  return { ...checked, steps: fitStepsToProtocol(protocols, { ...meeting, ...checked }, steps, version) };
}

/** Finds the first agenda with the most matching steps, if over half match. Ids can't identify it, as agendas share them. */
function sourceOf(sent: readonly MeetingStep[], plans: readonly (readonly MeetingStep[])[], version: number) {
  const texts = sent.map(canonicalJson);
  const counts = plans.map(
    (steps) => steps.filter((one) => texts.includes(canonicalJson(stepForVersion(version, one)))).length,
  );
  const most = Math.max(0, ...counts);
  return 2 * most > sent.length ? plans[counts.indexOf(most)] : undefined;
}

function restored(sent: MeetingStep, steps: readonly MeetingStep[], version: number): MeetingStep {
  const stored = steps.find((one) => one.id === sent.id && stepForVersion(version, one).kind === sent.kind);
  // If the client gave a `play` step a lesson or settings, it means a real `play` step, so restore nothing.
  if (stored === undefined || 'lesson' in sent || 'settings' in sent) return sent;
  const unknown = Object.entries(stored).filter(([field]) => isUnknown(version, field));
  return { ...Object.fromEntries(unknown), ...sent, kind: stored.kind } as MeetingStep;
}
