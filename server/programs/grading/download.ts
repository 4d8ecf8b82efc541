/** Opens a download from an LMS, zipped or unpacked, and finds the submissions in it. */
import { existsSync, mkdtempSync, readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import type { Lab } from '../../../shared/learning/lab/role.ts';
import { ArchiveError, Budget, unpack } from './archives.ts';
import { ARCHIVE, CLUTTER, decodeName, mentionsRole } from './file-names.ts';
import { METADATA_FILE, readSubmitters } from './gradescope-metadata.ts';
import {
  isOwnerFromFileName,
  mergeLayouts,
  downloadLayoutOf,
  type ExportLayout,
  type NamedEntry,
  type Submission,
} from './layouts.ts';

/** A folder with this file holds feedback, so it is no submission. */
export const FEEDBACK_MARK = '.three-armies-feedback';

const LIMITS = { megabytes: 4000, files: 500_000 };
/** How many folders and archives may be wrapped around the submissions. */
const WRAPPERS = 4;

export interface Entry extends NamedEntry {
  /** In bytes, because a name from a zip file may not be UTF-8. */
  readonly location: Buffer;
}

type Open = (entry: Omit<Entry, 'name'>) => Promise<ExportLayout<Entry>>;

export const joinPathBytes = (folder: Buffer, name: Buffer | string): Buffer =>
  Buffer.concat([folder, Buffer.from(path.sep), Buffer.from(name)]);

export async function openDownload(
  download: string,
  lab: Lab,
  scratch: string,
  stop: AbortSignal,
): Promise<ExportLayout<Entry>> {
  const budget = new Budget(LIMITS);
  const open: Open = async ({ location, isFolder }) => {
    if (isFolder) return layoutIn(location);
    const folder = mkdtempSync(path.join(scratch, 'download-'));
    await unpack(location.toString(), folder, budget, stop);
    return layoutIn(Buffer.from(folder));
  };

  const outermost = await open({ location: Buffer.from(download), isFolder: statSync(download).isDirectory() });
  return withNested(await unwrapped(outermost, open, lab), open, lab);
}

/** What is in a submission's folder or archive. Null if that can't be read, which its row will explain. */
async function layoutWithin({ parts }: Submission<Entry>, open: Open): Promise<ExportLayout<Entry> | null> {
  // A folder comes before the archive that it was unpacked from.
  const entry = parts[0]?.entry;
  if (entry === undefined || entry.name.includes('\\')) return null;
  try {
    // This may be a student's folder, whose links must not be taken for submissions and followed.
    const entries = entry.isFolder ? readdirSync(entry.location, { withFileTypes: true }) : [];
    return entries.some((one) => one.isSymbolicLink()) ? null : await open(entry);
  } catch (error) {
    if (error instanceof ArchiveError || 'syscall' in (error as Error)) return null;
    throw error;
  }
}

/** Descends through the folders and archives that only wrap the submissions. */
async function unwrapped(outermost: ExportLayout<Entry>, open: Open, lab: Lab): Promise<ExportLayout<Entry>> {
  let layout = outermost;
  for (let depth = 0; depth < WRAPPERS; depth += 1) {
    const [only, ...others] = layout.submissions;
    const inner =
      only === undefined || others.length > 0 || layout.system !== null ? null : await layoutWithin(only, open);
    if (inner === null) break;
    layout = inner;
    if (layout.system !== null || (depth === 0 && layout.submissions.length > 1 && !isOneStudents(layout, lab)))
      return layout;
  }
  return outermost;
}

/** Replaces each folder or archive that holds submissions from an LMS, such as a section's, with those submissions. */
async function withNested(layout: ExportLayout<Entry>, open: Open, lab: Lab, depth = 0): Promise<ExportLayout<Entry>> {
  const own: Submission<Entry>[] = [];
  const nested: ExportLayout<Entry>[] = [];
  for (const submission of layout.submissions) {
    // An archive beside an LMS's files may be the one that they came from.
    const mayHold = submission.parts[0]?.entry.isFolder === true || (depth === 0 && layout.system === null);
    const within =
      depth < WRAPPERS && mayHold && isOwnerFromFileName(submission) ? await layoutWithin(submission, open) : null;
    const inner = within === null ? null : await withNested(within, open, lab, depth + 1);
    if (inner !== null && isFromLms(inner, lab)) nested.push(inner);
    else own.push(submission);
  }
  return mergeLayouts([{ ...layout, submissions: own }, ...nested]);
}

/** A student's own files, such as `case_1_2_input.txt`, can look like those of Canvas. */
function isFromLms(layout: ExportLayout<Entry>, lab: Lab): boolean {
  const listed = layout.submissions.filter((submission) => !isOwnerFromFileName(submission));
  if (layout.system !== 'Canvas') return listed.length > (isOneStudents(layout, lab) ? 1 : 0);
  const isWork = (file: string): boolean => lab.roles.some((role) => mentionsRole(file, role)) || ARCHIVE.test(file);
  return (
    !isOneStudents(layout, lab) && listed.filter(({ parts }) => parts.some((part) => isWork(part.path))).length > 1
  );
}

/** Whether this is a single student's folder: it has programs of its own, or a folder for each role. */
function isOneStudents({ submissions, strays }: ExportLayout<Entry>, lab: Lab): boolean {
  // A role may share the lab's name, and so may every student's folder, as in `raft-ann`, or a handout beside them.
  const patterns = lab.roles.map(
    ({ name }) => name + (name === lab.name ? String.raw`(\.(?!pdf|md)\w+)?$` : String.raw`\b`),
  );
  const own = new RegExp(`^(${patterns.join('|')}|src$)`, 'i');
  return [...submissions, ...strays].some(({ name }) => own.test(name.replace(ARCHIVE, '')));
}

function layoutIn(folder: Buffer): ExportLayout<Entry> {
  const entries = readdirSync(folder, { encoding: 'buffer' })
    .map((name): Entry => {
      const location = joinPathBytes(folder, name);
      return { name: decodeName(name), location, isFolder: leadsToFolder(location) };
    })
    .filter(({ name }) => !CLUTTER.test(name.split('\\', 1).join()) && name !== 'venv')
    .filter(({ location }) => !existsSync(joinPathBytes(location, FEEDBACK_MARK)))
    .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
  const metadata = entries.find(({ name }) => name === METADATA_FILE);
  const others = entries.filter((entry) => entry !== metadata);
  return downloadLayoutOf(others, metadata === undefined ? null : readSubmitters(metadata.location));
}

function leadsToFolder(location: Buffer): boolean {
  try {
    return statSync(location).isDirectory();
  } catch {
    return false;
  }
}
