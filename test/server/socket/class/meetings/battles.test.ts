/** A class plays battles: who sits where, how the rooms go on by themselves, and what that does to the marks. */
import { describe, expect, test, vi } from 'vitest';
import { Dice } from '#shared/engine/game/dice.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import { outline as twoPhaseCommit } from '#shared/protocols/two-phase-commit/outline.ts';
import { BattleClass } from '../../../../support/battle-class.ts';
import { seedsFrom } from '../../../../support/seeds.ts';
import { newToken } from '#server/system/random-ids.ts';

async function started(students, step, seed = 'battles') {
  const live = await BattleClass.open(seed, step);
  await live.arrive(students);
  await live.next();
  return live;
}

const sizesOf = (live) => live.rooms.map(({ state }) => state.members.size - 1);
const roleOf = (live, person) => live.placeOf(person).seat[0];

describe('seating', () => {
  test.each([
    [1, [1]],
    [6, [6]],
    [7, [4, 3]],
    [14, [5, 5, 4]],
  ])('%i students play at once, in rooms of %j', async (students, sizes) => {
    const live = await started(students);
    expect(sizesOf(live)).toEqual(sizes);
    for (const { state, game } of live.rooms) {
      expect(state).toMatchObject({ phase: 'playing', series: 1 });
      expect(game.header).toMatchObject({ battle: true, cunning: true, ambush: { opening: 'later-report' } });
    }
  });

  test('three students get both roles and an army each, and swap roles for the second battle', async () => {
    const live = await started(3);
    expect(live.people.map((one) => live.placeOf(one).seat)).toEqual(['P1', 'A2', 'P3']);
    expect(await live.play(1)).toBe(true);
    expect(await live.pass(50, () => live.rooms[0].state.series === 2)).toBe(true);
    expect(live.people.map((one) => roleOf(live, one))).toEqual(['A', 'P', 'A']);
    await live.pass(1);
    expect(live.desk.view.played.map(({ battle }) => battle)).toEqual([1, 2]);
  });

  test.each([
    [1, 0],
    [2, 5],
  ])(
    'a room of %i keeps its score across sets of battles, but a lone student’s room shows none',
    async (students, blue) => {
      const live = await started(students, { sets: true });
      const [{ code }] = live.rooms;
      await live.pass(2000, () => live.rooms[0].state.series === 6);
      const { room } = await live.server.connect().ask('enter', { code, token: live.token, session: null, have: 0 });
      expect(room.series).toMatchObject({ number: 6, score: { blue, red: 0 } });
    },
  );

  test('with sets of battles, a room goes straight on to its next set, and a later step begins a new one', async () => {
    const live = await started(2, { sets: true });
    const played = new Map();
    await live.pass(1500, () => {
      const [{ state, game }] = live.rooms;
      if (state.phase === 'playing')
        played.set(state.series, `${game.header.ambush.trick} ${roleOf(live, live.people[0])}`);
      return state.series === 6;
    });
    expect([...played.values()]).toEqual(['delay P', 'copy A', 'capture P', 'raid A', 'delay A', 'copy P']);
    const again = { kind: 'battles', minutes: null, id: 'again', sets: true };
    await live.teach({ type: 'set-steps', steps: live.desk.view.agenda.steps.with(2, again) });
    await live.next();
    await live.pass(60, () => live.rooms[0].state.series === 7);
    expect([live.rooms[0].game.header.ambush.trick, live.rooms[0].state.sets.battles]).toEqual(['delay', []]);
  });

  test('coaching is turned off for students who have played both roles', async () => {
    const live = await started(2);
    await live.play(2);
    await live.pass(50, () => live.rooms[0].state.series === 3);
    expect(live.rooms[0].game.header.uncoached).toHaveLength(2);
  });

  test('a latecomer takes a bot’s seat at once, or gets a new room if there is none', async () => {
    const live = await started(5);
    await live.pass(10);
    await live.arrive(1);
    expect(sizesOf(live)).toEqual([6]);
    await live.arrive(2);
    expect(sizesOf(live)).toEqual([6, 2]);
    expect(live.rooms[1].playing).toBe(true);
  });

  test('opening many rooms checks each student’s presence at most three times on average', async () => {
    const live = await BattleClass.open('many');
    await live.arrive(60, 'idle');
    const asked = vi.spyOn(live.classroom.presence, 'wasJustHere');
    await live.next();
    expect(live.rooms).toHaveLength(10);
    expect(asked.mock.calls.length).toBeLessThanOrEqual(3 * 60);
  });

  test.each([{}, { story: true }])(
    'a student whom the instructor unseated plays again once reseated, with the step options %j',
    async (step) => {
      const live = await started(4, step);
      for (const { student } of live.people.slice(2)) await live.teach({ type: 'move', student, place: null });
      await live.pass(5);
      const roles = () => live.people.map((one) => live.placeOf(one)?.role);
      expect(roles()).toEqual(['player', 'player', undefined, undefined]);
      await live.teach({ type: 'seat', all: false });
      expect(roles()).toEqual(Array(4).fill('player'));
    },
  );

  test('two leftover students who watch get seats in the battles, even after the instructor swaps them', async () => {
    const live = await BattleClass.open('swapped', { kind: 'play' });
    const { settings, agenda } = live.desk.view;
    await live.teach({ type: 'settle', settings: { ...settings, leftovers: 'watch' } });
    await live.teach({
      type: 'set-steps',
      steps: agenda.steps.with(2, { kind: 'battles', minutes: null, id: 'next' }),
    });
    await live.arrive(8);
    await live.next();
    expect(live.placeOf(live.people[7]).role).toBe('watcher');
    await live.teach({ type: 'swap', students: ['s7', 's8'] });
    await live.next();
    expect(live.people.map((one) => live.placeOf(one).role)).toEqual(Array(8).fill('player'));
  });

  test('the scripted scenes come before the battles, with a part for everybody', async () => {
    const live = await started(6, { story: true });
    expect(sizesOf(live)).toEqual([3, 3]);
    const stories = new Map();
    const isOver = await live.pass(1500, () => {
      const [{ state, game }] = live.rooms;
      stories.set(state.series, game.header.story);
      if (game.header.story !== undefined) expect(state.chairs.get('P3').member).toBeNull();
      return state.series === 4;
    });
    expect(isOver).toBe(true);
    expect([...stories.values()]).toEqual(['one-after-another', 'crossing', 'stubborn-officer', undefined]);
  });

  test('a protocol without battles refuses the step', async () => {
    const live = await BattleClass.open('other');
    const settings = { room: defaultSettings(twoPhaseCommit), leftovers: 'bots' };
    await expect(live.teach({ type: 'settle', settings })).rejects.toThrow('no-battles');
  });

  test.each(seedsFrom(1, 20))(
    'with any arrivals and departures, nobody watches or sees two seats, and no room stalls: seed %s',
    async (seed) => {
      const dice = new Dice(`${seed}`);
      const live = await started(1 + dice.below(9), seed % 2 ? { sets: true } : {}, `${seed}`);
      const since = new Map();
      const seen = new Map();
      const check = () => {
        const now = live.server.clock.now();
        for (const { state, playing } of live.rooms) {
          for (const [seat, { member }] of playing ? state.chairs : []) {
            const who = `${state.session} ${state.members.get(member)}`;
            if (member !== null) expect(seen.get(who) ?? seat).toBe(seat);
            seen.set(who, seat);
          }
          const isWatched = live.people.some((one) => one.page && live.placeOf(one)?.room === state.code);
          const key = `${state.session} ${playing}`;
          if (!isWatched || since.get(state.code)?.key !== key) since.set(state.code, { key, now });
          expect(now - since.get(state.code).now, key).toBeLessThan(playing ? 720_000 : 50_000);
        }
        return false;
      };
      for (let turn = 0; turn < 14; turn += 1) {
        const person = dice.pick(live.people);
        const change = dice.pick(['come', 'idle', 'line', 'line', 'line', 'restart']);
        if (change === 'come' || change === 'idle')
          await live.arrive(1 + dice.below(3), change === 'idle' ? 'idle' : 'correct');
        else if (change === 'line') live[person.page ? 'disconnect' : 'connect'](person);
        else {
          // A countdown begins again after a restart.
          since.clear();
          await live.restart();
          // Rooms load over many turns of the event loop, and a simulated second has only a few.
          expect(await live.pass(10, () => !live.rooms.includes(null))).toBe(true);
        }
        await live.pass(3);
        for (const one of live.people.filter(({ page }) => page)) {
          const { room, seat, role } = live.placeOf(one) ?? {};
          expect(role, one.student).toBe('player');
          expect(live.server.host.rooms.running(room).state.chairs.get(seat).member).not.toBeNull();
        }
        await live.pass(10 + dice.below(90), check);
      }
      expect(live.desk.view.played.length).toBeGreaterThan(2);
    },
  );
});

