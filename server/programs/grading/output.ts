/** Writes `grades.csv` and the feedback, without losing anything that somebody has typed into them. */
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { makePrivate, PRIVATE_FILE, PRIVATE_FOLDER } from '../../system/private-files.ts';
import Papa from 'papaparse';
import { BYTE_ORDER_MARK, needsQuotes } from '#shared/files/csv.ts';
import { decodeFile } from '#shared/files/text-file.ts';
import type { Lab, Role } from '#shared/learning/lab/role.ts';
import { LABS } from '#shared/protocols/labs.ts';
import { FEEDBACK_MARK } from './download.ts';
import { readGradesTable, scoredRolesWords, withEdits, type Merged, type GradesTable } from './edits.ts';
import { fittingName, unusedName } from './file-names.ts';
import { columnsFor, gradeRowsOf, type GradeRecord, type GradeRow } from './grades-csv.ts';

/** What earlier runs have written, which shows what people have changed. It is stored in the `FEEDBACK_MARK` file. */
interface Memory {
  /** The hash of each file, by its path from the CSV file's folder. */
  readonly hashes: Record<string, string>;
  history: readonly GradeRow[];
}

const hashOf = (content: string | Buffer): string => createHash('sha256').update(content).digest('hex');

/** An LMS expects commas, whatever the language of the machine. */
const csvOf = ({ columns, rows }: GradesTable): string =>
  BYTE_ORDER_MARK + Papa.unparse({ fields: [...columns], data: [...rows] }, { quotes: needsQuotes });

function losesTotals(earlier: GradesTable, later: GradesTable): boolean {
  const markedIn = ({ rows }: GradesTable): string[] =>
    rows.filter(({ total }) => total).map(({ submission, name, id }) => JSON.stringify([submission, name, id]));
  const kept = new Set(markedIn(later));
  return markedIn(earlier).some((student) => !kept.has(student));
}

export class GradesWriter {
  readonly file: string;
  readonly feedback: string;
  /** The copies that this run has made of edited files, and of totals that it has replaced with blanks. */
  readonly backups: string[] = [];
  readonly #lab: Lab;
  readonly #roles: readonly Role[];
  readonly #seed: string;
  readonly #memory: Memory;
  /** A copy that was made only because totals were blanked. It is removed once they all have a value again. */
  #spare: { readonly copy: string; readonly table: GradesTable } | null = null;

  /** Throws if the file or the folder exists and isn't from grading this lab. */
  constructor(file: string, lab: Lab, roles: readonly Role[], seed: string) {
    this.file = file;
    this.feedback = `${file.replace(/\.csv$/i, '')}-feedback`;
    this.#lab = lab;
    this.#roles = roles;
    this.#seed = seed;
    this.#read();
    makeFolder(this.feedback);
    const files = readdirSync(this.feedback);
    const mark = path.join(this.feedback, FEEDBACK_MARK);
    if (files.length > 0 && !files.includes(FEEDBACK_MARK)) throw new Error(`${this.feedback} contains other files`);
    makePrivate(this.feedback);
    writeFileSync(mark, '', { flag: 'a' });
    this.#memory = memoryIn(readFileSync(mark, 'utf8'));
  }

