/** In battles on the real host, officers tap correct stamps at random, and so often overlook a proof. */
import { afterAll, describe, expect, test } from 'vitest';
import { BattleTable } from '../../../../../tools/bench/support/battle-table.ts';
import { Commander, TACTICS } from '../../../../../tools/bench/support/commander.ts';
import { LocalDeskActions } from '#client/protocols/paxos/desk/asides.svelte.ts';
import { hasOrdered } from '#client/protocols/paxos/desk/officer.ts';
import { deskPromptOf } from '#client/protocols/paxos/desk/prompt.ts';
import { NO_LESSON } from '#client/protocols/paxos/lessons/lesson-context.svelte.ts';
import { namedCast } from '#client/ui/words/named-cast.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { isProposer, quorumOf } from '#shared/engine/game/seats.ts';
import { hintsOn } from '#shared/protocols/paxos/play/help.ts';
import { FRIEND, isRefused } from '#shared/protocols/paxos/play/patience.ts';
import { countCells } from '#shared/protocols/paxos/table/table.ts';
import { seedsFrom } from '../../../../support/seeds.ts';
import { castOf } from '../../../support/render.ts';

const STATE = {
  here: NO_LESSON,
  cast: namedCast(castOf({})),
  isLesson: false,
  isMarked: false,
  mayCallDawn: false,
  defersOrder: false,
};

/** The table, and the moves of each stamp that the referee has nothing against. */
function deskAt(view, isTimedOut) {
  const prompt = deskPromptOf({ ...STATE, view, isTimedOut });
  const asides = new LocalDeskActions(() => prompt);
  const taps = [];
  const sender = { paused: false, submit: (...moves) => taps.push(moves) };
  for (const { onpress } of asides.officersOffers(null, sender)) onpress();
  const isRight = (move) => hintsOn(view, move).every(({ passes }) => passes);
  return { table: asides.table, taps: taps.filter((moves) => moves.every(isRight)) };
}

/** Returns where the table's proof is, if it has one. */
function expectAgreement(view, { table, taps }, where) {
  const quorum = quorumOf(view.header.armies);
  const moves = taps.flat();
  const attack = moves.find(({ type }) => type === 'announce' || type === 'order');
  const proven = table.findLast((row) => countCells(row, 'accepted') >= quorum);
  const own = table.find(({ n }) => n === view.proposer.highest);
  if (hasOrdered(view)) return undefined;
  if (view.knowledge.told.size === 0 || proven !== undefined) expect(attack?.value, where).toBe(proven?.value);
  if (proven !== undefined) return proven === own ? 'the current round' : 'another round';
  // A raid or a majority's refusal ends the round, and the line says so.
  const isOver = attack !== undefined || view.mishap === 'raid' || isRefused(view) || view.ends !== null;
  if (own?.value === null && countCells(own, 'promised') >= quorum && !isOver)
    expect(moves, where).toContainEqual(expect.objectContaining({ type: 'accept', n: own.n }));
  return undefined;
}

async function openBattle(seed, level, isVersus) {
  const armies = 3 + (seed % 3);
  const table = await BattleTable.open({
    seed: `stamps ${seed}`,
    seats: ['P1', 'A3', 'P2', 'P3'].slice(0, 3 + (seed % 2)),
    sets: true,
    settings: { level, keepLevel: true, armies, versus: true, tent: seed % 4 === 3 ? 'shared' : 'separate' },
    command: (event, friend) => commander.see(event, friend),
  });
  const commander = new Commander(TACTICS[seed % TACTICS.length], armies, table.world);
  const [host, guest] = table.friends;
  await table.world.settle();
  host.arrange({ type: 'start', ...(isVersus && { red: guest.member }) });
  await table.world.settle();
  return table;
}

const proofs = new Set();
afterAll(() => expect(proofs).toContain('another round'));

describe.each([
  ['the server', 'exam', false],
  ['the server', 'coached', false],
  ['a friend', 'exam', true],
  ['a friend', 'coached', true],
])('with %s as the red army, at the %s level', (_, level, isVersus) => {
  test.each(seedsFrom(1, 120))(
    'an officer can propose or attack whenever their table allows it: seed %i',
    async (seed) => {
      const dice = new Dice(`taps ${seed}`);
      const table = await openBattle(seed, level, isVersus);
      const officers = table.friends.filter(({ play }) => play !== null && isProposer(play.seat));
      for (const officer of officers) officer.idle = true;
      for (let second = 0; second < 180 && table.room.state.phase === 'playing'; second += 1) {
        for (const officer of officers.filter(({ play }) => !play.down)) {
          const view = officer.play;
          const where = `${view.seat} at ${second} s`;
          const desks = [false, true].map((isTimedOut) => deskAt(view, isTimedOut));
          for (const desk of desks) proofs.add(expectAgreement(view, desk, where));
          const isImpatient = second * 1000 - view.lastSentAt > (isVersus ? FRIEND.silence : 15_000);
          const { taps } = desks[Number(isImpatient)];
          const wanted = taps.filter(([{ type }]) => isImpatient || type === 'accept' || view.sent.length === 0);
          if (wanted.length > 0 && dice.below(3) === 0) for (const move of dice.pick(wanted)) officer.act(move);
        }
        await table.wait(1);
      }
      await table.world.host.stop();
    },
  );
});
