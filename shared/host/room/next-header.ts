/** Makes the header of a room's next game from its settings, its players and the plot that the protocol generates. */
import { Dice } from '../../engine/game/dice.ts';
import type { GameHeader } from '../../engine/game/header.ts';
import { modeOf } from '../../engine/game/mode.ts';
import type { Seat } from '../../engine/game/seats.ts';
import { playHistoryOf } from '../../engine/room/battle-seating.ts';
import { slowedForRed } from '../../engine/room/battle.ts';
import { nightNumberOf, nightOf } from '../../engine/room/campaign.ts';
import { needsLossless, settingsInEffect } from '../../engine/room/programs.ts';
import { gameHeader, type RoomSettings } from '../../engine/room/settings.ts';
import type { RoomState } from '../../engine/room/state.ts';
import { versusRules } from '../../engine/room/versus.ts';
import type { FullProtocol } from '../../full-protocol.ts';
import { NEWEST_GENERATOR } from '../../learning/questions/question.ts';

interface RoomBeforeGame {
  readonly protocol: FullProtocol;
  readonly state: RoomState;
  /** The room's last game. */
  readonly game: { readonly header: GameHeader } | null;
}

export function nextHeader(room: RoomBeforeGame, session: string, seed: string): GameHeader {
  switch (modeOf(room.state.settings)) {
    case 'free':
    case 'lesson':
    case 'night':
      return plainHeader(room, session, seed);
    case 'campaign':
      return campaignHeader(room, session, seed);
    case 'story':
    case 'battle':
    case 'versus':
    case 'match':
      return battleHeader(room, session, seed);
  }
}

const peopleIn = (chairs: RoomState['chairs']): readonly Seat[] =>
  [...chairs].flatMap(([seat, { member, bot }]) => (member === null || bot ? [] : [seat]));

/** A lesson's scene asks questions, so its header names their generator. */
function plainHeader({ protocol, state }: RoomBeforeGame, session: string, seed: string): GameHeader {
  const header = gameHeader(protocol.outline, settingsInEffect(state), session, seed);
  return header.scene === undefined ? header : { ...header, generator: NEWEST_GENERATOR };
}

function battleHeader({ protocol, state, game }: RoomBeforeGame, session: string, seed: string): GameHeader {
  const settings = battleSettingsIn(state);
  const table = {
    settings,
    people: peopleIn(state.chairs),
    red: state.red !== null,
    previous: game?.header ?? null,
    isLossless: needsLossless(state),
    ...playHistoryOf(state),
  };
  const plot = protocol.hosting.dealBattle?.(table, new Dice(`${seed} plot`));
  return gameHeader(protocol.outline, { ...settings, ...plot }, session, seed);
}

/** This is where a battle becomes a `versus` game, or a turn of a match. */
function battleSettingsIn(room: RoomState): RoomSettings {
  const chosen = settingsInEffect(room);
  if (room.red === null) return chosen;
  if (chosen.versus && room.class === null) return { ...chosen, ...versusRules(room, peopleIn(room.chairs)) };
  return { ...chosen, valley: slowedForRed(chosen.valley) };
}

/** How long the armies get for their last orders in a campaign, in milliseconds of game time. */
const LAST_ORDERS_MS = 20_000;

/** The plot follows from the game's secret seed, so not even the host can know it. */
function campaignHeader(room: RoomBeforeGame, session: string, seed: string): GameHeader {
  const { outline, hosting } = room.protocol;
  const { settings, chairs, red } = room.state;
  const { id } = nightOf(outline, nightNumberOf(settings));
  const people = peopleIn(chairs);
  const previous = room.game?.header ?? null;
  const table = { id, armies: settings.armies, people, red: red !== null, settings, previous };
  const { catches, ...dealt } = hosting.dealNight(table, new Dice(`${seed} plot`));
  // Only the room's very first night is guided. Those who play again know the rules.
  const level = nightNumberOf(settings) === 1 ? 'guided' : 'exam';
  return {
    ...gameHeader(outline, { ...settings, dawn: LAST_ORDERS_MS, ...dealt, level }, session, seed),
    campaign: {
      ...(dealt.night !== undefined && { ends: dealt.night }),
      ...(catches !== undefined && { catches }),
    },
  };
}
