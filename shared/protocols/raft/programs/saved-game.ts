/**
 * A game as a file of JSON Lines: its setup and steps, each of the program's answers, and a checksum. `--replay` plays the steps
 * with a program, and the page plays them with those answers.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import { Breakdown } from '#shared/learning/lab/breakdown.ts';
import type { SavedGame } from '#shared/learning/lab/role.ts';
import { PROGRESS_GOALS } from './calm.ts';
import { LOSSES } from './faults.ts';
import { SERVERS, type Input, type Output } from './lines.ts';
import { Trial } from './trial.ts';

const FORMAT = 'three-armies-raft-lab/1';

const server = v.picklist(SERVERS);
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const flag = v.exactOptional(v.boolean());

const HEADER = v.pipe(
  v.object({
    format: v.literal(FORMAT),
    setup: v.object({
      servers: v.pipe(v.array(server), v.minLength(3)),
      restarts: flag,
      timers: flag,
      elections: flag,
    }),
    /** Why the last input got no valid answer. */
    error: v.exactOptional(v.string()),
    observations: v.exactOptional(
      v.array(
        v.object({
          debug: v.exactOptional(v.string()),
          state: v.exactOptional(v.object({ term: count, lastLogIndex: count, lastLogTerm: count })),
          lost: v.exactOptional(v.array(v.picklist(LOSSES))),
        }),
      ),
    ),
    steps: v.array(
      v.variant('do', [
        v.object({ do: v.picklist(['timeout', 'heartbeat', 'command', 'crash']), server, id: count }),
        v.object({
          do: v.literal('deliver'),
          server,
          id: count,
          from: server,
          cause: count,
          nth: count,
          type: v.picklist(['requestVote', 'requestVoteReply', 'appendEntries', 'appendEntriesReply']),
        }),
        v.object({ do: v.literal('calm'), goal: v.picklist(PROGRESS_GOALS), down: v.array(server), seed: v.string() }),
      ]),
    ),
  }),
  v.check(
    ({ setup: { servers }, steps }) =>
      new Set(servers).size === servers.length &&
      steps.every((step) =>
        step.do === 'calm' ? 2 * step.down.length < servers.length : servers.includes(step.server),
      ),
  ),
);

/** An editor or Git may have changed the line endings. */
const linesOf = (text: string): string[] => text.trim().split(/[\r\n]+/);

const sealOf = (lines: readonly string[]): string =>
  JSON.stringify({ sha256: bytesToHex(sha256(utf8ToBytes(lines.join('\n')))) });

export function saveGame({ setup, steps, exchanges, breakdown, observations }: Trial): string {
  const header = { format: FORMAT, setup, steps, error: breakdown?.reason, observations };
  const lines = [header, ...exchanges.map(({ output }) => output)].map((line) => JSON.stringify(line));
  return [...lines, sealOf(lines), ''].join('\n');
}

export function loadGame(
  text: string,
): (SavedGame<Trial> & Pick<v.InferOutput<typeof HEADER>, 'error' | 'observations'>) | null {
  const lines = linesOf(text);
  const read = v.safeParse(v.pipe(v.string(), v.parseJson(), HEADER), lines[0]);
  return read.success && lines.at(-1) === sealOf(lines.slice(0, -1)) ? read.output : null;
}

/** Null unless the text is such a file. */
export async function recordedGame(text: string): Promise<Trial | null> {
  const game = loadGame(text);
  const answers = linesOf(text).slice(1, -1).reverse();
  const recording = {
    ask(input: Input): Promise<Output> {
      const answer = answers.pop();
      if (answer === undefined) return Promise.reject(new Breakdown(game?.error ?? '', input));
      return Promise.resolve(JSON.parse(answer) as Output);
    },
    restart: () => Promise.resolve(),
  };
  if (game === null) return null;
  const trial = await Trial.play(game.setup, recording, () => game.steps);
  trial.observations = game.observations ?? [];
  return trial;
}
