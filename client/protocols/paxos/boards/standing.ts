/** What the board shows under each name, after an event of a game of Paxos. */
import { isAcceptor, quorumOf, type Acceptor, type Proposer, type Seat } from '#shared/engine/game/seats.ts';
import { samePair, type Pair } from '#shared/protocols/paxos/letters.ts';
import type { Notebook } from '#shared/protocols/paxos/notebook.ts';
import { BLANK_GENERAL, NO_KNOWLEDGE, BLANK_OFFICER } from '#shared/protocols/paxos/replay/seat-at.ts';
import type { SessionIndex } from '#shared/protocols/paxos/replay/session-index.ts';
import { countUpTo, valueAt, type ValueTimeline } from '#shared/engine/replay/value-timeline.ts';
import { m } from '#messages';
import type { SeatCard } from '#client/replay/viewer/replay-part.ts';
import { ballotLabel, pairSign } from '../words/letters.ts';

const at = <T>(timeline: ValueTimeline<T> | undefined, seq: number, blank: T): T =>
  timeline === undefined ? blank : valueAt(timeline, seq);

export function paxosStandingOf(index: SessionIndex, seat: Seat, seq: number): SeatCard | null {
  if (index.header.letters === 'announcements') return null;
  const { known, told } = at(index.minds.get(seat), seq, NO_KNOWLEDGE);
  const own = isAcceptor(seat) ? generalAt(index, seat, seq) : officerAt(index, seat, seq);
  if (own.note !== undefined) return own;
  if (known.length > 0) return { ...own, note: knowsNote(known) };
  return told.length > 0 ? { ...own, note: { words: m.replay_told({ value: told.join(m.list_comma()) }) } } : own;
}

export const knowsNote = (known: readonly string[]): SeatCard['note'] =>
  known.length === 0 ? undefined : { words: m.watch_knows({ value: known.join(m.list_comma()) }), look: 'known' };

export const notebookAt = (index: SessionIndex, seat: Acceptor, seq: number): Notebook =>
  at(index.generals.get(seat), seq, BLANK_GENERAL).notebook;

function generalAt(index: SessionIndex, seat: Acceptor, seq: number): SeatCard {
  const pages = index.generals.get(seat);
  const { notebook, owed } = at(pages, seq, BLANK_GENERAL);
  // An acceptance that kept the general's promise was numbered as high as that promise. Any other should have been refused.
  const past = pages?.values.slice(0, countUpTo(pages.seqs, seq)) ?? [];
  const kept = past.findLast((one) => one.owed.accepted?.n === one.owed.promised) ?? BLANK_GENERAL;
  return generalStanding(
    notebook,
    { ...owed, accepted: kept.owed.accepted },
    index.drawing.chosen.filter((one) => one.seq <= seq),
  );
}

/** `owed`: what the notebook must hold, given the letters that the general sent. `chosen`: every majority so far, in order. */
export function generalStanding({ promised, accepted }: Notebook, owed: Notebook, chosen: readonly Pair[]): SeatCard {
  const duty = samePair(accepted, owed.accepted)
    ? promised !== owed.promised && ballotLabel(owed.promised)
    : owed.accepted === null
      ? m.general_empty()
      : pairSign(owed.accepted);
  const note = duty === false ? undefined : ({ words: m.watch_owed({ duty }), look: 'fault' } as const);
  if (accepted === null && promised === 0) return { title: m.general_empty(), look: 'blank', note };
  const title = promised === 0 ? '' : m.face_promised({ n: promised });
  return accepted === null
    ? { title, note }
    : { title, label: m.puzzle_vote(), detail: pairSign(accepted), look: chosenLookOf(accepted, chosen), note };
}

/** Gold marks every majority for the time that was chosen first, because a choice never lapses. A majority for another time is a conflict. */
export function chosenLookOf(pair: Pair, chosen: readonly Pair[]): 'chosen' | 'conflict' | undefined {
  if (!chosen.some((one) => samePair(one, pair))) return undefined;
  return pair.value === chosen[0]?.value ? 'chosen' : 'conflict';
}

function officerAt({ header, officers, drawing }: SessionIndex, seat: Proposer, seq: number): SeatCard {
  const { n, value, promises } = at(officers.get(seat), seq, BLANK_OFFICER);
  if (n === 0) return { title: m.replay_no_number(), look: 'blank' };
  const left = at(officers.get(seat), Math.min(seq, drawing.prelude ?? 0), BLANK_OFFICER);
  if (left.n === n && left.value === value)
    return {
      title: m.march_vanguard(),
      detail: value === null ? ballotLabel(n) : pairSign({ n, value }),
      look: 'blank',
    };
  if (value !== null) return { title: m.replay_proposes(), detail: pairSign({ n, value }) };
  const quorum = quorumOf(header.armies);
  const detail = m.replay_promises({ count: Math.min(promises, quorum), quorum });
  return { title: m.replay_asks({ n }), detail };
}