describe('nobody holds a room up', () => {
  const isCovered = (live, person) => live.rooms[0].state.chairs.get(live.placeOf(person).seat).bot;

  test('a bot covers a move that is left undone for 90 seconds, and the others go on without waiting', async () => {
    const live = await BattleClass.open('idle');
    const [idle] = await live.arrive(1, 'idle');
    await live.arrive(2);
    await live.next();
    await live.pass(85);
    expect(isCovered(live, idle)).toBe(false);
    expect(await live.pass(16, () => isCovered(live, idle))).toBe(true);
    expect(await live.play(1)).toBe(true);
    expect(await live.pass(10, () => live.rooms[0].state.series === 2)).toBe(true);
  });

  test('a student who is offline is covered after 30 seconds, and gets the seat back', async () => {
    const live = await started(3);
    const [gone] = live.people;
    live.disconnect(gone);
    expect(await live.pass(45, () => isCovered(live, gone))).toBe(true);
    live.connect(gone);
    await live.pass(2);
    expect(isCovered(live, gone)).toBe(false);
  });

  test('after a restart, those who have yet to reconnect keep their seats for five minutes', async () => {
    const live = await started(4);
    await live.teach({ type: 'hold-nights', on: true });
    await live.play(1);
    await live.server.restart();
    for (const one of live.people) one.page = null;
    await live.openDesk();
    live.connect(live.people[0]);
    await live.teach({ type: 'hold-nights', on: false });
    const seated = () => live.people.filter((one) => live.placeOf(one) !== null).length;
    await live.pass(50, () => live.rooms[0].state.series === 2);
    expect([live.rooms[0].state.series, seated()]).toEqual([2, 4]);
    expect(await live.pass(280, () => seated() < 4)).toBe(false);
    expect(await live.pass(600, () => seated() === 1)).toBe(true);
  });

  test('a room whose network is down waits for its students', async () => {
    const live = await started(2);
    for (const one of live.people) live.disconnect(one);
    await live.pass(200);
    expect(live.rooms[0].state).toMatchObject({ phase: 'playing', series: 1 });
    expect(live.people.map((one) => isCovered(live, one))).toEqual([false, false]);
  });

  test('the instructor can hold back the next battle, and moving to the next agenda step ends the series', async () => {
    const live = await started(2);
    await live.teach({ type: 'hold-nights', on: true });
    await live.play(1);
    await live.pass(60);
    expect(live.rooms[0].state).toMatchObject({ phase: 'over', series: 1 });
    await live.teach({ type: 'hold-nights', on: false });
    expect(live.rooms[0].state).toMatchObject({ phase: 'playing', series: 2 });
    await live.next();
    await live.pass(60);
    expect(live.rooms[0].state).toMatchObject({ phase: 'over', series: undefined });
  });
});

