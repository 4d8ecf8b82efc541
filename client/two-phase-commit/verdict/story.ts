/** Tells a verdict in plain words. Each call reads the current language, so callers redraw. */
import { isAcceptor, type Seat } from '../../../shared/game/seats.ts';
import { starsOf, type Verdict } from '../../../shared/two-phase-commit/judge.ts';
import type { Decision, Letter } from '../../../shared/two-phase-commit/letters.ts';
import { OFFICER } from '../../../shared/two-phase-commit/outline.ts';
import type { SessionIndex } from '../../../shared/replay/session-index.ts';
import { trailsOf } from '../../../shared/replay/letter-trails.ts';
import { factsOf, fatalSlip, type Deed, type Facts, type Point } from '../../../shared/two-phase-commit/story.ts';
import { creditsOf, voiceOf, type Beat, type Reader, type Story, type Voice } from '../../replay/story.ts';
import { m } from '../../i18n/generated/messages.js';

export const seatsIn = ({ decided }: Verdict): readonly Seat[] => Object.keys(decided) as Seat[];

const generalsWho = (verdict: Verdict, decision: Decision | undefined): readonly Seat[] =>
  seatsIn(verdict).filter((seat) => isAcceptor(seat) && verdict.decided[seat]?.value === decision);

const HEADLINES = {
  committed: m.tpc_headline_committed,
  aborted: m.tpc_headline_aborted,
  blocked: m.tpc_headline_blocked,
  undecided: m.tpc_headline_undecided,
  broken: m.tpc_headline_broken,
} as const;

const DEEDS: Readonly<Record<Deed['type'], () => string>> = {
  yes: m.tpc_dawn_credit_yes,
  veto: m.tpc_dawn_credit_veto,
  commit: m.tpc_dawn_credit_commit,
  abort: m.tpc_dawn_credit_abort,
  relayed: m.tpc_dawn_credit_relayed,
};

/** The armies succeed whenever they all decide alike, even to go home. */
export function storyOf(verdict: Verdict, index: SessionIndex | null, reader: Reader): Story {
  const { outcome, violations } = verdict;
  const facts = index && factsOf(index, verdict);
  const voice = voiceOf(reader, index?.header, index === null ? [] : trailsOf<Letter>(index), ({ kind }) => kind);
  const won = starsOf(verdict).agreed;
  const isPartial = won && (outcome === 'undecided' || outcome === 'blocked');
  const waiting = generalsWho(verdict, undefined);
  return {
    beats: (facts?.points ?? []).map((point) => ({ ...point, ...beatOf(point, voice) })),
    charge: chargeWords(verdict, voice),
    headline: { words: isPartial ? m.tpc_dawn_head_most() : HEADLINES[outcome](), won },
    cause: causeWords(verdict, facts, voice),
    misses: {
      agreed: outcome === 'broken' ? m.tpc_dawn_miss_split() : m.tpc_dawn_miss_undecided(),
      together: waiting.length === 0 ? m.dawn_miss_no_plan() : m.tpc_dawn_miss_waiting({ who: voice.all(waiting) }),
      clean: voice.slips(violations, won),
    },
    insight: null,
    credits: creditsOf(
      (facts?.deeds ?? []).map(({ seat, type }) => ({ seat, words: DEEDS[type]() })),
      reader,
    ),
    upset: outcome === 'broken' ? 'broken' : null,
    deeds: facts?.deeds ?? [],
    catches: voice.catches,
  };
}

function chargeWords(verdict: Verdict, { all }: Voice<Letter>): string {
  const attack = generalsWho(verdict, 'commit');
  if (verdict.outcome === 'committed') return m.tpc_dawn_all_attack();
  if (verdict.outcome === 'aborted') return m.tpc_dawn_all_home();
  return attack.length === 0 ? m.dawn_no_charge() : m.tpc_dawn_some_attack({ who: all(attack) });
}

