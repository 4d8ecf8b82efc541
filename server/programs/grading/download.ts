/** Opens a download from an LMS, zipped or unpacked, and finds the submissions in it. */
import { existsSync, mkdtempSync, readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import type { Lab } from '#shared/learning/lab/role.ts';
import { ArchiveError, type Member } from './archive-members.ts';
import { Budget, unpack, type Unpacked } from './archives.ts';
import { ARCHIVE, CLUTTER, decodeName, fittingName, mentionsRole, safePathSegments } from './file-names.ts';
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
  /** Says which of its files couldn't be unpacked from the download, and why. */
  readonly damage?: string | undefined;
}

/** What an archive's listing shows of one of its entries. */
interface ListedEntry extends NamedEntry {
  /** The path of each member below it, from there. */
  readonly below: (readonly string[])[];
}

/** Decides from an archive's listing whether it is worth unpacking. */
type Promising = (layout: ExportLayout<ListedEntry>, lab: Lab) => boolean;

/** Null for an archive that isn't promising. */
type Open = (entry: Entry, isPromising: Promising) => Promise<ExportLayout<Entry> | null>;

/** What the disk doesn't show of the archives that have been unpacked. */
interface UnpackingNotes {
  /** The full name of each name that had to be shortened. */
  readonly fullNames: Map<string, string>;
  /** `Entry.damage`, by the path of the file and of each folder above it. */
  readonly damage: Map<string, string>;
}

export const joinPathBytes = (folder: Buffer, name: Buffer | string): Buffer =>
  Buffer.concat([folder, Buffer.from(path.sep), Buffer.from(name)]);

export async function openDownload(
  download: string,
  lab: Lab,
  scratch: string,
  stop: AbortSignal,
): Promise<ExportLayout<Entry>> {
  const budget = new Budget(LIMITS);
  const notes: UnpackingNotes = { fullNames: new Map(), damage: new Map() };
  const layoutOf = async (location: Buffer, isFolder: boolean): Promise<ExportLayout<Entry>> => {
    if (isFolder) return layoutIn(location, notes);
    const folder = mkdtempSync(path.join(scratch, 'download-'));
    addNotes(notes, folder, await unpack(location.toString(), folder, budget, stop));
    return layoutIn(Buffer.from(folder), notes);
  };
  // A student's own archive is unpacked only in their working copy, under its lower limits.
  const open: Open = async ({ location, isFolder }, isPromising) => {
    if (isFolder) return layoutOf(location, true);
    const members = await budget.list(location.toString(), stop);
    return isPromising(listedLayoutOf(members.map(segmentsOf)), lab) ? layoutOf(location, false) : null;
  };

  const outermost = await layoutOf(Buffer.from(download), statSync(download).isDirectory());
  return withNested(await unwrapped(outermost, open, lab), open, lab);
}

function addNotes({ fullNames, damage }: UnpackingNotes, folder: string, { members, failed }: Unpacked): void {
  for (const segment of members.flatMap(({ name }) => safePathSegments(name))) {
    if (fittingName(segment) !== segment) fullNames.set(fittingName(segment), segment);
  }
  for (const { name, file, error } of failed) {
    for (let at = file; at !== folder; at = path.dirname(at)) damage.set(at, `${name} ${error.message}`);
  }
}

/** A folder's path ends in an empty segment. */
const segmentsOf = ({ name, kind }: Member): string[] => [
  ...safePathSegments(name),
  ...(kind === 'folder' ? [''] : []),
];

/** The layout that files with these paths would have on the disk. Gradescope's metadata isn't read. */
function listedLayoutOf(paths: readonly (readonly string[])[]): ExportLayout<ListedEntry> {
  const entries = new Map<string, ListedEntry>();
  for (const [name = '', ...rest] of paths) {
    if (name === '' || isClutter(name)) continue;
    const below = entries.get(name)?.below ?? [];
    if (rest.length > 0) below.push(rest);
    entries.set(name, { name, isFolder: below.length > 0, below });
  }
  return downloadLayoutOf([...entries.values()].sort(byName), entries.has(METADATA_FILE) ? new Map() : null);
}

/** Whether `unwrapped` could find the submissions in an archive with this layout. */
function mayWrapSubmissions(layout: ExportLayout<ListedEntry>, lab: Lab, depth = 0): boolean {
  if (layout.system !== null) return true;
  if (layout.submissions.length > 1) return !isOneStudents(layout, lab);
  const only = layout.submissions[0]?.parts[0]?.entry;
  if (only === undefined || depth === WRAPPERS) return false;
  return !only.isFolder || mayWrapSubmissions(listedLayoutOf(only.below), lab, depth + 1);
}

