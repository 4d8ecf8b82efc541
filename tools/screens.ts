/**
 * npm run screens: runs the visual tests, which save screenshots of every page in test-results/screens. Then
 * regenerates the pictures of README.md from them.
 */
import { ensureChromium } from './chromium.ts';
import { runPackage } from './command.ts';
import { writeTablesPicture } from './tables-picture.ts';

const LOOKING = [
  'looks',
  'tables-look',
  'class-look',
  'replay-look',
  'lessons-look',
  'debrief',
  'share',
  'lesson-edit',
  'assignment',
];

const trouble = ensureChromium();
if (trouble !== null) console.error(trouble);
const files = LOOKING.map((name) => `e2e/${name}.spec`);
process.exitCode =
  trouble === null ? await runPackage('@playwright/test/cli.js', ['test', ...files], { SCREENS: '1' }) : 1;
if (process.exitCode === 0) await writeTablesPicture();
