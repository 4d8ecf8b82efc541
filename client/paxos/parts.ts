/** What the registry loads on demand. Each module's default export is its part. */
export const parts = {
  questions: () => import('./questions/presenter.ts'),
  table: () => import('./table/PlayerTable.svelte'),
};
