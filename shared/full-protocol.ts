/**
 * Everything that a protocol supplies to a host: what the engine needs, and a part for each layer above it. The layer that
 * uses a part defines its interface. docs/adding-a-protocol.md is the guide.
 */
import type { GenericSchema } from 'valibot';
import type { Teaching } from './class/part.ts';
import type { Protocol } from './game/protocol.ts';
import type { LessonFiles, Lessons } from './lessons/part.ts';
import type { Model } from './puzzles/part.ts';
import type { Questions } from './questions/part.ts';
import type { Forking, Hosting } from './room/hosting.ts';
import type { RoomSettings } from './room/settings.ts';

export interface FullProtocol extends Protocol {
  readonly hosting: Hosting;
  /** Validates the settings of a room that plays this protocol. */
  readonly settingsSchema: GenericSchema<unknown, RoomSettings>;
  readonly forking?: Forking;
  readonly lessons?: Lessons;
  readonly lessonFiles?: LessonFiles;
  readonly questions?: Questions;
  readonly puzzles?: Model;
  /** Without it, a class can't play this protocol. */
  readonly teaching?: Teaching;
}

/** The protocols that an entry point offers. */
export type Protocols = readonly FullProtocol[];
