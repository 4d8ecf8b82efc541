/** Finds the links and pictures in Markdown files that lead nowhere. Links to other sites aren't followed. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { marked, type Token } from 'marked';

function tokensOf(file: string): readonly Token[] {
  const tokens: Token[] = [];
  void marked.walkTokens(marked.lexer(readFileSync(file, 'utf8')), (token) => void tokens.push(token));
  return tokens;
}

const anchors = new Map<string, readonly string[]>();

/** The anchors that GitHub gives to a file's headings. */
function anchorsOf(file: string): readonly string[] {
  if (!anchors.has(file)) {
    const headings = tokensOf(file).flatMap((token) => (token.type === 'heading' ? token.text.toLowerCase() : []));
    anchors.set(
      file,
      headings.map((text) => text.replaceAll(/[^\p{L}\p{N} _-]/gu, '').replaceAll(' ', '-')),
    );
  }
  return anchors.get(file);
}

/** A link that leaves `root` is dead too, whatever happens to lie there on this machine. */
export function deadLinks(root: string, page: string): readonly string[] {
  const file = path.join(root, page);
  return tokensOf(file)
    .flatMap((token) => (token.type === 'link' || token.type === 'image' ? token.href : []))
    .filter((link) => {
      if (URL.canParse(link)) return false;
      const [name, anchor] = decodeURI(link).split('#');
      const target = name === '' ? file : path.resolve(path.dirname(file), name);
      if (path.relative(root, target).startsWith('..') || !existsSync(target)) return true;
      return anchor !== undefined && !anchorsOf(target).includes(anchor);
    });
}

/** The dead links of every page in a folder, apart from those of its dependencies. */
export function deadLinksIn(root: string): readonly string[] {
  const pages = globSync('**/*.md', { cwd: root, exclude: ['**/node_modules'] });
  if (pages.length === 0) throw new Error(`${root} has no Markdown files.`);
  return pages.flatMap((page) => deadLinks(root, page).map((link) => `${page}: ${link}`));
}
