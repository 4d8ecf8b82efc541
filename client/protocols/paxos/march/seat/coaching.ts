/** The advice that follows the desk's prompt. It says what to weigh, and never which number, report or time is right. */
import { quorumOf } from '#shared/engine/game/seats.ts';
import { hasLongLetters, fortOwner } from '#shared/protocols/paxos/march/header.ts';
import type { NightId } from '#shared/protocols/paxos/march/outline.ts';
import type { MarchView, FortView } from '#shared/protocols/paxos/march/view.ts';
import { m } from '#messages';
import type { Cast } from '#client/ui/words/protocol-words.ts';
import type { MarchGeneral } from './general.svelte.ts';
import type { MarchOfficer } from './officer.svelte.ts';
import { rivalAt } from './reading.ts';
import { isVanguards } from '#shared/protocols/paxos/forts.ts';

const STEPS = {
  ask: m.march_guide_ask,
  wait: m.march_guide_wait,
  silent: m.march_guide_silent,
  propose: m.march_guide_propose,
  attack: m.march_guide_attack,
};

/** What a general reads until the first letter comes, where the night's briefing speaks only to officers. */
export const GENERAL_OPENING_TIPS: Partial<Record<NightId, () => string>> = {
  road: m.march_guide_inherited,
  raids: m.march_guide_long_soon,
  turncoat: m.march_guide_witness,
};

export const hasSentLongLetter = ({ sent }: MarchView): boolean => sent.some((letter) => 'envelope' in letter);

/** `isNew`: this is the player's first fort in the role. */
export function coachOfficer(
  view: MarchView,
  page: FortView,
  { stage, turn }: MarchOfficer,
  isNew: boolean,
  cast: Cast,
): string | null {
  const { header, seat, pages, raidedAt } = view;
  const { night } = header.march;
  const count = quorumOf(header.armies);
  if (stage === 'refused') {
    const rival = rivalAt(page);
    return rival === null ? m.march_guide_refused_old() : m.march_guide_refused({ who: cast.label(rival) });
  }
  if (night === 'first') return isNew ? STEPS[stage]({ count }) : null;
  const isAsking = turn.step === 'ask';
  const isOwn = fortOwner(header, page.fort) === seat;
  if (raidedAt !== null && stage === 'ask' && page.ballot !== null) return m.march_guide_burnt();
  if (stage === 'silent' && raidedAt !== null && (page.ballot?.at ?? 0) <= raidedAt) return m.march_guide_burnt_votes();
  if (isAsking && !isOwn && page.ballot === null) return m.march_guide_take_over();
  if (night === 'raids' && isAsking && !hasSentLongLetter(view)) return m.march_guide_long();
  const isLeading = pages.some((one) => one.ballot?.envelope === page.ballot?.envelope && one.ballot?.value);
  if (night === 'raids' && stage === 'propose' && isLeading && !isNew) return m.march_guide_leader();
  if (stage === 'wait' && !pages.some(({ order }) => order?.by === seat))
    return hasSentLongLetter(view) && !page.ballot?.value ? m.march_guide_long_out() : m.march_guide_meanwhile();
  if (isAsking && !hasLongLetters(header.march) && (isNew || view.lastSentAt === 0))
    return m.march_guide_whom({ count });
  return isNew || stage === 'silent' ? STEPS[stage]({ count }) : null;
}

function hasRivals({ pending }: MarchView): boolean {
  const awaited = pending.filter(({ letter }) => !isVanguards(letter.id));
  return awaited.some((a) => awaited.some((b) => a.fort === b.fort && a.letter.from !== b.letter.from));
}

export function coachGeneral(
  view: MarchView,
  page: FortView,
  { open, pages, isSaddled }: MarchGeneral,
  isNew: boolean,
  cast: Cast,
): string | null {
  if (isSaddled) return m.march_horse_label();
  if (open === null) return hasRivals(view) ? m.march_guide_rivals() : null;
  const { letter } = open;
  if (isVanguards(letter.id))
    return letter.kind === 'accept' ? m.march_guide_late_accept() : m.march_guide_late_prepare();
  if (pages.length > 1) return m.march_guide_long_answer();
  const { promised, accepted } = page.view.notebook;
  if (letter.kind === 'accept') {
    const { n, value, from } = letter;
    if (n > promised) return m.march_guide_accept_higher();
    const isAdopted = page.view.sent.some(
      (one) => one.kind === 'promise' && one.n === n && one.accepted?.value === value,
    );
    if (isNew) return m.march_guide_accept();
    const isLed = page.view.sent.some((one) => one.kind === 'promise' && one.n === n && 'envelope' in one);
    if (isLed && n === promised && view.header.march.night === 'raids')
      return m.march_guide_led({ who: cast.label(from) });
    return isAdopted ? m.march_guide_adopted({ who: cast.label(from), value }) : null;
  }
  if (!isNew) return null;
  return accepted !== null
    ? m.march_guide_report()
    : promised > 0
      ? m.march_guide_prepare()
      : m.march_guide_blank(letter);
}
