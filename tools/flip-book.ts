/**
 * Combines many pictures into one SVG that is animated with CSS only. Parts that several pictures share are written
 * once. Each part is visible during the pictures that contain it.
 */
interface Part {
  /** The opening tag, or the whole element if it has no separate parts. */
  readonly open: string;
  readonly close: string;
  readonly parts: readonly Part[];
}

/** A part of the animation, and the pictures that contain it. */
interface Layer {
  readonly part: Part;
  readonly shown: number[];
  readonly parts: (readonly Part[])[];
}

const TAG = /<(\/?)(\w+)[^>]*?(\/?)>/g;

/** Elements that contain text are not split. */
function partsOf(svg: string): readonly Part[] {
  const parts: Part[] = [];
  let depth = 0;
  let from = 0;
  let inside = 0;
  for (const { 0: tag, 1: closes, 3: empty, index } of svg.matchAll(TAG)) {
    if (closes === '' && depth === 0) [from, inside] = [index, index + tag.length];
    if (empty === '') depth += closes === '' ? 1 : -1;
    if (depth > 0) continue;
    const within = svg.slice(inside, index);
    parts.push(
      within.startsWith('<') && empty === ''
        ? { open: svg.slice(from, inside), close: tag, parts: partsOf(within) }
        : { open: svg.slice(from, index + tag.length), close: '', parts: [] },
    );
  }
  return parts;
}

/** Merges the parts into layers, and keeps the stacking order of each picture. */
function layersOf(pictures: readonly (readonly Part[])[], numbers: readonly number[]): readonly Layer[] {
  const layers: Layer[] = [];
  pictures.forEach((parts, i) => {
    let next = 0;
    for (const part of parts) {
      const known = layers.findIndex((layer, place) => place >= next && layer.part.open === part.open);
      const layer = layers[known] ?? { part, shown: [], parts: [] };
      if (known === -1) layers.splice(next, 0, layer);
      next = (known === -1 ? next : known) + 1;
      layer.shown.push(numbers[i] ?? 0);
      layer.parts.push(part.parts);
    }
  });
  return layers;
}

/** `still` is the index of the picture for users who prefer reduced motion. */
export function flipBook(pictures: readonly string[], seconds: number, still: number): { drawn: string; css: string } {
  const names = new Map<string, string>();

  function nameOf(shown: readonly number[]): string {
    const seen = new Set(shown);
    const turns = pictures.flatMap((_, i) => {
      if (i > 0 && seen.has(i) === seen.has(i - 1)) return [];
      return [`${+((100 * i) / pictures.length).toFixed(3)}%{visibility:${seen.has(i) ? 'visible' : 'hidden'}}`];
    });
    const frames = turns.join('');
    const name = names.get(frames) ?? `t${names.size}`;
    names.set(frames, name);
    return name;
  }

  function write(layers: readonly Layer[], around: number): string {
    return layers
      .map(({ part: { open, close }, shown, parts }) => {
        const hidden = shown.includes(still) ? '' : ' visibility="hidden"';
        const timed = `$& style="animation-name:${shown.length < around ? nameOf(shown) : ''}"${hidden}`;
        const tag = shown.length < around ? open.replace(/^<\w+/, timed) : open;
        return tag + write(layersOf(parts, shown), shown.length) + close;
      })
      .join('');
  }

  const drawn = write(layersOf(pictures.map(partsOf), [...pictures.keys()]), pictures.length);
  const frames = [...names].map(([turns, name]) => `@keyframes ${name}{${turns}}`).join('');
  const css = `[style]{animation:${seconds}s step-end infinite}@media(prefers-reduced-motion:reduce){[style]{animation:none!important}}${frames}`;
  return { drawn, css };
}
