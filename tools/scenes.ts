/**
 * npm run scenes: writes the scenes of both protocols and the puzzles' solutions into examples/, as session records. It
 * runs the tests that compare them, in update mode.
 */
import { runPackage } from './command.ts';

process.exitCode = await runPackage('vitest/vitest.mjs', [
  'run',
  'test/conformance/scenarios/scenes',
  'test/shared/protocols/two-phase-commit/scenes',
  'test/shared/learning/puzzles/puzzles',
  'test/shared/learning/puzzles/two-phase-commit',
  '--update',
]);
