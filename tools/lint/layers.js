/** The subjects into which class code is cut, in every layer. */
export const SUBJECTS = 'base < people < evidence < meetings < homework < marks < recap material lms < whole';

/**
 * The layers of each folder, lowest first. A layer may import those to its left, and names between the same two signs can't
 * import each other. `*` is any name. `npm run lint` enforces this (tools/lint/imports.ts), and ARCHITECTURE.md says what each layer is for.
 */
export const LAYERS = {
  '.': 'docs < shared < examples < client server < tools < test',
  shared: 'files messages < engine < learning < class < wire < host simulation protocols',
  'shared/engine': 'game < judge diagram < replay room',
  'shared/learning': 'lab puzzles questions < course < lessons',
  'shared/class': SUBJECTS,
  'shared/host/class': SUBJECTS,
  'shared/protocols': '*',
  'shared/protocols/paxos':
    'play < judge programs puzzles table < replay < account < cunning questions < lessons < class room < march',
  client: 'platform < accounts < ui < replay < game < learning < class < protocols < pages',
  'client/platform': 'browser < i18n net',
  'client/ui': 'styles words < parts < board diagram',
  'client/replay': 'judge < library < viewer < debrief',
  'client/game': 'model < seat < red-army < room < dawn < match',
  'client/learning': 'progress questions < lessons < practice puzzles < course workshop',
  'client/class': SUBJECTS,
  'client/protocols': '*',
};

/** Only these reach into `protocols/` from outside. Everything else is handed a protocol as an argument. */
export const ENTRY_POINTS = [
  'client/main.ts',
  'client/pages/first-screen.ts',
  'client/pages/pages.ts',
  'server/main.ts',
  'server/commands/judge.ts',
  'server/commands/site.ts',
  'server/judge/judge-thread.ts',
  'server/commands/recover.ts',
  // Workers bundle only the parts that they need.
  'client/platform/net/solo/solo-host.worker.ts',
  'client/replay/judge/judge.worker.ts',
  // These show pages and terms that only one protocol has.
  'client/pages/CoursePage.svelte',
  'client/pages/GlossaryPage.svelte',
  'client/pages/LabReplayPage.svelte',
  // A program that plays in a live room speaks Paxos.
  'server/commands/play.ts',
  'server/programs/commentary.ts',
  'server/programs/live-play.ts',
  'server/programs/room-connection.ts',
];

/** These may import the registry of labs, `shared/protocols/labs.ts`, but no protocol. */
export const LAB_USERS = ['server/commands/', 'server/programs/', 'server/system/package-tar.ts'];
