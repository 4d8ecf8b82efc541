/** The page's registry of protocols. Every part loads on demand, so that a page downloads only the protocol that it shows. */
import type { Component } from 'svelte';
import type { Lesson } from '../shared/lessons/lesson.ts';
import type { Slide } from '../shared/class/model/plan.ts';
import { protocolIdOf, type Named } from '../shared/game/protocol-id.ts';
import type { PlayerLog } from '../shared/replay/perspective.ts';
import type { DiagramPart } from './diagram/diagram-part.ts';
import type { ClassWords, DashboardPart } from './class/protocol-parts.ts';
import * as paxos from './paxos/parts.ts';
import type { Kit } from './puzzles/kit.ts';
import type { Presenter } from './questions/presenter.ts';
import type { ReplayPart } from './replay/replay-part.ts';
import type { DeskProps } from './seat/desk-props.ts';
import * as twoPhaseCommit from './two-phase-commit/parts.ts';
import type { Cast, Words } from './words/protocol-words.ts';
import type { PlayerFold } from './play/player-game.ts';
import type { EndingProps, SettingsProps, StatePart, VerdictProps } from './room/protocol-parts.ts';

/** What a protocol supplies to the page, with its types erased. */
export interface Parts {
  readonly diagram: DiagramPart;
  readonly replay: ReplayPart;
  /** The rules that a player broke, in mistakes that can be retried. */
  readonly mistakes?: (log: PlayerLog) => readonly string[];
  readonly classWords: ClassWords;
  readonly dashboard: DashboardPart;
  /** The picture on a slide of the briefing, after `beat` moves of its story. */
  readonly slide: Component<{ slide: Slide; beat: number }>;
  readonly questions: Presenter;
  /** Prints a lesson, for playing it on paper. */
  readonly lessonSheet?: Component<{ lesson: Lesson }>;
  readonly puzzles: Kit;
  readonly player: PlayerFold;
  readonly desk: Component<DeskProps>;
  readonly words: Words;
  readonly state: StatePart;
  readonly verdict: Component<VerdictProps>;
  readonly ending: Component<EndingProps>;
  /** Enough of the rules for a first game. */
  readonly rules: Component<{ armies: number }>;
  readonly settings: Component<SettingsProps>;
}

interface Entry {
  readonly cast: Cast;
  readonly parts: { readonly [Name in keyof Parts]: () => Promise<{ readonly default: unknown }> };
}

const REGISTRY: Readonly<Record<string, Entry>> = {
  paxos,
  'two-phase-commit': { cast: twoPhaseCommit.cast, parts: twoPhaseCommit.parts },
};

function entryOf(named: Named): Entry {
  const entry = REGISTRY[protocolIdOf(named)];
  if (entry === undefined) throw new RangeError(`unknown protocol: ${protocolIdOf(named)}`);
  return entry;
}

export const castOf = (named: Named): Cast => entryOf(named).cast;

const loaded = new Map<string, unknown>();

/** Fits `Later`'s `part`. In markup, use `parts/Part.svelte`. The default is undefined for a missing optional part. */
export async function pagePart<Name extends keyof Parts>(named: Named, name: Name): Promise<{ default: Parts[Name] }> {
  const load = (entryOf(named).parts as Partial<Entry['parts']>)[name];
  const part = (await load?.())?.default as Parts[Name];
  loaded.set(`${protocolIdOf(named)} ${name}`, part);
  return { default: part };
}

/** Starts to load parts that will soon be shown. Whatever shows a part reports a failure. */
export function prefetchParts(named: Named, ...names: readonly (keyof Parts)[]): void {
  void Promise.allSettled(names.map((name) => pagePart(named, name)));
}

/** Undefined until `pagePart` has loaded it. */
export function loadedPart<Name extends keyof Parts>(named: Named, name: Name): Parts[Name] | undefined {
  return loaded.get(`${protocolIdOf(named)} ${name}`) as Parts[Name] | undefined;
}

export const hasPagePart = (named: Named, name: keyof Parts): boolean => name in entryOf(named).parts;

/** For code that can't wait. Whoever starts that code loads the part first. */
export function pagePartOf<Name extends keyof Parts>(named: Named, name: Name): Parts[Name] {
  const part = loadedPart(named, name);
  if (part === undefined && hasPagePart(named, name))
    throw new Error(`${protocolIdOf(named)} has not loaded its ${name}`);
  return part as Parts[Name];
}
