import type { OwnScene } from '#client/learning/puzzles/scene.ts';
import RaftBoard from './RaftBoard.svelte';
import type { BoardView } from './view.ts';

export const raftScene = (view: BoardView): OwnScene => ({ Board: RaftBoard as OwnScene['Board'], view });
