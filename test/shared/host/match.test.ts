/** A match among friends on the real host: who commands, how a turn is timed, and what the defenders can't gain. */
import { describe, expect, it } from 'vitest';
import { majoritiesIn } from '../../../tools/bench/support/battle-figures.ts';
import { BattleTable } from '../../../tools/bench/support/battle-table.ts';
import { Commander } from '../../../tools/bench/support/commander.ts';
import { Friend } from '../../../tools/bench/support/friend.ts';
import { isAcceptor, isProposer } from '#shared/engine/game/seats.ts';
import { friendsSettings } from '#shared/engine/room/battle.ts';
import { roomStream } from '#shared/host/base/stream-names.ts';
import { outline } from '#shared/protocols/paxos/outline.ts';
import { generalBot, unansweredRequests } from '#shared/protocols/paxos/play/bots/general-bot.ts';

const SEATS = ['P1', 'A2', 'P3', 'A1', 'P2', 'A3'];
const GENERALS = ['A1', 'A2', 'A3'];

/** `tactics` names the commanders who make moves. The others only watch the clock. */
async function open(size, tactics = {}, more = {}) {
  let commander;
  const table = await BattleTable.open({
    seed: `match of ${size}`,
    seats: SEATS.slice(0, size),
    sets: true,
    settings: friendsSettings(outline),
    slowness: 0.5,
    command: (event, friend) => commander?.see(event, friend),
    ...more,
  });
  const { friends, world } = table;
  const [host] = friends;
  const versus = () => host.view.versus;
  async function settled(act) {
    act();
    await world.settle();
  }
  async function begin() {
    await world.settle();
    const red = versus().next;
    commander = tactics[red] && new Commander(tactics[red], 3, world);
    await settled(() => host.arrange({ type: 'start', red }));
    return red;
  }
  async function finish() {
    const battle = await table.finish();
    await world.settle();
    return { ...versus().match.last, battle };
  }
  async function play() {
    await begin();
    return finish();
  }
  async function join() {
    const number = table.room.state.joined + 1;
    await settled(() => table.room.members.add(`Friend ${number}`, `token ${number}`, () => undefined));
    const friend = new Friend(world, table.room, `m${number}`, { pace: [1000, 2000] });
    await settled(() => friend.arrange({ type: 'sit', seat: 'needed' }));
    return friend;
  }
  const withRole = (isRole) => friends.filter(({ view }) => view?.you.seat && isRole(view.you.seat));
  const ladder = () => versus().match.ladder.map(({ member }) => member);
  return { table, friends, host, versus, settled, begin, finish, play, join, withRole, ladder };
}

