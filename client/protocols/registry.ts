/** The protocols that the page offers. Only the page's entry points import this: everything else is handed what it needs. */
import { outline as paxos } from '#shared/protocols/paxos/outline.ts';
import { outline as raft } from '#shared/protocols/raft/outline.ts';
import { outline as twoPhaseCommit } from '#shared/protocols/two-phase-commit/outline.ts';
import { Lazy } from '../platform/browser/lazy.svelte.ts';
import { cast as paxosCast } from './paxos/words/cast.ts';
import type { Offered, Playable } from '../protocol.ts';
import { cast as twoPhaseCommitCast } from './two-phase-commit/cast.ts';
import { castOfMarch } from './paxos/march/cast.ts';
import { defineCast } from '../ui/words/protocol-words.ts';

export const OFFERED_PROTOCOLS: readonly (Offered | Playable)[] = [
  {
    outline: paxos,
    cast: paxosCast,
    live: new Lazy(() => import('./paxos/live.ts')),
    puzzleParts: new Lazy(() => import('./paxos/puzzles.ts')),
    viewer: new Lazy(() => import('./paxos/viewer.ts')),
    full: new Lazy(() => import('./paxos/index.ts')),
  },
  {
    outline: twoPhaseCommit,
    cast: twoPhaseCommitCast,
    live: new Lazy(() => import('./two-phase-commit/live.ts')),
    full: new Lazy(() => import('./two-phase-commit/index.ts')),
  },
  {
    outline: castOfMarch.outline,
    cast: castOfMarch,
    live: new Lazy(() => import('./paxos/march/live.ts')),
    viewer: new Lazy(() => import('./paxos/march/viewer.ts')),
    full: new Lazy(() => import('./paxos/march/index.ts')),
  },
  {
    outline: raft,
    cast: defineCast({ outline: raft, title: () => 'Raft' }),
    full: new Lazy(() => import('./raft/index.ts')),
  },
];
