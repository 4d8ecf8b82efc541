import type { Account } from '#shared/protocols/paxos/account/account.ts';
import type { Letter } from '#shared/protocols/paxos/letters.ts';
import { m } from '#messages';
import type { Reader } from '#client/replay/viewer/summary.ts';
import { summaryPhrases, type SummaryPhrases } from '#client/replay/viewer/voice.ts';
import type { NamedCast } from '#client/ui/words/named-cast.ts';
import { letterLabel } from '../words/letters.ts';

/** What it takes to tell one game to one reader. */
export interface Narration extends SummaryPhrases<Letter> {
  readonly account: Account;
  readonly cast: NamedCast;
}

export function narrationContextOf(account: Account, reader: Reader): Narration {
  const red = reader.red ?? (account.fort?.night === 'turncoat' ? m.fort_turncoat() : null);
  return { ...summaryPhrases(account, { ...reader, red }, letterLabel), account, cast: reader.cast };
}
