/** What the night's long letters saved or cost, in words. */
import { armyOf } from '#shared/engine/game/seats.ts';
import type { NightAccount } from '#shared/protocols/paxos/march/account.ts';
import type { LongLetterSummary } from '#shared/protocols/paxos/march/long-letters.ts';
import { m } from '#messages';
import type { NightVoice } from './night-voice.ts';
import { sentences } from '#client/ui/words/text.ts';

export interface LongLetterWords extends Pick<LongLetterSummary, 'postage'> {
  readonly title: string;
  /** Explains what `postage` counts. */
  readonly basis: string;
  /** Each fort with its leader's army, or 0. Empty if nobody led or duelled. */
  readonly log: readonly { readonly name: string; readonly army: number; readonly isContested: boolean }[];
  readonly leaders: string | null;
  readonly duel: string | null;
}

export function longLetterWords({ longLetters, forts }: NightAccount, voice: NightVoice): LongLetterWords | null {
  if (longLetters === null) return null;
  const { isUsed, postage, leads, duels } = longLetters;
  const count = postage.fortByFort - postage.long;
  const contested = duels.map(({ loser }) => loser.fort);
  const futile = duels.length > 0 ? m.march_post_duelled() : m.march_post_futile();
  const leaders = [...new Set(leads.map(voice.who))].map((who) =>
    m.march_post_led({ who, forts: voice.forts(leads.flatMap((one) => (voice.who(one) === who ? [one.fort] : []))) }),
  );
  const log = forts.map(({ number }) => {
    const lead = leads.findLast(({ fort }) => fort === number);
    return { name: voice.fort(number), army: lead ? armyOf(lead.seat) : 0, isContested: contested.includes(number) };
  });
  // A player and their stand-in are one side, so each seat is named once.
  const sides = duels.flatMap(({ winner, loser }) => [winner, loser]);
  const rivals = voice.all(sides.filter((one) => sides.find(({ seat }) => seat === one.seat) === one));
  return {
    postage,
    title: isUsed ? (count > 0 ? m.march_post_saved({ count }) : futile) : m.march_post_unused({ count }),
    basis: (isUsed ? m.march_post_basis : m.march_post_basis_unused)({ count: postage.forts }),
    log: leads.length + duels.length > 0 ? log : [],
    leaders: leads.length > 0 ? sentences(leaders.map(voice.sentence)) : null,
    duel:
      duels.length > 0
        ? voice.sentence(m.march_post_duel({ who: rivals, forts: voice.forts(contested), count: duels.length }))
        : null,
  };
}