describe('an idle student, when battles are played in sets', () => {
  const roomOf = (live, person) => live.server.host.rooms.running(live.placeOf(person).room);
  const isCovered = (live, person) => roomOf(live, person).state.chairs.get(live.placeOf(person).seat).bot;
  const reach = (live, series) => live.pass(600, () => live.rooms[0].state.series === series && live.rooms[0].playing);

  /** The idle student begins as an officer, or after one classmate as a general. */
  async function withIdle(step = { sets: true }, before = 0, after = 2) {
    const live = await BattleClass.open('idle', step);
    await live.arrive(before);
    const [idle] = await live.arrive(1, 'idle');
    await live.arrive(after);
    await live.next();
    expect(await reach(live, 2)).toBe(true);
    return { live, idle };
  }

  test.each([
    ['as an officer', { sets: true }, 0, 2],
    ['as a general', { sets: true }, 1, 4],
    ['alone', { sets: true }, 0, 0],
    ['in the story', { sets: true, story: true }, 0, 2],
  ])(
    'stays covered by a bot and is marked as not taking part, through a restart: %s',
    async (_, step, before, after) => {
      const { live, idle } = await withIdle(step, before, after);
      expect(isCovered(live, idle)).toBe(true);
      await live.restart();
      const hasLostBot = () => {
        const seats = live.rooms[0].viewFor({ member: live.rooms[0].state.host }).seats;
        return !seats.some(({ name, bot }) => name === idle.name && bot);
      };
      await live.pass(2);
      await live.pass(1500, () => hasLostBot() || live.rooms[0].state.series === 6);
      expect([hasLostBot(), live.rooms[0].state.series]).toEqual([false, 6]);
      await live.next();
      expect(isCovered(live, idle)).toBe(false);
      expect(await live.activitiesOf(idle)).toEqual(['play false']);
    },
  );

  test('is no longer covered by a bot in the next battle if sets are turned off', async () => {
    const { live, idle } = await withIdle({});
    expect(isCovered(live, idle)).toBe(false);
  });

  test('takes the seat back with a move, is still coached, and has then taken part', async () => {
    const { live, idle } = await withIdle();
    await reach(live, 3);
    const { seat } = live.placeOf(idle);
    expect(live.rooms[0].game.header.uncoached).toHaveLength(2);
    const command = { type: 'prepare', to: ['A1'], n: 10 + Number(seat[1]) - 1 };
    expect(await idle.line.ask('act', { id: newToken(), command })).toMatchObject({ ok: true });
    expect(isCovered(live, idle)).toBe(false);
    await live.next();
    expect(await live.activitiesOf(idle)).toEqual(['play true']);
  });

  test('takes the seat back by saying that they are ready', async () => {
    const { live, idle } = await withIdle();
    await live.play(2);
    expect(isCovered(live, idle)).toBe(true);
    await idle.line.ask('arrange', { id: newToken(), command: { type: 'ready', on: true } });
    await reach(live, 3);
    expect(isCovered(live, idle)).toBe(false);
  });

  test('who was only offline gets the seat back by returning', async () => {
    const live = await started(3, { sets: true });
    const [away] = live.people;
    live.disconnect(away);
    await reach(live, 2);
    expect(isCovered(live, away)).toBe(true);
    live.connect(away);
    await live.pass(2);
    expect(isCovered(live, away)).toBe(false);
  });
});

