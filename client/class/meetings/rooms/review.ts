/** A summary of a finished game for the instructor. The account has the facts, and the protocol's story puts them into words. */
import type { PlayerHeader, Setting } from '#shared/engine/game/header.ts';
import type { SessionRecord } from '#shared/engine/game/record.ts';
import type { Verdict } from '#shared/engine/game/verdict.ts';
import { gameTimesOf, isRoomGoalMet } from '#shared/learning/lessons/goals.ts';
import type { Goal } from '#shared/learning/lessons/lesson.ts';
import type { Account } from '#shared/engine/replay/account.ts';
import { DEBRIEF_START, type DebriefPosition } from '#shared/wire/debrief.ts';
import type { DashboardProtocol } from '../../base/class-protocols.ts';
import { replayPartOf } from '#client/replay/viewer/replay-part.ts';
import type { Reader, GameSummary } from '#client/replay/viewer/summary.ts';
import { namedCast } from '#client/ui/words/named-cast.ts';
import { m } from '#messages';

export interface InstructorReview {
  readonly account: Account;
  /** True if the game was played before the protocol was taught, so its mistakes aren't reported. */
  readonly isPlain: boolean;
  /** Null if the lesson has no goal for the whole room. */
  readonly isGoalMet: boolean | null;
  /** The moment right before the turning point, so that the class can be asked what comes next. */
  readonly from: DebriefPosition;
  readonly summary: (names?: Pick<Reader, 'people' | 'red'>) => GameSummary;
}

/** `goals` are those of the game's lesson. */
export function instructorReviewOf(
  protocol: DashboardProtocol,
  record: SessionRecord,
  verdict: Verdict,
  goals: readonly Goal[],
): InstructorReview {
  const part = replayPartOf(protocol);
  const account = part.account(verdict, part.index(record));
  const isPlain = protocol.cast.isPlain?.(record.header as Setting as PlayerHeader) === true;
  const progress = protocol.progress(verdict);
  const summary: InstructorReview['summary'] = ({ people = new Map<string, string>(), red = null } = {}) => {
    const names = account.seatings.flatMap(({ seat, player }) => {
      const name = people.get(player ?? '');
      return name === undefined ? [] : [[seat, name] as const];
    });
    const told = part.summary(account, { cast: namedCast(protocol.cast, new Map(names)), people, red, plain: isPlain });
    // For a march, the headline is the number of forts taken, because an instructor compares rooms.
    return progress === null ? told : { ...told, headline: { ...told.headline, words: m.board_forts(progress) } };
  };
  // A march's debrief begins at the start, with the road of forts.
  const turn = progress !== null ? 0 : turnOf(account, summary());
  const { seq, at } = record.events.findLast((event) => event.seq < turn) ?? DEBRIEF_START;
  const isGoalMet = isRoomGoalMet(protocol, goals, verdict, gameTimesOf(record.events));
  return { account, isPlain, isGoalMet, from: { seq, at }, summary };
}

/** The turning point: the failure's first cause, or else the gravest mistake, the decision or the raid, or the last event. */
function turnOf({ failure, mistakes, won }: Account, { beats }: GameSummary): number {
  const mistake = failure?.causes[0] ?? mistakes.find(({ severity }) => severity === 'unsafe') ?? mistakes[0];
  const decisive = beats.find(({ tone }) => tone === (won ? 'chosen' : 'warning'));
  return (mistake ?? decisive ?? beats.at(-1))?.seq ?? 0;
}
