/**
 * Keeps the page updating under browser translation. The browser replaces each text node with a translated `<font>`.
 * The page would then keep writing to the removed node. So this code puts the node back, empty, beside its translation.
 * When the node is written again or removed, its translation is removed. The browser then translates the new text.
 */

interface Translated {
  readonly font: Element;
  readonly words: string;
}

export function followTranslation(page: Document): void {
  const translated = new Map<Text, Translated>();

  function standBeside(text: Text, font: Element): void {
    translated.set(text, { font, words: text.data });
    text.data = '';
    font.before(text);
    // Overrides the built-in `nodeValue` on this text node only.
    Object.defineProperty(text, 'nodeValue', {
      configurable: true,
      get: () => text.data,
      set: (words: string) => {
        release(text, words);
      },
    });
  }

  function release(text: Text, words: string): void {
    translated.get(text)?.font.remove();
    translated.delete(text);
    Reflect.deleteProperty(text, 'nodeValue');
    text.data = words;
  }

  new MutationObserver((records) => {
    for (const { removedNodes, addedNodes, previousSibling, nextSibling } of records) {
      for (const gone of removedNodes) {
        if (!(gone instanceof Text) || gone.isConnected || translated.has(gone)) continue;
        const font = [...addedNodes, previousSibling, nextSibling].find(isTranslation);
        if (font !== undefined) standBeside(gone, font);
      }
    }
    // Other code has removed the text node or its translation.
    for (const [text, { font, words }] of translated) if (!text.isConnected || !font.isConnected) release(text, words);
  }).observe(page, { childList: true, subtree: true });
}

/** The page itself has no `<font>` elements. */
function isTranslation(node: Node | null): node is Element {
  return node instanceof Element && node.tagName === 'FONT' && node.isConnected;
}