describe('regrouping', () => {
  const companies = (live) => {
    const rooms = live.people.filter(({ page }) => page).map((one) => live.placeOf(one).room);
    return live.rooms.map(({ code }) => rooms.filter((room) => room === code).length);
  };

  test.each([
    [{ sets: true }, false, [4, 3]],
    [{ sets: true }, true, [4, 3]],
    [{}, false, [6, 1]],
  ])(
    'when a seventh student joins six (options %j, restart %s), the rooms end up with the sizes %j',
    async (step, restarts, sizes) => {
      const live = await started(6, step);
      await live.pass(10);
      await live.arrive(1);
      if (restarts) await live.restart();
      await live.pass(5);
      expect(companies(live)).toEqual([6, 1]);
      await live.pass(400, () => live.rooms[0].state.series === 2);
      expect(companies(live)).toEqual(sizes);
      const rooms = () => live.people.map((one) => live.placeOf(one).room);
      const settled = rooms();
      expect(await live.play(4)).toBe(true);
      expect(rooms()).toEqual(settled);
      await live.next();
      for (const one of live.people) expect(await live.activitiesOf(one)).toEqual(['play true']);
    },
  );

  test('the last student of a room joins another, once their battle is over', async () => {
    const live = await started(7, { sets: true });
    const [last, ...leavers] = live.people.filter((one) => live.placeOf(one).room === live.rooms[1].code);
    for (const one of leavers) live.disconnect(one);
    await live.pass(400, () => live.placeOf(last).room !== live.rooms[1].code);
    expect(companies(live)).toEqual([5, 0]);
    expect(live.rooms[1].state).toMatchObject({ phase: 'over', series: 1 });
  });

  test('a student whom the instructor moved stays in that room, and others are moved in to join them', async () => {
    const live = await started(7, { sets: true });
    await live.teach({ type: 'hold-nights', on: true });
    await live.play(1);
    const [kept, ...others] = live.people.filter((one) => live.placeOf(one).room === live.rooms[1].code);
    for (const { student } of others) await live.teach({ type: 'move', student, place: null });
    await live.teach({ type: 'move', student: kept.student, place: { ...live.placeOf(kept), seat: 'A3' } });
    await live.restart();
    await live.pass(2);
    await live.teach({ type: 'hold-nights', on: false });
    await live.play(3);
    expect(live.placeOf(kept).room).toBe(live.rooms[1].code);
    expect(sizesOf(live)).not.toContain(1);
  });
});

