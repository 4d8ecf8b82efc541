/** Turns a played class into a past that others can share. The build runs this file. */
import { hash } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { brotliCompressSync, constants } from 'node:zlib';
import { PAST_FILE, type PackedPast } from '#server/demo/shared-pasts.ts';
import { systemClock } from '#server/system/system-clock.ts';
import { trimClassState } from '#shared/class/whole/class.ts';
import { classStream, digestsStream, pastStream, rosterStream } from '#shared/host/base/stream-names.ts';
import { readCache } from '#shared/host/class/base/caches.ts';
import { packToLines } from '#shared/host/class/base/packed-text.ts';
import { streamsUsedBy } from '#shared/host/class/whole/removal.ts';
import { CACHE_VERSION, foldClassLog } from '#shared/host/class/whole/snapshots.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';
import { PLAYED_ID, playPast, type PlayedPast } from './play-past.ts';

type Streams = readonly (readonly [name: string, lines: readonly string[]])[];

/** Stands for the past's id, which is a hash of its contents. */
const UNNAMED = 'past-00000000';
/** Higher qualities take several seconds longer. */
const COMPRESSION = { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } };

const cacheLines = (value: object): readonly string[] => [JSON.stringify(CACHE_VERSION), ...packToLines(value)];

async function streamsOf({ store, code, words }: PlayedPast): Promise<Streams> {
  const deps = { store, protocols: ALL_PROTOCOLS, clock: systemClock };
  const linesOf = async (stream: string) => (await store.read(stream)).flatMap(({ lines }) => lines);
  const log = await linesOf(classStream(code));
  const state = trimClassState(await foldClassLog(deps, log));
  const rowsOf = async (stream: string) => [...(await store.names(stream))].map((row) => JSON.stringify(row));
  const parts = new Map([
    ['words', [JSON.stringify(words)]],
    ['log', log],
    ['state', cacheLines(state)],
    ['names', await rowsOf(classStream(code))],
    ['roster', await rowsOf(rosterStream(code))],
  ]);
  for (let sitting = 1; sitting < state.sitting; sitting += 1) {
    const digests = await readCache<object>(store, digestsStream(code, sitting), CACHE_VERSION);
    if (digests !== null) parts.set(`digests-${sitting}`, cacheLines(digests.value));
  }
  const played = (await streamsUsedBy(deps, code)).map(async (stream) => [stream, await linesOf(stream)] as const);
  return [
    ...[...parts].map(([part, lines]) => [pastStream(UNNAMED, part), lines] as const),
    ...(await Promise.all(played)),
  ];
}

export async function packPast(played: PlayedPast): Promise<PackedPast> {
  const streams = await streamsOf(played);
  const id = `past-${hash('sha256', JSON.stringify(streams)).slice(0, 8)}`;
  const named = (text: string): string => text.replaceAll(UNNAMED, id).replaceAll(PLAYED_ID, `${id}-`);
  const packed = streams.map(
    ([name, lines]) =>
      [named(name), brotliCompressSync(named(lines.join('\n')), COMPRESSION).toString('base64')] as const,
  );
  return { id, streams: Object.fromEntries(packed) };
}

if (import.meta.filename === process.argv[1]) {
  mkdirSync(path.dirname(PAST_FILE), { recursive: true });
  writeFileSync(PAST_FILE, JSON.stringify(await packPast(await playPast())));
}
