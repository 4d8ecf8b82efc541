import type { OwnScene } from '../../../learning/puzzles/scene.ts';
import RaftBoard from './RaftBoard.svelte';
import type { BoardView } from './view.ts';

/** Puts Raft's board on the screens that all protocols share. */
export const raftScene = (view: BoardView): OwnScene => ({ Board: RaftBoard as OwnScene['Board'], view });
