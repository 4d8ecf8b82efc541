import type { Seat } from '#shared/engine/game/seats.ts';
import type { NightAccount } from '#shared/protocols/paxos/march/account.ts';
import { TREASON_KINDS, type TreasonReport, type Trick } from '#shared/protocols/paxos/march/treason.ts';
import { m } from '#messages';
import type { IconName } from '#client/ui/parts/drawings.ts';
import { formatGameTime } from '#client/ui/words/events.ts';
import type { NightVoice } from './night-voice.ts';
import { sentences } from '#client/ui/words/text.ts';

export interface TreasonWords {
  readonly seat: Seat;
  readonly title: string;
  readonly acts: readonly { readonly icon: IconName; readonly words: string }[];
  /** The votes, and the accusation that came of them. */
  readonly trial: string;
  readonly won: boolean;
  readonly result: string;
  readonly lesson: string;
}

export function treasonWords(account: NightAccount, voice: NightVoice): TreasonWords | null {
  const { treason, goals, edition, stars, outcome } = account;
  if (treason === null) return null;
  const { acts, trial } = (edition === undefined ? ambusher : bluffer)(treason, voice);
  const loss = stars.together ? m.march_dawn_turncoat_lost({ goal: goals[1] }) : m.march_dawn_turncoat_found();
  return {
    seat: treason.seat,
    title: m.march_dawn_turncoat({ who: voice.who(treason) }),
    acts: acts.map(({ icon, words }) => ({ icon, words: voice.sentence(words) })),
    trial: sentences(trial.map(voice.sentence)),
    won: treason.won,
    result: treason.won ? m.march_dawn_turncoat_won({ goal: goals[1] }) : loss,
    lesson: outcome === 'broken' ? m.march_dawn_treason_split() : m.march_dawn_treason_lesson(),
  };
}

type Told = Pick<TreasonWords, 'acts'> & { readonly trial: readonly string[] };

function ambusher(treason: TreasonReport, { who }: NightVoice): Told {
  const { accusation, at, catches } = treason;
  const say = accusation?.isRight ? m.march_dawn_accused_right : m.march_dawn_accused_wrong;
  return {
    acts: [
      { icon: 'close', words: m.march_dawn_turned({ who: who(treason), time: formatGameTime(at), count: catches }) },
    ],
    trial: [accusation ? say({ who: who(accusation.by), whom: who(accusation.of) }) : m.march_dawn_unaccused()],
  };
}

function bluffer({ tricks, votes, accusation }: TreasonReport, voice: NightVoice): Told {
  const { who, all } = voice;
  const suspects = [...new Map(votes.map(({ of }) => [of.seat, of])).values()];
  const tally = suspects.map((suspect) =>
    m.march_dawn_voted({
      who: all(votes.flatMap(({ by, of }) => (of.seat === suspect.seat ? [by] : []))),
      whom: who(suspect),
    }),
  );
  const say = accusation?.isRight ? m.march_dawn_accused_right : m.march_dawn_accused_wrong;
  const open = votes.length > 0 ? m.march_dawn_hung() : m.march_dawn_unaccused();
  return {
    acts: tricks?.length === 0 ? [{ icon: 'check', words: m.march_trick_none() }] : trickLines(tricks ?? [], voice),
    trial: [...tally, accusation ? say({ who: m.march_dawn_team(), whom: who(accusation.of) }) : open],
  };
}

/** One line for each kind of trick, and for each friend who was outbid. */
function trickLines(tricks: readonly Trick[], { who, forts }: NightVoice): TreasonWords['acts'] {
  const lines = {
    outbid: ['duel', m.march_trick_outbid],
    'too-few': ['slip', m.march_trick_too_few],
    promises: ['wait', m.march_trick_promises],
    proof: ['pause', m.march_trick_proof],
    dropped: ['wait', m.march_trick_dropped],
    idle: ['moon', m.march_trick_idle],
  } as const;
  const victimOf = ({ victim }: Trick): string => (victim ? who(victim) : '');
  return TREASON_KINDS.flatMap((type) => {
    const [icon, say] = lines[type];
    const some = tricks.filter((trick) => trick.type === type);
    return [...new Set(some.map(victimOf))].map((whom) => ({
      icon,
      words: say({ whom, forts: forts(some.flatMap((trick) => (victimOf(trick) === whom ? [trick.fort] : []))) }),
    }));
  });
}
