/** Reads and judges a record in a worker, so that the page stays usable. */
import '../browser/older-browsers.ts';
import { createBirpc } from 'birpc';
import { judge, openRecordFile, type Judged } from '../../shared/judge/judge.ts';
// Most records are of Paxos. Importing it here saves the worker a second request.
import '../../shared/paxos/protocol.ts';
import { readText } from '../browser/read-file.ts';
import { channelTo } from '../browser/worker-channel.ts';

async function judgeFile(content: Blob | string): Promise<Judged> {
  return judge(await openRecordFile(await readText(content, 'record')));
}

/** A failure is answered with null, because older Safari cannot send an Error to the page. */
const FUNCTIONS = { judgeFile: (content: Blob | string) => judgeFile(content).catch(() => null) };
export type JudgeWorker = typeof FUNCTIONS;

createBirpc(FUNCTIONS, channelTo(self));
