/** Reads the subset of Markdown that instructors write. Whatever is outside the subset stays the text that was typed. */
import { Lexer, Tokenizer, type MarkedToken, type Token, type Tokens } from 'marked';
import { encloseFormulas, mask, maskFormulas, splitFormulas, unmask } from '../words/formulas.ts';
import { PICTURE_ADDRESS } from '../../shared/files/picture.ts';

export type MarkdownNode =
  | string
  | { readonly formula: string }
  | { readonly picture: string; readonly description: string }
  | {
      readonly tag: string;
      readonly attributes?: Readonly<Record<string, string | number | null | undefined>>;
      readonly children?: readonly MarkdownNode[];
    };

const MOST_DEPTH = 6;
const WEB_ADDRESS = /^https?:\/\/[!-~]+/i;
const STARRED = /^(\*{1,2})([^\s*](?:[^\n*]*[^\s*])?)\1(?!\*)/;
const CJK = /[\u3000-\u9fff\uff00-\uffef]/;
/** A backslash before any of these belongs to a formula, as in `\{a, b\}`. Markdown has no need to escape them. */
const TEX_ESCAPE = /^\\[\\{}|,;:!%&^'"]/;
/** The end of a term in a formula, and the start of what may follow a star there. */
const TERM_END = /[\w)\]{}|^*\u0370-\u03ff]/;
const STAR_IN_FORMULA = /^\*+[!-)+-~\u0370-\u03ff]/;
const TABLE_RULE = /^[\s|:-]+$/;
/** The size of a set or an absolute value, such as |Q|. */
const BARS = /\|[^\s|](?:[^|]*[^\s|])?\|/g;

function cellCount(line: string): number {
  return line
    .replaceAll('\\|', '')
    .trim()
    .replace(/^\||\|$/g, '')
    .split('|').length;
}

class SubsetTokenizer extends Tokenizer {
  private depth = 0;

  /** Markers that are nested too deeply stay text. The lexer would otherwise overflow the stack. */
  private nested<T>(read: () => T | undefined): T | undefined {
    if (this.depth >= MOST_DEPTH) return undefined;
    this.depth += 1;
    const token = read();
    this.depth -= 1;
    return token;
  }

  override html = (): undefined => undefined;
  override tag = (): undefined => undefined;
  override def = (): undefined => undefined;
  override del = (): undefined => undefined;

  override blockquote(source: string): Tokens.Blockquote | undefined {
    return this.nested(() => super.blockquote(source));
  }

  override list(source: string): Tokens.List | undefined {
    return this.nested(() => super.list(source));
  }

  override escape(source: string): Tokens.Escape | undefined {
    const raw = TEX_ESCAPE.exec(source)?.[0];
    return raw === undefined ? super.escape(source) : { type: 'escape', raw, text: raw };
  }

  /** In a row with too many cells, bars that enclose a term don't divide cells. */
  override table(source: string): Tokens.Table | undefined {
    const [, rule = ''] = source.split('\n', 2);
    if (!TABLE_RULE.test(rule)) return undefined;
    const mend = (line: string): string => (cellCount(line) > cellCount(rule) ? line.replaceAll(BARS, mask) : line);
    return super.table(source.split('\n').map(mend).join('\n'));
  }

  /** Chinese has no spaces, so an address ends with its last ASCII character. */
  override url(source: string): Tokens.Link | undefined {
    const address = WEB_ADDRESS.exec(source)?.[0];
    return address === undefined ? undefined : super.url(address);
  }

  override emStrong(source: string, masked: string, before = ''): Tokens.Em | Tokens.Strong | undefined {
    // A product, such as n*2*k, or a power.
    if (TERM_END.test(before) && STAR_IN_FORMULA.test(source)) return undefined;
    // A subscript, such as (a+b)_i or v'_{1}.
    if (source.startsWith('_{') || (source.startsWith('_') && /[)\]}|]/.test(before))) return undefined;
    return this.nested(() => {
      // CommonMark needs a space beside emphasis that begins or ends with punctuation, and Chinese has none.
      const [raw = '', stars, text = ''] = STARRED.exec(source) ?? [];
      const chinese = raw !== '' && CJK.test(before + source.slice(0, raw.length + 1));
      if (!chinese || text.split('`').length % 2 === 0) return super.emStrong(source, masked, before);
      return { type: stars === '*' ? 'em' : 'strong', raw, text, tokens: this.lexer.inlineTokens(text) };
    });
  }
}

function linkNodes({ href, text, title, raw }: Tokens.Link, label: readonly MarkdownNode[]): MarkdownNode[] {
  let url: URL;
  try {
    url = new URL(unmask(href));
  } catch {
    return [raw];
  }
  if (!WEB_ADDRESS.test(url.href) || url.username !== '' || url.password !== '') return [raw];
  const attributes = { href: url.href, title: title && unmask(title), target: '_blank', rel: 'noopener noreferrer' };
  const link = { tag: 'a', attributes, children: text === href ? [href] : label };
  return text === href ? [link] : [link, { tag: 'small', children: [` (${url.host})`] }];
}

/** A picture from another site stays text, because fetching it would tell that site who is in the class. */
function pictureNode({ href, text, raw }: Tokens.Image): MarkdownNode {
  const picture = PICTURE_ADDRESS.exec(href)?.[1];
  return picture === undefined ? raw : { picture, description: unmask(text).replaceAll(/\\([\\`])/g, '$1') };
}

/** The lexer drops the cells of a row that has more of them than the header. */
function losesCells({ raw, header }: Tokens.Table): boolean {
  return raw.split('\n').some((line) => cellCount(line) > header.length);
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

  return (tokens as readonly MarkedToken[]).flatMap((token): MarkdownNode | MarkdownNode[] => {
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
        return { tag: 'pre', children: [{ tag: 'code', children: codeLines(unmask(token.text)) }] };
      case 'codespan':
        return { tag: 'code', children: [unmask(token.text)] };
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
        if (losesCells(token)) return { tag: 'pre', children: [unmask(token.raw.trimEnd())] };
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

function unmasked(node: MarkdownNode): MarkdownNode | MarkdownNode[] {
  if (typeof node === 'string') return splitFormulas(node).map((part, i) => (i % 2 === 0 ? part : { formula: part }));
  return 'children' in node ? { ...node, children: node.children.flatMap(unmasked) } : node;
}

/** The text's highest headings become `h2`, and all others `h3`, so that they fit into the page's outline. */
export function readMarkdown(text: string, { rich = false, inline = false } = {}): MarkdownNode[] {
  try {
    const lexer = new Lexer({ gfm: true, breaks: true, tokenizer: new SubsetTokenizer() });
    const masked = rich ? encloseFormulas(text) : maskFormulas(text);
    const tokens = inline ? lexer.inlineTokens(masked) : lexer.lex(masked);
    const depths = (tokens as MarkedToken[]).flatMap((token) => (token.type === 'heading' ? token.depth : []));
    return nodesOf(tokens, Math.min(...depths), rich).flatMap(unmasked);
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
