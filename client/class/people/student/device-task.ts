import { getContext, setContext } from 'svelte';

/** `add`: show a code for another device. `enter`: type one. `unknown`: the same, on a device that has typed a name in use. */
export interface DeviceTask {
  readonly kind: 'add' | 'enter' | 'unknown';
  /** The student's name, if it is known. The server then checks the code against theirs alone. */
  readonly name?: string | undefined;
  /** A code that was scanned. */
  readonly pin?: string;
  /** Goes on for a student who turns out to have no code. */
  readonly onskip?: (() => void) | undefined;
}

type Opener = (task: DeviceTask) => void;

const DEVICE_DIALOG = Symbol('device dialog');

export function provideDeviceDialog(open: Opener): void {
  setContext(DEVICE_DIALOG, open);
}

/** Opens the dialog for a task, from anywhere on a student's page. Call it during component initialisation. */
export function deviceDialogOpener(): Opener {
  return getContext<Opener>(DEVICE_DIALOG);
}
