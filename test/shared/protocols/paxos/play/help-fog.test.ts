/** Help tells a player nothing that they couldn't know (SPEC.md, "Fog of war"). */
import { expect, test } from 'vitest';
import { armyOf, isAcceptor, seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import { adviceForOfficer, advisedAnswer, hintsOn } from '#shared/protocols/paxos/play/help.ts';
import { playerTable } from '#shared/protocols/paxos/table/seen.ts';
import { acts } from '../../../../support/acts.ts';
import { randomGame, type RandomGame } from '../../../../support/random-game.ts';
import { WatchedGame } from '../../../../support/watched-game.ts';

const GAMES = Array.from({ length: 30 }, (_, i) => randomGame(9000 + i));

/** The game with only the seat's own acts, its army's orders, and whatever it took to write the letters that reached it. */
function withoutTheUnknown(game: RandomGame, seat: Seat): RandomGame {
  const isOwn = (other: Seat) => (game.header.tent === 'shared' ? armyOf(other) === armyOf(seat) : other === seat);
  const letters = game.events.flatMap((event) => (event.type === 'sent' ? event.letter : (event.reply ?? [])));
  const needed = new Set<string>();
  const kept = game.events.toReversed().filter((event) => {
    switch (event.type) {
      case 'delivered':
        if (letters.some(({ id, to }) => id === event.letter && isOwn(to))) needed.add(event.letter);
        return needed.has(event.letter);
      case 'sent':
        return isOwn(event.letter.from) || needed.has(event.letter.id);
      case 'answered':
        if (needed.has(event.reply?.id)) needed.add(event.re);
        return isOwn(event.by) || needed.has(event.reply?.id);
      case 'ordered':
        return event.army === armyOf(seat);
      default:
        return 'by' in event && isOwn(event.by);
    }
  });
  return { ...game, events: kept.toReversed() };
}

const HELP = {
  'hints on a move': ({ view, command }) => hintsOn(view, command),
  'advice for a general': ({ view }) =>
    isAcceptor(view.seat) ? [...view.received.keys()].map((id) => advisedAnswer(view, id)) : [],
  'advice for an officer': ({ view, event }) =>
    isAcceptor(view.seat) ? [] : [false, true].flatMap((company) => adviceForOfficer(view, event.at, company) ?? []),
};

test.each(Object.entries(HELP))('fog: what a player cannot know does not change the %s', (_, help) => {
  // Everyone asks for help, so that anything which is remembered from another seat shows too.
  const givenTo = (seat: Seat, game: RandomGame) =>
    Array.from(acts([game]), (act) => ({ to: act.view.seat, said: help(act) })).filter(({ to }) => to === seat);
  let compared = 0;
  for (const game of GAMES) {
    for (const seat of seatsOf(game.header.armies)) {
      const twin = withoutTheUnknown(game, seat);
      const given = givenTo(seat, twin);
      expect(givenTo(seat, game), `${game.header.id} ${seat}`).toEqual(given);
      if (twin.events.length < game.events.length) compared += given.flatMap(({ said }) => said).length;
    }
  }
  expect(compared).toBeGreaterThan(100);
});

test('fog: what a player cannot know does not change their table of rounds', () => {
  function tableOf(seat: Seat, game: RandomGame) {
    const watched = new WatchedGame(game);
    for (const event of game.events) watched.take(event);
    return playerTable(watched.viewOf(seat), 'verdicts');
  }
  let rows = 0;
  for (const game of GAMES) {
    for (const seat of seatsOf(game.header.armies)) {
      const table = tableOf(seat, withoutTheUnknown(game, seat));
      expect(tableOf(seat, game), `${game.header.id} ${seat}`).toEqual(table);
      rows += table.length;
    }
  }
  expect(rows).toBeGreaterThan(100);
});
