export { cast } from './cast.ts';

export const parts = {
  questions: () => import('./questions/presenter.ts'),
  puzzles: () => import('./puzzles/kit.ts'),
  diagram: () => import('./diagram.ts'),
  replay: () => import('./replay/replay.ts'),
  classWords: () => import('./class/class-words.ts'),
  dashboard: () => import('./class/dashboard.ts'),
  slide: () => import('./class/SlidePicture.svelte'),
  player: () => import('./player-game.ts'),
  desk: () => import('./desk/Desk.svelte'),
  words: () => import('./words.ts'),
  state: () => import('./state.ts'),
  verdict: () => import('./verdict/VerdictSheet.svelte'),
  ending: () => import('./verdict/LessonDebrief.svelte'),
  rules: () => import('./HowToPlay.svelte'),
  settings: () => import('./SettingsFields.svelte'),
};