test('students get each battle’s record, but not during a vote', async () => {
  const live = await started(2);
  const [{ line }] = live.people;
  expect(await line.ask('record', {})).toMatchObject({ ok: false });
  await live.play(1);
  const { session } = live.rooms[0].state;
  expect(await line.ask('record', { session })).toMatchObject({ ok: true });
  await live.next();
  await live.teach({ type: 'discuss', after: 0 });
  expect(await line.ask('record', { session })).toMatchObject({ ok: false });
  await live.teach({ type: 'advance-discussion', discussion: 1, stage: 'revealed', skip: true });
  expect(await line.ask('record', { session })).toMatchObject({ ok: true });
});

test('a student’s frames have only their own seat’s letters, and none of the red army’s secrets', async () => {
  const live = await started(6);
  await live.pass(400, () => live.rooms[0].game.state.referee.chosen.length > 0);
  expect(live.rooms[0].playing).toBe(true);
  for (const person of live.people) {
    const { seat } = live.placeOf(person);
    const text = person.received.map((one) => one.text).join('\n');
    const letters = [...text.matchAll(/"from":"([AP]\d)","to":"([AP]\d)"/g)].map(([, ...ends]) => ends);
    expect(letters.length).toBeGreaterThan(0);
    expect(letters.filter((ends) => !ends.includes(seat))).toEqual([]);
    expect(text).not.toMatch(/"(ambush|seed|wishes|departed|diverted)"/);
  }
});

