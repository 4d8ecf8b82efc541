/** Reads a viewer's log as JSON. The tail comes from memory, and the rest from the store. */
import { sessionStream } from '../base/stream-names.ts';
import type { GameEvent } from '../../engine/game/events.ts';
import { evolve, newGame, newRedactor } from '../../engine/game/evolve.ts';
import type { GameHeader } from '../../engine/game/header.ts';
import type { Viewer } from '../../engine/game/redact.ts';
import type { HostDeps } from '../base/deps.ts';
import type { StoredChunk } from '../base/store.ts';
import { inSteps } from '../base/time-slicing.ts';
import type { RunningGame } from './game.ts';
import type { ViewerStream } from './viewer-stream.ts';
import type { Protocol } from '../../engine/game/protocol.ts';

/** Passes a viewer's events after the first `from` to `use`. No event is missed or repeated after that call. */
export async function withViewerLog(
  game: RunningGame,
  stream: ViewerStream,
  from: number,
  { store, clock }: Pick<HostDeps, 'store' | 'clock'>,
  use: (texts: readonly string[]) => void,
): Promise<void> {
  let texts = stream.after(from);
  while (texts === null) {
    const before = await replayFor(game.protocol, await store.read(sessionStream(game.session)), stream.viewer, clock);
    // The stream may have grown meanwhile.
    const rest = stream.after(before.length);
    if (rest !== null) texts = [...before.slice(from), ...rest];
  }
  use(texts);
}

/** Rebuilds this viewer's whole log of a session from the lines of the session's stream. */
export async function replayFor(
  protocol: Protocol,
  chunks: readonly Pick<StoredChunk, 'lines'>[],
  viewer: Viewer,
  clock: Pick<HostDeps['clock'], 'soon'>,
): Promise<readonly string[]> {
  const [first = '', ...lines] = chunks.flatMap((chunk) => chunk.lines);
  const header = JSON.parse(first) as GameHeader;
  const state = newGame(protocol, header);
  const redact = newRedactor(protocol, state.referee);
  const log: string[] = [];
  await inSteps(lines, clock, (line) => {
    const event = JSON.parse(line) as GameEvent;
    const seen = redact(event, viewer);
    if (seen !== null) log.push(JSON.stringify(seen));
    evolve(protocol, state, event);
  });
  return log;
}
