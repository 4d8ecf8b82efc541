import { strToU8, zipSync } from 'fflate';
import { writeRecord } from '#shared/engine/game/record.ts';
import { FILE_TYPES, saveFile } from '../../platform/browser/save-file.ts';
import type { FullSession } from './open-session.ts';

/** In a file of its own, so that a replay doesn't wait for the zip library. */
export function downloadForts({ protocol, record }: FullSession): void {
  const files = protocol
    .instances(record)
    .map((fort, i) => [`fort-${i + 1}.jsonl`, strToU8(writeRecord(fort))] as const);
  saveFile(`${record.header.id}-forts.zip`, zipSync(Object.fromEntries(files)), FILE_TYPES.zip);
}
