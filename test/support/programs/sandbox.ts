/** Whether this machine lets bubblewrap work. Many containers don't, even where it is installed. */
import { spawnSync } from 'node:child_process';

export const canSandbox = spawnSync('bwrap', '--unshare-all --ro-bind / / --proc /proc true'.split(' ')).status === 0;

/** The options of `grade` for a test that isn't about the sandbox. */
export const SANDBOX_IF_POSSIBLE = canSandbox ? [] : ['--no-sandbox'];
