/** Reads and judges a record in a worker, so that the page stays usable. */
import '../browser/older-browsers.ts';
import { createBirpc } from 'birpc';
import { readRecord } from '../../shared/game/record.ts';
import { readRecordBytes } from '../../shared/game/record-bytes.ts';
import { judge, type Judged } from '../../shared/judge/judge.ts';
import { channelTo } from '../browser/worker-channel.ts';

async function judgeFile(content: Blob | string): Promise<Judged> {
  if (typeof content === 'string') return judge(readRecord(content));
  return judge(readRecordBytes(new Uint8Array(await content.arrayBuffer()), decodeUtf8));
}

function decodeUtf8(bytes: Uint8Array): string | null {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** A failure is answered with null, because older Safari cannot send an Error to the page. */
const FUNCTIONS = { judgeFile: (content: Blob | string) => judgeFile(content).catch(() => null) };
export type JudgeWorker = typeof FUNCTIONS;

createBirpc(FUNCTIONS, channelTo(self));
