export { cast } from './cast.ts';

export const parts = {
  diagram: () => import('./diagram.ts'),
  replay: () => import('./replay/replay.ts'),
  mistakes: () => import('./replay/mistakes.ts'),
  classWords: () => import('./class/class-words.ts'),
  dashboard: () => import('./class/dashboard.ts'),
  slide: () => import('./class/SlidePicture.svelte'),
  questions: () => import('./questions/presenter.ts'),
  lessonSheet: () => import('./lessons/LessonSheet.svelte'),
  puzzles: () => import('./puzzles/kit.ts'),
  player: () => import('./player-game.ts'),
  desk: () => import('./desk/Desk.svelte'),
  words: () => import('./words/words.ts'),
  state: () => import('./boards/state.ts'),
  verdict: () => import('./judge/VerdictSheet.svelte'),
  ending: () => import('./judge/LessonDebrief.svelte'),
  rules: () => import('./HowToPlay.svelte'),
  settings: () => import('./SettingsFields.svelte'),
};
