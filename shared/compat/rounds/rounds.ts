/** The commands with which older clients run a class in rounds. Today's pages send none of them. */
import * as v from 'valibot';
import type { StepChange } from '../../class/decide/plan.ts';
import { newRound, nextRound } from '../../class/decide/seats.ts';
import { done, eventsOf, refuse, type ClassDecision, type DecisionContext } from '../../class/model/decision.ts';
import type { ClassEvent } from '../../class/model/events.ts';
import { OLD_KINDS, type OldGo, type OldStep, type RoundsCommand } from '../../class/model/legacy.ts';
import { PLAN_LIMITS, gamesAt, isPaused, type Plan, type StoredStep } from '../../class/model/plan.ts';
import type { ClassState } from '../../class/model/state.ts';
import type { ClassProtocol } from '../../class/protocol.ts';
import { inTurn } from '../../class/state/evolve.ts';
import { settleFor, undraft } from '../../class/steps/play.ts';
import { rulesOf } from '../../class/steps/table.ts';
import { number, numberOrNone } from '../../game/schemas.ts';
import { lessonId } from '../../lessons/schema.ts';
import { askThatIsOn, freeze, show, thaw } from '../poll/poll.ts';

const oldStep: v.GenericSchema<unknown, OldStep> = v.strictObject({
  kind: v.picklist(OLD_KINDS),
  minutes: v.nullable(v.pipe(number, v.maxValue(PLAN_LIMITS.minutes))),
  lesson: v.exactOptional(v.nullable(lessonId)),
});
export const oldSteps = v.pipe(v.array(oldStep), v.minLength(1), v.maxLength(PLAN_LIMITS.steps));

/** The schemas of the commands above, given those of a room's code and a protocol's id. */
export function roundsCommands(code: v.GenericSchema<unknown, string>, protocol: v.GenericSchema<unknown, string>) {
  const campaign = v.exactOptional(v.literal(true));
  return [
    v.strictObject({ type: v.literal('step'), from: numberOrNone, to: numberOrNone, campaign }),
    v.strictObject({ type: v.literal('plan'), steps: oldSteps, protocol: v.exactOptional(protocol) }),
    v.strictObject({ type: v.literal('next-round'), rotate: v.boolean() }),
    v.strictObject({ type: v.literal('freeze'), rooms: v.pipe(v.array(code), v.minLength(1), v.maxLength(200)) }),
    v.strictObject({ type: v.picklist(['show', 'thaw']) }),
  ] as const;
}

export function decideRounds(
  protocol: ClassProtocol,
  state: ClassState,
  command: Exclude<RoundsCommand, OldGo>,
  context: DecisionContext,
): ClassDecision {
  switch (command.type) {
    case 'plan':
      return state.plan.at in command.steps ? done({ type: 'planned', steps: command.steps }) : refuse('unknown-step');
    case 'next-round':
      if (context.playing.size > 0) return refuse('game-on');
      return askThatIsOn(state) ? refuse('frozen') : done(...nextRound(protocol.outline, state, command.rotate));
    case 'freeze':
      return freeze(protocol, state, command.rooms, context);
    case 'show':
      return show(state, context);
    case 'thaw':
      return thaw(state, context);
  }
}

/** Unlike `go`, this starts a step's games whenever the class enters it, and leaves running games alone. */
export function oldChangeFor(
  protocol: ClassProtocol,
  state: ClassState,
  command: OldGo,
  context: DecisionContext,
): StepChange | null {
  const { steps, at } = state.plan;
  const { from, to, campaign } = command;
  const step = steps[to];
  if (from !== at || step === undefined) return null;
  const endPoll = (now: ClassState) => eventsOf(thaw(now, context)).filter(({ type }) => type !== 'stepped');
  const events = inTurn(protocol, state, endPoll, (now) => {
    if (step.kind === 'ask') return eventsOf(freeze(protocol, now, now.rooms, context));
    return context.playing.size > 0 ? [] : prepare(protocol, now, step, to);
  });
  // If all games are over, nobody can be asked. The class skips to the step after the poll.
  const isSkipped = step.kind === 'ask' && to + 1 in steps && !events.some(({ type }) => type === 'frozen');
  return {
    prepare: () => events,
    seats: (now) => step.kind === 'sit' || (rulesOf(step).games?.seats(protocol.outline, now) ?? false),
    stepped: { step: isSkipped ? to + 1 : to, ...(campaign && { campaign }) },
  };
}

function prepare(protocol: ClassProtocol, state: ClassState, step: StoredStep, at: number): readonly ClassEvent[] {
  if (step.kind === 'missions') return newRound(protocol.outline, state, false);
  if (step.kind !== 'sit') return rulesOf(step).games?.prepare(protocol, state, step) ?? [];
  const game = state.plan.steps.slice(at).find((one) => one.kind === 'play');
  return inTurn(
    protocol,
    state,
    (now) => undraft(protocol.outline, now),
    (now) => (game === undefined ? [] : settleFor(protocol, now, game)),
  );
}

/** Whether this step calls last orders in the games that are still running. */
export function isAfterPlay(kind: StoredStep['kind'] | undefined): boolean {
  return kind === 'look-back' || kind === 'discuss' || kind === 'ticket' || kind === 'end';
}

/** Whether this step goes back to playing, or enters or leaves missions. Running games then end without last orders. */
export function oldStepEndsGames(plan: Plan, { from, to }: OldGo): boolean {
  const { steps, at } = plan;
  // Games that today's pages have paused resume.
  if (isPaused(plan) && gamesAt(plan) === to) return false;
  const [before, after] = [steps[at]?.kind, steps[to]?.kind];
  if (at !== from || after === undefined) return false;
  return (before === 'missions') !== (after === 'missions') || (after === 'play' && isAfterPlay(before));
}
