/** The rounds of a game of Paxos, for the move list. Each call that returns words reads the current language. */
import { letterSentBy, type GameEvent } from '#shared/engine/game/events.ts';
import { acceptorOf, armyOf, isAcceptor, quorumOf, type Seat } from '#shared/engine/game/seats.ts';
import { isRequest, voteIn, type Letter, type Pair } from '#shared/protocols/paxos/letters.ts';
import type { Verdict } from '#shared/protocols/paxos/judge/verdict.ts';
import type { SessionIndex } from '#shared/protocols/paxos/replay/session-index.ts';
import { m } from '#messages';
import type { GameInSight, RoundId, RoundResult, SeenEvents } from '#client/replay/viewer/replay-part.ts';
import { listed } from '#client/ui/words/text.ts';
import { pairSign } from '../words/letters.ts';

/** A reply belongs to the round of its request, even if it names another number. */
function roundOf(letter: Letter, find: SeenEvents['find']): RoundId | null {
  if (letter.kind === 'announce') return null;
  if (isRequest(letter)) return { officer: letter.from, n: letter.n };
  const request = find(letter.re) as Letter | null;
  return request === null ? { officer: letter.to, n: letter.n } : roundOf(request, find);
}

function brief(letter: Letter): string {
  switch (letter.kind) {
    case 'prepare':
      return m.brief_prepare();
    case 'promise':
      return letter.accepted === null ? m.brief_promise() : m.face_report({ pair: pairSign(letter.accepted) });
    case 'accept':
      return m.brief_accept({ value: letter.value });
    case 'accepted':
      return m.brief_accepted();
    case 'reject':
      return m.brief_reject();
    case 'announce':
      return m.letter_short_announce({ value: letter.value });
  }
}

/** The letter that an event shows for the first time. A seat sees the letters of others only when they arrive. */
function letterShownBy(event: GameEvent, { log, find }: SeenEvents): Letter | null {
  return (log !== null && event.type === 'delivered' ? find(event.letter) : letterSentBy(event)) as Letter | null;
}

/** Which generals have accepted each proposal, as far as the reader can tell. */
class Tally {
  readonly #voters = new Map<string, Set<Seat>>();

  /** Returns the new count. */
  add(pair: Pair, general: Seat): number {
    const voters = this.#voters.get(pairSign(pair)) ?? new Set();
    this.#voters.set(pairSign(pair), voters.add(general));
    return voters.size;
  }

  count(pair: Pair): number {
    return this.#voters.get(pairSign(pair))?.size ?? 0;
  }
}

/** The proposals of which a seat held a majority of acceptances. A raid destroys the ones that it had collected. */
function provedIn({ track, until }: GameInSight): readonly Pair[] {
  const { log, events } = track;
  if (log === null || isAcceptor(log.seat)) return [];
  const proved: Pair[] = [];
  let tally = new Tally();
  for (const event of events.filter(({ seq }) => seq <= until)) {
    if (event.type === 'crashed') tally = new Tally();
    const letter = letterShownBy(event, track);
    // An officer who shares a tent sees their general's vote without a letter.
    const vote = 'vote' in event ? (event.vote as Pair) : letter && voteIn(letter);
    const general = letter?.from ?? acceptorOf(armyOf(log.seat));
    if (vote && tally.add(vote, general) >= quorumOf(log.header.armies)) proved.push(vote);
  }
  return proved;
}

function votesIn(index: SessionIndex, until: number): Tally {
  const tally = new Tally();
  for (const { event, vote } of index.seen) {
    if (vote && event.type === 'answered' && event.seq <= until) tally.add(vote, event.by);
  }
  return tally;
}

const keyOf = ({ officer, n }: RoundId): string => `${officer} ${n}`;

function results(game: GameInSight): (round: RoundId) => RoundResult | null {
  const { track, until, isOver } = game;
  const whole = game.whole as { readonly index: SessionIndex; readonly verdict: Verdict } | null;
  const chosen = whole?.verdict.chosen.filter(({ seq }) => seq <= until) ?? provedIn(game);
  const votes = whole && votesIn(whole.index, until);
  const proposed = new Map<string, Set<string>>();
  const refused = new Set<string>();
  for (const event of track.events) {
    const letter = event.seq <= until ? letterShownBy(event, track) : null;
    const round = letter && roundOf(letter, track.find);
    if (letter === null || round === null) continue;
    if (letter.kind === 'reject') refused.add(keyOf(round));
    if (letter.kind === 'accept')
      proposed.set(keyOf(round), (proposed.get(keyOf(round)) ?? new Set()).add(letter.value));
  }

  return (round) => {
    const { n } = round;
    const values = [...(proposed.get(keyOf(round)) ?? [])];
    if (values.length === 0) {
      // A general can't tell whether the officer proposed to the others.
      if (!isOver || (track.log !== null && isAcceptor(track.log.seat))) return null;
      return { words: refused.has(keyOf(round)) ? m.cell_shut_brief() : m.result_no_proposal() };
    }
    const won = chosen.findLast((pair) => pair.n === n && values.includes(pair.value));
    if (won && won.value === chosen[0]?.value) return { words: m.result_chosen(won), look: 'chosen' };
    if (won) return { words: m.result_clash(won), look: 'conflict' };
    const value = listed(values);
    if (votes === null) return { words: m.result_unknown({ value }) };
    const count = Math.max(...values.map((one) => votes.count({ n, value: one })));
    return { words: count === 0 && !isOver ? m.result_proposed({ value }) : m.result_accepted({ value, count }) };
  };
}

export const rounds = { roundOf, brief, results };
