/** What the registry loads on demand. Each module's default export is its part. */
export const parts = {
  table: () => import('./table/PlayerTable.svelte'),
};
