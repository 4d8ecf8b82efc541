export { outline } from '../../two-phase-commit/outline.ts';
