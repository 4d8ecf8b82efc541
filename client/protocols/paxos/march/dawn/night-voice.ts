/** Names the players and the forts of a night, for each part of its story. */
import type { NightAccount } from '#shared/protocols/paxos/march/account.ts';
import type { FortMove } from '#shared/protocols/paxos/play/fort-game.ts';
import { atFort } from '#shared/protocols/paxos/march/header.ts';
import type { MoveRef } from '#shared/engine/replay/account.ts';
import { m } from '#messages';
import type { Reader } from '#client/replay/viewer/summary.ts';
import { summaryPhrases } from '#client/replay/viewer/voice.ts';
import { listed } from '#client/ui/words/text.ts';
import { letterLabel } from '../../words/letters.ts';
import { fortName } from '../../words/forts.ts';

/** A list of more forts than this gives their number instead of their names. */
const NAMED_FORTS = 4;

export function nightVoice(account: NightAccount, reader: Reader) {
  const fort = (number: number): string => fortName({ night: account.night, forts: account.forts.length }, number);
  function forts(numbers: readonly number[]): string {
    const names = [...new Set(numbers)].map(fort);
    return names.length > NAMED_FORTS ? m.march_forts({ count: names.length }) : listed(names);
  }
  function who(move: MoveRef | FortMove): string {
    const counted = 'fort' in move ? atFort(account.forts, move.fort).account : account;
    return summaryPhrases(counted, reader, letterLabel).who(move.seat, move.seq);
  }
  const all = (moves: readonly (MoveRef | FortMove)[]): string => listed([...new Set(moves.map(who))]);
  return { fort, forts, who, all, sentence: reader.cast.sentence };
}

export type NightVoice = ReturnType<typeof nightVoice>;
