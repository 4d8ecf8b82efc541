/**
 * A member who leaves a room or a class for a replay, a retry or a solo fork is on a detour. Their model stays connected, so
 * that no bot takes their seat, and they are brought back when a game begins or their class moves on. They see the last
 * seconds of any countdown.
 */
import { mount, onDestroy, unmount, untrack } from 'svelte';
import type { ClassModel } from '../class/base/class-model.svelte.ts';
import type { RoomModel } from '../game/model/room-model.svelte.ts';
import StartNotice from '../game/room/notices/StartNotice.svelte';
import { BASE_PATH } from '../platform/browser/base.ts';
import { goToClass, goToRoom, route } from '../platform/browser/navigation.ts';
import { isSoloCode } from '../platform/net/solo-room-code.ts';
import type { Credential } from '../platform/net/credentials.ts';
import { noteDetour } from '../platform/net/detour-note.ts';

type Model = RoomModel | ClassModel;

/** A replay or a fork that was asked for just before a game began can take this long to open. */
const OPENING_MS = 5000;

let current: { readonly credential: Credential; readonly model: Model; readonly stop: () => void } | null = null;

function isDetour(path: string): boolean {
  const [, page = '', code = ''] = path.split('/');
  return page === 'room' ? isSoloCode(code) : ['replay', 'retry', 'judge', 'board'].includes(page);
}

function isPlaying(model: Model): boolean {
  if (!('rooms' in model)) return model.view?.phase === 'playing';
  const { view, rooms } = model;
  return view?.role === 'student' && view.activity.games !== 'paused' && [...rooms.values()].some(isPlaying);
}

function nextAt(model: Model): number | null {
  if (!('rooms' in model)) return model.nextAt;
  const room = model.view?.role === 'student' ? model.view.place?.room : undefined;
  return model.rooms.get(room ?? '')?.nextAt ?? null;
}

/** Changes when a class that the student attends goes to another kind of step, or another question. */
function stepOf(model: Model): string | null {
  const view = 'rooms' in model ? model.view : null;
  return view?.role === 'student' && !view.absent ? `${view.activity.kind} ${view.discussion?.number}` : null;
}

/** Returns the model, which is still connected. */
function endDetour(): Model | undefined {
  if (current === null) return undefined;
  const { model, stop } = current;
  current = null;
  stop();
  noteDetour(null);
  return model;
}

/** Takes ownership of the model. */
export function beginDetour(credential: Credential, model: Model): void {
  endDetour()?.close();
  const { code } = credential;
  const kind = 'rooms' in model ? 'class' : 'room';
  let firstStep: string | null = null;
  const stop = $effect.root(() => {
    const step = $derived(stepOf(model));
    const playing = $derived(isPlaying(model));
    $effect(() => {
      // The room's or class's own page is about to take the model back.
      if (route.pathname === `/${kind}/${code}`) return;
      firstStep ??= step;
      if (model.trouble !== null || !isDetour(route.pathname)) endDetour()?.close();
      else if (playing || (step !== null && step !== firstStep))
        untrack(() => void (kind === 'class' ? goToClass(code) : goToRoom(code)));
      else noteDetour({ kind, code });
    });
    const notice = mount(StartNotice, { target: document.body, props: { at: () => nextAt(model) } });
    return () => void unmount(notice);
  });
  current = { credential, model, stop };
}

/** The model for a room's or a class's page: the one on a detour from there, or a new one. Call it during component initialisation. */
export function modelOfPage<Own extends Model>(credential: Credential, create: () => Own): Own {
  const isBack = current?.credential.code === credential.code && current.credential.token === credential.token;
  if (!isBack && !isSoloCode(credential.code)) endDetour()?.close();
  const model = isBack ? (endDetour() as Own) : create();
  const isWaiting = $derived(model.view !== null && !isPlaying(model));
  let waitedUntil = -Infinity;
  $effect(() => (isWaiting ? () => void (waitedUntil = performance.now()) : undefined));

  function leave(): void {
    const leadsAway = isSoloCode(credential.code) || !isDetour(location.pathname.slice(BASE_PATH.length));
    // Leaving a running game is deliberate, so disconnect and let a bot take the seat.
    if (leadsAway || performance.now() - waitedUntil > OPENING_MS) model.close();
    else beginDetour(credential, model);
  }
  // No effect can be created while a component is being destroyed.
  onDestroy(() => queueMicrotask(leave));
  return model;
}
