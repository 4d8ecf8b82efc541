/** Reads and judges a record in a worker, so that the page stays usable. */
import '../../platform/browser/older-browsers.ts';
import { createBirpc } from 'birpc';
import { judge, readRecordFile, protocolOfRecord, type JudgeResult } from '#shared/engine/judge/judge.ts';
import { protocol as paxos } from '#shared/protocols/paxos/protocol.ts';
import { outline as twoPhaseCommit } from '#shared/protocols/two-phase-commit/outline.ts';
import { readText } from '../../platform/browser/read-file.ts';
import { rpcChannelTo } from '../../platform/browser/worker-channel.ts';
import { outline as march } from '#shared/protocols/paxos/march/outline.ts';

/** Most records are of Paxos, so it is part of this file, which saves the worker a second request. */
const PROTOCOLS = [
  { outline: paxos.outline, load: () => Promise.resolve({ protocol: paxos }) },
  { outline: twoPhaseCommit, load: () => import('#shared/protocols/two-phase-commit/protocol.ts') },
  { outline: march, load: () => import('#shared/protocols/paxos/march/protocol.ts') },
];

/** `unloaded`: the protocol's code couldn't be fetched. */
async function judgeFile(content: Blob | string): Promise<JudgeResult | 'unloaded'> {
  const file = await readText(content, 'record');
  const named = file.ok ? protocolOfRecord(PROTOCOLS, file.text) : undefined;
  const loaded = await named?.load().catch(() => null);
  if (loaded === null) return 'unloaded';
  const protocols = loaded === undefined ? [] : [loaded.protocol];
  return judge(protocols, readRecordFile(protocols, file));
}

/** A failure is answered with null, because older Safari cannot send an Error to the page. */
const FUNCTIONS = { judgeFile: (content: Blob | string) => judgeFile(content).catch(() => null) };
export type JudgeWorker = typeof FUNCTIONS;

createBirpc(FUNCTIONS, rpcChannelTo(self));