  /** The file is read again each time, because it may be edited during a run. */
  save(results: readonly GradeRecord[]): Merged {
    const fresh = this.#tableOf(results);
    const earlier = this.#read();
    const merged = withEdits(fresh, earlier, this.#memory.history, this.#lab);
    const names = new Set(merged.rows.map(({ submission }) => submission));
    if (earlier.rows.some(({ submission }) => !names.has(submission)) || this.#isChanged(this.file)) {
      if (this.#backUp(this.file).copy === this.#spare?.copy) this.#spare = null;
    } else if (losesTotals(earlier, merged)) {
      const { copy, isNew } = this.#backUp(this.file);
      if (isNew) this.#spare = { copy, table: earlier };
    }
    const versions = [...this.#memory.history, ...fresh.rows].map((row) => JSON.stringify(row));
    this.#memory.history = [...new Set(versions.reverse())].reverse().map((text) => JSON.parse(text) as GradeRow);
    // Save the history first. If the table were newer than it, its computed cells would look like manual edits.
    this.#remember();
    this.#write(this.file, csvOf(merged));
    this.#remember();
    if (this.#spare !== null && !losesTotals(this.#spare.table, merged)) {
      rmSync(this.#spare.copy, { force: true });
      this.backups.splice(this.backups.indexOf(this.#spare.copy), 1);
      this.#spare = null;
    }
    return merged;
  }

  /** For when the file can't be written at the end of a run. Returns where the scores are instead. */
  saveElsewhere(results: readonly GradeRecord[]): string {
    const file = path.join(mkdtempSync(path.join(tmpdir(), 'three-armies-')), path.basename(this.file));
    writeFileSync(file, csvOf(this.#tableOf(results)));
    return file;
  }

  /** Other files in the submission's folder stay. */
  saveFeedback({ submission, marks }: GradeRecord): void {
    const folder = path.join(this.feedback, fittingName(submission.name));
    for (const role of this.#lab.roles) {
      const { feedback, record } = marks.find((mark) => mark.role === role) ?? {};
      const text = path.join(folder, `${role.name}.txt`);
      const game = path.join(folder, `${role.name}.jsonl`);
      if (this.#isChanged(text) && readFileSync(text, 'utf8') !== feedback) this.#backUp(text);
      for (const file of [text, game]) rmSync(file, { force: true });
      if (feedback !== undefined) this.#write(text, feedback);
      if (record !== undefined) this.#write(game, record);
    }
  }

  #tableOf(results: readonly GradeRecord[]): GradesTable {
    const pathIn = (name: string) => (file: string) =>
      this.#relative(path.join(this.feedback, fittingName(name), file));
    const rows = results.flatMap((result) => gradeRowsOf(result, this.#seed, pathIn(result.submission.name)));
    return { columns: columnsFor(this.#roles), rows };
  }

  #read(): GradesTable {
    const bytes = existsSync(this.file) ? readFileSync(this.file) : Buffer.alloc(0);
    if (bytes.length === 0) return { columns: [], rows: [] };
    const decoded = decodeFile(bytes);
    const table = readGradesTable(decoded.ok ? decoded.text : bytes.toString('latin1'), this.#lab);
    if (table === null) throw new Error("it already exists, and can't be read as a table from this command");
    if (!decoded.ok) throw new Error('its edits can be kept only if you save it as "CSV UTF-8"');
    const labs = LABS.filter((lab) => scoredRolesWords(table.columns, lab) !== '');
    if (labs.length > 0 && !labs.includes(this.#lab)) throw new Error('it has the grades of another lab');
    return table;
  }

  #relative(file: string): string {
    return path.relative(path.dirname(this.file), file);
  }

  #isChanged(file: string): boolean {
    const content = existsSync(file) ? readFileSync(file) : '';
    return content.length > 0 && hashOf(content) !== this.#memory.hashes[this.#relative(file)];
  }

  #backUp(file: string): { copy: string; isNew: boolean } {
    const content = readFileSync(file);
    const { dir, name, ext } = path.parse(file);
    const isTaken = (other: string): boolean => existsSync(other) && !readFileSync(other).equals(content);
    const copy = unusedName(path.join(dir, `${name}.backup${ext}`), isTaken);
    const isNew = !existsSync(copy);
    writeFileSync(copy, content, PRIVATE_FILE);
    if (!this.backups.includes(copy)) this.backups.push(copy);
    return { copy, isNew };
  }

  #write(file: string, content: string): void {
    this.#replace(file, content);
    this.#memory.hashes[this.#relative(file)] = hashOf(content);
  }

  #remember(): void {
    this.#replace(path.join(this.feedback, FEEDBACK_MARK), JSON.stringify(this.#memory));
  }

  #replace(file: string, content: string): void {
    const draft = path.join(this.feedback, '.draft');
    makeFolder(path.dirname(file));
    writeFileSync(draft, content, PRIVATE_FILE);
    renameSync(draft, file);
  }
}

/** Node's own recursive version never returns on a file system such as /proc, which refuses new folders with ENOENT. */
function makeFolder(folder: string): void {
  if (existsSync(folder)) return;
  if (path.dirname(folder) !== folder) makeFolder(path.dirname(folder));
  mkdirSync(folder, PRIVATE_FOLDER);
}

function memoryIn(text: string): Memory {
  try {
    return { hashes: {}, history: [], ...(JSON.parse(text) as Partial<Memory>) };
  } catch {
    // The marker file is new, or from a release that left it empty. Every file then counts as changed.
    return { hashes: {}, history: [] };
  }
}
