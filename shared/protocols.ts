/**
 * The registry of protocols. An outline is always at hand. The rest of a protocol loads on demand, so that a page
 * downloads only the protocol that it plays.
 */
import type { GenericSchema } from 'valibot';
import type { Teaching } from './class/part.ts';
import type { FullProtocol } from './full-protocol.ts';
import { protocolIdOf, type Named } from './game/protocol-id.ts';
import type { Outline } from './game/outline.ts';
import type { Protocol } from './game/protocol.ts';
import type { Forking, Hosting } from './room/hosting.ts';
import type { RoomSettings } from './room/settings.ts';
import type { LessonFiles, Lessons } from './lessons/part.ts';
import * as paxos from './paxos/parts.ts';
import type { Model } from './puzzles/part.ts';
import type { Questions } from './questions/part.ts';
import * as twoPhaseCommit from './two-phase-commit/parts.ts';
import type { RuleId, Severity } from './game/verdict.ts';

/** What a protocol supplies, with its types erased. The layer that uses a part defines its interface. */
interface Parts {
  readonly protocol: Protocol;
  readonly lessons: Lessons;
  readonly lessonFiles?: LessonFiles;
  readonly teaching: Teaching;
  readonly questions: Questions;
  readonly puzzles: Model;
  readonly hosting: Hosting;
  /** Validates the settings of a room that plays this protocol. */
  readonly settingsSchema: GenericSchema<unknown, RoomSettings>;
  readonly forking?: Forking;
}

const REGISTRY = [paxos, twoPhaseCommit] as const;

export const OUTLINES = REGISTRY.map(({ outline }) => outline);

export const ALL_RULES = OUTLINES.flatMap(({ rules }): readonly { id: RuleId; severity: Severity }[] => rules);

export const isKnown = (named: Named): boolean => OUTLINES.some(({ id }) => id === protocolIdOf(named));

function entryOf(named: Named): (typeof REGISTRY)[number] {
  const entry = REGISTRY.find(({ outline }) => outline.id === protocolIdOf(named));
  if (entry === undefined) throw new RangeError(`unknown protocol: ${protocolIdOf(named)}`);
  return entry;
}

export const outlineOf = (named: Named): Outline => entryOf(named).outline;

const loaded = new Map<string, Partial<Parts>>(OUTLINES.map(({ id }) => [id, {}]));

/** Resolves to undefined if the part is optional and the protocol has none. */
export async function loadPart<Name extends keyof Parts>(named: Named, name: Name): Promise<Parts[Name]> {
  const { outline, parts } = entryOf(named);
  const known = loaded.get(outline.id)?.[name];
  if (known !== undefined) return known;
  const load = (parts as Partial<Record<string, () => Promise<Record<string, unknown>>>>)[name];
  const part = (await load?.())?.[name] as Parts[Name];
  Object.assign(loaded.get(outline.id) ?? {}, { [name]: part });
  return part;
}

/** A server or a command loads everything when it starts. */
export async function loadAllProtocols(): Promise<void> {
  const names = (parts: object): (keyof Parts)[] => Object.keys(parts) as (keyof Parts)[];
  await Promise.all(
    REGISTRY.flatMap(({ outline, parts }) => names(parts).map((name) => loadPart({ protocol: outline.id }, name))),
  );
}

export const isLoaded = (named: Named, name: keyof Parts): boolean => name in (loaded.get(protocolIdOf(named)) ?? {});

/** For code that can't wait. Whoever starts that code loads the part first. */
export function partOf<Name extends keyof Parts>(named: Named, name: Name): Parts[Name] {
  const part = loaded.get(protocolIdOf(named))?.[name];
  if (part === undefined && name in entryOf(named).parts)
    throw new Error(`${protocolIdOf(named)} has not loaded its ${name}`);
  return part as Parts[Name];
}

export const hasProtocol = (named: Named): boolean => loaded.get(protocolIdOf(named))?.protocol !== undefined;
export const loadProtocol = (named: Named): Promise<Protocol> => loadPart(named, 'protocol');
export const protocolOf = (named: Named): Protocol => partOf(named, 'protocol');

/** The protocols as a list, for callers that aren't handed one yet. A part must have been loaded before it is used. */
export const LOCATED = REGISTRY.map(({ outline, parts }) => {
  const named = { protocol: outline.id };
  const get = (_: object, key: string): unknown => {
    if (key === 'outline') return outline;
    return key in parts ? partOf(named, key as keyof Parts) : Reflect.get(protocolOf(named), key);
  };
  return new Proxy({}, { get }) as FullProtocol;
});
