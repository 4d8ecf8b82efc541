import { isInstalled } from '../../../tools/programs.ts';

/** The options of `grade` for a test that isn't about the sandbox. */
export const SANDBOX_IF_POSSIBLE = isInstalled('a working bubblewrap') ? [] : ['--no-sandbox'];