/** Whether `withNested` could find submissions from an LMS in an archive with this layout. */
function mayHoldLmsSubmissions(layout: ExportLayout<ListedEntry>, lab: Lab, depth = 0): boolean {
  if (layout.system === 'Gradescope' || isFromLms(layout, lab)) return true;
  const entries = depth < WRAPPERS ? layout.submissions.flatMap(({ parts }) => parts[0]?.entry ?? []) : [];
  return entries.some(({ below }) => mayHoldLmsSubmissions(listedLayoutOf(below), lab, depth + 1));
}

/** What is in a submission's folder or archive. Null if it isn't promising, or can't be read, which its row will explain. */
async function layoutWithin(
  { parts }: Submission<Entry>,
  open: Open,
  isPromising: Promising,
): Promise<ExportLayout<Entry> | null> {
  // A folder comes before the archive that it was unpacked from.
  const entry = parts[0]?.entry;
  if (entry === undefined || entry.name.includes('\\')) return null;
  try {
    // This may be a student's folder, whose links must not be taken for submissions and followed.
    const entries = entry.isFolder ? readdirSync(entry.location, { withFileTypes: true }) : [];
    return entries.some((one) => one.isSymbolicLink()) ? null : await open(entry, isPromising);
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
      only === undefined || others.length > 0 || layout.system !== null
        ? null
        : await layoutWithin(only, open, mayWrapSubmissions);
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
      depth < WRAPPERS && mayHold && isOwnerFromFileName(submission)
        ? await layoutWithin(submission, open, mayHoldLmsSubmissions)
        : null;
    const inner = within === null ? null : await withNested(within, open, lab, depth + 1);
    if (inner !== null && isFromLms(inner, lab)) nested.push(inner);
    else own.push(submission);
  }
  return mergeLayouts([{ ...layout, submissions: own }, ...nested]);
}

/** A student's own files, such as `case_1_2_input.txt`, can look like those of Canvas. */
function isFromLms(layout: ExportLayout<NamedEntry>, lab: Lab): boolean {
  const listed = layout.submissions.filter((submission) => !isOwnerFromFileName(submission));
  if (layout.system !== 'Canvas') return listed.length > (isOneStudents(layout, lab) ? 1 : 0);
  const isWork = (file: string): boolean => lab.roles.some((role) => mentionsRole(file, role)) || ARCHIVE.test(file);
  return (
    !isOneStudents(layout, lab) && listed.filter(({ parts }) => parts.some((part) => isWork(part.path))).length > 1
  );
}

/** Whether this is a single student's folder: it has programs of its own, or a folder for each role. */
function isOneStudents({ submissions, strays }: ExportLayout<NamedEntry>, lab: Lab): boolean {
  // A role may share the lab's name, and so may every student's folder, as in `raft-ann`, or a handout beside them.
  const patterns = lab.roles.map(
    ({ name }) => name + (name === lab.name ? String.raw`(\.(?!pdf|md)\w+)?$` : String.raw`\b`),
  );
  const own = new RegExp(`^(${patterns.join('|')}|src$)`, 'i');
  return [...submissions, ...strays].some(({ name }) => own.test(name.replace(ARCHIVE, '')));
}

const isClutter = (name: string): boolean => CLUTTER.test(name.split('\\', 1).join()) || name === 'venv';

const NAME_ORDER = new Intl.Collator('en', { numeric: true });
const byName = (a: NamedEntry, b: NamedEntry): number => NAME_ORDER.compare(a.name, b.name);

function layoutIn(folder: Buffer, { fullNames, damage }: UnpackingNotes): ExportLayout<Entry> {
  const entries = readdirSync(folder, { encoding: 'buffer' })
    .map((name): Entry => {
      const location = joinPathBytes(folder, name);
      const written = decodeName(name);
      return {
        name: fullNames.get(written) ?? written,
        location,
        isFolder: leadsToFolder(location),
        damage: damage.get(location.toString()),
      };
    })
    .filter(({ name }) => !isClutter(name))
    .filter(({ location }) => !existsSync(joinPathBytes(location, FEEDBACK_MARK)))
    .sort(byName);
  const metadata = entries.find(({ name }) => name === METADATA_FILE);
  if (metadata?.damage !== undefined) throw new ArchiveError(`lacks its list of students, because ${metadata.damage}`);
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
