/** In tests of components the parts that the page fetches or makes later are there at once. */
import type { Plugin } from 'vite';

const PART = /part=\{\(\) => import\('([^']+)'\)\}/g;
const AT_ONCE = '<script>let { children } = $props();</script>{@render children()}';

export function partsAtOnce(): Plugin {
  return {
    name: 'parts-at-once',
    enforce: 'pre',
    transform(code, id) {
      // Svelte's plugin can't find the styles of a component that was imported with a query.
      if (id.endsWith('.svelte?drawn')) return code.replace(/<style>.*/s, '');
      if (!id.endsWith('.svelte')) return null;
      if (id.endsWith('/Soon.svelte')) return AT_ONCE;
      // Hills are only scenery, which the browser tests draw. Their strokes would take a tenth of a desk's test.
      if (id.endsWith('/Hill.svelte')) return '<g></g>';
      const names = [...new Set([...code.matchAll(PART)].map(([, name = '']) => name))];
      if (names.length === 0) return null;
      const imports = names.map((name, i) => `import * as part${i} from '${name}';`).join(' ');
      return code
        .replaceAll(PART, (_, name: string) => `part={() => part${names.indexOf(name)}}`)
        .replace(/<script lang="ts"[^>]*>/, (tag) => `${tag} ${imports}`);
    },
  };
}
