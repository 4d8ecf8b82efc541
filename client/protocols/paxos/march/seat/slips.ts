/** How a night's letters look in a seat's correspondence. */
import { isVanguards } from '#shared/protocols/paxos/forts.ts';
import type { Letter } from '#shared/protocols/paxos/letters.ts';
import { envelopeOf, fortOfLetter, type SignalLetter } from '#shared/protocols/paxos/march/events.ts';
import type { MarchView } from '#shared/protocols/paxos/march/view.ts';
import type { SlipFace } from '#client/game/seat/correspondence.ts';
import { uncapitalised } from '#client/ui/words/text.ts';
import { m } from '#messages';
import { fortName } from '../../words/forts.ts';
import { ballotLabel, kindWords, letterLabel } from '../../words/letters.ts';

/** Null for a signal, which the road shows, and for what the vanguard sent or read in this seat. */
export function slipFaceOf(view: MarchView, letter: Letter | SignalLetter): SlipFace | null {
  const { header, sent, received } = view;
  const arrival = received.get(letter.id);
  const isTonights = arrival === undefined ? !isVanguards(letter.id) : arrival.firstAt > 0;
  if (letter.kind === 'signal' || !isTonights) return null;
  const isWithVanguard = isVanguards(arrival === undefined && 're' in letter ? letter.re : letter.id);
  const stranger = isWithVanguard ? uncapitalised(m.march_vanguard()) : undefined;
  const envelope = envelopeOf(letter);
  if (!('envelope' in letter) || letter.kind === 'announce')
    return { title: fortName(header.march, fortOfLetter(letter.id) ?? 0), detail: letterLabel(letter), stranger };
  // The first page of each kind stands for the others in its envelope.
  const pages = (arrival === undefined ? sent : [...received.values()].map((one) => one.letter)).filter(
    (page) => envelopeOf(page) === envelope && page.kind === letter.kind,
  );
  const detail = `${kindWords(letter.kind)} ${ballotLabel(letter.n)}`;
  return pages[0] === letter ? { title: m.march_forts({ count: pages.length }), detail, stranger } : null;
}