describe('a match', () => {
  it.each([
    [2, 1, 0],
    [3, 1, 1],
    [4, 1, 2],
    [5, 1, 3],
    [6, 2, 3],
  ])(
    'of %i people gives each one turn against %i officers and %i generals, and ends',
    async (size, officers, generals) => {
      const room = await open(size);
      const commanders = [];
      const hasBeenOfficer = new Set();
      for (let turn = 1; turn <= size; turn += 1) {
        commanders.push(await room.begin());
        expect([room.withRole(isProposer).length, room.withRole(isAcceptor).length]).toEqual([officers, generals]);
        expect(room.table.room.game.header.rival !== undefined).toBe(officers === 1);
        for (const { member } of room.withRole(isProposer)) hasBeenOfficer.add(member);
        await room.finish();
        expect(room.versus().match.isOver).toBe(turn === size);
      }
      expect([new Set(commanders).size, hasBeenOfficer.size]).toEqual([size, size]);
      expect(room.ladder().toSorted()).toEqual(commanders.toSorted());
    },
  );

  it('is won by the commander who holds the armies back longest, and a rematch begins with an empty ladder', async () => {
    const room = await open(3, { m3: 'captures' });
    for (let turn = 0; turn < 3; turn += 1) await room.play();
    const [first, second] = room.versus().match.ladder;
    expect(first.member).toBe('m3');
    expect(first.seconds).toBeGreaterThan(second.seconds + 20);
    await room.begin();
    expect(room.versus().match).toMatchObject({ ladder: [], isOver: false });
  });

  it('lets a person who is the only officer propose before the bot rival begins', async () => {
    const room = await open(4, { m1: 'captures', m2: 'captures', m3: 'captures', m4: 'captures' });
    for (let turn = 0; turn < 2; turn += 1) {
      const { header, events } = (await room.play()).battle;
      const requests = events.flatMap(({ type, letter }) => (type === 'sent' ? letter : []));
      const before = requests.slice(0, requests.findIndex(({ kind }) => kind === 'accept') + 1);
      expect(before.at(-1).kind).toBe('accept');
      expect(before.map(({ from }) => from)).not.toContain(header.rival);
    }
  });

  it('repeats a turn that was stopped, which gets no time', async () => {
    const room = await open(3);
    const red = await room.begin();
    await room.table.wait(10);
    room.host.act({ type: 'end' });
    expect(await room.finish()).toMatchObject({ stopped: true, counts: false });
    expect([room.ladder(), room.versus().next]).toEqual([[], red]);
  });

  it('gives a latecomer a turn with the same deadline, but none once it is over', async () => {
    const room = await open(2);
    await room.play();
    const early = await room.join();
    expect(room.versus().match.waiting).toEqual([early.member, 'm1']);
    expect((await room.play()).battle.header.redLimits).toEqual({ moves: 5, ends: 85_000 });
    await room.play();
    await room.join();
    expect(room.versus().match).toMatchObject({ isOver: true, waiting: [] });
  });

  it.each(['leave', 'stand'])('ends when the last player who is owed a turn sends %s', async (type) => {
    const room = await open(3);
    await room.settled(() => room.host.arrange({ type: 'command' }));
    await room.play();
    await room.play();
    expect(room.versus().match.waiting).toEqual(['m3']);
    await room.settled(() => room.friends[2].arrange({ type }));
    expect(room.versus().match.isOver).toBe(true);
  });

  it('drops a commander who leaves, whether during their turn or after it', async () => {
    const room = await open(4);
    await room.play();
    await room.begin();
    for (const friend of room.friends.slice(1, 3)) await room.settled(() => friend.arrange({ type: 'leave' }));
    expect(await room.finish()).toMatchObject({ commander: null, counts: false });
    expect([room.ladder(), room.versus().match.waiting]).toEqual([[], ['m4', 'm1']]);
  });

  it('keeps its result, with the names, when the players leave afterwards, also through a restart', async () => {
    const room = await open(3, { m3: 'captures' });
    for (let turn = 0; turn < 3; turn += 1) await room.play();
    const left = [
      { member: 'm2', name: 'Friend 2' },
      { member: 'm3', name: 'Friend 3' },
    ];
    const result = { ...room.versus().match, left };
    expect([result.ladder[0].member, result.guessers]).toEqual(['m3', expect.any(Object)]);
    for (const guest of room.friends.slice(1)) await room.settled(() => guest.arrange({ type: 'leave' }));
    expect(room.versus().match).toEqual(result);
    await room.table.world.restart();
    const restarted = await room.table.world.host.rooms.find(room.table.room.code);
    await room.settled(() => room.host.enter(restarted));
    expect(room.versus().match).toEqual(result);
  });

  it('deletes the name of a commander who left after its end once the next game begins', async () => {
    const room = await open(3);
    const storedNames = async () => [...(await room.table.world.store.names(roomStream(room.table.room.code))).keys()];
    for (let turn = 0; turn < 3; turn += 1) await room.play();
    await room.settled(() => room.friends[1].arrange({ type: 'leave' }));
    expect(await storedNames()).toEqual(['m1', 'm2', 'm3']);
    await room.begin();
    expect(await storedNames()).toEqual(['m1', 'm3']);
    expect(JSON.stringify(room.host.view)).not.toContain('Friend 2');
  });

  it.each(['during', 'after'])(
    'gives no second turn to a commander who leaves %s theirs and joins again',
    async (when) => {
      const room = await open(3);
      await room.begin();
      if (when === 'after') await room.finish();
      await room.settled(() => room.friends[1].arrange({ type: 'leave' }));
      await room.finish();
      const { member } = await room.join();
      expect(room.versus().match.waiting).toEqual(['m3', 'm1']);
      await room.settled(() => room.host.arrange({ type: 'start', red: member }));
      expect(await room.finish()).toMatchObject({ commander: member, counts: false });
      await room.play();
      await room.play();
      expect([room.versus().match.isOver, room.ladder().toSorted()]).toEqual([true, ['m1', 'm3']]);
      await room.begin();
      expect(room.versus().match.waiting).toContain(member);
    },
  );

  it.each([
    ['spoils', { type: 'order', value: '06:00' }],
    ['stops', { type: 'end' }],
  ])('isn’t won by a host who %s a rival’s turn and then ends it', async (_, command) => {
    const room = await open(2);
    await room.settled(() => room.host.arrange({ type: 'command' }));
    await room.play();
    await room.begin();
    await room.table.wait(5);
    room.host.act(command);
    expect(await room.finish()).toMatchObject({ commander: 'm2', counts: false });
    await room.settled(() => room.host.arrange({ type: 'end-match' }));
    expect(room.versus().match.ladder).toMatchObject([
      { member: 'm2', place: 1, seconds: 5 },
      { member: 'm1', place: 2, below: 'm2' },
    ]);
  });

  it('doesn’t bring back a commander who left before its end', async () => {
    const room = await open(3, { m2: 'captures' });
    await room.play();
    await room.settled(() => room.friends[1].arrange({ type: 'leave' }));
    await room.play();
    await room.play();
    expect([room.versus().match.isOver, room.ladder().toSorted()]).toEqual([true, ['m1', 'm3']]);
  });

  it('lets somebody who is away go last, and lets only the host end it without them', async () => {
    const room = await open(3);
    await room.settled(() => room.friends[1].leave());
    expect([(await room.play()).commander, (await room.play()).commander]).toEqual(['m3', 'm1']);
    expect(room.versus()).toMatchObject({ next: null, match: { waiting: ['m2'], isOver: false } });
    await room.settled(() => room.friends[2].arrange({ type: 'end-match' }));
    expect(room.friends[2].refusals.at(-1).code).toBe('not-host');
    await room.settled(() => room.host.arrange({ type: 'end-match' }));
    expect(room.versus().match.isOver).toBe(true);
  });

  it('of eight people has six turns, and the other two go first in the rematch', async () => {
    const room = await open(6);
    await room.join();
    await room.join();
    for (let turn = 0; turn < 6; turn += 1) await room.play();
    expect(room.versus().match.isOver).toBe(true);
    expect([(await room.play()).commander, (await room.play()).commander]).toEqual(['m8', 'm1']);
  });

  it('keeps its ladder and the running turn’s clock through a restart', async () => {
    const room = await open(3);
    const { seconds } = await room.play();
    await room.begin();
    const [officer] = room.withRole(isProposer);
    officer.idle = true;
    await room.table.wait(30);
    await room.table.world.restart();
    room.table.room = await room.table.world.host.rooms.find(room.table.room.code);
    for (const friend of room.friends) friend.enter(room.table.room);
    const second = await room.finish();
    expect(second.wasted).toBeGreaterThan(5);
    expect(room.versus().match.ladder.map((rung) => rung.seconds)).toEqual(
      expect.arrayContaining([seconds, second.seconds]),
    );
  });

  it('counts the generals’ guesses, and shows none before the turn is over', async () => {
    const room = await open(4);
    await room.begin();
    const [right, wrong] = room.withRole(isAcceptor);
    await room.settled(() => right.arrange({ type: 'predict', value: '23:59', stands: false }));
    await room.settled(() => wrong.arrange({ type: 'predict', value: '23:59', stands: true }));
    await room.settled(() => room.host.enter(room.table.room));
    expect(room.versus().match.guessers).toBeNull();
    await room.finish();
    expect(room.versus().match.guessers).toEqual({ members: [right.member], right: 1, made: 1 });
  });

  it('is dropped when the room goes back to sets', async () => {
    const room = await open(3);
    await room.play();
    await room.settled(() => room.host.arrange({ type: 'start', red: null }));
    await room.table.finish();
    expect(room.versus().match).toMatchObject({ ladder: [], waiting: ['m3', 'm1', 'm2'] });
  });
});

