import { raft } from '#shared/protocols/raft/index.ts';
import { defineBasePageProtocol } from '../../protocol.ts';
import { lecture } from './class/lecture.ts';
import slide from './class/SlidePicture.svelte';
import puzzleKit from './puzzles/kit.ts';
import presenter from './questions/presenter.ts';

export default defineBasePageProtocol(raft, {
  presenter,
  lecture,
  slide,
  puzzleKit,
  workshopScreen: () => import('./workshop/RaftWorkshop.svelte'),
});
