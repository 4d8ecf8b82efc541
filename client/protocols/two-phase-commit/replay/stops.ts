/** The turning points of a game of two-phase commit, and what to take away from it. No stop reveals a later event. */
import { letterSentBy } from '../../../../shared/engine/game/events.ts';
import type { SessionIndex } from '../../../../shared/engine/replay/session-index.ts';
import type { Account, Point } from '../../../../shared/protocols/two-phase-commit/account.ts';
import type { JudgedEvent } from '../../../../shared/protocols/two-phase-commit/judge.ts';
import type { Letter } from '../../../../shared/protocols/two-phase-commit/letters.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import type { Stop } from '../../../replay/viewer/replay-part.ts';
import { voiceOf } from '../../../replay/viewer/voice.ts';
import { ruleWords } from '../../../ui/words/by-id.ts';
import { beatOf } from '../verdict/story.ts';

/** The opening position, and then the account's turning points in dawn's words, each with why it matters. */
export function stops({ header: { armies } }: SessionIndex, account: Account): readonly Stop[] {
  // In a puzzle, everyone follows the plan, so its account has no mistakes.
  const points = account.points.filter(
    (one) => one.type !== 'fault' || one.fault.world === true || account.mistakes.length > 0,
  );
  const turning = points.map((point): Stop => ({
    seq: point.seq,
    icon: point.type === 'decided' ? 'diamond' : point.type === 'fault' ? 'warn' : undefined,
    moves:
      point.type === 'yes'
        ? point.votes
        : point.type === 'hitch'
          ? [{ seat: point.hitch.letter.from, seq: point.hitch.sent }]
          : [],
    words: (cast) =>
      beatOf(
        point,
        voiceOf<Letter>(account, { cast }, ({ kind }) => kind),
      ).words,
    reason: () => reasonOf(point),
  }));
  return [{ seq: 0, words: () => m.tpc_tour_start({ armies }) }, ...turning];
}

function reasonOf(point: Point): string | null {
  switch (point.type) {
    case 'asked':
      return null;
    case 'yes':
      return m.tpc_tour_yes_why();
    case 'veto':
      return m.tpc_tour_no_why();
    case 'raid':
      return m.tpc_tour_raid_why();
    case 'decided':
      return m.tpc_tour_decision_why();
    case 'relayed':
      return m.tpc_tour_told_why();
    case 'fault':
      return ruleWords(point.fault.rule, 'why');
    case 'hitch':
      return point.hitch.type === 'captured' ? m.tpc_tour_captured_why() : null;
  }
}

/** The three most important lessons that this game has shown. */
export function takeaways({ seen }: SessionIndex, { outcome, mistakes }: Account): readonly string[] {
  const judged = seen as readonly JudgedEvent[];
  const shown = [
    [outcome === 'broken', m.tpc_take_broken],
    [outcome !== 'broken' && mistakes.some(({ severity }) => severity === 'unsafe'), m.tpc_take_lucky],
    [judged.some((each) => each.outcome === 'blocked'), m.tpc_take_blocks],
    [judged.some(({ event }) => letterSentBy(event)?.kind === 'no'), m.tpc_take_veto],
    [judged.some(({ event }) => event.type === 'recovered'), m.tpc_take_notebook],
    [judged.some(({ move }) => move?.inDoubt === true), m.tpc_take_promise],
    [true, m.tpc_take_all],
    [true, m.tpc_take_silence],
    [true, m.tpc_take_paxos],
  ] as const;
  return shown.flatMap(([holds, words]) => (holds ? [words()] : [])).slice(0, 3);
}
