/** The drawings of icons and emblems, in a square of 24. */

export interface IconDrawing {
  readonly line?: string;
  /** A path that is also filled. */
  readonly solid?: string;
  readonly thick?: { readonly width: number; readonly path: string };
}

export const ICONS = {
  sun: {
    line: 'M7.8 12a4.2 4.2 0 1 0 8.4 0a4.2 4.2 0 1 0 -8.4 0zM12 2.5v3M12 18.5v3M2.5 12h3M18.5 12h3M5.3 5.3l2.1 2.1M16.6 16.6l2.1 2.1M5.3 18.7l2.1-2.1M16.6 7.4l2.1-2.1',
  },
  moon: { line: 'M20 14.2A8.4 8.4 0 0 1 9.8 4a8.4 8.4 0 1 0 10.2 10.2z' },
  cap: { line: 'M12 4.5L2 9.5l10 5l10-5zM6 11.5V17c3.5 2.6 8.5 2.6 12 0v-5.5M22 9.5V16' },
  check: { thick: { width: 2.4, path: 'M4.5 12.5l5 5 10-11' } },
  eye: {
    line: 'M2.5 12C5 7.6 8.3 5.5 12 5.5s7 2.1 9.5 6.5c-2.5 4.4-5.8 6.5-9.5 6.5S5 16.4 2.5 12Z',
    solid: 'M9 12a3 3 0 1 0 6 0a3 3 0 1 0 -6 0z',
  },
  warn: { solid: 'M12 3.5L22 20.5H2z' },
  wait: { line: 'M7 3h10M7 21h10M8 3c0 5 8 6 8 9s-8 4-8 9M16 3c0 5-8 6-8 9s8 4 8 9' },
  close: { line: 'M5.5 5.5l13 13M18.5 5.5l-13 13' },
  bin: { line: 'M4 6.5h16M9 6.5v-3h6v3M6 6.5l1 14h10l1-14M10 10.5v6M14 10.5v6' },
  save: { line: 'M12 3.5v11.5M7 10.5l5 5 5-5M4 20.5h16' },
  print: { line: 'M7 8.5v-5h10v5M7 17H3.5V8.5h17V17H17M7 13.5h10v7H7z' },
  slip: { line: 'M4 5h16a1 1 0 0 1 1 1v12a1 1 0 0 1 -1 1h-16a1 1 0 0 1 -1 -1v-12a1 1 0 0 1 1 -1zM3 5.5l9 7.5 9-7.5' },
  online: {
    line: 'M3.5 10a12 12 0 0 1 17 0M6.8 13.4a7.4 7.4 0 0 1 10.4 0',
    solid: 'M10.1 17.6a1.9 1.9 0 1 0 3.8 0a1.9 1.9 0 1 0 -3.8 0z',
  },
  offline: {
    line: 'M3.5 10a12 12 0 0 1 5-3M12.5 6.5a12 12 0 0 1 8 3.5M6.8 13.4a7.4 7.4 0 0 1 3.6-2M4 3.5l16 17',
    solid: 'M10.1 17.6a1.9 1.9 0 1 0 3.8 0a1.9 1.9 0 1 0 -3.8 0z',
  },
  bot: {
    line: 'M6.5 8.5h11a2.5 2.5 0 0 1 2.5 2.5v6.5a2.5 2.5 0 0 1 -2.5 2.5h-11a2.5 2.5 0 0 1 -2.5 -2.5v-6.5a2.5 2.5 0 0 1 2.5 -2.5zM12 8.5V4.5M1.8 13v3M22.2 13v3',
    solid: 'M10.9 3.6a1.1 1.1 0 1 0 2.2 0a1.1 1.1 0 1 0 -2.2 0z',
    thick: { width: 2.2, path: 'M8.7 13v1.8M15.3 13v1.8' },
  },
  program: { line: 'M8 7l-5 5 5 5M16 7l5 5-5 5M13.5 5l-3 14' },
  away: { line: 'M7 21V3M7 13h10v8M7 16.5h10' },
  person: { line: 'M7.9 7.6a4.1 4.1 0 1 0 8.2 0a4.1 4.1 0 1 0 -8.2 0zM4 20.5c.6-4.4 3.6-6.6 8-6.6s7.4 2.2 8 6.6' },
  host: { line: 'M3.5 18.5V7.5l4.7 4.3L12 4.5l3.8 7.3 4.7-4.3v11z' },
  leave: { thick: { width: 2.2, path: 'M19.5 12h-15M10.5 6l-6 6 6 6' } },
  up: { thick: { width: 2.4, path: 'M5 15.5l7-7 7 7' } },
  down: { thick: { width: 2.4, path: 'M5 8.5l7 7 7-7' } },
  copy: {
    line: 'M10 8.5h9a1.5 1.5 0 0 1 1.5 1.5v9a1.5 1.5 0 0 1 -1.5 1.5h-9a1.5 1.5 0 0 1 -1.5 -1.5v-9a1.5 1.5 0 0 1 1.5 -1.5zM5 15.5H3.5v-12h12V5',
  },
  fork: { line: 'M12 20.5v-8M12 12.5c0-4-6-3.5-6-9M12 12.5c0-4 6-3.5 6-9M3.5 6l2.5-2.5L8.5 6M15.5 6l2.5-2.5L20.5 6' },
  share: {
    line: 'M10 14a4 4 0 0 0 5.7 0l3.6-3.6a4 4 0 0 0-5.7-5.7L12.5 5.8M14 10a4 4 0 0 0-5.7 0l-3.6 3.6a4 4 0 0 0 5.7 5.7l1.1-1.1',
  },
  play: { solid: 'M7 4.5v15L19.5 12z' },
  pause: { thick: { width: 3.4, path: 'M8 5v14M16 5v14' } },
  stop: { solid: 'M6.5 6.5h11v11h-11z' },
  first: { solid: 'M18.5 5.5v13L9.5 12z', thick: { width: 2.6, path: 'M6 5.5v13' } },
  back: { thick: { width: 2.6, path: 'M15 5l-7 7 7 7' } },
  forward: { thick: { width: 2.6, path: 'M9 5l7 7-7 7' } },
  last: { solid: 'M5.5 5.5v13l9-6.5z', thick: { width: 2.6, path: 'M18 5.5v13' } },
  duel: { line: 'M3 8h12M11 4l4 4-4 4M21 16H9M13 12l-4 4 4 4' },
  hand: {
    line: 'M8 13V6a1.5 1.5 0 0 1 3 0v5V4a1.5 1.5 0 0 1 3 0v7V5.5a1.5 1.5 0 0 1 3 0V12V9a1.5 1.5 0 0 1 3 0v6a6.5 6.5 0 0 1-11.5 4L4 13.5a1.5 1.5 0 0 1 2.4-1.8z',
  },
  bell: { line: 'M5 17.5h14c-1.6-1.6-2-3.5-2-6.5a5 5 0 0 0-10 0c0 3-.4 4.9-2 6.5zM10 20.5a2 2 0 0 0 4 0M12 6V3.5' },
  sound: { line: 'M3.5 9.5h4L12.5 5v14l-5-4.5h-4zM16 9a4.2 4.2 0 0 1 0 6M18.5 6a8.2 8.2 0 0 1 0 12' },
  muted: { line: 'M3.5 9.5h4L12.5 5v14l-5-4.5h-4zM16 9.5l5 5M21 9.5l-5 5' },
  dawn: { line: 'M2.5 18.5h19M6 18.5a6 6 0 0 1 12 0M12 3v4.5M4.2 8.7l2.5 2.5M19.8 8.7l-2.5 2.5' },
  tabs: { line: 'M3 20V7h5l1.5-2.5H15L16.5 7H21v13zM3 11h18' },
  screen: { line: 'M2.5 4h19M4.5 4v11.5h15V4M12 15.5V18M8 21l4-3 4 3' },
  table: { line: 'M3.5 5h17v14h-17zM3.5 9.7h17M3.5 14.3h17M9 5v14' },
  list: { line: 'M4 6.5h1M9 6.5h11M4 12h1M9 12h11M4 17.5h1M9 17.5h11' },
  diagram: { line: 'M4 3.5v17M20 3.5v17M4 6l12 3.5M13.5 6.5l2.5 3-3.7 1.2M20 14L8 17.5M10.5 14.5l-2.5 3 3.7 1.2' },
  enlarge: { line: 'M3.5 10.5a7 7 0 1 0 14 0a7 7 0 1 0 -14 0zM15.5 15.5l5 5M7.5 10.5h6M10.5 7.5v6' },
  shrink: { line: 'M3.5 10.5a7 7 0 1 0 14 0a7 7 0 1 0 -14 0zM15.5 15.5l5 5M7.5 10.5h6' },
  filter: { line: 'M4 7h16M7 12h10M10 17h4' },
  menu: { thick: { width: 4, path: 'M5 12v.01M12 12v.01M19 12v.01' } },
  letters: { line: 'M3 8h15v11H3zM3 8.5l7.5 6 7.5-6M6 5h15v11' },
  notes: { line: 'M6 3.5h13v17H6zM3.8 7.5H8M3.8 12H8M3.8 16.5H8M11 8.5h5M11 12.5h5' },
  rules: { line: 'M12 6c-2-1.7-5-2-8.5-1.5v14C7 18 10 18.3 12 20c2-1.7 5-2 8.5-1.5v-14C17 4 14 4.3 12 6zM12 6v14' },
  attack: { line: 'M5 21V4h13l-3.2 4.3L18 12.5H5' },
  flame: {
    solid:
      'M8.5 21C4 19.5 2.5 14.5 5 9c.5 2.5 1.5 3.5 3 4C7 8.5 9 4.5 13 2.5c-1 3.5 1.5 5.5 2.3 9.5c1.5-.8 2.5-2.3 2.9-4.5c3.3 5.5 2.3 11.5-2.7 13.5c1.5-3-1-5.5-3.5-8c-2.5 2.5-5 5-3.5 8z',
  },
  horse: { solid: 'M7 21c0-4 4-5.5 4.5-9.5L6.5 14L4 11.5L10 5l1-2.5L13.5 5C19 6.5 20 13 19.5 21z' },
  write: { line: 'M4.5 19.5l1-4L16 5l3 3L8.5 18.5zM13.8 7.2l3 3' },
  ask: {
    thick: { width: 2.2, path: 'M8.3 8.5a3.8 3.8 0 1 1 5.6 3.4c-1.3.8-1.9 1.5-1.9 3M12 18.8v.2' },
  },
  store: {
    line: 'M4 6a8 3 0 1 0 16 0a8 3 0 1 0 -16 0zM4 6v12c0 1.7 3.6 3 8 3s8-1.3 8-3V6M4 12c0 1.7 3.6 3 8 3s8-1.3 8-3',
  },
} as const satisfies Readonly<Record<string, IconDrawing>>;

