import { getContext, setContext } from 'svelte';

/** `add`: show a code for another device. `enter`: type one. `apart`: the same, for a device whose work is kept apart. */
export type DeviceTask =
  | { readonly kind: 'add' | 'enter' | 'apart' }
  | { readonly kind: 'scanned'; readonly pin: string };

type Opener = (task: DeviceTask) => void;

const DEVICE_DIALOG = Symbol('device dialog');

export function provideDeviceDialog(open: Opener): void {
  setContext(DEVICE_DIALOG, open);
}

/** Opens the dialog for a task, from anywhere on a student's page. Call it during component initialisation. */
export function deviceDialogOpener(): Opener {
  return getContext<Opener>(DEVICE_DIALOG);
}
