/** The `judge` command. SPEC.md defines its output. */
import { once } from 'node:events';
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import path from 'node:path';
import compile from 'icu-minify/compile';
import messages from '#shared/messages/ui/words/errors/en.json' with { type: 'json' };
import { formatMessage, type Params } from '#shared/messages/format.ts';
import { inVocabulary } from '#shared/messages/marks.ts';
import { decodeJsonFile } from '#shared/files/file-kind.ts';
import { FILE_LIMITS, sizeFault, type FileText } from '#shared/files/text-file.ts';
import type { SessionRecord } from '#shared/engine/game/record.ts';
import type { RecordError } from '#shared/engine/game/record-error.ts';
import { readRecordFile } from '#shared/engine/judge/judge.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { packageRoot } from '../system/package-root.ts';
import { UsageError, type CliCommand } from './command.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';

const options = { timeline: { type: 'boolean' } } as const;

export const judgeCommand: CliCommand<typeof options> = {
  usage: '[--timeline] FILE.jsonl [FILE.jsonl ...]',
  help: () => `Judges game records, and prints each verdict as one line of JSON.
A record can be up to ${FILE_LIMITS.record} MB. The file name - stands for standard input.
An invalid record prints {"error": ...} instead, and the exit code is 2.
A violation with "world": true was caused by a lesson's rain, not by the player in that seat.

Options:
  --timeline    Print one line for each event, with the state of the game after it
  -h, --help    Show this help

There are records to try in ${path.join(packageRoot(), 'examples')}`,
  options,
  async run(values, files, { cwd }) {
    if (files.length === 0) throw new UsageError('Name at least one record file.');
    process.stdout.on('error', ignoreClosedPipe);
    for (const file of files) await judgeFile(file, cwd, values.timeline === true);
  },
};

/** A function of its own, so that one record can be freed before the next is read. */
async function judgeFile(file: string, cwd: string, byEvent: boolean): Promise<void> {
  const read = await readFile(file, cwd);
  if ('error' in read) {
    process.exitCode = 2;
    await print(read);
  } else if (byEvent) {
    for (const line of protocolIn(PROTOCOLS, read.record.header).timeline(read.record)) await print(line);
  } else await print(protocolIn(PROTOCOLS, read.record.header).judge(read.record));
}

/** Waits for a slow reader. Otherwise a long timeline would pile up in memory. */
async function print(line: object): Promise<void> {
  if (!process.stdout.write(`${JSON.stringify(line)}\n`)) await once(process.stdout, 'drain');
}

/** The reader may close the pipe early, as in `… | head -1`. That is not a failure. */
function ignoreClosedPipe(error: NodeJS.ErrnoException): void {
  if (error.code !== 'EPIPE') throw error;
  process.exit();
}

/** An unreadable file is reported as line 0, because it has no text to point to. */
async function readFile(
  file: string,
  cwd: string,
): Promise<{ record: SessionRecord } | { error: { line: number; reason: string } }> {
  try {
    const read = readRecordFile(
      PROTOCOLS,
      await (file === '-' ? textOfStream(process.stdin) : textOfFile(path.resolve(cwd, file))),
    );
    return read.ok ? read : { error: { line: read.flaw.line, reason: reasonFor(read.flaw) } };
  } catch (error) {
    return { error: { line: 0, reason: `cannot read ${file}: ${(error as Error).message}` } };
  }
}

async function textOfFile(file: string): Promise<FileText> {
  const flaw = sizeFault('record', (await stat(file)).size);
  return flaw === null ? textOfStream(createReadStream(file)) : { ok: false, flaw };
}

/** A pipe has no size to check in advance, so reading stops at the limit. */
async function textOfStream(stream: AsyncIterable<Buffer>): Promise<FileText> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of stream) {
    size += chunk.length;
    const flaw = sizeFault('record', size);
    if (flaw !== null) return { ok: false, flaw };
    chunks.push(chunk);
  }
  return decodeJsonFile(Buffer.concat(chunks));
}

function reasonFor({ code, params }: RecordError): string {
  return say(`flaw_${code}`, code === 'bad-field' ? { ...params, want: say(`want_${params['want']}`) } : params);
}

function say(id: string, params?: Params): string {
  const message = messages[id.replaceAll('-', '_') as keyof typeof messages];
  return formatMessage(compile(inVocabulary('story', message)), 'en', params);
}