export type IconName = keyof typeof ICONS;

interface EmblemDrawing {
  readonly shape: string;
  /** The position and size of the army's number. */
  readonly x?: number;
  readonly y: number;
  readonly size: number;
}

export const EMBLEMS: readonly EmblemDrawing[] = [
  {
    shape:
      'M12 0.5L14.2 3.8L17.8 1.9L18 6L22.1 6.2L20.2 9.8L23.5 12L20.2 14.2L22.1 17.8L18 18L17.8 22.1L14.2 20.2L12 23.5L9.8 20.2L6.2 22.1L6 18L1.9 17.8L3.8 14.2L0.5 12L3.8 9.8L1.9 6.2L6 6L6.2 1.9L9.8 3.8z',
    y: 16.3,
    size: 11.5,
  },
  {
    shape:
      'M2.9 1.4L7.2 1.4L7.2 4.3L9.8 4.3L9.8 1.4L14.2 1.4L14.2 4.3L16.8 4.3L16.8 1.4L21.1 1.4L21.1 8.2L19.4 10.1L19.4 23L4.6 23L4.6 10.1L2.9 8.2z',
    y: 19.3,
    size: 11.5,
  },
  {
    shape: 'M12 0.5L17.5 8.4L15.6 8.4L22.8 19.7L13.9 19.7L13.9 23.5L10.1 23.5L10.1 19.7L1.2 19.7L8.4 8.4L6.5 8.4z',
    y: 18.6,
    size: 9.5,
  },
  {
    shape:
      'M14.9 0.7L11 1L7.2 2.6L4.1 5.5L2.4 9.1L1.9 13L3.1 16.8L5.5 20.2L9.1 22.3L13 23.3L16.8 22.6L20.2 20.6L22.6 17.8L19.2 18.5L15.6 17.8L12.7 15.6L11 12.5L10.8 8.9L11.8 5.3L13.4 2.6z',
    x: 17.5,
    y: 12.5,
    size: 10.5,
  },
  {
    shape: 'M12 0.7L16.3 7L23.7 9.2L19 15.3L19.2 23L12 20.4L4.8 23L5 15.3L0.3 9.2L7.7 7z',
    y: 17.4,
    size: 12.5,
  },
];

/** The emblem of every army that has no drawing of its own. */
export const SHIELD: EmblemDrawing = { shape: 'M3 2.5h18v10.5c0 5-4 8.5-9 10.5c-5-2-9-5.5-9-10.5z', y: 16, size: 11.5 };

export const STAR_PATH = 'M12 1.8l3 6.7 7.3.8-5.4 4.9 1.5 7.2L12 17.7l-6.4 3.7 1.5-7.2-5.4-4.9L9 8.5z';
