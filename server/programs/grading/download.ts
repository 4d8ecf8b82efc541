/** Opens a download from an LMS, zipped or unpacked, and finds the submissions in it. */
import { existsSync, mkdtempSync, readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { ArchiveError, Budget, unpack } from './archives.ts';
import { ARCHIVE, CLUTTER, decodeName } from './file-names.ts';
import { layoutOf, submittersIn, type Layout, type Named } from './layouts.ts';

/** A folder with this file holds feedback, so it is no submission. */
export const FEEDBACK_MARK = '.three-armies-feedback';

const METADATA = 'submission_metadata.yml';
const LIMITS = { megabytes: 4000, files: 500_000 };
/** How many folders and archives may be wrapped around the submissions. */
const WRAPPERS = 4;

export interface Entry extends Named {
  /** In bytes, because a name from a zip file may not be UTF-8. */
  readonly location: Buffer;
}

export const inside = (folder: Buffer, name: Buffer | string): Buffer =>
  Buffer.concat([folder, Buffer.from(path.sep), Buffer.from(name)]);

/** Archives are unpacked into `scratch`. */
export async function openDownload(download: string, scratch: string, stop: AbortSignal): Promise<Layout<Entry>> {
  const budget = new Budget(LIMITS);
  const open = async ({ location, isFolder }: Omit<Entry, 'name'>): Promise<Layout<Entry>> => {
    if (isFolder) return layoutIn(location);
    const folder = mkdtempSync(path.join(scratch, 'download-'));
    await unpack(location.toString(), folder, budget, stop);
    return layoutIn(Buffer.from(folder));
  };

  const outermost = await open({ location: Buffer.from(download), isFolder: statSync(download).isDirectory() });
  let layout = outermost;
  for (let depth = 0; depth < WRAPPERS && layout.system === null && layout.submissions.length === 1; depth += 1) {
    // A folder comes before the archive that it was unpacked from.
    const only = layout.submissions[0]?.parts[0];
    if (only === undefined || only.entry.name.includes('\\')) break;
    try {
      layout = await open(only.entry);
    } catch (error) {
      // It may be one student's archive, whose row will say what is wrong with it.
      if (error instanceof ArchiveError) break;
      throw error;
    }
    if (layout.system !== null || (depth === 0 && holdsClass(layout))) return layout;
  }
  return outermost;
}

/** One student's folder has programs of its own, or a folder for each role. */
function holdsClass({ submissions, strays }: Layout<Entry>): boolean {
  const isOwn = (name: string): boolean => /^(acceptor|proposer)\b|^src$/i.test(name);
  return submissions.length > 1 && ![...submissions, ...strays].some(({ name }) => isOwn(name.replace(ARCHIVE, '')));
}

function layoutIn(folder: Buffer): Layout<Entry> {
  const entries = readdirSync(folder, { encoding: 'buffer' })
    .map((name): Entry => {
      const location = inside(folder, name);
      return { name: decodeName(name), location, isFolder: leadsToFolder(location) };
    })
    .filter(({ name }) => !CLUTTER.test(name.split('\\', 1).join()) && name !== 'venv')
    .filter(({ location }) => !existsSync(inside(location, FEEDBACK_MARK)))
    .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
  const metadata = entries.find(({ name }) => name === METADATA);
  const others = entries.filter((entry) => entry !== metadata);
  return layoutOf(others, metadata === undefined ? null : readSubmitters(metadata));
}

function readSubmitters({ location }: Entry): ReturnType<typeof submittersIn> {
  try {
    return submittersIn(readFileSync(location, 'utf8'));
  } catch (error) {
    const cause = (error as Error).message.replace(/:?\n[^]*/, '');
    throw new Error(`${METADATA} is damaged (${cause}). Export it again, or remove it to grade without names.`, {
      cause: error,
    });
  }
}

function leadsToFolder(location: Buffer): boolean {
  try {
    return statSync(location).isDirectory();
  } catch {
    return false;
  }
}
