/** The files that `record.ts` writes for each release. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { numberOf } from './release-numbers.ts';

export const RELEASES_FOLDER = path.join(import.meta.dirname, 'releases');
export const CASES_FOLDER = path.join(import.meta.dirname, 'cases');
export const MARKS_FOLDER = path.join(import.meta.dirname, 'marks');

/** One action of one client. */
export interface Action {
  readonly who: string;
  /** A socket request such as `join`, an HTTP request such as `POST /forks`, `wait`, `hang up`, `log in`, `register LMS` or `open activity`. */
  readonly request: string;
  /** For `wait`, the number of milliseconds. For `log in`, a visit to the provider of campus sign-in, and for `open activity`, one to the LMS. */
  readonly payload?: unknown;
  /** Sends the socket request without an acknowledgement callback. */
  readonly noCallback?: true;
  /** The client whose socket this one replaces, if this action opens it. */
  readonly replaces?: string;
}

/** Values by client, then by frame name or by the code of a room or class. */
export type ByClient<Value> = Record<string, Record<string, Value>>;

/** In a transcript, the value of a field that a view no longer has. */
export const REMOVED = '(removed)';

/** An action and everything that the server sent because of it. */
export interface Step extends Action {
  readonly answer?: unknown;
  /** The arguments of each pushed frame, except for `room` and `class`. */
  readonly frames?: ByClient<unknown[][]>;
  /** The latest `room` and `class` frames. A transcript holds only the fields that changed in this step. */
  readonly views?: ByClient<Record<string, unknown>>;
  /** The random ids that first appear in this step. A replay maps them to the ids that it gets instead. */
  readonly ids?: readonly string[];
}

/** What a release offered, as read from its own code. */
export interface Manifest {
  readonly wireVersion: number;
  /** Each request, or each of its commands, as in `teach lock`. */
  readonly requests: readonly string[];
  readonly pages: readonly string[];
  readonly variables: Readonly<Record<string, string>>;
  readonly limits: Readonly<Record<string, number>>;
  /** The CSV files that the dashboard exported from the stored class. */
  readonly exports: Readonly<Record<string, string>>;
  /** A learner's progress, as the page wrote it to `localStorage`. */
  readonly progress: string;
}

/** What a release offered besides. The oldest releases lack the optional parts. */
export interface Supplement {
  /** The npm scripts that people run. */
  readonly scripts: readonly string[];
  readonly benchmarks: readonly string[];
  /** The ids of the built-in lessons, which appear in links, commands and stored progress. */
  readonly lessons: readonly string[];
  /** The ids of the course's items, which appear in links and stored progress. */
  readonly course?: readonly string[];
  /** The options of each `three-armies` command, with their types. */
  readonly commands?: object;
  /** By role, the names that `check --stage` takes. */
  readonly stages?: Readonly<Record<string, readonly string[]>>;
  /** The rows of the CSV file that `grade` wrote. */
  readonly graded?: readonly object[];
  /** What `npm run explore` printed for these arguments. */
  readonly explored: Readonly<Record<string, string>>;
  /** The CSV file of the stored progress sheets, if the release stored any. */
  readonly sheets?: string | null;
}

export interface LinkedGame {
  readonly title: string;
  readonly fragment: string;
  /** The record and the side lines that the fragment holds. */
  readonly played: { readonly header: object; readonly events: readonly object[] };
  readonly lines: readonly object[];
  /** Queries, each with the verdict on the line or the fort that it selects. */
  readonly views: readonly { readonly query: string; readonly outcome: string; readonly broken: readonly string[] }[];
}

/** A release's permanent links, and what its page wrote to `localStorage` besides progress. */
export interface Links {
  readonly games: readonly LinkedGame[];
  readonly storage: Readonly<Record<string, string>>;
}

export interface Release extends Manifest, Supplement {
  /** As in `0.4.0`. */
  readonly number: string;
  readonly commit: string;
  readonly folder: string;
  /** The SQLite file that the release's server left behind. */
  readonly database: string;
}

/** The name of a request, followed by the type of its command if it has one. */
export function kindOf({ request, payload }: Action): string {
  const type = (payload as { command?: { type: string } } | undefined)?.command?.type;
  return type === undefined ? request : `${request} ${type}`;
}

export function parseLines(text: string): unknown[] {
  const lines = text.trimEnd().split('\n');
  return lines.map((line) => JSON.parse(line) as unknown);
}

/** A first visit starts on an empty server. A return visit starts on the data that it left, after a restart. */
export function readVisit({ folder }: Release, visit: 'first-visit' | 'return-visit'): readonly Step[] {
  return parseLines(readFileSync(path.join(folder, `${visit}.jsonl`), 'utf8')) as Step[];
}

function readRelease(commit: string): Release {
  const folder = path.join(RELEASES_FOLDER, commit);
  const read = (file: string): unknown => JSON.parse(readFileSync(path.join(folder, file), 'utf8'));
  return {
    ...(read('manifest.json') as Manifest),
    ...(read('supplement.json') as Supplement),
    number: numberOf(commit),
    commit,
    folder,
    database: path.join(folder, 'sqlite/three-armies.db'),
  };
}

const compareNumbers = (a: string, b: string): number => a.localeCompare(b, 'en', { numeric: true });

export const isBefore = (release: Release, number: string): boolean => compareNumbers(release.number, number) < 0;

/** The oldest comes first. */
export function readReleases(): readonly Release[] {
  const releases = readdirSync(RELEASES_FOLDER).map(readRelease);
  return releases.sort((a, b) => compareNumbers(a.number, b.number));
}
