/** The files that `record.ts` writes for each release. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';

export const RELEASES_FOLDER = path.join(import.meta.dirname, 'releases');
export const CASES_FOLDER = path.join(import.meta.dirname, 'cases');
export const MARKS_FOLDER = path.join(import.meta.dirname, 'marks');

/** One action of one client. */
export interface Action {
  readonly who: string;
  /** A socket request such as `join`, an HTTP request such as `POST /forks`, `wait`, `hang up` or `log in`. */
  readonly request: string;
  /** For `wait`, the number of milliseconds. For `log in`, a visit to the provider of campus sign-in. */
  readonly payload?: unknown;
  /** Sends the socket request without an acknowledgement callback. */
  readonly noCallback?: true;
  /** The `User-Agent` of the socket, if this action opens it. */
  readonly agent?: string;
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

/** What a release offered besides. It is derived from the release's code and transcripts, so it is reproducible. */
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
  readonly name: string;
  readonly folder: string;
  /** Starts on an empty server and produces the stored data. */
  readonly firstVisit: readonly Step[];
  /** Starts on the stored data, after a restart. */
  readonly returnVisit: readonly Step[];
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

export function readReleases(): readonly Release[] {
  return readdirSync(RELEASES_FOLDER).map((name) => {
    const folder = path.join(RELEASES_FOLDER, name);
    const read = (file: string) => readFileSync(path.join(folder, file), 'utf8');
    return {
      ...(JSON.parse(read('manifest.json')) as Manifest),
      ...(JSON.parse(read('supplement.json')) as Supplement),
      name,
      folder,
      firstVisit: parseLines(read('first-visit.jsonl')) as Step[],
      returnVisit: parseLines(read('return-visit.jsonl')) as Step[],
    };
  });
}
