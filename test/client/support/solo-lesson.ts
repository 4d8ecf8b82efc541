/** A lesson played alone: the real pages, connected to the real host, which runs on a fake clock. */
import { cleanup, render, OFFERED_PROTOCOLS } from './render.ts';
import { tick } from 'svelte';
import { onTestFinished, vi } from 'vitest';
import { SoloCaller, type SoloDeps } from '#client/platform/net/solo/solo-request-handlers.ts';
import type { WorkerMessage } from '#client/platform/net/solo-worker-messages.ts';
import { Connection } from '#client/platform/net/connection.svelte.ts';
import type { ClientSocket } from '#client/platform/net/socket-interface.ts';
import RoomPages from '#client/pages/RoomPages.svelte';
import { RoomModel } from '#client/game/model/room-model.svelte.ts';
import { sha256 } from '#shared/engine/game/chance.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import { judgeGame } from '#shared/host/base/judge-game.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { createHost } from '#shared/host/host.ts';
import type { Lesson } from '#shared/learning/lessons/lesson.ts';
import { lessonRoomSettings } from '#shared/learning/lessons/settings-of.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { RoomSettings } from '#shared/engine/room/settings.ts';
import { fakeClock } from '../../../tools/bench/support/fake-clock.ts';
import { testHost } from '../../support/host-table.ts';
import { builtIn } from './lessons.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';

export interface SoloLesson {
  readonly model: () => RoomModel;
  readonly view: () => PlayerView;
  /** Lets the letters under way arrive, and the bots make their moves. */
  readonly wait: () => Promise<void>;
  /** Opens the room in a new page. */
  readonly reload: () => Promise<void>;
}

/** More journeys than bots make in a row in any lesson. */
const WALKS = 40;

/** `lesson`: a built-in lesson's id, or an instructor's own lesson. */
export async function soloLesson(
  lesson: string | Lesson,
  seat: Seat,
  further: Partial<RoomSettings> = {},
): Promise<SoloLesson> {
  const isOwn = typeof lesson !== 'string';
  const played = isOwn ? lesson : builtIn(lesson);
  const clock = fakeClock();
  const host = testHost({ PROTOCOLS, createHost, memoryStore, judgeGame, sha256 }, clock, `seed of ${played.id}`);
  const deps: SoloDeps = { host, tokenHash: (token) => `hash of ${token}` };
  const settings = { ...lessonRoomSettings(protocolIn(PROTOCOLS, played), played, isOwn), ...further };
  const opened = await new Connection(socketTo(deps)).request('open', { name: 'Ann', settings });
  if (!opened.ok) throw new Error(opened.code);
  const enter = async (): Promise<RoomModel> => {
    const entered = new RoomModel(OFFERED_PROTOCOLS, new Connection(socketTo(deps)), {
      code: opened.code,
      token: opened.token,
    });
    await quiet();
    return entered;
  };
  let model = await enter();
  onTestFinished(() => model.close());
  for (const command of [{ type: 'sit', seat }, { type: 'fill' }, { type: 'start' }] as const) {
    const refused = await model.arrange(command);
    if (refused !== null) throw new Error(refused.code);
  }
  const wait = async (): Promise<void> => {
    for (let i = 0; i < WALKS; i += 1) {
      await new Promise((resolve) => setImmediate(resolve));
      clock.advance(settings.valley.walk[1]);
    }
    await quiet();
  };
  await wait();
  render(RoomPages, { model });
  await vi.dynamicImportSettled();
  await quiet();
  return {
    model: () => model,
    view: () => {
      if (model.play === null) throw new Error('no table');
      return model.play.view;
    },
    wait,
    reload: async () => {
      cleanup();
      model.close();
      model = await enter();
      render(RoomPages, { model });
      await quiet();
    },
  };
}

/** Waits until the host has stored and answered everything, and the page shows it. */
export async function quiet(): Promise<void> {
  for (let i = 0; i < 6; i += 1) {
    await new Promise((resolve) => setImmediate(resolve));
    await tick();
  }
}

/** Stands in for the channel between a page and the worker that runs its solo games. */
export function socketTo(deps: SoloDeps): ClientSocket {
  const listeners = new Map<string, (...args: readonly unknown[]) => void>();
  const answers: ((answer: never) => void)[] = [];
  const receive = (message: WorkerMessage): void => {
    if ('frame' in message) listeners.get(message.frame)?.(...message.args);
    else answers[message.id]?.(message.answer as never);
  };
  const port = {
    onmessage: null as ((event: { readonly data: unknown }) => void) | null,
    postMessage: (message: WorkerMessage) => void Promise.resolve(structuredClone(message)).then(receive),
    close: () => undefined,
  };
  new SoloCaller(port as unknown as MessagePort, deps);
  const socket = {
    connected: false,
    active: false,
    on: (event, listener) => void listeners.set(event, listener as () => void),
    emit: (name, payload, answer) => port.onmessage?.({ data: { id: answers.push(answer) - 1, name, payload } }),
    connect: () => undefined,
    disconnect: () => port.onmessage?.({ data: null }),
  } satisfies ClientSocket as { -readonly [Key in keyof ClientSocket]: ClientSocket[Key] };
  queueMicrotask(() => {
    socket.connected = true;
    listeners.get('connect')?.();
  });
  return socket;
}
