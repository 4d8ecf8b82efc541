/** What the registry loads on demand. Each module exports its part under the part's name. */
export { outline } from './outline.ts';

export const parts = {
  puzzles: () => import('./puzzles/model.ts'),
  questions: () => import('./questions/generate.ts'),
  protocol: () => import('./protocol.ts'),
  teaching: () => import('./teaching.ts'),
  hosting: () => import('./hosted.ts').then(({ hosted }) => ({ ...hosted })),
  settingsSchema: () => import('./hosted.ts').then(({ hosted }) => ({ ...hosted })),
  lessons: () => import('./lessons/lessons.ts'),
};
