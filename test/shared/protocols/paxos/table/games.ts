/** The games on which the table and dawn are tested. Each is named by its header's id. */
import { acceptorsOf, seatsOf } from '#shared/engine/game/seats.ts';
import { accountOf } from '#shared/protocols/paxos/account/account.ts';
import { analyseGame } from '#shared/protocols/paxos/account/ballots.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { EMPTY_NOTEBOOK } from '#shared/protocols/paxos/notebook.ts';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { sessionIndexOf } from '#shared/protocols/paxos/replay/session-index.ts';
import { exampleText } from '../../../../support/example-text.ts';
import { prngOf } from '../../../../support/prng.ts';
import { randomGame } from '../../../../support/random-game.ts';
import { parseScene } from '../../../../support/scene/parse.ts';
import { playScene } from '../../../../support/scene/play.ts';
import { seedsFrom } from '../../../../support/seeds.ts';
import { sloppyGame } from '../../../../support/sloppy-game.ts';

export const example = (name: string) => readRecord(exampleText(name)).record;

/** The moves are in the notation of test/conformance/scenarios. */
export function scene(moves: string) {
  const text = `title t\nchecks O1\n${moves}\nverdict undecided stuck\nbattle stalemate`;
  return playScene(parseScene(text, 'table.scene')).record;
}

export function withEvents({ header, events }, place: number, ...more: readonly object[]) {
  const at = events[place - 1]?.at ?? 0;
  const all = events.toSpliced(place, 0, ...more.map((event) => ({ ...event, at })));
  return { header, events: all.map((event, i) => ({ ...event, seq: i + 1 })) };
}

export const raidOn = (seat: string) => ['crashed', 'recovered'].map((type) => ({ type, seat }));

function raided(record, seed: number) {
  const chance = prngOf(seed);
  const seats = seatsOf(record.header.armies).filter(() => chance.chance(0.5));
  return seats.reduce(
    (game, seat) => withEvents(game, chance.between(1, game.events.length - 1), ...raidOn(seat)),
    record,
  );
}

function rained(record, seed: number) {
  const chance = prngOf(seed);
  const by = chance.pickFrom(acceptorsOf(record.header.armies));
  const rain = { type: 'wrote', by, notebook: EMPTY_NOTEBOOK, world: true };
  return withEvents(record, chance.between(1, record.events.length - 1), rain);
}

/** Everybody keeps the rules. Every third game has raids. */
export const correctGames = () =>
  seedsFrom(1, 300).map((seed) => {
    const tent = seed % 4 === 0 ? 'shared' : 'separate';
    const record = randomGame(seed, { slips: 0, armies: seed % 5 === 0 ? 5 : 3, tent, length: 130 });
    return seed % 3 === 0 ? raided(record, seed) : record;
  });

/** Random games rarely break agreement, so there is also an example for each way of doing it. */
const BREAKS = 'g1 g2 g3 g4 g5 g6 g7 g8 g9 g10 g11-o6 o1 o2 o3 o4 o5'.split(' ').map((rule) => `break-${rule}`);

/** With mistakes, bots that cover for people, raids and rain. */
export const wildGames = () => [
  ...seedsFrom(1, 400).map((seed) => {
    const record = sloppyGame('paxos', seed % 6 === 1 ? seed : 2 * seed);
    return seed % 6 === 2 ? raided(record, seed) : seed % 6 === 3 ? rained(record, seed) : record;
  }),
  ...[...BREAKS, 'two-to-blame', 'number-reused'].map(example),
];

export function judged(record) {
  const verdict = judgeRecord(record);
  const index = sessionIndexOf(record);
  return {
    id: record.header.id,
    record,
    verdict,
    game: analyseGame(index, verdict),
    account: accountOf(verdict, index),
  };
}
