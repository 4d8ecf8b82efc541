/** Starts a command so that it, and all that it starts, can be ended together. */
import { spawn, spawnSync, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { spawn as crossSpawn } from 'cross-spawn';

const IS_WINDOWS = process.platform === 'win32';

export interface LaunchedProcess {
  readonly child: ChildProcessWithoutNullStreams;
  /** Kills the child and its descendants. This also happens when the child exits, or when this process does. */
  readonly kill: () => void;
}

/** Like `spawn`, this throws for some causes of failure, and the child emits `error` for the others. */
export function launchProcess([file = '', ...args]: readonly string[], cwd: string): LaunchedProcess {
  // Node's own spawn refuses Windows' .bat and .cmd files, which npm and gradlew are.
  const child = crossSpawn(file, args, { cwd, detached: !IS_WINDOWS });
  if (child.pid === undefined) return { child, kill: () => undefined };
  const killAll = IS_WINDOWS ? treeKiller(child) : groupKiller(child.pid);
  const kill = (): void => {
    if (!process.listeners('exit').includes(kill)) return;
    process.off('exit', kill);
    killAll();
  };
  process.on('exit', kill);
  child.on('exit', kill);
  return { child, kill };
}

/** A watchdog kills the group if this process dies first, even by SIGKILL, because its pipe closes. */
function groupKiller(pid: number): () => void {
  const watchdog = spawn('/bin/sh', ['-c', `read _; kill -KILL -${pid}`], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  }).on('error', () => undefined);
  return () => {
    watchdog.kill('SIGKILL');
    try {
      process.kill(-pid, 'SIGKILL');
    } catch {
      // The whole group has already exited.
    }
  };
}

/** Windows has no process groups, and killing cmd.exe alone would leave the program itself running. */
function treeKiller(child: ChildProcessWithoutNullStreams): () => void {
  return () => {
    // Once it has exited, its id may belong to another process.
    if (child.exitCode !== null || child.signalCode !== null) return;
    spawnSync('taskkill', ['/pid', String(child.pid), '/T', '/F'], { stdio: 'ignore', windowsHide: true });
    child.kill();
  };
}
