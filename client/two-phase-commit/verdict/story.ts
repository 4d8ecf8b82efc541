/** Tells a verdict in plain words. Each call reads the current language, so callers redraw. */
import { isAcceptor, type Seat } from '../../../shared/game/seats.ts';
import type { Verdict } from '../../../shared/two-phase-commit/judge.ts';
import type { Decision } from '../../../shared/two-phase-commit/letters.ts';
import { OFFICER } from '../../../shared/two-phase-commit/outline.ts';
import { m } from '../../i18n/generated/messages.js';
import type { Cast, Headline } from '../../words/protocol-words.ts';
import { listed } from '../../words/text.ts';

export const seatsIn = ({ decided }: Verdict): readonly Seat[] => Object.keys(decided) as Seat[];

const generalsWho = (verdict: Verdict, decision: Decision | undefined): readonly Seat[] =>
  seatsIn(verdict).filter((seat) => isAcceptor(seat) && verdict.decided[seat]?.value === decision);

/** The armies succeed whenever they all decide alike, even to go home. `red`: the reader played against them. */
export function headlineOf({ outcome }: Verdict, red: boolean): Headline {
  const words = {
    committed: m.tpc_headline_committed,
    aborted: m.tpc_headline_aborted,
    blocked: m.tpc_headline_blocked,
    undecided: m.tpc_headline_undecided,
    broken: m.tpc_headline_broken,
  }[outcome]();
  return { words, won: (outcome === 'committed' || outcome === 'aborted') !== red };
}

/** Why the game ended as it did, and who made the first unsafe move. */
export function storyOf(verdict: Verdict, cast: Cast): readonly string[] {
  const unsafe = verdict.violations.find(({ severity, world }) => severity === 'unsafe' && world !== true);
  const fault =
    unsafe && m.reason_broke({ who: cast.label(unsafe.by), name: m[`rule_${unsafe.rule}_name` as const]() });
  return [...reasons(verdict, cast), ...(fault === undefined ? [] : [fault])];
}

function reasons(verdict: Verdict, cast: Cast): readonly string[] {
  const list = (seats: readonly Seat[]): string => listed(seats.map(cast.label));
  const { outcome, decided, inDoubt, broken } = verdict;
  const doubt = inDoubt.length === 0 ? [] : [m.tpc_story_doubt({ who: list(inDoubt) })];
  switch (outcome) {
    case 'committed':
      return [m.tpc_story_committed()];
    case 'aborted': {
      const [first] = seatsIn(verdict).toSorted(
        (a, b) => (decided[a]?.seq ?? Infinity) - (decided[b]?.seq ?? Infinity),
      );
      const isAborter = first !== undefined && decided[first]?.value === 'abort';
      return [...(isAborter ? [m.tpc_story_first_abort({ who: cast.label(first) })] : []), m.tpc_story_aborted()];
    }
    case 'blocked':
      return [...doubt, m.tpc_story_blocked(), m.tpc_story_blocked_why()];
    case 'undecided': {
      const idle = generalsWho(verdict, undefined).filter((seat) => !inDoubt.includes(seat));
      return [
        decided[OFFICER] ? m.tpc_story_untold() : m.tpc_story_no_decision(),
        ...doubt,
        ...(idle.length === 0 ? [] : [m.tpc_story_unvoted({ who: list(idle) })]),
      ];
    }
    case 'broken': {
      const [attack, home] = [generalsWho(verdict, 'commit'), generalsWho(verdict, 'abort')];
      const split =
        attack.length > 0 && home.length > 0
          ? m.tpc_story_split({ attack: list(attack), home: list(home) })
          : m.tpc_story_both_ways();
      return [
        ...(broken.atomicity === null ? [] : [split]),
        ...(broken.validity === null ? [] : [m.tpc_story_invalid()]),
      ];
    }
  }
}

/** What a seat decided first. */
export function standingOf({ decided, inDoubt }: Verdict, seat: Seat): string {
  const value = decided[seat]?.value;
  if (!isAcceptor(seat)) {
    if (value === undefined) return m.tpc_stands_undecided();
    return value === 'commit' ? m.tpc_stands_decided_commit() : m.tpc_stands_decided_abort();
  }
  if (value === undefined) return inDoubt.includes(seat) ? m.tpc_stands_doubt() : m.tpc_stands_unvoted();
  return value === 'commit' ? m.tpc_stands_attacked() : m.tpc_stands_home();
}
