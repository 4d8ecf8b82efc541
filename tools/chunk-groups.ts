/**
 * Which modules of the page share a file. Each file is a request, and costs a slow phone more than its length. A group takes all
 * that its modules import, unless a group before it has that.
 */
import path from 'node:path';
import { normalizePath, type Plugin, type Rolldown } from 'vite';
import { ROOT } from './command.ts';

const GAME = ['pages/RoomPage', 'pages/RoomPages', 'table/PlayerTable'];
const REPLAY = ['pages/ReplayPage', 'pages/OpenSession'];

/** These components, and all that they cannot do without. */
function neededBy(components: readonly string[], graph: Rolldown.ChunkingContext): ReadonlySet<string> {
  const found = new Set(components.map((name) => normalizePath(path.join(ROOT, 'client', `${name}.svelte`))));
  for (const id of found) for (const other of graph.getModuleInfo(id)?.importedIds ?? []) found.add(other);
  return found;
}

/** A file for what each of these lists of components needs. */
function group(name: string, ...lists: readonly (readonly string[])[]): Rolldown.CodeSplittingGroup {
  let needs: readonly ReadonlySet<string>[] | null = null;
  return {
    name: (id, graph) => {
      needs ??= lists.map((components) => neededBy(components, graph));
      return needs.every((needed) => needed.has(id)) ? name : null;
    },
  };
}

export const chunkGroups = (): Rolldown.CodeSplittingGroup[] => [
  { name: 'first', tags: ['$initial'] },
  // A game needs these four. The first page fetches them while nothing else is to do.
  group('rules', GAME, [...REPLAY, 'replay/why/WhyPanel']),
  group('lessons', GAME, ['pages/LessonPage']),
  group('room', ['pages/RoomPage', 'pages/RoomPages']),
  group('table', GAME),
  group('records', REPLAY, ['pages/VerdictPage', 'dashboard/rooms/RoomsBoard']),
  group('diagram', REPLAY, ['diagram/Diagram']),
  group('VerdictSheet', ['judge/VerdictSheet']),
  group('ReplayPage', ['pages/ReplayPage']),
  group('ReplayDesk', ['replay/ReplayDesk']),
];

/** Much of each of these files runs as soon as it has come. */
const RUNS_AT_ONCE = [
  ...['index', 'rules', 'room', 'table', 'records', 'diagram'],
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