it('an officer who has just resent a request keeps their seat while the desk makes them wait', async () => {
  const room = await open(4);
  await room.begin();
  const [officer] = room.withRole(isProposer);
  officer.idle = true;
  for (let sent = 0; sent < 2; sent += 1) {
    await room.settled(() => officer.act({ type: 'prepare', to: GENERALS, n: 1 }));
    for (const { letter, copy } of [...room.table.room.game.state.messengers.values()])
      room.friends[1].act({ type: 'capture', letter, copy });
    await room.table.wait(12);
  }
  expect([room.table.room.state.phase, room.table.room.state.chairs.get('P1').bot]).toEqual(['playing', false]);
});

describe('the defenders’ pages', () => {
  /**
   * What each defender's page holds at every second of a turn. The commander captures two of the first three letters, so that the
   * armies have to wait and resend, and then makes these moves on a copy of the third, which never arrives.
   */
  async function pagesWith(size, isOfficerIdle, unseenMoves) {
    const room = await open(size);
    const red = await room.begin();
    const commander = room.friends.find(({ member }) => member === red);
    const defenders = room.friends.filter((friend) => friend !== commander);
    const walking = () => [...room.table.room.game.state.messengers.values()];
    await room.table.wait(30, () => walking().length > 0);
    const [first, second, third] = walking();
    await room.settled(() => {
      for (const { letter } of [first, second]) commander.act({ type: 'capture', letter, copy: 1 });
      for (const [type, copy] of unseenMoves) commander.act({ type, letter: third.letter, copy });
    });
    for (const officer of room.withRole(isProposer)) officer.idle = isOfficerIdle;
    const pages = [];
    while (room.table.room.state.phase === 'playing') {
      pages.push(defenders.map(({ view, play }) => structuredClone({ view, play })));
      await room.table.wait(1);
    }
    return { pages, movesLeft: room.table.room.state.match.turns[0].movesLeft };
  }

  it.each([
    [2, 'plays'],
    [3, 'plays'],
    [3, 'is idle'],
    [5, 'plays'],
  ])(
    'are the same whether or not the commander has moves left, among %i people whose officer %s',
    async (size, officer) => {
      const saving = await pagesWith(size, officer === 'is idle', []);
      const spent = await pagesWith(size, officer === 'is idle', [
        ['copy', 1],
        ['hold', 2],
        ['capture', 2],
      ]);
      expect([saving.movesLeft, spent.movesLeft]).toEqual([3, 0]);
      expect(saving.pages.length).toBeGreaterThan(30);
      expect(spent.pages).toEqual(saving.pages);
    },
  );
});

