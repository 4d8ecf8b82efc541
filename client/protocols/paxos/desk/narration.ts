/** Narrates a scene of the story as it is played. It reads only the player's own view, so it reveals nothing hidden by the fog. */
import { acceptorsOf, armyOf, isAcceptor } from '#shared/engine/game/seats.ts';
import { modeOf } from '#shared/engine/game/mode.ts';
import { firstKnownAt } from '#shared/protocols/paxos/knowledge.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import { m } from '#messages';
import type { Cast } from '#client/ui/words/protocol-words.ts';
import { listed } from '#client/ui/words/text.ts';

/** Null outside the story, and while there is nothing to tell. */
export function narrationOf(view: PlayerView, { label }: Pick<Cast, 'label'>): string | null {
  if (modeOf(view.header) !== 'story') return null;
  return isAcceptor(view.seat) ? forGeneral(view, label) : forOfficer(view, label);
}

function forGeneral(view: PlayerView, label: Cast['label']): string | null {
  const last = view.sent.at(-1);
  if (last === undefined || last.kind === 'announce') return null;
  const about = { who: label(last.to), n: last.n };
  if (last.kind === 'reject') return m.told_refusal({ who: about.who, n: last.promised });
  if (last.kind !== 'promise') return m.told_acceptance(about);
  if (last.accepted !== null) return m.told_report({ who: about.who, value: last.accepted.value });
  const rival = view.sent.find(({ to }) => to !== last.to);
  return rival === undefined ? m.told_promise(about) : m.told_outbid({ ...about, who: label(rival.to) });
}

function forOfficer(view: PlayerView, label: Cast['label']): string | null {
  const { header, proposer, knowledge, received, cue } = view;
  const { highest: n } = proposer;
  const known = firstKnownAt(knowledge.known);
  if (known !== null) return cue === null ? m.told_proof(known) : null;
  const refusal = [...received.values()].findLast(({ letter }) => letter.kind === 'reject' && letter.n === n)?.letter;
  if (refusal?.kind === 'reject') return m.told_refused({ who: label(refusal.from), n: refusal.promised });
  if (n === 0) return cue === null && header.officers?.[1] === view.seat ? m.told_second() : null;
  if (cue?.task !== 'accept') return cue === null ? m.told_crossing() : null;
  const silent = acceptorsOf(header.armies).filter((one) => proposer.promises.get(n)?.has(armyOf(one)) !== true);
  return silent.length === 0 ? m.told_all_back() : m.told_silence({ who: listed(silent.map(label)) });
}
