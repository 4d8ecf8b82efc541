/** Works out from the names in a download which files belong to which student. docs/reference/lab-submissions.md lists the layouts. */
import { ARCHIVE, safePathSegments } from './file-names.ts';

export interface NamedEntry {
  readonly name: string;
  readonly isFolder: boolean;
}

export interface Submitter {
  readonly name: string;
  readonly id: string;
  readonly email: string;
}

/** An entry with its path in the submission, which is empty for a folder that holds the submission's files. */
interface Part<Entry> {
  readonly entry: Entry;
  readonly path: string;
}

export interface Submission<Entry> {
  /** Unique in its download. */
  readonly name: string;
  /** At least one. */
  readonly students: readonly Submitter[];
  readonly isLate: boolean;
  /** Canvas and Moodle put a group's name where a student's would be, and don't list its members. */
  readonly seemsGroup?: boolean;
  readonly parts: readonly Part<Entry>[];
}

export interface ExportLayout<Entry> {
  readonly system: 'Moodle' | 'Canvas' | 'Gradescope' | null;
  readonly submissions: readonly Submission<Entry>[];
  /** The files that belong to nobody. */
  readonly strays: readonly Entry[];
}

/** What an entry's name says about its owner. Entries with the same `owner` form one submission. */
interface Claim {
  readonly owner: string;
  readonly submission: string;
  readonly student: Submitter;
  readonly path: string;
  readonly isLate?: boolean;
}

/**
 * `NAME_ID_assignsubmission_PLUGIN` is a folder, with a final underscore in older versions, or the prefix of a file.
 * The name may be a group's, and the default group has no ID.
 */
const MOODLE = /^(?<owner>(?<name>.*?)(?:_(?<id>\d+))?)_assignsubmission_(?<plugin>[a-z\d]+)(?:_(?<file>.*))?$/s;

/**
 * `NAME_LATE_USER_ATTACHMENT_FILE`, or `NAME_LATE_USER_text.html` or `_link.html`, where `LATE` is optional. With
 * anonymous grading there is no name, and the user is `anon_ID`. Canvas itself takes the first two numbers for the IDs.
 */
const CANVAS_ENDING = String.raw`_(?:[1-9]\d*_(?<file>.+)|(?<page>(?:text|link)\.html))$`;
const CANVAS_ANONYMOUS = new RegExp(
  String.raw`^(?<late>LATE_)?(?<name>anon)_(?<id>[a-zA-Z\d]{5})${CANVAS_ENDING}`,
  's',
);
/** Canvas may drop every letter of a name. If a third number follows, the first is a name. */
const CANVAS_NAMELESS = new RegExp(
  String.raw`^(?:(?<late>LATE_)|(?!\d+_\d+_(?:\d{3,}_|text\.html|link\.html)))(?<id>[1-9]\d{2,})${CANVAS_ENDING}`,
  's',
);
const CANVAS = new RegExp(String.raw`^(?<name>[^.]*?)(?<late>_LATE|[_-]late)?_(?<id>[1-9]\d*)${CANVAS_ENDING}`, 's');
/** A group's name may end in a number, as in `team_1`. This also fits a student whose file's name begins with one. */
const CANVAS_NUMBERED = new RegExp(
  String.raw`^(?<name>(?<stem>[^.]*?)_(?<number>\d{1,3}))_(?<id>[1-9]\d*)${CANVAS_ENDING}`,
  's',
);

const GROUP_WORD = '(team|group[es]?|gruppe|grupo|groep|[eé]quip[eo]|pair|project|组|組|队)';
/** Canvas runs words together, so only the ends of a name count: `whiteamy` is no team. */
const GROUP = new RegExp(String.raw`^${GROUP_WORD}|${GROUP_WORD}([\s_\d]*|[\s_].*)$`, 'i');

/** The stems of numbered groups: those that end in a word for a group, start at 1, or are too many to be namesakes. */
function groupStems(entries: readonly NamedEntry[]): ReadonlySet<string> {
  const numbers = new Map<string, Set<number>>();
  for (const { name } of entries) {
    const { stem, number } = CANVAS_NUMBERED.exec(name)?.groups ?? {};
    if (stem === undefined || /_(LATE|\d+)(_|$)/.test(stem)) continue;
    numbers.set(stem, (numbers.get(stem) ?? new Set<number>()).add(Number(number)));
  }
  const word = new RegExp(`${GROUP_WORD}$`, 'i');
  const isSeries = (used: ReadonlySet<number>): boolean => used.size > (used.has(1) ? 1 : 3);
  return new Set([...numbers].flatMap(([stem, used]) => (word.test(stem) || isSeries(used) ? stem : [])));
}

function moodleClaim({ name: entry, isFolder }: NamedEntry): Claim | null {
  const match = MOODLE.exec(entry)?.groups;
  if (match === undefined) return null;
  const { owner = '', name = '', id = '', plugin = '', file = '' } = match;
  const submission = isFolder && file === '' ? entry : `${owner}_assignsubmission_${plugin}_`;
  return { owner, submission, student: { name, id, email: '' }, path: file };
}

function canvasClaim({ name: entry }: NamedEntry, stems: ReadonlySet<string>): Claim | null {
  const numbered = CANVAS_NUMBERED.exec(entry);
  const named = stems.has(numbered?.groups?.['stem'] ?? '') ? numbered : CANVAS.exec(entry);
  const match = (CANVAS_ANONYMOUS.exec(entry) ?? CANVAS_NAMELESS.exec(entry) ?? named)?.groups;
  if (match === undefined) return null;
  const { name = '', id = '', late, file, page = '' } = match;
  const owner = `${name}_${id}`;
  return { owner, submission: owner, student: { name, id, email: '' }, path: file ?? page, isLate: late !== undefined };
}

