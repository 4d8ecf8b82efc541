/** How a harmless mistake could have split its fort, in a few steps. */
import { acceptorsOf, type Acceptor, type Seat } from '#shared/engine/game/seats.ts';
import type { Phase } from '#shared/protocols/paxos/account/split-search.ts';
import type { FortAccount } from '#shared/protocols/paxos/march/account.ts';
import { m } from '#messages';
import type { Reader } from '#client/replay/viewer/summary.ts';
import { moverNameAt } from '#client/replay/viewer/voice.ts';
import { listed, sentences } from '#client/ui/words/text.ts';
import { mistakeWords } from '../../judge/mistake-words.ts';
import { narrationContextOf } from '../../judge/narration.ts';
import { pairSign } from '../../words/letters.ts';

export interface NearMissWords {
  readonly title: string;
  readonly isOwn: boolean;
  readonly mistake: string;
  readonly generals: readonly Acceptor[];
  readonly steps: readonly {
    readonly words: string;
    readonly generals: readonly Seat[];
    readonly chosen: string | null;
  }[];
  readonly ending: string;
}

export function nearMissWords({ account, nearMiss }: FortAccount, fort: string, reader: Reader): NearMissWords | null {
  if (nearMiss === null) return null;
  const { mistake, chosen } = nearMiss;
  const { sentence, label } = reader.cast;
  const all = (seats: readonly Seat[]): string => listed(seats.map(label));

  function stepWords(step: Phase): readonly string[] {
    const { proposal } = step;
    const { n, value, officer, voters, stragglers } = proposal;
    const generals = all(step.generals);
    const count = step.generals.length;
    if (step.type === 'promised') {
      const { reported, outdated } = step;
      const say = [m.march_near_free, m.march_near_bound][reported.length] ?? m.march_near_tied;
      return [
        say({ who: label(officer), generals, n, value }),
        ...outdated.map((general) => m.march_near_outdated({ who: label(general) })),
      ];
    }
    const { forgetful } = step;
    return [
      (stragglers ? m.march_near_late : m.march_near_accept)({ generals, count, pair: pairSign(proposal) }),
      ...(forgetful.length > 0 ? [m.march_near_unwritten({ generals: all(forgetful) })] : []),
      ...(voters.length > 0 && step.isChosen ? [m.march_near_completes()] : []),
    ];
  }
  const steps = [
    ...(chosen
      ? [{ words: m.march_near_already({ pair: pairSign(chosen) }), generals: chosen.voters, chosen: chosen.value }]
      : []),
    ...nearMiss.steps.map((step) => ({
      words: sentences(stepWords(step).map(sentence)),
      generals: [...step.proposal.voters, ...step.generals],
      chosen: step.type === 'accepted' && step.isChosen ? step.proposal.value : null,
    })),
  ];
  return {
    title: m.march_near_title({ fort }),
    isOwn: moverNameAt(account, reader, mistake.by, mistake.seq).isOwn,
    mistake: sentence(mistakeWords(mistake, narrationContextOf(account, reader))),
    generals: acceptorsOf(account.armies.length),
    steps,
    ending: m.march_near_split({ fort, values: listed(steps.flatMap((step) => step.chosen ?? [])) }),
  };
}
