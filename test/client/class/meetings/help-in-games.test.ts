/** Who is listed as idle in each kind of game, when one player never moves and the others play correctly. */
import { expect, test } from 'vitest';
import { fakeClock } from '../../../../tools/bench/support/fake-clock.ts';
import { studentStatuses } from '#client/class/meetings/rooms/people.ts';
import { updateSummary, newSummaryFold, roomSummaryOf } from '#client/class/meetings/rooms/room-summary.ts';
import { newWatchedGame, watchEvent } from '#shared/engine/diagram/watched-game.ts';
import { isAcceptor } from '#shared/engine/game/seats.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import * as host from '../../../shared/host/entry.ts';
import { hostTable } from '../../../support/host-table.ts';
import { hostedRoom } from '../../support/board.ts';
import { CLASS_PROTOCOLS } from '../../support/class-protocols.ts';

const GAMES = [
  ['paxos', null],
  ['two-phase-commit', null],
  ...[1, 2].map((night) => ['two-phase-commit', night]),
  ...[1, 2, 3, 4, 5].map((night) => ['march', night]),
];

test.each(GAMES.flatMap((game) => ['P1', 'A2'].map((seat) => [...game, seat])))(
  '%s, night %s: the help list names only the idle player, %s',
  async (id, night, idle) => {
    const protocol = CLASS_PROTOCOLS.find(({ outline }) => outline.id === id);
    const { outline } = protocol;
    const settings = night === null ? defaultSettings(outline) : campaignSettings(outline, 3, night);
    const table = await hostTable(host, fakeClock(), 'help', settings, [idle]);
    for (let second = 0; second < 100; second += 1) await table.pass(1000);
    const [header, ...events] = (await table.end())
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));

    const watched = newWatchedGame(protocol, header);
    const trace = newSummaryFold(settings);
    const all = outline.seats(header.armies);
    const students = all.map((seat) => ({ student: seat, is: 'here', place: { room: 'R', seat, role: 'player' } }));
    const listed = new Set();
    for (let now = 0; events.length > 0; now += 1000) {
      while (events[0]?.at <= now) watchEvent(watched, events.shift());
      updateSummary(protocol, trace, watched);
      // The other bots stand for people who play correctly, unless they are officers who never begin.
      const isPerson = (seat) => seat === idle || isAcceptor(seat) || trace.acts.has(seat);
      const seats = all.map((seat) => ({
        seat,
        member: isPerson(seat) ? seat : null,
        here: true,
        bot: seat === idle && trace.bots.has(seat),
      }));
      const view = hostedRoom('R', { rest: { seats } });
      const room = {
        code: 'R',
        number: 1,
        now,
        away: [],
        model: { view },
        summary: roomSummaryOf(view, watched, trace, now),
      };
      for (const { seat, trouble } of studentStatuses({ students }, [room]))
        if (trouble?.kind === 'task' || trouble?.kind === 'covered') listed.add(seat);
    }
    expect([...listed]).toEqual([idle]);
  },
);