/** A folder is a submission, and so is an archive. One that has been unpacked beside itself joins that folder. */
function plainClaim({ name: entry, isFolder }: NamedEntry, folders: ReadonlySet<string>): Claim | null {
  if (!isFolder && !ARCHIVE.test(entry)) return null;
  const name = isFolder ? entry : entry.replace(ARCHIVE, '');
  const owner = folders.has(name) ? name : entry;
  return { owner, submission: owner, student: { name, id: '', email: '' }, path: isFolder ? '' : entry };
}

/** Canvas's pattern also fits names that people choose, such as `lab_3_2024_ann.zip`, which must not be merged. */
function isCanvas(entries: readonly NamedEntry[], stems: ReadonlySet<string>): boolean {
  const claimed = entries.filter((entry) => {
    const claim = canvasClaim(entry, stems);
    return claim !== null && (claim.student.name !== '' || !ARCHIVE.test(entry.name));
  });
  const files = claimed.filter(({ isFolder }) => !isFolder);
  const owners = new Set(claimed.map((entry) => canvasClaim(entry, stems)?.owner));
  const isNumberedAlike = files.length > 1 && owners.size === 1 && files.every(({ name }) => ARCHIVE.test(name));
  const folders = entries.filter(({ isFolder }) => isFolder);
  return files.length > 0 && files.length >= folders.length / 2 && !isNumberedAlike;
}

/** `submitters` comes from Gradescope's metadata, if the download has any. */
export function downloadLayoutOf<Entry extends NamedEntry>(
  entries: readonly Entry[],
  submitters: ReadonlyMap<string, readonly Submitter[]> | null,
): ExportLayout<Entry> {
  // Some tools unpack a zip file from Windows into files with names such as `ann\acceptor.py`.
  const tops = entries.map((entry) => {
    const [name = '', ...below] = entry.name.includes('\\') ? safePathSegments(entry.name) : [entry.name];
    return { entry, name, below, isFolder: entry.isFolder || below.length > 0 };
  });
  const stems = groupStems(tops);
  const isMoodle = tops.some(({ name }) => MOODLE.test(name));
  const system = submitters !== null ? 'Gradescope' : isMoodle ? 'Moodle' : isCanvas(tops, stems) ? 'Canvas' : null;
  const folders = new Set(tops.filter(({ isFolder }) => isFolder).map(({ name }) => name));

  const byOwner = new Map<string, Submission<Entry> & { readonly parts: Part<Entry>[] }>();
  const strays: Entry[] = [];
  for (const top of tops) {
    const { entry, name, below } = top;
    const known = system === 'Moodle' ? moodleClaim(top) : system === 'Canvas' ? canvasClaim(top, stems) : null;
    const isDownload = system !== null && name === 'submissions.zip';
    const claim = known ?? (isDownload ? null : plainClaim(top, folders));
    if (claim === null) {
      strays.push(entry);
      continue;
    }
    const key = `${known === null ? 'plain' : system} ${claim.owner}`;
    const earlier = byOwner.get(key);
    const parts: Part<Entry>[] = earlier?.parts ?? [];
    parts.push({ entry, path: [claim.path, ...below].filter(Boolean).join('/') });
    byOwner.set(key, {
      name: earlier?.name ?? claim.submission,
      students: submitters?.get(claim.owner) ?? [claim.student],
      isLate: earlier?.isLate === true || claim.isLate === true,
      seemsGroup: known !== null && GROUP.test(known.student.name),
      parts,
    });
  }

  const submissions = [...byOwner.values()];
  for (const [name, students] of submitters ?? []) {
    if (!submissions.some((one) => one.name === name)) submissions.push({ name, students, isLate: false, parts: [] });
  }
  return { system, submissions: withUniqueNames(submissions), strays };
}

/** Whether a submission's owner is known only from the name of its folder or archive. */
export const isOwnerFromFileName = ({ name, students: [student] }: Submission<unknown>): boolean =>
  student?.id === '' && [name, name.replace(ARCHIVE, '')].includes(student.name);

/** Joins the parts of a download. A student whom an LMS lists in several of them gets one submission. */
export function mergeLayouts<Entry>(layouts: readonly ExportLayout<Entry>[]): ExportLayout<Entry> {
  const byOwner = new Map<unknown, Submission<Entry>>();
  for (const layout of layouts) {
    const before = new Map(byOwner);
    for (const submission of layout.submissions) {
      const owner = submission.students.every(({ id }) => id !== '') ? JSON.stringify(submission.students) : submission;
      const earlier = before.has(owner) ? byOwner.get(owner) : undefined;
      if (earlier === undefined) byOwner.set(byOwner.has(owner) ? submission : owner, submission);
      else byOwner.set(owner, { ...earlier, parts: [...earlier.parts, ...submission.parts] });
    }
  }
  return {
    system: layouts.find(({ system }) => system !== null)?.system ?? null,
    submissions: withUniqueNames([...byOwner.values()]),
    strays: layouts.flatMap(({ strays }) => strays),
  };
}

/** The name is also that of the feedback's folder, on a file system that may ignore case. */
function withUniqueNames<Entry>(submissions: readonly Submission<Entry>[]): Submission<Entry>[] {
  const counts = new Map<string, number>();
  return submissions.map((submission) => {
    const count = (counts.get(submission.name.toLowerCase()) ?? 0) + 1;
    counts.set(submission.name.toLowerCase(), count);
    return count === 1 ? submission : { ...submission, name: `${submission.name} (${count})` };
  });
}
