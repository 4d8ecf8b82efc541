import { quorumOf } from '#shared/engine/game/seats.ts';
import type { Account } from '#shared/protocols/paxos/account/account.ts';
import { firstOfEachValue, type TurningPoint } from '#shared/protocols/paxos/account/points.ts';
import type { SessionIndex } from '#shared/protocols/paxos/replay/session-index.ts';
import type { MoveRef } from '#shared/engine/replay/account.ts';
import { m } from '#messages';
import type { TimelinePhase, TourStop } from '#client/replay/viewer/replay-part.ts';
import { ruleExplanation } from '#client/ui/words/explanations.ts';
import { listed } from '#client/ui/words/text.ts';
import type { Cast } from '#client/ui/words/protocol-words.ts';
import { narrationContextOf } from '../judge/narration.ts';
import { captionOf } from '../judge/point-words.ts';

/** The opening position, and then the account's turning points in dawn's words, each with why it matters. */
export function stopsOf({ header: { armies, letters } }: SessionIndex, account: Account): readonly TourStop[] {
  const isPlain = letters === 'announcements';
  const stops = account.points.map((point): TourStop => ({
    seq: point.seq,
    icon: iconOf(point),
    moves: movesBehind(point),
    tellsEnd: point.type === 'stall' && point.stall.type !== 'captured',
    words: (cast) => captionOf(point, narrationContextOf(account, { cast })).words,
    reason: (cast) => (isPlain ? plainReason(point, cast) : reasonOf(point, account)),
  }));
  if (isPlain) return stops;
  const start: TourStop = { seq: 0, words: () => m.tour_start({ armies, quorum: quorumOf(armies) }) };
  const { prelude: seq = 0 } = account;
  const handover =
    seq === 0 ? [] : [{ seq, words: () => m.fort_tour_vanguard(), reason: () => m.fort_tour_vanguard_why() }];
  return [start, ...stops, ...handover].sort((a, b) => a.seq - b.seq);
}

function movesBehind(point: TurningPoint): readonly MoveRef[] {
  if ('votes' in point) return point.votes;
  if ('reports' in point) return point.reports;
  if ('mistake' in point) return [point.mistake.reuse?.first ?? point.mistake.ignored ?? []].flat();
  if ('outbid' in point)
    return [point.outbid.ballot, point.outbid.rival].map(({ officer, seq }) => ({ seat: officer, seq }));
  const trail =
    'trail' in point ? point.trail : 'stall' in point ? point.stall : 'ballot' in point && point.ballot.report;
  return trail && 'sent' in trail
    ? [
        { seat: trail.letter.from, seq: trail.sent },
        { seat: trail.letter.to, seq: 'seq' in trail ? trail.seq : point.seq },
      ]
    : [];
}

function iconOf(point: TurningPoint): TourStop['icon'] {
  if (point.type === 'chosen') return 'diamond';
  return point.type === 'mistake' ? 'warn' : point.type === 'proved' ? 'eye' : undefined;
}

function plainReason({ type, letters: [letter] }: TurningPoint, { label }: Cast): string | null {
  const say = type === 'arrived' ? m.tour_letter_arrived_why : m.tour_letter_lost_why;
  return letter === undefined ? null : say({ from: label(letter.from) });
}

function reasonOf(point: TurningPoint, { armies }: Account): string | null {
  switch (point.type) {
    case 'proposed': {
      const { report, promises } = point.ballot;
      if (report !== null) return m.tour_bound_why();
      const empty = promises.filter(({ letter }) => letter.accepted === null);
      return empty.length >= quorumOf(armies.length) ? m.tour_free_why() : null;
    }
    case 'outbid':
      return m.tour_overtaken_why();
    case 'minority':
      return m.tour_minority_why();
    case 'chosen':
      return point.before === null ? m.tour_chosen_why() : m.tour_broken_why();
    case 'proved':
      return m.tour_knows_why();
    case 'mistake':
      return ruleExplanation(point.mistake.rule, 'why');
    case 'rain':
      return m.tour_rain_why();
    case 'sequel':
      return point.slip.world ? m.tour_forgot_why() : m.why_sequel();
    case 'raid':
      return m.tour_raid_why();
    case 'stall':
      if (point.stall.type === 'captured') return m.tour_captured_why();
      return point.stall.type === 'raided' || point.stall.type === 'cut-off' ? m.tour_raid_why() : null;
    default:
      return null;
  }
}

/** Joins the words with no-break spaces. A narrow stretch of the timeline drops words, and half of some labels would mislead. */
const whole = (words: string): string => words.replaceAll(' ', '\u00a0');

export function phasesOf({ header }: SessionIndex, { chosen, known: [knower] }: Account): readonly TimelinePhase[] {
  if (header.letters === 'announcements') return [];
  const [first, ...others] = firstOfEachValue(chosen);
  const phases: TimelinePhase[] = [{ seq: 0, look: 'open', words: () => whole(m.phase_open()) }];
  if (first === undefined) return phases;
  phases.push({ seq: first.seq, look: 'chosen', words: () => m.phase_chosen(first) });
  if (knower !== undefined) phases.push({ seq: knower.seq, look: 'known', words: () => m.phase_known(knower) });
  for (const [i, { seq }] of others.entries()) {
    const values = [first, ...others.slice(0, i + 1)].map(({ value }) => value);
    phases.push({ seq, look: 'broken', words: () => `✕ ${whole(listed(values))}` });
  }
  return phases;
}
