/** A socket to the games that run in this browser. It has the same interface as a socket to the server. */
import { sessionStream } from '#shared/host/base/stream-names.ts';
import type { ForkOptions, OpenedFork } from '#shared/host/room/fork.ts';
import type { Refused } from '#shared/wire/refusal.ts';
import { loadWorker } from '../browser/assets.ts';
import { saveFile, FILE_TYPES } from '../browser/save-file.ts';
import { failedSaves } from '../browser/unsaved.svelte.ts';
import { reloadIfUpgraded } from '../browser/update.svelte.ts';
import script from './solo/solo-host.worker.ts?worker&url';
import type { ClientSocket, SocketEvents } from './socket-interface.ts';
import { OFFLINE, type Offline, type Reply } from './response.ts';
import type { WorkerRequest, WorkerMessage, WorkerUnsaved } from './solo-worker-messages.ts';

let worker: Promise<Worker> | null = null;

async function startWorker(): Promise<Worker> {
  const started = await loadWorker(script);
  started.addEventListener('error', () => {
    // The next socket starts a new worker. The games are kept in the browser's storage.
    worker = null;
    started.terminate();
    // After an upgrade, the worker's script is gone.
    void reloadIfUpgraded();
  });
  started.addEventListener('message', ({ data }: MessageEvent<WorkerUnsaved>) => reportUnsaved(data));
  return started;
}

function reportUnsaved({ stream }: WorkerUnsaved): void {
  const prefix = sessionStream('');
  const download = async (): Promise<void> => {
    const reply = await askOnce<Reply<'record'>>('recordOf', stream.slice(prefix.length));
    if (reply.ok) saveFile(reply.name, reply.text, FILE_TYPES.record);
  };
  failedSaves.report(`alone/${stream}`, false, stream.startsWith(prefix) ? { kind: 'game', download } : undefined);
}

/** Starts the worker, and resolves once its script is here. A request made before that could time out. */
export function startSoloWorker(): Promise<Worker> {
  return (worker ??= startWorker());
}

type Listener = (...args: readonly unknown[]) => void;

export function forkSoloGame(fork: ForkOptions): Promise<({ readonly ok: true } & OpenedFork) | Refused | Offline> {
  return askOnce('fork', fork);
}

function askOnce<Answer>(name: string, payload: unknown): Promise<Answer | Offline> {
  return new Promise((resolve) => {
    const line = soloSocket();
    line.on('disconnect', () => resolve(OFFLINE));
    line.ask(name, payload, (reply) => {
      resolve(reply as Answer);
      line.disconnect();
    });
  });
}

interface AloneSocket extends ClientSocket {
  /** Sends a request that is not part of the socket protocol. */
  readonly ask: (name: string, payload: unknown, answer: (reply: unknown) => void) => void;
}

export function soloSocket(): AloneSocket {
  const listeners = new Map<string, Listener[]>();
  const waiting = new Map<number, (answer: unknown) => void>();
  let port: MessagePort | null = null;
  /** True only once the connect event fires. Earlier requests are sent at that point. */
  let connected = false;
  let lastId = 0;

  const tell = (event: keyof SocketEvents, ...args: readonly unknown[]): void => {
    for (const listener of listeners.get(event) ?? []) listener(...args);
  };

  function connect(): void {
    if (port !== null) return;
    const { port1, port2 } = new MessageChannel();
    port = port1;
    port1.onmessage = ({ data }: MessageEvent<WorkerMessage>) => {
      if ('frame' in data) tell(data.frame, ...data.args);
      else {
        waiting.get(data.id)?.(data.answer);
        waiting.delete(data.id);
      }
    };
    void startSoloWorker().then((mine) => {
      if (port !== port1) return;
      mine.addEventListener('error', () => {
        if (port === port1) disconnect();
      });
      mine.postMessage({ port: port2 }, [port2]);
      connected = true;
      tell('connect');
    });
  }

  function disconnect(): void {
    if (port === null) return;
    port.postMessage(null);
    port.close();
    port = null;
    connected = false;
    waiting.clear();
    tell('disconnect', 'closed');
  }

  function ask(name: string, payload: unknown, answer: (answer: unknown) => void): void {
    lastId += 1;
    waiting.set(lastId, answer);
    port?.postMessage({ id: lastId, name, payload } satisfies WorkerRequest);
  }

  connect();
  return {
    get connected() {
      return connected;
    },
    active: false,
    on: (event, listener) => {
      listeners.set(event, [...(listeners.get(event) ?? []), listener as Listener]);
    },
    ask,
    emit: (name, payload, answer) => ask(name, payload, answer as (answer: unknown) => void),
    connect,
    disconnect,
  };
}
