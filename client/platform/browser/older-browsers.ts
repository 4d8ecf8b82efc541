/**
 * Polyfills for the oldest supported browsers (docs/hosting/deployment.md). The compiler allows nothing newer than ES2023, and
 * these are the parts of ES2023 that those browsers lack. The page and every worker import this module first.
 */
import { pressedKey } from './keyboard.ts';

const COPYING = {
  toReversed(this: readonly unknown[]): unknown[] {
    return [...this].reverse();
  },
  toSorted(this: readonly unknown[], compare?: (a: unknown, b: unknown) => number): unknown[] {
    return [...this].sort(compare);
  },
  toSpliced(this: readonly unknown[], ...args: [start: number, count: number, ...items: unknown[]]): unknown[] {
    const copy = [...this];
    copy.splice(...args);
    return copy;
  },
  with(this: readonly unknown[], index: number, value: unknown): unknown[] {
    const at = index < 0 ? this.length + index : index;
    if (at < 0 || at >= this.length) throw new RangeError(`Invalid index: ${index}`);
    return Array.from(this, (item, i) => (i === at ? value : item));
  },
};

for (const [name, value] of Object.entries(COPYING)) {
  if (!(name in Array.prototype)) Object.defineProperty(Array.prototype, name, { value, writable: true });
}

/** A button toggles a popover, and an outside click or Escape closes it. styles/parts.css hides closed ones. */
export function polyfillPopovers(page: Document): void {
  page.documentElement.classList.add('no-popovers');
  const closeAll = (but: (sheet: Element) => boolean): void => {
    for (const sheet of page.querySelectorAll('[popover].open')) if (!but(sheet)) sheet.classList.remove('open');
  };
  page.addEventListener('click', ({ target }) => {
    if (!(target instanceof Element)) return;
    const id = target.closest('[popovertarget]')?.getAttribute('popovertarget') ?? '';
    const own = page.getElementById(id);
    closeAll((sheet) => sheet === own || sheet.contains(target));
    own?.classList.toggle('open');
  });
  page.addEventListener('keydown', (event) => {
    if (pressedKey(event) === 'Escape') closeAll(() => false);
  });
}

if (typeof document !== 'undefined' && !('popover' in HTMLElement.prototype)) polyfillPopovers(document);
