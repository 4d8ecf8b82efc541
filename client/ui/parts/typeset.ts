/** KaTeX and its styles. Only `Formula.svelte` loads this, so a page without formulas fetches neither. */
import katex from 'katex';
import styles from 'katex/dist/katex.min.css?url';
import { loadStyles } from '../../platform/browser/assets.ts';
import { m } from '#messages';

/** KaTeX limits the number of expansions but not their size, so a macro that doubles its argument would hang the page. */
const DEFINITION = /\\(?:[egx]?def|(?:future)?let|(?:new|renew|provide)command)(?![a-zA-Z])/;
/** KaTeX also creates as many columns as these environments ask for, without a limit. */
const MANY_COLUMNS = /\\begin\s*\{align(?:ed)?at\*?\}(?!\s*\{\d\})/;

/** KaTeX's own `\vec` and `\pmb` need a `style` attribute, which the content security policy forbids. */
const MACROS = { '\\vec': '\\overrightarrow', '\\pmb': '\\boldsymbol' };

/** KaTeX lays equation numbers over the formula. This moves them beside it, into the columns of `Formula.svelte`. */
function separateNumbers(formula: HTMLElement): void {
  const numbers = formula.querySelector('.katex-html > .katex-tag');
  const lines = numbers?.parentElement;
  if (!lines) return;
  lines.after(numbers);
  numbers.setAttribute('aria-hidden', 'true');
  lines.parentElement?.classList.add('numbered');
}

/** Draws a formula, with MathML for screen readers. Returns what is wrong with it, or null. */
export default function typeset(into: HTMLElement, tex: string, displayMode: boolean): string | null {
  into.replaceChildren();
  if (DEFINITION.test(tex)) return m.formula_macro();
  if (MANY_COLUMNS.test(tex)) return m.formula_too_complex();
  loadStyles(styles).catch(() => undefined);
  try {
    katex.render(tex, into, { displayMode, macros: { ...MACROS }, maxSize: 10, strict: false, trust: false });
    separateNumbers(into);
    return null;
  } catch (error) {
    return error instanceof katex.ParseError ? m.formula_fault({ reason: error.rawMessage }) : m.formula_too_complex();
  }
}
