export { parts } from '../../two-phase-commit/parts.ts';
