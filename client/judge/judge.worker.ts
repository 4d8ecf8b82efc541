/** Reads and judges a record in a worker, so that the page stays usable. */
import '../browser/older-browsers.ts';
import { createBirpc } from 'birpc';
import { judge, readRecordFile, type Judged } from '../../shared/judge/judge.ts';
import type { Protocol } from '../../shared/game/protocol.ts';
import { protocol as paxos } from '../../shared/paxos/protocol.ts';
import { protocol as twoPhaseCommit } from '../../shared/two-phase-commit/protocol.ts';
import { readText } from '../browser/read-file.ts';
import { channelTo } from '../browser/worker-channel.ts';

const PROTOCOLS = [paxos, twoPhaseCommit] as unknown as readonly Protocol[];

async function judgeFile(content: Blob | string): Promise<Judged> {
  return judge(PROTOCOLS, readRecordFile(PROTOCOLS, await readText(content, 'record')));
}

/** A failure is answered with null, because older Safari cannot send an Error to the page. */
const FUNCTIONS = { judgeFile: (content: Blob | string) => judgeFile(content).catch(() => null) };
export type JudgeWorker = typeof FUNCTIONS;

createBirpc(FUNCTIONS, channelTo(self));