function causeWords(verdict: Verdict, facts: Facts | null, voice: Voice<Letter>): readonly string[] {
  const { who, all } = voice;
  const { outcome, decided, inDoubt, broken } = verdict;
  const doubt = inDoubt.length === 0 ? [] : [m.tpc_story_doubt({ who: all(inDoubt) })];
  const hitches = (facts?.hitches ?? []).slice(0, 1).map(voice.hitch);
  switch (outcome) {
    case 'committed':
      return [m.tpc_story_committed()];
    case 'aborted': {
      const [first = OFFICER] = seatsIn(verdict).toSorted(
        (a, b) => (decided[a]?.seq ?? Infinity) - (decided[b]?.seq ?? Infinity),
      );
      const [hitch] = facts?.hitches ?? [];
      const isCutOff = hitch?.type === 'raided' && hitch.letter.to === OFFICER;
      const missing = isCutOff ? [m.tpc_dawn_votes_lost({ who: who(OFFICER) })] : hitches;
      const why = facts?.veto ? [m.tpc_dawn_veto({ who: who(facts.veto) })] : missing;
      return [...(why.length > 0 ? why : [m.tpc_story_first_abort({ who: who(first) })]), m.tpc_story_aborted()];
    }
    case 'blocked':
      return [m.tpc_story_blocked(), m.tpc_story_blocked_why()];
    case 'undecided': {
      const idle = generalsWho(verdict, undefined).filter((seat) => !inDoubt.includes(seat));
      const left = [...doubt, ...(idle.length === 0 ? [] : [m.tpc_story_unvoted({ who: all(idle) })])];
      return [
        decided[OFFICER] ? m.tpc_story_untold() : m.tpc_story_no_decision(),
        ...(hitches.length > 0 ? hitches : left),
      ];
    }
    case 'broken': {
      const [attack, home] = [generalsWho(verdict, 'commit'), generalsWho(verdict, 'abort')];
      const split =
        attack.length > 0 && home.length > 0
          ? m.tpc_story_split({ attack: all(attack), home: all(home) })
          : m.tpc_story_both_ways();
      const fatal = fatalSlip(verdict);
      const blame =
        fatal?.world === true
          ? m.reason_rain({ who: voice.label(fatal.by) })
          : fatal && m.tpc_dawn_fatal(voice.charged(fatal));
      return [broken.atomicity === null ? m.tpc_story_invalid() : split, ...(blame === null ? [] : [blame])];
    }
  }
}

function beatOf(point: Point, voice: Voice<Letter>): Pick<Beat, 'words' | 'seats' | 'tone'> {
  const { who, all } = voice;
  switch (point.type) {
    case 'asked':
      return { words: m.tpc_dawn_asked({ who: who(OFFICER) }), seats: [OFFICER] };
    case 'yes':
      return { words: m.tpc_dawn_yes({ who: all(point.by) }), seats: point.by };
    case 'veto':
      return { words: m.tpc_dawn_veto({ who: who(point.seat) }), seats: [point.seat] };
    case 'raid':
      return { words: voice.raided(point.seat), seats: [point.seat], tone: 'warning' };
    case 'decided': {
      const say = point.value === 'commit' ? m.tpc_dawn_commit : m.tpc_dawn_abort;
      return { words: say({ who: who(OFFICER) }), seats: [OFFICER], tone: 'chosen' };
    }
    case 'relayed': {
      const { from, to } = point.letter;
      return { words: m.tpc_dawn_relayed({ from: who(from), to: who(to) }), seats: [from, to], tone: 'known' };
    }
    case 'slip': {
      const { slip } = point;
      const words =
        slip.world === true ? m.dawn_rain({ who: voice.label(slip.by) }) : m.reason_broke(voice.charged(slip));
      return { words, seats: [slip.by], tone: 'warning' };
    }
    case 'hitch':
      return voice.hitchBeat(point.hitch);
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