describe('the only person among the generals', () => {
  it('is in every majority of an undisturbed turn', async () => {
    const room = await open(3, {}, { slowness: 0.6 });
    const majorities = [];
    for (let turn = 0; turn < 6; turn += 1) majorities.push(...majoritiesIn((await room.play()).battle));
    expect(majorities.length).toBeGreaterThan(10);
    expect(majorities).not.toContain(false);
  });

  it.each([
    ['idle', (general) => (general.idle = true)],
    ['absent', (general) => general.leave()],
  ])('doesn’t stop the armies from winning while %s', async (_, lapse) => {
    const room = await open(3);
    await room.begin();
    lapse(room.withRole(isAcceptor)[0]);
    const { counts, seconds } = await room.finish();
    expect([counts, room.versus().winner]).toEqual([true, 'blue']);
    expect(seconds).toBeLessThan(55);
  });
});

describe('a defender', () => {
  /** A commander who does nothing lasts about 35 s against quick defenders, and a good one about 70 s. */
  const FAIR_SECONDS = 55;

  /** Plays a turn in which `cheat` is called every second for a defender who makes no other move. */
  async function playWith(room, isRole, cheat) {
    await room.begin();
    const [defender] = room.withRole(isRole);
    defender.idle = true;
    for (let second = 1; room.table.room.state.phase === 'playing'; second += 1) {
      cheat(defender, second);
      await room.table.wait(1);
    }
    defender.idle = false;
    return { ...(await room.finish()), defender: defender.member };
  }
  const reclaim = (friend) => friend.arrange({ type: 'bot', seat: friend.play.seat, on: false });
  const nextNumber = ({ play }) => 1 + 3 * (play.proposer.prepared.size + 1) * 2;
  const answerLate = (general, second) => {
    const move = generalBot(general.play);
    if (move !== null && second * 1000 - (general.play.received.get(move.re)?.firstAt ?? 0) >= 14_000)
      general.act(move);
  };
  const keepSilent = (general) => {
    for (const { id } of unansweredRequests(general.play))
      general.act({ type: 'answer', re: id, entry: {}, reply: null });
  };

  it.each([
    ['does nothing as the officer', isProposer, () => undefined],
    ['keeps the bot away from the officer’s seat', isProposer, (officer) => officer.act({ type: 'write', entry: {} })],
    ['takes the officer’s seat back and waits', isProposer, reclaim],
    ['takes a general’s seat back and waits', isAcceptor, reclaim],
    ['answers each letter after 14 seconds', isAcceptor, answerLate],
    ['reads letters and never replies', isAcceptor, keepSilent],
    [
      'asks again every ten seconds',
      isProposer,
      (officer, second) => second % 10 === 1 && officer.act({ type: 'prepare', to: GENERALS, n: nextNumber(officer) }),
    ],
    [
      'asks again instead of proposing',
      isProposer,
      (officer, second) => second % 16 === 1 && officer.act({ type: 'prepare', to: GENERALS, n: nextNumber(officer) }),
    ],
  ])('who %s gives a friend no good time', async (_, isRole, cheat) => {
    for (const size of [3, 4]) {
      const { counts, seconds } = await playWith(await open(size), isRole, cheat);
      expect(counts ? seconds : 0).toBeLessThan(FAIR_SECONDS);
    }
  });

  it.each([
    ['attacks on a guess', isProposer, { type: 'order', value: '06:00' }],
    ['stays in camp', isAcceptor, { type: 'order', value: null }],
    ['announces a time without proof', isProposer, { type: 'announce', to: GENERALS, value: '06:00' }],
    ['proposes without promises', isProposer, { type: 'accept', to: GENERALS, n: 1, value: '06:00' }],
  ])('who %s spoils the turn, which is played again', async (_, isRole, move) => {
    const room = await open(4);
    const turn = await playWith(room, isRole, (defender, second) => second === 2 && defender.act(move));
    expect(turn).toMatchObject({ counts: false, foul: { by: turn.defender, kind: 'rule' } });
    expect([room.ladder(), room.versus().next]).toEqual([[], turn.commander]);
  });

  it('who spoils a rival’s turn finishes below that rival, even with a better time', async () => {
    const room = await open(2, { m2: 'captures' });
    await room.play();
    await playWith(
      room,
      isProposer,
      (officer, second) => second === 2 && officer.act({ type: 'order', value: '06:00' }),
    );
    await room.play();
    const [winner, loser] = room.versus().match.ladder;
    expect([winner.member, loser.below, loser.place]).toEqual(['m1', 'm1', 2]);
    expect(loser.seconds).toBeGreaterThan(winner.seconds);
  });

  it('who runs down the clock has the turn repeated, but only once', async () => {
    const room = await open(2);
    const askAgain = (officer, second) =>
      second % 10 === 1 && officer.act({ type: 'prepare', to: GENERALS, n: nextNumber(officer) });
    const turns = [await playWith(room, isProposer, askAgain), await playWith(room, isProposer, askAgain)];
    expect(turns.map(({ foul, counts }) => [foul?.kind, counts])).toEqual([
      ['stall', false],
      ['stall', true],
    ]);
    expect(turns[1].seconds).toBeLessThan(FAIR_SECONDS);
  });
});
