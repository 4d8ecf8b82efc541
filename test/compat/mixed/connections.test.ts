/** What becomes of students' seats and connections in a class that a program of a released wire version runs beside today's pages. */
import { describe, expect, test } from 'vitest';
import { MARKING_SCHEME } from '../../../shared/class/model/marks.ts';
import { withIds } from '../../../shared/class/model/agenda.ts';
import { Dice } from '../../../shared/engine/game/dice.ts';
import { BattleClass } from '../../support/battle-class.ts';
import { seedsFrom } from '../../support/seeds.ts';
import { anyStep } from './page-class.ts';
import { knows, programOf, VERSIONS } from './program.ts';

const cases = (versions) => seedsFrom(0, 10).flatMap((seed) => versions.map((version) => [version, seed]));
const timesPutOut = ({ received }) => received.filter(({ name }) => name === 'out' || name === 'outOfClass').length;

describe('a battle step that an older client starts uses only the fields that it knows', () => {
  /** Seven students fill two rooms. Then all but one of the second room's leave, and each room plays on. */
  async function leftAlone(version, seed) {
    const live = await BattleClass.open(`${seed}`);
    const dice = new Dice(`${seed} ${version}`);
    const battles = { ...anyStep(dice, 'battles'), sets: true, story: undefined };
    await live.teach({ type: 'set-steps', steps: withIds([anyStep(dice, 'arrive'), battles, anyStep(dice, 'end')]) });
    await live.arrive(7, 'correct', { version, pace: [500, 1000] });
    await (await programOf(live, version)).go(1);
    const room = live.rooms.at(-1).code;
    const [alone, ...others] = dice.shuffled(live.people.filter((one) => live.placeOf(one).room === room));
    for (const one of others) live.disconnect(one);
    if (dice.below(2) === 0) await live.restart();
    await live.pass(40);
    const { ask } = await programOf(live, version);
    for (const { code } of live.rooms.filter(({ playing }) => playing)) {
      await ask('enter', { code, token: live.token, session: null, have: 0, beside: true });
      await ask('act', { id: `end-${code}`, room: code, command: { type: 'end' } });
    }
    await live.pass(50);
    return { live, room, alone };
  }

  test.each(cases(VERSIONS.filter((one) => knows(one, 'battles'))))(
    'version %s moves a student left alone to another room only if it supports sets of battles: seed %s',
    async (version, seed) => {
      const { live, room, alone } = await leftAlone(version, seed);
      const hasSets = knows(version, 'sets');
      expect(live.placeOf(alone).room !== room).toBe(hasSets);
      expect(timesPutOut(alone)).toBe(Number(hasSets));
      expect(live.rooms.map(({ state }) => state.settings.sets ?? false)).toEqual([hasSets, hasSets]);
      expect(live.desk.view.agenda.steps[1].sets).toBe(true);
    },
  );

  test('version 9 can still edit the step that it started, and the next meeting keeps the step’s “sets” option', async () => {
    const live = await BattleClass.open('edited', { sets: true });
    const [idle] = await live.arrive(1, 'idle');
    const { view, teach, go } = await programOf(live, 9);
    await go(1);
    const { steps } = (await view()).agenda;
    await teach({ type: 'set-steps', steps: steps.with(1, { ...steps[1], optional: true }) });
    await live.pass(100);
    await go(2);
    expect(await live.activitiesOf(idle)).toEqual([]);
    await teach({ type: 'next-meeting', from: 1 });
    expect(live.desk.view.agenda.steps[1]).toMatchObject({ kind: 'battles', sets: true });
  });
});

describe('when today’s dashboard starts a meeting’s first step while a student is offline', () => {
  async function arrived(seed, version) {
    const live = await BattleClass.open(`${seed}`);
    const dice = new Dice(`${seed} ${version}`);
    const first = dice.pick(['brief', 'warm-up', 'battles', 'play', 'vote']);
    await live.teach({ type: 'set-steps', steps: withIds(['arrive', first, 'end'].map((one) => anyStep(dice, one))) });
    await live.arrive(4, 'idle');
    async function begin(offline) {
      live.disconnect(offline);
      await live.pass(1);
      await live.teach({ type: 'go', from: 0, to: 1, scheme: MARKING_SCHEME });
    }
    return { live, dice, begin, program: await programOf(live, version) };
  }

  test.each(cases([...VERSIONS, undefined]))(
    'the student keeps the seat that a version-%s client gave them: seed %s',
    async (version, seed) => {
      const { live, dice, begin, program } = await arrived(seed, version);
      await program.teach({ type: 'seat', all: false });
      const student = dice.pick(live.people);
      if (dice.below(2) === 0)
        await program.teach({ type: 'swap', students: live.people.slice(0, 2).map((one) => one.student) });
      const { room } = live.placeOf(student);
      await begin(student);
      const place = live.placeOf(student);
      expect(place).toMatchObject({ room, role: 'player' });
      await program.teach({ type: 'move', student: student.student, place });
      live.connect(student);
      await live.pass(2);
      expect([live.placeOf(student), timesPutOut(student)]).toEqual([place, 0]);
    },
  );

  test.each(cases(VERSIONS))(
    'an unseated student is marked absent, and version %s can move them only if it predates that rule: seed %s',
    async (version, seed) => {
      const { live, begin, program } = await arrived(seed, version);
      const [{ student }] = live.people;
      await begin(live.people[0]);
      expect(live.desk.view.absent.map((one) => one.student)).toEqual([student]);
      const command = { type: 'move', student, place: null };
      const answer = await program.line.ask('teach', { id: 'moves-the-absent', command });
      expect(answer.code).toBe(knows(version, 'scheme') ? 'unknown-student' : undefined);
    },
  );
});
