/** The commands of `three-armies`, by name. Each is loaded only when it runs. */
import type { CliCommand } from './command.ts';

export const serve = async (): Promise<CliCommand> =>
  (await import('./serve.ts')).serveCommand(() => import('../main.ts'));

export const COMMANDS = new Map<string, () => Promise<CliCommand>>([
  ['serve', serve],
  ['judge', async () => (await import('./judge.ts')).judgeCommand],
  ['check', async () => (await import('./check.ts')).checkCommand],
  ['grade', async () => (await import('./grade.ts')).gradeCommand],
  ['play', async () => (await import('./play.ts')).playCommand],
  ['backup', async () => (await import('./backup.ts')).backupCommand],
  ['restore', async () => (await import('./backup.ts')).restoreCommand],
  ['recover', async () => (await import('./recover.ts')).recoverCommand],
  ['password', async () => (await import('./password.ts')).passwordCommand],
  ['lms', async () => (await import('./lms.ts')).lmsCommand],
  ['site', async () => (await import('./site.ts')).siteCommand],
  ['starter', async () => (await import('./starter.ts')).starterCommand],
]);
