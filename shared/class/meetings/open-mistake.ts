/** A mistake keeps a student on the help list until they get that kind of decision right, or somebody has dealt with it. */
import type { Move } from '../../engine/game/commands.ts';
import { isMistakeIn, type Outline, type Outlined, type Side } from '../../engine/game/outline.ts';
import type { RuleId } from '../../engine/game/verdict.ts';
import type { PlayerView } from '../../engine/game/view.ts';
import { splitInstanceId } from '../../engine/judge/instances.ts';
import { conceptOfRule, protocolOfTopic, sidesOf, type Concept } from '../../learning/questions/concepts.ts';
import { answeredLetterId, isUnanswered, type Evidence } from '../evidence/evidence.ts';
import type { MoveMarker } from '../evidence/teaching.ts';
import type { Standings } from '../evidence/standing.ts';
import { isMissed, sideOf } from '../evidence/first-attempts.ts';

/** What a move or an answer shows. `side` is the one that it took. */
export interface TakenSide {
  readonly concept: Concept | null;
  readonly side: Side | null;
  readonly isRight: boolean;
  readonly isRoutine: boolean;
}

export interface OpenMistake extends Pick<TakenSide, 'side'> {
  readonly concept: Concept;
  readonly rule: RuleId;
  readonly harmful?: true;
  /** The move was safe, and only hindered progress. */
  readonly slow?: true;
}

/** A game, up to and including the event `seq`. */
export interface GamePoint {
  readonly session: string;
  readonly seq: number;
}

/** What a student had done when they were dealt with: this many first `attempts`, and the moves of a running `game`. */
export interface DealtWith {
  readonly attempts: number;
  readonly game?: GamePoint;
}

/** A wrong yes takes a right no, and the other way round. Any other mistake takes a right decision that wasn't routine. */
export function makesUpFor(
  protocols: Outlined,
  mistake: Pick<TakenSide, 'concept' | 'side'>,
  later: TakenSide,
): boolean {
  const { concept, side } = mistake;
  if (concept === null || later.concept !== concept || !later.isRight) return false;
  const isYesOrNo = side !== null && sidesOf(protocols, concept)?.needed[concept]?.length === 2;
  return isYesOrNo ? later.side !== null && later.side !== side : !later.isRoutine;
}

/** The attempts that nobody has dealt with. A fort counts its own events, so a night is dealt with as a whole. */
export function attemptsSince(evidence: readonly Evidence[], { attempts, game }: DealtWith): readonly Evidence[] {
  return evidence.slice(attempts).filter(({ source }) => {
    if (source.kind !== 'move') return true;
    const { game: session, instance } = splitInstanceId(source.session);
    return session !== game?.session || (instance === null && source.seq > game.seq);
  });
}

/**
 * The latest open mistake among these attempts, unless an earlier one broke agreement. A move that the referee stopped
 * counts only if its concept needs work, because nearly everybody is stopped at some point.
 */
export function openMistakeIn(
  protocols: Outlined,
  evidence: readonly Evidence[],
  standings: Standings,
): OpenMistake | null {
  const attempts = evidence.filter((one) => !isUnanswered(one));
  const decisions = attempts.map((one) => ({
    concept: one.concept,
    side: sideOf(protocols, one),
    isRight: !isMissed(one),
    isRoutine: one.routine === true,
  }));
  const open = attempts.flatMap(({ concept, source, harmful }, i): OpenMistake[] => {
    if (concept === null || source.kind !== 'move' || source.rule === null) return [];
    if (source.stopped && standings[concept]?.standing !== 'needs-work') return [];
    const { rule } = source;
    const slow = !isMistakeIn(protocolOfTopic(protocols, concept).outline, rule);
    const mistake = {
      concept,
      side: decisions[i]?.side ?? null,
      rule,
      ...(harmful && { harmful }),
      ...(slow && { slow }),
    };
    return decisions.slice(i + 1).some((later) => makesUpFor(protocols, mistake, later)) ? [] : [mistake];
  });
  return open.findLast(({ harmful }) => harmful) ?? open.at(-1) ?? null;
}

/** The decision behind a move of a running game, whose evidence is stored only once it is over. */
export function decisionOfMove<View extends PlayerView, Command extends Move>(
  outline: Outline,
  { faultOf, testOf }: Pick<MoveMarker<View, Command>, 'faultOf' | 'testOf'>,
  view: View,
  move: Command,
): TakenSide {
  const rule = faultOf(view, move);
  const answered = view.received.get(answeredLetterId(move) ?? '')?.letter.kind;
  const test = testOf(view, move);
  const concept = rule === null ? (test?.concept ?? null) : conceptOfRule([{ outline }], rule, answered);
  const side = concept === null ? null : (sidesOf([{ outline }], concept)?.ofMove(concept, move, []) ?? null);
  return { concept, side, isRight: rule === null, isRoutine: test?.routine ?? true };
}
