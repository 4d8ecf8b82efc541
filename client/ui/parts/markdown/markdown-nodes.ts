/** Reads the subset of Markdown that instructors write. Whatever is outside the subset stays the text that was typed. */
import type { MarkedToken, Token, Tokens } from 'marked';
import { PICTURE_ADDRESS } from '#shared/files/picture.ts';
import { tokensOf, WEB_ADDRESS, type FormulaToken } from './markdown-tokens.ts';

export type MarkdownNode =
  | string
  | { readonly formula: string }
  | { readonly picture: string; readonly description: string }
  | {
      readonly tag: string;
      readonly attributes?: Readonly<Record<string, string | number | null | undefined>>;
      readonly children?: readonly MarkdownNode[];
    };

function linkNodes({ href, text, title, raw }: Tokens.Link, label: readonly MarkdownNode[]): MarkdownNode[] {
  let url: URL;
  try {
    url = new URL(href);
  } catch {
    return [raw];
  }
  if (!WEB_ADDRESS.test(url.href) || url.username !== '' || url.password !== '') return [raw];
  const attributes = { href: url.href, title, target: '_blank', rel: 'noopener noreferrer' };
  const link = { tag: 'a', attributes, children: text === href ? [href] : label };
  return text === href ? [link] : [link, { tag: 'small', children: [` (${url.host})`] }];
}

/** A picture from another site stays text, because fetching it would tell that site who is in the class. */
function pictureNode({ href, text, raw }: Tokens.Image): MarkdownNode {
  const picture = PICTURE_ADDRESS.exec(href)?.[1];
  return picture === undefined ? raw : { picture, description: text.replaceAll(/\\([\\`])/g, '$1') };
}

function nodesOf(tokens: readonly Token[], titleDepth: number, rich: boolean): MarkdownNode[] {
  const element = (tag: string, inner: readonly Token[], attributes = {}): MarkdownNode => ({
    tag,
    attributes,
    children: nodesOf(inner, titleDepth, rich),
  });
  const row = (tag: string, cells: readonly Tokens.TableCell[]): MarkdownNode => ({
    tag: 'tr',
    children: cells.map((cell) => element(tag, cell.tokens, { 'data-align': cell.align })),
  });

  return (tokens as readonly (MarkedToken | FormulaToken)[]).flatMap((token): MarkdownNode | MarkdownNode[] => {
    switch (token.type) {
      case 'space':
        return [];
      case 'heading':
        return element(token.depth <= titleDepth ? 'h2' : 'h3', token.tokens);
      case 'paragraph':
        return element('p', token.tokens);
      case 'blockquote':
      case 'strong':
      case 'em':
        return element(token.type, token.tokens);
      case 'br':
      case 'hr':
        return { tag: token.type };
      case 'code':
        return { tag: 'pre', children: [{ tag: 'code', children: codeLines(token.text) }] };
      case 'codespan':
        return { tag: 'code', children: [token.text] };
      case 'formula':
        if (rich) return { formula: token.raw };
        return token.raw.split(/(\n)/).map((part) => (part === '\n' ? { tag: 'br' } : part));
      case 'escape':
        return token.text;
      case 'link':
        return linkNodes(token, nodesOf(token.tokens, titleDepth, rich));
      case 'image':
        return rich ? pictureNode(token) : token.raw;
      case 'list':
        return {
          tag: token.ordered ? 'ol' : 'ul',
          attributes: token.ordered ? { start: token.start } : {},
          children: token.items.map((item) => element('li', item.tokens)),
        };
      case 'table':
        if (token.rows.some((cells) => cells.length > token.header.length))
          return { tag: 'pre', children: [token.raw.trimEnd()] };
        return {
          tag: 'table',
          children: [
            { tag: 'thead', children: [row('th', token.header)] },
            { tag: 'tbody', children: token.rows.map((cells) => row('td', cells)) },
          ],
        };
      case 'text':
        // `text` has its character references decoded, and `raw` doesn't.
        return token.tokens === undefined ? token.raw : nodesOf(token.tokens, titleDepth, rich);
      case 'checkbox':
      case 'def':
      case 'del':
      case 'html':
      case 'list_item':
        return token.raw;
    }
  });
}

/** The text's highest headings become `h2`, and all others `h3`, so that they fit into the page's outline. */
export function readMarkdown(text: string, { rich = false, inline = false, reflows = false } = {}): MarkdownNode[] {
  try {
    const tokens = tokensOf(text, inline, !reflows);
    const depths = (tokens as readonly MarkedToken[]).flatMap((token) => (token.type === 'heading' ? token.depth : []));
    return nodesOf(tokens, Math.min(...depths), rich);
  } catch {
    return [{ tag: 'pre', children: [text] }];
  }
}

/** Each line is a block that knows its indentation, so that it keeps it when it wraps on a phone. */
function codeLines(code: string): readonly MarkdownNode[] {
  return (code.match(/[^\n]*\n|[^\n]+/g) ?? []).map((line) => {
    const indent = Math.min(16, line.replaceAll('\t', '    ').search(/[^ ]|$/));
    return { tag: 'span', attributes: { style: `--hang: ${indent + 2}ch` }, children: [line] };
  });
}
