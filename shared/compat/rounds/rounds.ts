/** The `step` command, with which older clients take a class through its rounds. */
import { openDiscussion } from '../../class/steps/vote.ts';
import { takeStep, type StepChange } from '../../class/parts/agenda.ts';
import { nextRoundIfPlayed } from '../../class/seats.ts';
import type { ClassEvent, ClassState } from '../../class/model/class.ts';
import { gamesAt, areGamesPaused, type Agenda, type StoredStep } from '../../class/model/agenda.ts';
import { applyStepSettings, reseatCommanders } from '../../class/steps/play.ts';
import { rulesOf } from '../../class/steps/table.ts';
import { acceptStored, refuse, type StoredDecision } from '../class/log.ts';
import { evolvePolls } from '../poll/evolve.ts';
import type { ClassWithPolls, PolledGames } from '../poll/model.ts';
import { activePoll, startPoll } from '../poll/poll.ts';
import { oldKind, type OldGo } from './model.ts';
import { gameKindIn, traitsOf } from '../../class/steps/traits.ts';
import type { Deciding } from '../../class/model/class-part.ts';

/** Unlike `go`, this starts a step's games whenever the class enters it, and leaves running games alone. */
export function oldStepChangeFor(
  state: ClassState,
  { from, to, campaign }: OldGo,
  context: Deciding,
): StepChange | null {
  const { protocol, policy, playing } = context;
  const { plan } = state;
  const planned = plan.steps[to];
  if (from !== plan.at || planned === undefined) return null;
  // Battles that current clients have started continue as battles.
  const step = playing.size > 0 && gameKindIn(plan) === 'battles' ? planned : policy.shown(planned);
  const startedAs = step !== planned && traitsOf(step).games !== null && { startedAs: step };
  const events = playing.size > 0 ? [] : prepare(state, step, to, context);
  return {
    prepare: () => events,
    seats: (now) => step.kind === 'sit' || (rulesOf(step).games?.seats(protocol.outline, now) ?? false),
    stepped: { step: to, ...(campaign && { campaign }), ...startedAs },
  };
}

/** Every step ends the active poll, and an `ask` step begins a new one. */
export function takeOldStep(state: ClassWithPolls, command: OldGo, context: Deciding & PolledGames): StoredDecision {
  const { steps, at } = state.plan;
  const { from, to } = command;
  const change = oldStepChangeFor(state, command, context);
  if (change === null) return at === from ? refuse('unknown-step') : acceptStored();
  const ask = activePoll(state);
  const thawed = ask && ({ type: 'thawed', ask: ask.number } as const);
  const asked =
    steps[to]?.kind === 'ask' ? startPoll(thawed ? evolvePolls(state, thawed) : state, state.rooms, context) : null;
  // If all games are over, nobody can be asked. The class skips to the step after the poll.
  const step = asked?.ok === false && to + 1 in steps ? to + 1 : to;
  return acceptStored(
    ...(thawed ? [thawed] : []),
    ...(asked?.ok ? asked.events : []),
    ...takeStep(state, { ...change, stepped: { ...change.stepped, step } }, context),
    ...openDiscussion(context),
  );
}

function prepare(state: ClassState, step: StoredStep, at: number, context: Deciding): readonly ClassEvent[] {
  const { protocol, inTurn } = context;
  if (step.kind === 'missions') return nextRoundIfPlayed(protocol.outline, state);
  if (step.kind !== 'sit') return rulesOf(step).games?.prepare(state, step, context) ?? [];
  const game = state.plan.steps.slice(at).find((one) => one.kind === 'play');
  return inTurn(
    state,
    (now) => reseatCommanders(protocol.outline, now),
    (now) => (game === undefined ? [] : applyStepSettings(protocol, now, game)),
  );
}

/** Whether this step goes back to playing, or enters or leaves missions. Running games then end without last orders. */
export function oldStepEndsGames(plan: Agenda, { from, to }: OldGo): boolean {
  const { steps, at } = plan;
  // Games that current clients have paused resume.
  if (areGamesPaused(plan) && gamesAt(plan) === to) return false;
  const [before, after] = [at, to].map((index) => steps[index] && oldKind(steps[index]));
  if (at !== from || after === undefined) return false;
  const isAfterPlay = before === 'look-back' || traitsOf(steps[at]).callsLastOrders;
  return (before === 'missions') !== (after === 'missions') || (after === 'play' && isAfterPlay);
}
