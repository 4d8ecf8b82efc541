/**
 * Says which modules of the page share a file. Each file is a request, and requests are slow on a phone.
 * A group takes all imports of its modules, unless an earlier group has them.
 */
import path from 'node:path';
import { normalizePath, type Plugin, type Rolldown } from 'vite';
import { ROOT } from './command.ts';

const HOME = 'pages/HomePage.svelte';
const GAME = ['pages/RoomPage', 'pages/RoomPages', 'paxos/desk/Desk', 'paxos/player-game.ts'];
/** Paxos's lazy parts share files with the pages that load them, so that they cost no further request. */
const DIAGRAM = ['paxos/diagram.ts', '../shared/paxos/protocol.ts'];
const LESSONS = ['../shared/paxos/lessons/lessons.ts'];
const REPLAY = ['pages/ReplayPage', 'pages/OpenSession', 'paxos/replay/replay.ts', ...DIAGRAM];

type Graph = Rolldown.ChunkingContext;
type Modules = ReadonlySet<string>;

const idOf = (file: string): string => normalizePath(path.join(ROOT, 'client', file));

/** These files and their static imports, at any depth. */
function neededBy(files: readonly string[], graph: Graph): Modules {
  const found = new Set(files.map(idOf));
  for (const id of found) for (const other of graph.getModuleInfo(id)?.importedIds ?? []) found.add(other);
  return found;
}

/** All modules that can be loaded without the home page. */
function besideHome(graph: Graph): Modules {
  const found = new Set([idOf('index.html')]);
  for (const id of found) {
    const { importedIds = [], dynamicallyImportedIds = [] } = graph.getModuleInfo(id) ?? {};
    for (const other of [...importedIds, ...dynamicallyImportedIds]) if (other !== idOf(HOME)) found.add(other);
  }
  return found;
}

/** A file for the modules that are in each of these sets. */
function groupOf(name: string, setsIn: (graph: Graph) => readonly Modules[]): Rolldown.CodeSplittingGroup {
  let sets: readonly Modules[] | null = null;
  return { name: (id, graph) => ((sets ??= setsIn(graph)).every((set) => set.has(id)) ? name : null) };
}

/** A file for the modules that each of these lists of components needs. */
const group = (name: string, ...lists: readonly (readonly string[])[]): Rolldown.CodeSplittingGroup =>
  groupOf(name, (graph) =>
    lists.map((components) =>
      neededBy(
        components.map((one) => (one.endsWith('.ts') ? one : `${one}.svelte`)),
        graph,
      ),
    ),
  );

export const chunkGroups = (): Rolldown.CodeSplittingGroup[] => [
  // The first file also has the parts that the home page shares with other pages.
  groupOf('first', (graph) => [neededBy(['index.html', HOME], graph), besideHome(graph)]),
  // A game needs these four. The first page fetches them while nothing else is to do.
  group('rules', GAME, [...REPLAY, 'paxos/replay/why/WhyPanel']),
  group('lessons', [...GAME, ...LESSONS], ['pages/LessonPage', ...LESSONS]),
  group('room', ['pages/RoomPage', 'pages/RoomPages']),
  group('table', GAME),
  group(
    'records',
    [...REPLAY, 'paxos/replay/mistakes.ts'],
    [
      'pages/VerdictPage',
      'paxos/judge/LessonDebrief',
      'dashboard/rooms/RoomsBoard',
      'paxos/replay/mistakes.ts',
      ...DIAGRAM,
    ],
  ),
  group('diagram', REPLAY, ['diagram/Diagram']),
  // The dashboard and the wall share many small modules.
  group('class', ['pages/InDashboard', 'dashboard/plan/PlanRail', 'dashboard/now/NowBoard'], ['pages/WallPage']),
  group('VerdictSheet', ['paxos/judge/VerdictSheet']),
  group('ReplayPage', ['pages/ReplayPage']),
  group('ReplayDesk', ['replay/ReplayDesk']),
  group('OpenSession', REPLAY),
];

/** Much of each of these files runs as soon as it has come. */
const RUNS_AT_ONCE = [
  ...['index', 'HomePage', 'rules', 'room', 'table', 'records', 'diagram'],
  ...['ReplayPage', 'OpenSession', 'ReplayDesk', 'WhyPanel', 'VerdictSheet'],
];

/** Chromium compiles a file with this first line in another thread, while it comes. That is a third of a page's first work. */
export const compileHints = (): Plugin => ({
  name: 'compile-hints',
  generateBundle: {
    // Vite puts a line of its own before a banner.
    order: 'post',
    handler(_options, bundle) {
      for (const file of Object.values(bundle)) {
        if (file.type === 'chunk' && RUNS_AT_ONCE.includes(file.name))
          file.code = `//# allFunctionsCalledOnLoad\n${file.code}`;
      }
    },
  },
});
