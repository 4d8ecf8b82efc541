/** Keeps the queued commands of an outbox through a reload. Tabs with the same credential share it. */
import { forget, keysUnder, recall, remember } from '../browser/storage.ts';
import type { Sendable, QueuedCommand } from './queued-command.ts';
import type { Credential } from './credentials.ts';

export interface OutboxStorage<Kind extends Sendable> {
  readonly read: () => readonly (Kind & QueuedCommand)[];
  readonly put: (queued: Kind & QueuedCommand) => void;
  readonly take: (id: string) => void;
}

export function outboxStorage<Kind extends Sendable>({ code, token }: Credential): OutboxStorage<Kind> {
  const key = `outbox/${code}/${token}`;
  const read = (): readonly (Kind & QueuedCommand)[] => commandsIn<Kind & QueuedCommand>(recall(key));
  return {
    read,
    put: (queued) => remember(key, JSON.stringify([...read(), queued])),
    take: (id) => {
      const rest = read().filter((queued) => queued.id !== id);
      if (rest.length === 0) forget(key);
      else remember(key, JSON.stringify(rest));
    },
  };
}

/** Deletes the commands that are queued under a token, in a class and in its rooms. */
export function forgetOutboxes(token: string): void {
  for (const key of keysUnder('outbox/')) if (key.endsWith(`/${token}`)) forget(key);
}

/** Checks only the shape. The server decides whether a command from an older page is still valid. */
function commandsIn<Command>(text: string | null): readonly Command[] {
  try {
    const commands: unknown = JSON.parse(text ?? '[]');
    if (!Array.isArray(commands)) return [];
    return commands.filter((one): one is Command => typeof one === 'object' && one !== null && 'id' in one);
  } catch {
    return [];
  }
}
