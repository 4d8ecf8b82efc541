import type { OwnBoardPosition } from '#client/learning/puzzles/board-position.ts';
import RaftBoard from './RaftBoard.svelte';
import type { BoardView } from './view.ts';

export const raftBoardPosition = (view: BoardView): OwnBoardPosition => ({
  Board: RaftBoard as OwnBoardPosition['Board'],
  view,
});
