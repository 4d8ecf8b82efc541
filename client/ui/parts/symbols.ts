/** SVG symbols, defined once and used by <use href="#…">. They are one string, which a browser builds ten times faster. */
import { armiesOf, MAX_ARMIES } from '#shared/engine/game/seats.ts';
import { EMBLEMS, ICONS, SHIELD, type IconDrawing } from './drawings.ts';

const SEAL =
  'M45.2 28.8Q44.1 33.7 41.5 38.2Q38.9 42.7 34 44.7Q29.2 46.8 24 46.7Q18.9 46.5 14.3 44.2Q9.7 41.9 6.5 37.9Q3.3 34 2.3 29Q1.4 24 2.3 19Q3.2 14 6.3 9.8Q9.4 5.7 14.2 3.8Q19 1.9 24 2Q29 2.1 33.8 3.9Q38.7 5.6 41.7 9.8Q44.8 14 45.5 19Q46.2 24 45.2 28.8Z';

const symbol = (id: string, size: number, drawn: string): string =>
  `<symbol id="${id}" viewBox="0 0 ${size} ${size}">${drawn}</symbol>`;

/** Emblems show their army's number, so colour is never the only cue. An officer who camps alone has a plain shield. */
function emblem(army: number): string {
  const { shape, x = 12, y, size } = EMBLEMS[army - 1] ?? SHIELD;
  const number =
    army === 0
      ? ''
      : `<text class="emblem-number${x === 12 ? '' : ' outside'}" x="${x}" y="${y}" font-size="${size}">${army}</text>`;
  return symbol(`emblem-${army}`, 24, `<path d="${shape}" fill="currentColor"/>${number}`);
}

/** An officer's seal without the emblem: the army's number in a ring of its colour. */
function plainSeal(army: number): string {
  const ring = '<circle cx="12" cy="12" r="10.5" fill="var(--slip)" stroke="currentColor" stroke-width="2"/>';
  const number = `<text class="emblem-number outside" x="12" y="17.5" font-size="16">${army}</text>`;
  return symbol(`plain-seal-${army}`, 24, ring + number);
}

function icon([name, { line, solid, thick }]: readonly [string, IconDrawing]): string {
  const paths = [
    line === undefined ? '' : `<path d="${line}"/>`,
    solid === undefined ? '' : `<path d="${solid}" fill="currentColor"/>`,
    thick === undefined ? '' : `<path d="${thick.path}" stroke-width="${thick.width}"/>`,
  ];
  const pen = 'fill="none" stroke="currentColor" stroke-width="1.75" stroke-linecap="round" stroke-linejoin="round"';
  return symbol(`i-${name}`, 24, `<g ${pen}>${paths.join('')}</g>`);
}

const ALL = [
  ...[0, ...armiesOf(MAX_ARMIES)].map(emblem),
  ...armiesOf(MAX_ARMIES).map(plainSeal),
  symbol('seal', 48, `<path d="${SEAL}" fill="currentColor"/>`),
  symbol('shield', 48, '<path d="M4 1h40v26c0 9-9 16-20 20C13 43 4 36 4 27z" fill="currentColor"/>'),
  symbol('lozenge', 24, '<path d="M12 1.5L21 12l-9 10.5L3 12z" class="lozenge"/>'),
  ...Object.entries(ICONS).map(icon),
];

export const SVG_SYMBOLS = `<svg class="symbols" aria-hidden="true">${ALL.join('')}</svg>`;
