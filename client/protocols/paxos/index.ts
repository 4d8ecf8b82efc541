import { paxos } from '#shared/protocols/paxos/index.ts';
import { definePage } from '../../protocol.ts';
import { puzzleFaultWords } from '../../learning/puzzles/fault-words.ts';
import state from './boards/state.ts';
import thumbnail from './boards/Thumbnail.svelte';
import dashboard from './class/dashboard.ts';
import { lecture } from './class/lecture.ts';
import slide from './class/SlidePicture.svelte';
import diagram from './diagram.ts';
import Battle from './judge/BattleDawn.svelte';
import { bestMoment } from './judge/best-moment.ts';
import SetEnding from './judge/SetEnding.svelte';
import Board from './judge/DawnBoard.svelte';
import Result from './judge/ResultTable.svelte';
import Seat from './judge/SeatBoard.svelte';
import ending from './judge/LessonDebrief.svelte';
import puzzleKit from './puzzles/kit.ts';
import presenter from './questions/presenter.ts';
import replay from './replay/replay.ts';
import live from './live.ts';
import settingsFields from './WishFields.svelte';

export default definePage(paxos, live, {
  diagram,
  replay: { ...replay, puzzleFault: (id: string) => puzzleFaultWords(puzzleKit, id) },
  dashboard,
  lecture,
  slide,
  presenter,
  puzzleKit,
  workshopScreen: () => import('./workshop/PaxosWorkshop.svelte'),
  state,
  ending,
  dawn: { Board, Result, Seat, Battle, Set: SetEnding, bestMoment },
  thumbnail,
  settingsFields,
});
