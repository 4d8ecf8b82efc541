/** Marked's tokenizer, narrowed to the Markdown that instructors write and extended with formulas. */
import { Lexer, Tokenizer, type Token, type Tokens } from 'marked';
import { formulaAt, maskFormulas } from '../../words/formulas.ts';
import { cellsOf, CONTINUE, readBlock } from './markdown-blocks.ts';

export interface FormulaToken {
  type: 'formula';
  raw: string;
}

const MAX_DEPTH = 6;
export const WEB_ADDRESS = /^https?:\/\/[!-~]+/i;
const STARRED = /^(\*{1,2})([^\s*](?:[^\n*]*[^\s*])?)\1(?!\*)/;
const CJK = /[\u3000-\u9fff\uff00-\uffef]/;
/** A backslash before any of these belongs to a formula, as in `\{a, b\}`. Markdown has no need to escape them. */
const TEX_ESCAPE = /^\\[\\{}|,;:!%&^'"]/;
/** The end of a term in a formula, and the start of what may follow a star there. */
const TERM_END = /[\w)\]{}|^*\u0370-\u03ff]/;
const STAR_IN_FORMULA = /^\*+[!-)+-~\u0370-\u03ff]/;
const TABLE_RULE = /^(?=.*-)[ \t|:-]+$/m;
const UNDERLINE = /\n {0,3}[=-]+[ \t]*(?:\n|$)/;

class SubsetTokenizer extends Tokenizer {
  private depth = 0;

  /** Markers that are nested too deeply stay text. The lexer would otherwise overflow the stack. */
  private nested<T>(read: () => T | undefined): T | undefined {
    if (this.depth >= MAX_DEPTH) return undefined;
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
    if (!this.rules.other.blockquoteStart.test(source)) return undefined;
    return this.nested(() => readBlock(source, CONTINUE.container, (text) => super.blockquote(text)));
  }

  override list(source: string): Tokens.List | undefined {
    if (!this.rules.block.list.test(source)) return undefined;
    return this.nested(() => readBlock(source, CONTINUE.container, (text) => super.list(text)));
  }

  override heading(source: string): Tokens.Heading | undefined {
    if (!this.rules.block.heading.test(source)) return undefined;
    return readBlock(source, CONTINUE.line, (text) => super.heading(text));
  }

  override lheading(source: string): Tokens.Heading | undefined {
    return UNDERLINE.test(source) ? readBlock(source, CONTINUE.paragraph, (text) => super.lheading(text)) : undefined;
  }

  override paragraph(source: string): Tokens.Paragraph | undefined {
    return readBlock(source, CONTINUE.paragraph, (text) => super.paragraph(text));
  }

  override text(source: string): Tokens.Text | undefined {
    return readBlock(source, CONTINUE.paragraph, (text) => super.text(text));
  }

  /** Marked finds the table's extent and alignment, and `cellsOf` its cells. A row keeps any surplus cells. */
  override table(source: string): Tokens.Table | undefined {
    if (!TABLE_RULE.test(source.split('\n\n', 1)[0] ?? '')) return undefined;
    return readBlock(source, CONTINUE.line, (lines) => {
      const [head = '', rule = ''] = lines.split('\n', 2);
      const columns = cellsOf(rule).length;
      if (cellsOf(head, columns).length !== columns) return undefined;
      const table = super.table('|a'.repeat(columns) + lines.slice(head.length));
      if (table === undefined) return undefined;
      const cells = (row: string, header: boolean): Tokens.TableCell[] => {
        const texts = cellsOf(row, columns);
        return Array.from({ length: Math.max(columns, texts.length) }, (_, i) => {
          const text = texts[i] ?? '';
          return { text, tokens: this.lexer.inline(text), header, align: table.align[i] ?? null };
        });
      };
      const rows = table.raw.split('\n').slice(2, 2 + table.rows.length);
      const raw = head + table.raw.slice(table.raw.indexOf('\n'));
      return { ...table, raw, header: cells(head, true), rows: rows.map((row) => cells(row, false)) };
    });
  }

