/**
 * A battle is a single game that needs no managing. Bots take the empty seats, it ends by itself, and everyone who was there
 * may replay it. A scene of the story is a battle that follows a script.
 */
import type { FieldPath } from '../game/schemas.ts';
import { CALM_VALLEY, type NetworkSettings } from '../game/network.ts';
import type { Outline } from '../game/outline.ts';
import { defaultSettings, type RoomSettings } from './settings.ts';

/** In a class, a bot takes over from an idle or absent player after this long, in milliseconds of game time. */
export const BOT_TAKEOVER_MS = { idle: 90_000, absent: 30_000 };

/** How long those who are still reading the last game's ending are warned before the next game, in milliseconds. */
export const NEXT_GAME_NOTICE_MS = 5000;

/** Adapts settings for a battle: fast messengers and bots, no instant delivery within a camp, and no leftover script. */
export function asBattle(settings: RoomSettings): RoomSettings {
  return {
    ...settings,
    pace: [800, 1600],
    dawn: 30_000,
    valley: { ...settings.valley, walk: [1000, 2000], ownCampAtOnce: false, script: [] },
    battle: true,
  };
}

/** A person who commands the red army needs time to see a messenger, choose a stamp and tap it. */
export function slowedForRed(valley: NetworkSettings): NetworkSettings {
  const [shortest, longest] = CALM_VALLEY.walk;
  return { ...valley, walk: [Math.max(shortest, valley.walk[0]), Math.max(longest, valley.walk[1])] };
}

export const battleSettings = (outline: Outline, sets = true): RoomSettings => ({
  ...asBattle(defaultSettings(outline)),
  ...(outline.hasCunning && { cunning: true, ...(sets && { sets }) }),
});
/** The settings that the page requests for a game with friends or a solo game. */
export const friendsSettings = (outline: Outline): RoomSettings => ({
  ...battleSettings(outline),
  ...(outline.hasCunning && { drawn: true, versus: true, predictions: true, standingOrders: true }),
});
export const storySettings = (outline: Outline, story: string): RoomSettings => ({
  ...asBattle(defaultSettings(outline)),
  story,
});

/** A battle generates its own plot, so it can't also be a night or a lesson. A story scene needs the default army count. */
export function wrongBattleField(outline: Outline, settings: RoomSettings): FieldPath | null {
  const { battle, story, armies, mission, campaign, lesson, scene } = settings;
  if (battle === undefined) return story === undefined ? null : ['story'];
  if (story !== undefined && armies !== defaultSettings(outline).armies) return ['armies'];
  return (mission ?? campaign ?? lesson ?? scene) === undefined ? null : ['battle'];
}
