/**
 * The agendas of earlier releases, which ran a class in rounds: seat everyone, play, poll, debrief. Such an agenda stays as it
 * is stored for as long as older clients run it. Today's pages see its `shownAgenda`, and their first command stores that.
 */
import type { ClassCommand, ClassState } from '../../class/model/class.ts';
import { AGENDAS, minutesOf, stepId, type StoredStep } from '../../class/model/agenda.ts';
import { isCurrentMeeting } from '../../class/state/meeting-list.ts';
import { isHiddenStep, isRetiredStep, shownAgenda } from '../../class/state/shown-agenda.ts';
import { RECORDS_SINCE } from '../wire/versions.ts';
import type { StoredEvent } from '../class/log.ts';
import type { ClassWithPolls } from '../poll/model.ts';
import { oldStep, type OldStep } from './model.ts';

/** Whether the command refers to the agenda as current clients see it, while the class is running in rounds. */
export function needsAgendaUpgrade(state: ClassState, command: ClassCommand, version: number): boolean {
  const { type } = command;
  if (version < RECORDS_SINCE && type !== 'go') return false;
  if (type === 'set-steps' && !isCurrentMeeting(state, command.meeting)) return false;
  if (type === 'slide') {
    // Older clients send `slide` too, but never at a hidden step that current pages show as the briefing before it.
    const { steps, at } = state.plan;
    const step = steps[at];
    const shown = shownAgenda(state.plan);
    return step !== undefined && isHiddenStep(step, at) && shown.steps[shown.at]?.kind === 'brief';
  }
  return (
    ['go', 'set-steps', 'swap-meeting', 'show-shortlist', 'open-moment'].includes(type) &&
    upgradeAgenda(state).length > 0
  );
}

/** Stores the upgrade, and ends any poll, because current clients can't end one. */
export function upgradeAgenda({ plan, asks = [] }: ClassWithPolls): readonly StoredEvent[] {
  const { steps, at } = shownAgenda(plan);
  return [
    ...(asks.at(-1)?.on === true ? [{ type: 'thawed', ask: asks.length } as const] : []),
    ...(plan.steps.some(isRetiredStep) ? [{ type: 'planned', steps, step: at } as const] : []),
  ];
}

/**
 * For the next meeting, a timed agenda of rounds gives way to the prepared agenda that is closest in length. For a client
 * before version 4, so does a timed agenda without any games.
 */
export function withoutRounds(steps: readonly StoredStep[], version: number): readonly StoredStep[] {
  const length = minutesOf(steps);
  const has = (kind: StoredStep['kind']): boolean => steps.some((step) => step.kind === kind);
  const isOwn = steps.some(({ id }) => id !== undefined);
  if (isOwn || length === 0 || has('missions') || !(has('play') || version < RECORDS_SINCE)) return steps;
  return AGENDAS[length < 35 ? 20 : length < 70 ? 50 : 90];
}

/**
 * The `plan` command knows only a step's kind, minutes and lesson. Each step that it sends back keeps everything else. There
 * are no ids to go by, so a step is recognised by its own minutes or by both of its neighbours, and the best matches come first.
 */
export function withStoredFields(sent: readonly OldStep[], stored: readonly StoredStep[]): readonly StoredStep[] {
  const shown = stored.map(oldStep);
  const isAlike = (i: number, k: number): boolean =>
    sent[i]?.kind === shown[k]?.kind && sent[i]?.lesson === shown[k]?.lesson;
  const likeness = (i: number, k: number): number =>
    isAlike(i, k) ? 2 + Number(sent[i]?.minutes === shown[k]?.minutes) : 0;
  const pairs = sent.flatMap((_, i) =>
    shown.flatMap((_one, k) => {
      const isRecognised = likeness(i, k) === 3 || (isAlike(i, k) && isAlike(i - 1, k - 1) && isAlike(i + 1, k + 1));
      return isRecognised ? { i, k, score: 10 * likeness(i, k) + likeness(i - 1, k - 1) + likeness(i + 1, k + 1) } : [];
    }),
  );
  const isOnlyRetimed = sent.length === shown.length && sent.every((_, i) => isAlike(i, i));
  const origins = new Map<number, number>(isOnlyRetimed ? sent.map((_, i) => [i, i]) : []);
  for (const { i, k } of pairs.sort((a, b) => b.score - a.score)) {
    if (!origins.has(i) && ![...origins.values()].includes(k)) origins.set(i, k);
  }
  const steps = sent.map((step, i) => ({ ...(stored[origins.get(i) ?? -1] ?? step), minutes: step.minutes }));
  if (steps.every((step) => !('id' in step))) return steps;
  // A step without an id is identified by its index, which could collide with another step's id.
  const taken = stored.map((_, at) => stepId({ steps: stored, at }));
  const free = Array.from({ length: stored.length + sent.length }, (_, i) => String(i)).filter(
    (id) => !taken.includes(id),
  );
  return steps.map((step, i) => ({
    ...step,
    id: taken[origins.get(i) ?? -1] ?? free.shift(),
  })) as readonly StoredStep[];
}
