/**
 * Visits every reachable state of Gray and Lamport's TwoPhase, and checks the referee against it. The model is written from
 * the TLA+ specification and knows nothing of the rules. With three resource managers it has 288 states, the count published for TLC.
 * Raids, `no` and `ask` are outside it, so random games check those against a second referee.
 */
import { acceptorsOf, type Seat } from '#shared/engine/game/seats.ts';
import type { ProtocolAct } from '#shared/protocols/two-phase-commit/events.ts';
import {
  STATE_OF,
  type Decision,
  type NotebookState,
  type SentKind,
} from '#shared/protocols/two-phase-commit/letters.ts';
import { OFFICER } from '#shared/protocols/two-phase-commit/outline.ts';
import { RECORD } from '#shared/protocols/two-phase-commit/record.ts';
import { advance, newReferee, seatIn, type Referee } from '#shared/protocols/two-phase-commit/referee.ts';

/** The variables of TwoPhase. `yes` and `decisions` together are its `msgs`, and the state "init" is `working`. */
interface State {
  readonly rmState: Readonly<Record<Seat, NotebookState>>;
  readonly tmState: NotebookState;
  readonly tmPrepared: readonly Seat[];
  readonly yes: readonly Seat[];
  readonly decisions: readonly Decision[];
}

/** An action of the model, with the events that play it. */
interface Step {
  readonly name: string;
  readonly enabled: boolean;
  readonly next: State;
  readonly acts: readonly ProtocolAct[];
  /** Whether the events would be possible, and unsafe, although the action is not enabled. */
  readonly forbidden?: boolean;
}

export interface Exploration {
  readonly states: number;
  /** The steps that the model allows. Each was judged correct. */
  readonly steps: number;
  /** The moves that the model forbids. Each was judged unsafe. */
  readonly forbidden: number;
  readonly failure: { readonly problem: string; readonly trace: readonly string[] } | null;
}

export function explore(armies: number): Exploration {
  const generals = acceptorsOf(armies);
  // The model has no prepare messages, so they are all sent first, and each arrives when its general votes.
  const opening = toAll(generals, 'prepare');
  const refereeAfter = (path: readonly Step[]): Referee => {
    const referee = newReferee({ armies });
    play(referee, [...opening, ...path.flatMap(({ acts }) => acts)]);
    return referee;
  };

  const initial = stateOf(refereeAfter([]), generals);
  const reached = new Map([[keyOf(initial), { state: initial, path: [] as readonly Step[] }]]);
  const counts = { steps: 0, forbidden: 0 };
  for (const { state, path } of reached.values()) {
    for (const step of stepsFrom(state, generals)) {
      if (!step.enabled && step.forbidden !== true) continue;
      counts[step.enabled ? 'steps' : 'forbidden'] += 1;
      const problem = problemWith(step, refereeAfter(path), generals);
      if (problem !== null) {
        return {
          states: reached.size,
          ...counts,
          failure: { problem, trace: [...path, step].map(({ name }) => name) },
        };
      }
      const key = keyOf(step.next);
      if (step.enabled && !reached.has(key)) reached.set(key, { state: step.next, path: [...path, step] });
    }
  }
  return { states: reached.size, ...counts, failure: null };
}

function problemWith({ enabled, acts, next }: Step, referee: Referee, generals: readonly Seat[]): string | null {
  const objections = play(referee, acts);
  if (!enabled) return objections.includes('unsafe') ? null : 'A forbidden move was not judged unsafe';
  if (objections.length > 0) return `A correct move was judged ${objections.join(', ')}`;
  if (keyOf(stateOf(referee, generals)) !== keyOf(next)) return 'The referee and the model are in different states';
  const states = Object.values(next.rmState);
  const isSplit = states.includes('committed') && states.includes('aborted');
  if (isSplit || referee.broken.atomicity !== null) return 'Atomicity is broken';
  return referee.broken.validity === null ? null : 'Validity is broken';
}

/** Returns the severity of each violation, or the code of the first impossible event. */
function play(referee: Referee, acts: readonly ProtocolAct[]): readonly string[] {
  const objections: string[] = [];
  for (const act of acts) {
    const refusal = RECORD.faultInEvent(referee.messages, act);
    if (refusal !== null) return [refusal.code];
    const violation = advance(referee, { ...act, seq: 0, at: 0 });
    if (violation !== null) objections.push(violation.severity);
  }
  return objections;
}

