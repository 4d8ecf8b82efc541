import { twoPhaseCommit } from '#shared/protocols/two-phase-commit/index.ts';
import { definePage } from '../../protocol.ts';
import dashboard from './class/dashboard.ts';
import { lecture } from './class/lecture.ts';
import slide from './class/SlidePicture.svelte';
import diagram from './diagram.ts';
import puzzleKit from './puzzles/kit.ts';
import presenter from './questions/presenter.ts';
import replay from './replay/replay.ts';
import { standingOf } from './standing.ts';
import StatePanel from './StatePanel.svelte';
import ending from './verdict/LessonDebrief.svelte';
import live from './live.ts';

export default definePage(twoPhaseCommit, live, {
  presenter,
  puzzleKit,
  diagram,
  replay,
  dashboard,
  lecture,
  slide,
  state: { StatePanel, standing: standingOf },
  ending,
});
