/** The codes with which students add a device. They are in the log, so that any server can take one, and only one device can use it. */
import { withEntry, withoutEntry } from '../base/collections.ts';
import { logAsEvent, type ClassPart } from '../base/part.ts';
import { done, refuse } from '../base/decision.ts';

export interface PinOffer {
  /** The hash of the code. */
  readonly pin: string;
  /** Milliseconds since 1970. */
  readonly until: number;
  /** The hash of the token of the device that has used it, and may repeat a request whose answer was lost. */
  readonly usedBy?: string;
}

/** `by`: the hash of the token of the device that shows the code. */
type PinRecord =
  | (PinOffer & { readonly type: 'pin-offered'; readonly by: string })
  | { readonly type: 'pin-used'; readonly by: string; readonly pin: string; readonly token: string }
  | { readonly type: 'pin-cancelled'; readonly by: string };

interface Pins {
  /** Each device's latest offer. */
  state: { readonly pins?: ReadonlyMap<string, PinOffer> | undefined };
  internalCommands: PinRecord;
  events: PinRecord;
}

declare module '../base/class.ts' {
  interface DeclaredParts {
    pins: Pins;
  }
}

export const PAIRING_MS = 5 * 60_000;

export const pinsPart: ClassPart<Pins> = {
  state: {},
  internalCommands: {
    'pin-offered': logAsEvent,
    'pin-used'({ pins }, command) {
      const { pin, usedBy = command.token } = pins?.get(command.by) ?? {};
      return pin === command.pin && usedBy === command.token ? done(command) : refuse('bad-pin');
    },
    'pin-cancelled': logAsEvent,
  },
  events: {
    'pin-offered'({ pins = new Map<string, PinOffer>() }, { by, pin, until }) {
      const expired = [...pins].filter(([, one]) => one.until <= until - PAIRING_MS).map(([device]) => device);
      return { pins: withEntry(expired.reduce(withoutEntry, pins), by, { pin, until }) };
    },
    'pin-used'({ pins }, { by, token }) {
      const offer = pins?.get(by);
      return offer ? { pins: withEntry(pins, by, { ...offer, usedBy: token }) } : {};
    },
    'pin-cancelled': ({ pins }, { by }) => ({ pins: pins && withoutEntry(pins, by) }),
  },
};