/** `TPNext`, with each action under its name in the specification. */
function stepsFrom(state: State, generals: readonly Seat[]): readonly Step[] {
  const { tmState, tmPrepared, decisions } = state;
  const decide = (name: string, decision: Decision, enabled: boolean): Step => ({
    name,
    enabled,
    forbidden: tmState !== STATE_OF[decision],
    next: { ...state, tmState: STATE_OF[decision], decisions: adding(decisions, decision) },
    acts: [write(OFFICER, STATE_OF[decision]), ...toAll(generals, decision)],
  });
  return [
    decide('TMCommit', 'commit', tmState === 'working' && tmPrepared.length === generals.length),
    decide('TMAbort', 'abort', tmState === 'working'),
    ...generals.flatMap((rm) => stepsOf(rm, state)),
  ];
}

function stepsOf(rm: Seat, state: State): readonly Step[] {
  const { rmState, tmState, tmPrepared, yes, decisions } = state;
  const own = rmState[rm];
  const becomes = (next: NotebookState): State => ({ ...state, rmState: { ...rmState, [rm]: next } });
  const vote = { id: `yes ${rm}`, from: rm, to: OFFICER, kind: 'yes', re: `prepare ${rm}` } as const;
  const receive = (name: string, decision: Decision): Step => {
    const re = `${decision} ${rm}`;
    const written = STATE_OF[decision];
    const enabled = decisions.includes(decision);
    const answer: ProtocolAct = { type: 'answered', by: rm, re, notebook: { state: written }, reply: null };
    return {
      name: `${name}(${rm})`,
      enabled,
      // Without the letter, the general can only write the decision. An abort of that kind is RMChooseToAbort.
      forbidden: decision === 'commit',
      next: becomes(written),
      acts: enabled ? [deliver(re), answer] : [write(rm, written)],
    };
  };
  return [
    {
      name: `TMRcvPrepared(${rm})`,
      enabled: tmState === 'working' && yes.includes(rm),
      next: { ...state, tmPrepared: adding(tmPrepared, rm) },
      acts: [deliver(vote.id)],
    },
    {
      name: `RMPrepare(${rm})`,
      enabled: own === 'working',
      forbidden: !yes.includes(rm),
      next: { ...becomes('prepared'), yes: adding(yes, rm) },
      acts: [deliver(vote.re), { type: 'answered', by: rm, re: vote.re, notebook: { state: 'prepared' }, reply: vote }],
    },
    {
      name: `RMChooseToAbort(${rm})`,
      enabled: own === 'working',
      forbidden: own !== 'aborted',
      next: becomes('aborted'),
      acts: [write(rm, 'aborted')],
    },
    receive('RMRcvCommitMsg', 'commit'),
    receive('RMRcvAbortMsg', 'abort'),
  ];
}

/** The refinement mapping: the model's variables, read from the referee. */
function stateOf(referee: Referee, generals: readonly Seat[]): State {
  const officer = seatIn(referee, OFFICER);
  return {
    rmState: Object.fromEntries(generals.map((rm) => [rm, seatIn(referee, rm).notebook.state])),
    tmState: officer.notebook.state,
    tmPrepared: [...officer.held.yes].sort(),
    yes: generals.filter((rm) => seatIn(referee, rm).duty.promised),
    decisions: officer.duty.decision === null ? [] : [officer.duty.decision],
  };
}

const keyOf = (state: State): string => JSON.stringify(state);
const adding = <T>(set: readonly T[], member: T): readonly T[] => [...new Set([...set, member])].sort();
const deliver = (letter: string): ProtocolAct => ({ type: 'delivered', letter });
const write = (by: Seat, state: NotebookState): ProtocolAct => ({ type: 'wrote', by, notebook: { state } });
const toAll = (generals: readonly Seat[], kind: SentKind): readonly ProtocolAct[] =>
  generals.map((to) => ({ type: 'sent', letter: { id: `${kind} ${to}`, from: OFFICER, to, kind } }));