  /** The brackets of a formula, such as $[0, n)$, neither begin nor end a link's text. */
  override link(source: string): Tokens.Link | Tokens.Image | undefined {
    if (!source.startsWith('[') || !source.includes('](')) return super.link(source);
    const outside = maskFormulas(source);
    const end = 1 + (this.rules.inline.link.exec(outside)?.[1]?.length ?? -1);
    if (end === 0) return undefined;
    const link = super.link(outside.slice(0, end) + source.slice(end));
    if (link === undefined || source.startsWith(link.raw)) return link;
    const text = source.slice(1, end);
    this.lexer.state.inLink = true;
    const tokens = this.lexer.inlineTokens(text);
    this.lexer.state.inLink = false;
    return { ...link, raw: source.slice(0, link.raw.length), text, tokens };
  }

  override escape(source: string): Tokens.Escape | undefined {
    const raw = TEX_ESCAPE.exec(source)?.[0];
    return raw === undefined ? super.escape(source) : { type: 'escape', raw, text: raw };
  }

  /** Chinese has no spaces, so an address ends with its last ASCII character. */
  override url(source: string): Tokens.Link | undefined {
    const address = WEB_ADDRESS.exec(source)?.[0];
    return address === undefined ? undefined : super.url(address);
  }

  /** Marked looks for the closing mark in `searched`, which ends like `source` but has its links and code masked. */
  override emStrong(source: string, searched: string, before = ''): Tokens.Em | Tokens.Strong | undefined {
    if (!/^[*_]/.test(source)) return undefined;
    const outside = maskFormulas(source);
    // A product, such as n*2*k, or a power.
    if (TERM_END.test(before) && STAR_IN_FORMULA.test(outside)) return undefined;
    // A subscript, such as (a+b)_i or v'_{1}.
    if (source.startsWith('_{') || (source.startsWith('_') && /[)\]}|]/.test(before))) return undefined;
    return this.nested(() => {
      // CommonMark needs a space beside emphasis that begins or ends with punctuation, and Chinese has none.
      const [{ length } = '', stars = ''] = STARRED.exec(outside) ?? [];
      const raw = source.slice(0, length);
      const text = source.slice(stars.length, length - stars.length);
      if (raw !== '' && CJK.test(before + source.slice(0, length + 1)) && text.split('`').length % 2 === 1)
        return { type: stars === '*' ? 'em' : 'strong', raw, text, tokens: this.lexer.inlineTokens(text) };
      if (outside === source) return super.emStrong(source, searched, before);
      const start = searched.length - source.length;
      const ahead = outside.replaceAll(/[^]/g, (one, i: number) =>
        one === source[i] ? searched.charAt(start + i) : one,
      );
      // A formula's delimiter would count as punctuation, which needs a space before the stars.
      const opensFormula = formulaAt(source.replace(/^\*+/, '')) !== undefined;
      return super.emStrong(source, searched.slice(0, start) + ahead, opensFormula ? '' : before);
    });
  }
}

function formula(source: string, earlier: readonly Token[]): FormulaToken | undefined {
  const last = earlier.at(-1);
  const raw = formulaAt(source, last?.type === 'text' ? last.raw : '');
  return raw === undefined ? undefined : { type: 'formula', raw };
}

/** Plain text already stops at a backslash, and `startInline` makes it stop at a dollar sign. */
const extensions = {
  inline: [formula],
  startInline: [(source: string) => source.indexOf('$')],
  renderers: {},
  childTokens: {},
};

export function tokensOf(text: string, inline: boolean, breaks: boolean): readonly Token[] {
  const lexer = new Lexer({ gfm: true, breaks, tokenizer: new SubsetTokenizer(), extensions });
  return inline ? lexer.inlineTokens(text) : lexer.lex(text);
}
