/**
 * npm run screens -- NAME...: runs the named browser tests, and saves a screenshot of every page in test-results/screens.
 * npm run screens -- manual [NAME...]: redraws the pictures in docs/screens, or only those that the named tests draw.
 * npm run screens: does both, with all the visual tests.
 */
import { runPackage } from './command.ts';
import { howToInstall, installWithApt, isInstalled, type Program } from './programs.ts';

const VISUAL_TESTS = [
  'battle',
  'endings',
  'looks',
  'tables-look',
  'class-look',
  'replay-look',
  'replay-phone',
  'lessons-look',
  'raft-look',
  'debrief',
  'share',
  'lesson-edit',
  'assignment',
];

const playwright = (args: readonly string[], SCREENS: string): Promise<number> =>
  runPackage('@playwright/test/cli.js', ['test', ...args], { SCREENS });
const filesOf = (names: readonly string[]): readonly string[] => names.map((name) => `e2e/${name}.spec`);
const drawManual = (names: readonly string[]): Promise<number> =>
  playwright(['--grep=@picture', ...filesOf(names)], 'manual');

async function draw(names: readonly string[]): Promise<number> {
  if (names[0] === 'manual') return drawManual(names.slice(1));
  if (names.length > 0) return playwright(filesOf(names), '1');
  return Math.max(await drawManual([]), await playwright(filesOf(VISUAL_TESTS), '1'));
}

const missing = (): readonly Program[] => (['Chromium', 'img2webp'] as const).filter((one) => !isInstalled(one));

installWithApt(missing());
for (const program of missing()) console.error(howToInstall(program));
process.exitCode = missing().length === 0 ? await draw(process.argv.slice(2)) : 1;
