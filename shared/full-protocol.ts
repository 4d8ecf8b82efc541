/**
 * Everything that a protocol supplies to a host: what the engine needs, and a part for each layer above it. The layer that
 * uses a part defines its interface. docs/contributors/adding-a-protocol.md is the guide.
 */
import * as v from 'valibot';
import { checkFields, type FieldPath } from './engine/game/schemas.ts';
import type { TeachingPart } from './class/evidence/teaching.ts';
import { CALM_VALLEY } from './engine/game/network.ts';
import type { Outline } from './engine/game/outline.ts';
import type { Protocol } from './engine/game/protocol.ts';
import { networkSchemas } from './engine/game/schemas.ts';
import type { LessonFiles, Lessons } from './learning/lessons/part.ts';
import { lessonId } from './learning/lessons/schema.ts';
import type { Model } from './learning/puzzles/part.ts';
import type { Workshop } from './learning/puzzles/workshop.ts';
import type { QuestionGenerator } from './learning/questions/part.ts';
import type { DealtNight, ForkSupport, Hosting, HostingDefinition, NightSetup } from './engine/room/hosting.ts';
import { wrongBattleField } from './engine/room/battle.ts';
import { settingSchemas, withFirstNight } from './engine/room/settings-schema.ts';
import type { RoomSettings } from './engine/room/settings.ts';

/** What a protocol can supply without being playable in a room. */
export interface BaseProtocol {
  readonly outline: Outline;
  /** Validates the settings of a room or a meeting of this protocol. */
  readonly settingsSchema: v.GenericSchema<unknown, RoomSettings>;
  readonly questions?: QuestionGenerator;
  readonly puzzles?: Model;
  readonly workshop?: Workshop;
}

export interface FullProtocol extends Protocol, BaseProtocol {
  readonly hosting: Hosting;
  readonly forking?: ForkSupport;
  readonly lessons?: Lessons;
  readonly lessonFiles?: LessonFiles;
  /** Without it, a class can't play this protocol. */
  readonly teaching?: TeachingPart;
}

export type Protocols = readonly FullProtocol[];

export type BaseProtocols = readonly BaseProtocol[];

export const isPlayable = <P extends BaseProtocol>(protocol: P): protocol is P & FullProtocol => 'hosting' in protocol;

/** A part with its types erased. It is type-checked where the protocol defines it, so here it only needs the right members. */
export type Erasable<Part> = { readonly [Member in keyof Part]: unknown };

type OptionalParts = Required<Omit<FullProtocol, keyof Protocol | 'hosting'>>;

type Parts = { readonly [Name in keyof OptionalParts]?: Erasable<OptionalParts[Name]> } & {
  readonly hosting: Erasable<HostingDefinition>;
};

export function defineFullProtocol(protocol: Protocol, typed: Parts): FullProtocol {
  const parts = typed as Partial<OptionalParts> & { readonly hosting: HostingDefinition };
  return {
    ...protocol,
    ...parts,
    hosting: { dealNight: dealCalmNight, ...parts.hosting },
    settingsSchema: parts.settingsSchema ?? defaultSettingsSchema(protocol, parts.lessons),
  };
}

/** For a protocol that is taught but not played. A meeting names its protocol in its room settings, so it still has those. */
export function defineBaseProtocol(
  outline: Outline,
  parts: Pick<Parts, 'questions' | 'puzzles' | 'workshop'>,
): BaseProtocol {
  const settingsSchema = v.strictObject({
    protocol: v.literal(outline.id),
    ...settingSchemas(outline, networkSchemas([]).valley),
  });
  return { outline, settingsSchema, ...(parts as Partial<BaseProtocol>) };
}

function dealCalmNight({ red }: NightSetup): DealtNight {
  return { valley: CALM_VALLEY, pace: [3000, 7000], night: 240_000, ...(red && { catches: 6 }) };
}

/** Allows a free game, a battle, one of the protocol's built-in lessons, or its campaign. */
function defaultSettingsSchema(
  { outline, record }: Protocol,
  lessons: Lessons | undefined,
): FullProtocol['settingsSchema'] {
  const plot = { lesson: v.strictObject({ id: lessonId }), scene: v.unknown() };
  const shape = v.strictObject({
    protocol: v.literal(outline.id),
    ...settingSchemas(outline, networkSchemas(record.letterKinds).valley, plot),
  });

  /** These protocols play only their built-in lessons, unchanged. */
  function wrongLessonField({ lesson, scene, armies }: RoomSettings): FieldPath | null {
    if (lesson === undefined) return scene === undefined ? null : ['scene'];
    const builtIn = lessons?.builtIn.find(({ id }) => id === lesson.id);
    if (builtIn === undefined) return ['lesson', 'id'];
    if (builtIn.armies !== armies) return ['armies'];
    return JSON.stringify(builtIn.scene) === JSON.stringify(scene) ? null : ['scene'];
  }

  return v.pipe(
    shape,
    checkFields((settings) => wrongLessonField(settings)),
    checkFields((settings) => wrongBattleField(outline, settings)),
    // Nights are played only within a campaign, which generates its own plot.
    v.forward(
      v.check(({ campaign, mission }) => campaign !== undefined || mission === undefined),
      ['mission'],
    ),
    v.forward(
      v.check(
        ({ campaign, lesson }) => campaign === undefined || (lesson === undefined && outline.nights !== undefined),
      ),
      ['campaign'],
    ),
    v.forward(
      v.check(({ campaign }) => campaign !== undefined || outline.campaignOf === undefined),
      ['campaign'],
    ),
    v.transform((settings) => withFirstNight(settings)),
  );
}
