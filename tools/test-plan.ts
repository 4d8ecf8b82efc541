/**
 * Which tests each run has. Each run has a budget (see CONTRIBUTING.md), and what doesn't fit moves to a longer one.
 * Patterns are relative to test/, and leave out the file's ending.
 */
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { ROOT } from './command.ts';

/** The conformance tests of the game's rules. */
const RULES = 'conformance/{*,{explore,naive,scenarios,two-armies}/*}';

/** `npm test`: the referee, and a sample of every other layer. Only folders of cheap tests are listed whole. */
const QUICK = [
  RULES,
  'conformance/diagnosis/*',
  'shared/{engine,wire}/**/*',
  'shared/protocols/paxos/{general-rules,officer-rules,scripts/*,march/rules,play/bots,play/help-fog,replay/why,table/table}',
  'shared/protocols/{raft/puzzles,two-phase-commit/{referee,scenes}}',
  'shared/learning/{course/course,lessons/{check,goals,ladder,score}}',
  'shared/class/*/{decide,guess-grades,marks,scope-marks,seating,single-grade,steps,struggle}',
  'shared/host/{battle,class/whole/snapshots,idempotent-requests,registry,retention,stream-writer,viewer-stream}',
  'server/{store/store-sqlite,http/app,socket/{door,fog,game,mistakes,class/whole/class}}',
  'client/protocols/paxos/desk/desk-battle',
  'client/{game/room/battle,class/meetings/people,replay/library/share,platform/net/connection,pages/home}',
  'compat/golden/golden',
  'tools/{documents,look,messages,test-plan}',
];

/** Only the long run has these. They search many games, start many processes or wait for real failures. */
const LONG_ONLY = [
  'shared/{host/march,protocols/{raft/search,paxos/march/any-night},learning/{lessons/any-play,puzzles/design}}',
  'client/{game/seat/steady-controls,learning/puzzles/puzzle-repairs}',
  'client/protocols/{paxos/desk/desk-lessons,raft/raft-board}',
  'server/{fleet,https,two-versions,store/mend-file,commands/{raft-commands,replay-option}}',
  'server/programs/{breakdowns,check,faults,languages,mutants,raft-matrix,sandbox-languages,scores,variants}',
  'tools/{fences,bench/{every-benchmark,teaching}}',
];

/** The parts of `npm run verify -- --long`. A file belongs to the first part that matches it. */
const AREAS: Readonly<Record<string, readonly string[]>> = {
  replay: [
    'conformance/diagnosis/*',
    '{shared/engine,shared/protocols/paxos,client}/replay/**/*',
    '{shared/engine,client/ui}/diagram/*',
    'e2e/{replay*,room-replay,analysis-board,debrief,embed,forts,judge,past-games,player,share,try-again}',
  ],
  modes: [
    '**/{march,two-phase-commit}/**/*',
    'shared/host/{march,campaign,missions}',
    'e2e/{march*,campaign,two-phase-commit,one-raid}',
  ],
  referee: [RULES, 'shared/{engine,protocols,wire}/**/*'],
  rooms: [
    '{shared/host,shared/host/class/*,shared/simulation,server/socket}/*',
    'client/{game,protocols/paxos,ui/board}/**/*',
    'client/protocols/*',
    'e2e/{alone,battle,endings,friends,match,moves-in-sight,notices,poor-line,red,red-alone,saboteur,seat,story,tables-look}',
  ],
  lessons: ['{shared,client}/learning/lessons/*', 'e2e/{ending,first-screen,lesson*,newcomer,robots}'],
  course: [
    '{shared/learning,client/learning,client/protocols/raft}/**/*',
    'e2e/{consequence,duration,finale,one-seat,opening,puzzles,raft*}',
  ],
  meetings: ['{shared,client}/class/**/*', 'e2e/{class*,demo,desk-places,discussion,quiz,rehearsal,*material,slide*}'],
  term: [
    'conformance/{standings,whose-work}/*',
    'server/{lms,socket,sign-in}/**/*',
    'e2e/{assignment,changing-devices,course-homework,keyring,lms*,*-links,meetings,namesakes,sections,sign-*,team,term,two-instructors,upload-marks,whose-work}',
  ],
  labs: ['server/{programs,commands}/*', 'e2e/{lab,program}'],
  server: ['server/**/*', 'e2e/{kill,public-address,subpath}'],
  benchmarks: ['tools/bench/*'],
  releases: ['{compat,client/compat,tools}/**/*'],
  pages: ['**/*'],
};

export const PATTERNS = [...QUICK, ...LONG_ONLY, ...Object.values(AREAS).flat()];

export interface Run {
  readonly name: string;
  readonly files: readonly string[];
  /** Of the browser tests in those files, only those with this tag in their title. */
  readonly tag?: string;
  readonly env?: NodeJS.ProcessEnv;
}

export const isBrowserTest = (file: string): boolean => file.endsWith('.spec.ts');

/** The test files that match any of the patterns, and none of the exceptions. */
export function testFiles(patterns: readonly string[], except: readonly string[] = []): readonly string[] {
  const globs = (list: readonly string[]): string[] => list.map((pattern) => `test/${pattern}.{test,spec}.ts`);
  const files = globSync(globs(patterns), { cwd: ROOT, exclude: globs(except) });
  return files.map((file) => file.replaceAll(path.sep, '/')).sort();
}

/** These files, and the browser tests that have the tag. */
function withTag(name: string, files: readonly string[], tag: string): Run {
  const specs = testFiles(['e2e/*']).filter((file) => readFileSync(path.join(ROOT, file), 'utf8').includes(tag));
  return { name, files: [...files, ...specs], tag };
}

const NOT_IN_CI = ['e2e/*', ...LONG_ONLY];

/** Every test that CI runs without a browser. */
export const IN_NODE = testFiles(['**/*'], NOT_IN_CI);

export const CI_RUNS: readonly Run[] = [
  withTag('quick', testFiles(QUICK), '@journey'),
  withTag('rest', testFiles(['**/*'], [...NOT_IN_CI, ...QUICK]), '@ci'),
];

export const PARTS: readonly Run[] = Object.entries(AREAS).map(([name, patterns], i) => ({
  name,
  files: testFiles(patterns, Object.values(AREAS).slice(0, i).flat()),
  env: { SEEDS: 'all' },
}));

/**
 * Divides a command's arguments between the runners. Null: that runner isn't needed. Paths come first, and the options after
 * them go to Playwright if it runs at all.
 */
export function splitByRunner(args: readonly string[]): Record<'inNode' | 'inBrowser', readonly string[] | null> {
  const isForBrowser = (arg: string): boolean => /\be2e\b|\.spec\b/.test(arg);
  if (!args.some(isForBrowser)) return { inNode: args, inBrowser: null };
  const paths = args.slice(
    0,
    [...args, '-'].findIndex((arg) => arg.startsWith('-')),
  );
  const inNode = paths.filter((arg) => !isForBrowser(arg));
  return { inNode: inNode.length > 0 ? inNode : null, inBrowser: args.filter((arg) => !inNode.includes(arg)) };
}
