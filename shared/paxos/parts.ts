/** What the registry loads on demand. Each module exports its part under the part's name. */
export { outline } from './outline.ts';

export const parts = {
  protocol: () => import('./protocol.ts'),
  lessons: () => import('./lessons/lessons.ts'),
  lessonFiles: () => import('./lessons/files/check.ts'),
  teaching: () => import('./class/teaching.ts'),
  questions: () => import('./questions/generate.ts'),
  puzzles: () => import('./puzzles/model.ts'),
  hosting: () => import('./hosted.ts').then(({ hosted }) => hosted),
  settingsSchema: () => import('./room/settings-schema.ts'),
  forking: () => import('./room/forks.ts'),
};
