/** The `step` command, with which older clients take a class through its rounds. */
import { opening } from '../../class/decide/discussion.ts';
import { takeStep, type StepChange } from '../../class/decide/plan.ts';
import { newRound } from '../../class/decide/seats.ts';
import type { DecisionContext } from '../../class/model/decision.ts';
import type { ClassEvent } from '../../class/model/events.ts';
import { gamesAt, isPaused, type Plan, type StoredStep } from '../../class/model/plan.ts';
import type { ClassState } from '../../class/model/state.ts';
import type { ClassProtocol } from '../../class/protocol.ts';
import { inTurn } from '../../class/state/evolve.ts';
import { settleFor, undraft } from '../../class/steps/play.ts';
import { rulesOf } from '../../class/steps/table.ts';
import { done, refuse, type StoredDecision } from '../class/log.ts';
import { evolvePolls } from '../poll/evolve.ts';
import type { ClassWithPolls, PolledGames } from '../poll/model.ts';
import { askThatIsOn, freeze } from '../poll/poll.ts';
import { oldKind, type OldGo } from './model.ts';
import type { Policy } from '../../class/model/policy.ts';
import { gamesIn, traitsOf } from '../../class/steps/traits.ts';

/** Unlike `go`, this starts a step's games whenever the class enters it, and leaves running games alone. */
export function oldChangeFor(
  protocol: ClassProtocol,
  state: ClassState,
  { from, to, campaign }: OldGo,
  { playing }: DecisionContext,
  policy: Policy,
): StepChange | null {
  const { plan } = state;
  const planned = plan.steps[to];
  if (from !== plan.at || planned === undefined) return null;
  // Battles that today's pages have started go on as battles.
  const step = playing.size > 0 && gamesIn(plan) === 'battles' ? planned : policy.shown(planned);
  const startedAs = step !== planned && traitsOf(step).games !== null && { startedAs: step };
  const events = playing.size > 0 ? [] : prepare(protocol, state, step, to, policy);
  return {
    prepare: () => events,
    seats: (now) => step.kind === 'sit' || (rulesOf(step).games?.seats(protocol.outline, now) ?? false),
    stepped: { step: to, ...(campaign && { campaign }), ...startedAs },
  };
}

/** Every step ends the poll that is on, and an `ask` step begins a new one. */
export function takeOldStep(
  protocol: ClassProtocol,
  state: ClassWithPolls,
  command: OldGo,
  context: DecisionContext & PolledGames,
  policy: Policy,
): StoredDecision {
  const { steps, at } = state.plan;
  const { from, to } = command;
  const change = oldChangeFor(protocol, state, command, context, policy);
  if (change === null) return at === from ? refuse('unknown-step') : done();
  const ask = askThatIsOn(state);
  const thawed = ask && ({ type: 'thawed', ask: ask.number } as const);
  const asked =
    steps[to]?.kind === 'ask' ? freeze(thawed ? evolvePolls(state, thawed) : state, state.rooms, context) : null;
  // If all games are over, nobody can be asked. The class skips to the step after the poll.
  const step = asked?.ok === false && to + 1 in steps ? to + 1 : to;
  return done(
    ...(thawed ? [thawed] : []),
    ...(asked?.ok ? asked.events : []),
    ...takeStep(protocol, state, { ...change, stepped: { ...change.stepped, step } }, context, policy),
    ...opening(context),
  );
}

function prepare(
  protocol: ClassProtocol,
  state: ClassState,
  step: StoredStep,
  at: number,
  policy: Policy,
): readonly ClassEvent[] {
  if (step.kind === 'missions') return newRound(protocol.outline, state);
  if (step.kind !== 'sit') return rulesOf(step).games?.prepare(protocol, state, step, policy) ?? [];
  const game = state.plan.steps.slice(at).find((one) => one.kind === 'play');
  return inTurn(
    protocol,
    state,
    (now) => undraft(protocol.outline, now),
    (now) => (game === undefined ? [] : settleFor(protocol, now, game)),
  );
}

/** Whether this step goes back to playing, or enters or leaves missions. Running games then end without last orders. */
export function oldStepEndsGames(plan: Plan, { from, to }: OldGo): boolean {
  const { steps, at } = plan;
  // Games that today's pages have paused resume.
  if (isPaused(plan) && gamesAt(plan) === to) return false;
  const [before, after] = [at, to].map((index) => steps[index] && oldKind(steps[index]));
  if (at !== from || after === undefined) return false;
  const isAfterPlay = before === 'look-back' || traitsOf(steps[at]).callsLastOrders;
  return (before === 'missions') !== (after === 'missions') || (after === 'play' && isAfterPlay);
}
