/** One page for all files of a worker: what was loaded once, Svelte among it, holds on to the page that it found. */
import { builtinEnvironments, type Environment } from 'vitest/runtime';

let opened = false;

const page: Environment = {
  name: 'page',
  viteEnvironment: 'client',
  async setup(global, options) {
    if (!opened) {
      // Node has these too, and Vitest would leave them in place of the page's.
      for (const name of ['localStorage', 'sessionStorage', 'Storage']) delete global[name];
      await builtinEnvironments['happy-dom'].setup(global, options);
    }
    opened = true;
    return { teardown: () => undefined };
  },
};
export default page;
