/** Labels the vanguard's moves as its own, and not with the names of the players who took its seats afterwards. */
import type { Letter } from '#shared/engine/game/message-log.ts';
import { m } from '#messages';
import type { NamedCast } from './named-cast.ts';
import type { Words } from './protocol-words.ts';

export function vanguardCast(cast: NamedCast): NamedCast {
  const label: NamedCast['label'] = (by) => m.fort_vanguards({ seat: cast.seat(by) });
  return Object.create(cast, { label: { value: label } }) as NamedCast;
}

/** Names a letter's sender and addressee. The vanguard's requests may outlast their general, so they name only a seat. */
export function partiesTo(letter: Letter, { vanguard }: Words, cast: NamedCast): { from: string; to: string } {
  const { from, to } = letter;
  const isOld = vanguard?.wrote(letter) === true;
  const addressee = vanguard?.isAddressee(letter) ? vanguardCast(cast).label : isOld ? cast.seat : cast.label;
  return { from: (isOld ? vanguardCast(cast) : cast).label(from), to: addressee(to) };
}
