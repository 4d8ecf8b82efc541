import { expect, test } from 'vitest';
import { followsScript, isBattle, isContested, modeOf } from '#shared/engine/game/mode.ts';
import { friendsSettings, storySettings } from '#shared/engine/room/battle.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import { outline } from '#shared/protocols/paxos/outline.ts';

const plain = defaultSettings(outline);
const friends = friendsSettings(outline);
const redLimits = { moves: 6, ends: 105_000 };

test.each([
  ['free', plain],
  ['lesson', { ...plain, lesson: { id: 'duel' } }],
  ['night', { ...plain, mission: 2 }],
  ['campaign', campaignSettings(outline)],
  ['story', storySettings(outline, 'crossing')],
  ['battle', friends],
  ['versus', { ...friends, redLimits }],
  ['match', { ...friends, redLimits, match: true }],
])('the stored flags give the mode %s', (mode, flags) => {
  expect(modeOf(flags)).toBe(mode);
});

test("a room's view, whose unset flags are null or false, has the mode of its settings", () => {
  const view = { armies: 3, lesson: null, mission: null, campaign: null, story: null, battle: false };
  expect([modeOf(view), modeOf({ ...view, battle: true })]).toEqual(['free', 'battle']);
});

test('a scene of the story is a battle, but not a contested one', () => {
  const scene = storySettings(outline, 'crossing');
  expect([isBattle(scene), isContested(scene), isContested(friends)]).toEqual([true, false, true]);
});

test('a single night that has a lesson still follows its script', () => {
  const night = { ...plain, mission: 1, lesson: { id: 'duel' } };
  expect([modeOf(night), followsScript(night)]).toEqual(['night', true]);
});
