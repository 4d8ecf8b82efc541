/** The codes with which students add a device. They are in the log, so that any server can take one, and only one device can use it. */
import { withEntry, withoutEntry } from '../base/collections.ts';
import { logAsEvent } from '../base/part.ts';
import { done, refuse } from '../base/decision.ts';
import type { PeoplePart, PinsDeclaration, PinOffer } from './types.ts';

export const PAIRING_MS = 5 * 60_000;

export const pinsPart: PeoplePart<PinsDeclaration> = {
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
