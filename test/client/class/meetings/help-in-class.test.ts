/** Who the dashboard lists in simulated classes, held against what each student's own seat asks of them. */
import { expect, test } from 'vitest';
import { updateSummary, newSummaryFold, roomSummaryOf } from '#client/class/meetings/rooms/room-summary.ts';
import { newWatchedGame, watchEvent } from '#shared/engine/diagram/watched-game.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { isAcceptor, seatsOf } from '#shared/engine/game/seats.ts';
import { perspectiveOf } from '#shared/engine/replay/perspective.ts';
import { generalBot, unansweredRequests } from '#shared/protocols/paxos/play/bots/general-bot.ts';
import { adviceForOfficer } from '#shared/protocols/paxos/play/help.ts';
import { isRefused, waitForOrder } from '#shared/protocols/paxos/play/patience.ts';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { BattleClass } from '../../../support/battle-class.ts';
import { seedsFrom } from '../../../support/seeds.ts';
import { hostedRoom } from '../../support/board.ts';
import { paxos } from '../../support/class-protocols.ts';

/** The battles of a class in which students now and then doze for 85 seconds. */
async function battlesOf(seed) {
  const dice = new Dice(`help ${seed}`);
  const live = await BattleClass.open(`help ${seed}`, seed % 4 === 0 ? {} : { sets: true });
  await live.arrive(3 + dice.below(4));
  await live.next();
  const pages = live.people.map(({ page }) => ({ page, wakes: 0 }));
  for (let second = 0; second < 1500; second += 1) {
    for (const [i, one] of pages.entries()) {
      if (second >= one.wakes && dice.below(200) === 0) one.wakes = second + 85;
      live.people[i].page = second < one.wakes ? null : one.page;
    }
    await live.pass(1);
  }
  const texts = await Promise.all(
    live.desk.view.played.map(({ session }) => live.server.host.verdicts.record(session)),
  );
  return texts.map((text) => readRecord(text).record);
}

/** Each second of a battle: the dashboard's summary, the people's own views, and the letters that may yet be answered. */
function* secondsOf({ header, events }) {
  const watched = newWatchedGame(paxos, paxos.playerHeader(header, null));
  const trace = newSummaryFold();
  const logs = seatsOf(3).map((seat) => perspectiveOf({ protocol: paxos, header, events }, seat));
  const views = logs.map((log) => paxos.newView(log.header, log.seat));
  for (let now = 0; now < events.at(-1).at; now += 1000) {
    while (events[watched.seen.length].at <= now) watchEvent(watched, events[watched.seen.length]);
    for (const [i, log] of logs.entries())
      while (log.seqs[views[i].count] <= watched.seen.length) paxos.viewEvent(views[i], log.events[views[i].count]);
    updateSummary(paxos, trace, watched);
    const people = views.filter(({ seat }) => !trace.bots.has(seat));
    const room = hostedRoom('R', { people: Object.fromEntries(people.map(({ seat }) => [seat, {}])) });
    const walking = [...watched.walkers.values()].flatMap(({ letter, messenger }) =>
      messenger.due === null ? [] : letter,
    );
    yield {
      now,
      people,
      summary: roomSummaryOf(room, watched, trace, now),
      alive: [...walking, ...views.flatMap(unansweredRequests)],
    };
  }
}

/** Null while waiting is correct, even if the desk offers another round too. */
function moveOf(view, now, alive) {
  const move = view.down ? null : isAcceptor(view.seat) ? generalBot(view) : adviceForOfficer(view, now, true);
  const mayHear = view.mishap === null && !isRefused(view) && alive.some(({ n }) => n === view.proposer.highest);
  return move?.type === 'prepare' && mayHear ? null : move;
}

test('a player whose move has been due for 40 seconds is listed as idle, and one who is rightly waiting never is', async () => {
  const listed = new Set();
  for (const seed of seedsFrom(1, 30))
    for (const record of await battlesOf(seed)) {
      let due = new Map();
      for (const { now, people, summary, alive } of secondsOf(record)) {
        const before = due;
        due = new Map();
        for (const view of people) {
          const move = moveOf(view, now, alive);
          const task = summary.idle.find(({ seat }) => seat === view.seat);
          const key = `${view.seat} ${move?.type} ${view.sent.length}`;
          const where = `seed ${seed}, ${record.header.id} at ${now}, ${key}`;
          if (move === null) expect(task, where).toBeUndefined();
          else
            due.set(
              key,
              before.get(key) ?? now + (isAcceptor(view.seat) && move.type === 'order' ? waitForOrder(view.header) : 0),
            );
          if (now - (due.get(key) ?? now) < 40_000) continue;
          expect(task, where).toBeDefined();
          listed.add(isRefused(view) && task.todo === 'again' ? 'refused' : task.todo);
        }
      }
    }
  expect([...listed]).toEqual(expect.arrayContaining(['letter', 'accept', 'refused']));
});
