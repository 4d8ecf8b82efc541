/** In tests of components the parts that the page fetches or makes later are there at once. */
import type { Plugin } from 'vite';

const PART = /part=\{\(\) => import\('([^']+)'\)\}/g;
const OF_PROTOCOL = /<Part\s[^>]*?name="(\w+)"/g;
const PRELOAD = 'virtual:page-part/';
const AT_ONCE = '<script>let { children } = $props();</script>{@render children()}';

export function partsAtOnce(): Plugin {
  return {
    name: 'parts-at-once',
    enforce: 'pre',
    resolveId: (id) => (id.startsWith(PRELOAD) ? `\0${id}` : null),
    load(id) {
      if (!id.startsWith(`\0${PRELOAD}`)) return null;
      const name = id.slice(PRELOAD.length + 1);
      return `import { loadPageParts } from '/test/client/support/page-parts.ts'; await loadPageParts('${name}');`;
    },
    transform(code, id) {
      if (!id.endsWith('.svelte')) return null;
      if (id.endsWith('/Soon.svelte')) return AT_ONCE;
      const names = [...new Set([...code.matchAll(PART)].map(([, name = '']) => name))];
      const preloads = [...code.matchAll(OF_PROTOCOL)].map(([, name]) => `import '${PRELOAD}${name}';`);
      if (names.length + preloads.length === 0) return null;
      const imports = [...preloads, ...names.map((name, i) => `import * as part${i} from '${name}';`)].join(' ');
      return code
        .replaceAll(PART, (_, name: string) => `part={() => part${names.indexOf(name)}}`)
        .replace(/<script lang="ts"[^>]*>/, (tag) => `${tag} ${imports}`);
    },
  };
}
