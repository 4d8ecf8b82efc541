/** Tells the linter and svelte-check where Svelte begins. */
export default {};
