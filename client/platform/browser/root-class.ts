const holders = new Map<string, number>();

/**
 * An attachment that gives `<html>` a class while its element is in the page. Use it in place of `html:has(…)`, for which
 * a browser searches the whole page whenever any element is added or removed.
 */
export function rootClass(name: string): () => () => void {
  function count(change: number): void {
    const total = (holders.get(name) ?? 0) + change;
    holders.set(name, total);
    document.documentElement.classList.toggle(name, total > 0);
  }
  return () => {
    count(1);
    return () => count(-1);
  };
}
