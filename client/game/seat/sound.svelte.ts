/** Short chimes and vibrations. They are synthesised, so nothing is fetched, and they stay silent where audio is blocked. */
import type { RoomView } from '#shared/wire/room-view.ts';
import { recall, remember } from '../../platform/browser/storage.ts';
import { isOnlyPlayer } from '../model/room-view.ts';

/** Notes in hertz, the seconds between them and for which each rings, and a vibration in milliseconds. */
const CHIMES = {
  stamp: { notes: [196], apart: 0, rings: 0.15, buzz: [10] },
  letter: { notes: [784], apart: 0, rings: 0.3, buzz: [25] },
  turn: { notes: [659, 988], apart: 0.11, rings: 0.45, buzz: [50, 60, 50] },
  dawn: { notes: [392, 494, 587, 784], apart: 0.18, rings: 1.4, buzz: [200] },
} as const;

const VOLUME = 0.14;

let audio: AudioContext | undefined;

class Sound {
  on = $state(false);
  readonly #key: string;

  constructor(key: string, byDefault: boolean) {
    this.#key = key;
    this.on = (recall(key) ?? String(byDefault)) === 'true';
  }

  switch(): void {
    this.on = !this.on;
    remember(this.#key, String(this.on));
    this.unlock();
    this.ring('turn');
  }

  /** Browsers start audio only after a tap or a key press, and Safari only while it handles one. */
  unlock(): void {
    if (!this.on || !hasBeenTapped()) return;
    try {
      audio ??= new AudioContext();
      if (audio.state !== 'running') audio.resume().catch(() => undefined);
    } catch {
      // There is no audio on this device.
    }
  }

  ring(chime: keyof typeof CHIMES): void {
    if (!this.on || !hasBeenTapped()) return;
    const { notes, apart, rings, buzz } = CHIMES[chime];
    (navigator as Partial<Navigator>).vibrate?.([...buzz]);
    // A suspended context would queue the notes, and play them all at the next tap.
    if (audio?.state !== 'running') return;
    for (const [i, hertz] of notes.entries()) strike(audio, hertz, audio.currentTime + i * apart, rings);
  }
}

/** Vibrating before the first tap logs a warning. A browser without `userActivation` is assumed to have been tapped. */
// eslint-disable-next-line no-restricted-properties -- It is read only where it exists.
const hasBeenTapped = (): boolean => (navigator as Partial<Navigator>).userActivation?.hasBeenActive !== false;

function strike(context: AudioContext, hertz: number, at: number, rings: number): void {
  const tone = context.createOscillator();
  const volume = context.createGain();
  tone.frequency.value = hertz;
  volume.gain.setValueAtTime(0, at);
  volume.gain.linearRampToValueAtTime(VOLUME, at + 0.01);
  volume.gain.exponentialRampToValueAtTime(0.0001, at + rings);
  tone.connect(volume).connect(context.destination);
  tone.start(at);
  tone.stop(at + rings);
}

const AMONG_FRIENDS = new Sound('sound', true);
const IN_CLASS = new Sound('sound/class', false);

/** The setting that applies in this room. Null in a lesson played alone, where nobody waits for long. */
export function soundSettingIn(view: RoomView | null | undefined): Sound | null {
  if (!view || (view.lesson !== null && isOnlyPlayer(view))) return null;
  return view.class === null ? AMONG_FRIENDS : IN_CLASS;
}
