/**
 * npm run scenes: writes the scenes of both protocols and the puzzles' solutions into examples/, as session records. It
 * runs the tests that compare them, in update mode.
 */
import { runPackage } from './command.ts';

process.exitCode = await runPackage('vitest/vitest.mjs', [
  'run',
  '--project',
  'core',
  'test/scenarios/scenes',
  'test/two-phase-commit/scenes',
  'test/puzzles/puzzles',
  'test/puzzles/two-phase-commit',
  '--update',
]);