test.each(seedsFrom(1, 5))('an assistant sees nothing of another section’s battles: seed %s', async (seed) => {
  const live = await BattleClass.open(`${seed}`);
  const students = Array.from({ length: 20 }, (_, i) => ({
    name: `Student s${i + 1}`,
    id: `id-${i + 1}`,
    email: null,
    username: null,
    section: i < 18 ? 'Mon' : 'Tue',
  }));
  expect(await live.desk.ask('roster', { students, only: false, mode: 'replace' })).toMatchObject({ ok: true });
  await live.teach({ type: 'label-sitting', sitting: 1, section: 'Mon' });
  const assistants = {};
  for (const section of ['Mon', 'Tue']) {
    const token = newToken();
    const line = Object.assign(live.server.connect(), { received: [] });
    const command = { type: 'invite', token, name: section, role: 'assistant', sections: [section] };
    await live.desk.ask('team', { command });
    expect(await line.ask('enterClass', { code: live.code, token })).toMatchObject({ ok: true });
    assistants[section] = { token, line };
  }
  const dice = new Dice(`${seed}`);
  await live.arrive(1 + dice.below(9));
  await live.next();
  await live.arrive(6 + dice.below(4));
  await live.pass(30);
  const enter = ({ token, line }, code) => line.ask('enter', { code, token, session: null, have: 0, beside: true });
  for (const { code } of live.rooms) {
    expect(await enter(assistants.Mon, code)).toMatchObject({ ok: true });
    expect(await enter(assistants.Tue, code)).toMatchObject({ ok: false });
  }
  await live.play(1);
  const namesSeen = ({ line }) =>
    live.people.filter(({ name }) => line.received.some(({ text }) => text.includes(`"${name}"`)));
  expect(namesSeen(assistants.Mon)).toHaveLength(live.people.length);
  expect(namesSeen(assistants.Tue)).toEqual([]);
});

describe('marks', () => {
  async function played(step) {
    const live = await BattleClass.open('marks', step);
    const [idle] = await live.arrive(1, 'idle');
    const [keen] = await live.arrive(2);
    await live.next();
    await live.play(2);
    return { live, idle, keen };
  }
  const count = (live, on) => live.teach({ type: 'count-activity', activity: live.desk.view.counting.activity, on });

  test('the step is one activity, however many battles a room plays', async () => {
    const { live, idle, keen } = await played({});
    await live.next();
    expect(await live.activitiesOf(keen)).toEqual(['play true']);
    expect(await live.activitiesOf(idle)).toEqual(['play false']);
  });

  test('optional battles count for participation only while the instructor turns counting on', async () => {
    const { live, idle, keen } = await played({ optional: true });
    expect(live.desk.view.counting).toMatchObject({ counts: false, countsIn: null });
    await count(live, true);
    expect([await live.activitiesOf(keen), await live.activitiesOf(idle)]).toEqual([['play true'], ['play false']]);
    await count(live, false);
    await live.next();
    await live.teach({ type: 'next-meeting', from: 1 });
    expect(live.classroom.state.term.ended[0].marks).toEqual({});
  });

  test('an optional march gives nobody a mark', async () => {
    const live = await started(3, { kind: 'missions', optional: true });
    await live.pass(100);
    await live.teach({ type: 'next-meeting', from: 1 });
    expect(live.desk.view.played.length).toBeGreaterThan(0);
    expect(live.classroom.state.term.ended[0].marks).toEqual({});
  });

  test('a general whom no letter has reached loses nothing', async () => {
    const live = await BattleClass.open('no letters');
    const [officer, general] = await live.arrive(2, 'idle');
    await live.next();
    await live.pass(60);
    await live.next();
    expect(await live.activitiesOf(officer)).toEqual(['play false']);
    expect(live.classroom.state.turnout.flatMap(({ who }) => who)).not.toContain(general.student);
  });

  test.each(seedsFrom(1, 20))(
    'nobody who makes their moves loses a mark, whatever the others do: seed %s',
    async (seed) => {
      const dice = new Dice(`${seed} marks`);
      const live = await BattleClass.open(`${seed}`);
      const some = () => live.arrive(1, dice.pick(['idle', 'idle', 'correct', 'promising', 'choosing']));
      for (let count = 2 + dice.below(6); count > 0; count -= 1) await some();
      await live.next();
      await live.pass(46 + dice.below(200));
      await some();
      await live.pass(dice.below(60));
      await live.next();
      const missed = live.classroom.state.turnout.flatMap(({ who, done }) => (done ? [] : who));
      expect(live.people.filter(({ student, habit }) => habit !== 'idle' && missed.includes(student))).toEqual([]);
    },
  );
});
