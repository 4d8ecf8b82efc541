/** Works out how a puzzle's game ends. It uses the replay's judge and wording, so that the two can't disagree. */
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import type { Types } from '#shared/learning/puzzles/part.ts';
import type { Playable } from '../../protocol.ts';
import { replayPartOf } from '../../replay/viewer/replay-part.ts';
import { namedCast } from '../../ui/words/named-cast.ts';
import type { PuzzleKit } from './kit.ts';
import type { PuzzleEnding } from './board-position.ts';

/** Undefined until the protocol has loaded, which the workshop doesn't otherwise need. It is reactive. */
export function puzzleEndingOf<T extends Types>(
  protocols: readonly Playable[],
  kit: PuzzleKit<T>,
  challenge: T['challenge'],
  positions: readonly T['position'][],
): PuzzleEnding | undefined {
  const record = kit.model.recordOf?.(challenge, positions, 'puzzle');
  if (record === undefined) return kit.outcomeOf && { ...kit.outcomeOf(challenge, positions), orders: [], news: null };
  const { full } = protocolIn(protocols, record.header);
  full.prefetch();
  const protocol = full.value;
  if (protocol === undefined) return undefined;

  const replay = replayPartOf(protocol);
  const account = replay.account(protocol.judge(record), replay.index(record));
  // The story's `cause` is left out: the referee expects the whole protocol, so it would call a sound early plan lucky.
  const { outcome, charge, battle } = replay.summary(account, {
    cast: namedCast(protocol.words.cast),
  });
  return {
    ...(battle ?? { won: false, orders: [] }),
    words: kit.redefinesChosen?.(challenge) === true ? (charge ?? '') : outcome,
    news: kit.newsOf?.(record, positions.at(-1) ?? kit.model.opening(challenge)) ?? null,
  };
}
