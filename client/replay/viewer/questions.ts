import { letterSentBy, seatChangedBy, type GameEvent } from '#shared/engine/game/events.ts';
import type { Letter } from '#shared/engine/game/message-log.ts';
import type { RecordEvent } from '#shared/engine/game/record.ts';
import { faultsIn, wrongMoveAt } from '#shared/engine/replay/diagnosis.ts';
import { m } from '#messages';
import type { NamedCast } from '../../ui/words/named-cast.ts';
import { listed, sentences } from '../../ui/words/text.ts';
import { partiesTo } from '../../ui/words/vanguard.ts';
import type { ReplayedGame, SideLineOfGame } from './game.svelte.ts';

export type Fate = 'deliver' | 'capture' | 'copy';

export function letterQuestion(fate: Fate, letter: Letter, game: ReplayedGame, cast: NamedCast): string {
  const { words } = game.session.protocol;
  const arrives = game.track('all').events.some((one) => one.type === 'delivered' && one.letter === letter.id);
  const ask = { deliver: arrives ? m.had_deliver : m.had_arrive, capture: m.had_capture, copy: m.had_copy }[fate];
  // A reply is identified by its sender, because its contents would make the question too long.
  const parties = partiesTo(letter, words, cast);
  return ask({
    ...parties,
    letter: words.face(letter).title,
    what: words.letter(letter),
    kind: 're' in letter ? 'reply' : 'other',
  });
}

const unstamped = (event: RecordEvent): string => JSON.stringify({ ...event, seq: 0 });

/** A side line stores only events, so its question is derived from the first event that differs from the game as played. */
export function sideLineQuestion({ played, line }: SideLineOfGame, cast: NamedCast): string {
  if (played.session.kind !== 'record') return '';
  const { events } = played.session.record;
  const known = new Set(events.slice(line.from).map(unstamped));
  const change = (line.events as readonly GameEvent[]).find(
    (one) => one.type !== 'diverted' && (one.type !== 'departed' || one.copy > 1) && !known.has(unstamped(one)),
  );
  const sent = change && letterSentBy(change);
  // A reply may be the same as in the game as played, with only the notebook entry differing.
  const said = (letter: Letter | null): string => JSON.stringify({ ...letter, id: null });
  const isPlayed =
    sent && 're' in sent && (events as readonly GameEvent[]).some((one) => said(letterSentBy(one)) === said(sent));
  const asked = sent && !isPlayed && played.part.moveQuestion?.(sent, cast.label(sent.from));
  if (line.corrects) {
    const { account } = played;
    const faults = line.corrects.flatMap((seq) => (account && wrongMoveAt(account, seq)) ?? []);
    const who = [...new Set(faults.filter(({ world }) => !world).map(({ by }) => cast.label(by)))];
    if (who.length === 0) return m.had_dry();
    const isOneMove =
      line.corrects.length === 1 && sent?.from === faults[0]?.by && change?.at === events[line.from]?.at;
    return (isOneMove && asked) || m.had_rules({ who: listed(who) });
  }
  if (asked) return asked;
  if (change?.type === 'delivered' || change?.type === 'captured' || change?.type === 'departed') {
    const letter = played.track('all').find(change.letter);
    const fate = ({ delivered: 'deliver', captured: 'capture', departed: 'copy' } as const)[change.type];
    if (letter !== null) return letterQuestion(fate, letter, played, cast);
  }
  const seat = change && (change.type === 'crashed' ? change.seat : seatChangedBy(change));
  if (!seat) return m.had_on();
  const ask = change.type === 'crashed' ? m.had_raid : 'world' in change ? m.had_rain : m.had_other;
  return ask({ who: cast.label(seat) });
}

/** What a corrected game changes besides the moves at `seqs`, so that nobody credits those with the whole difference. */
export function alsoCorrectedWords({ played: { account }, line }: SideLineOfGame, seqs: readonly number[]): string {
  if (account === null) return '';
  const named = seqs.map((seq) => wrongMoveAt(account, seq));
  const others = faultsIn(account).filter((one) => !named.includes(one) && line.corrects?.includes(one.seq));
  const count = others.filter(({ world }) => !world).length;
  return sentences([
    count > 0 && m.replay_put_right_others({ count }),
    others.length > count && m.replay_put_right_dry(),
  ]);
}
