/** Programs of every released wire version, in classes that today's pages have made. */
import { describe, expect, test } from 'vitest';
import { newToken } from '../../../server/system/random-ids.ts';
import { cellOf } from '../../../shared/class/marks/gradebook.ts';
import { MARK_KINDS } from '../../../shared/class/model/marks.ts';
import { withIds } from '../../../shared/class/model/agenda.ts';
import { digestOf } from '../../../shared/class/agenda-edits.ts';
import { rulesOf, STEP_KINDS } from '../../../shared/class/steps/table.ts';
import { Dice } from '../../../shared/engine/game/dice.ts';
import { defaultSettings } from '../../../shared/engine/room/settings.ts';
import { PROTOCOLS } from '../../../shared/protocols/registry.ts';
import { outline as twoPhaseCommit } from '../../../shared/protocols/two-phase-commit/outline.ts';
import { BattleClass } from '../../support/battle-class.ts';
import { seedsFrom } from '../../support/seeds.ts';
import { OlderStudent } from './clients.ts';
import { anyStep, prepare, skipQuestions, STEP_FIELDS, taughtClass } from './page-class.ts';
import { knows, programOf, VERSIONS } from './program.ts';

test('the generated test classes cover every field of every kind of step', () => {
  const fieldsOf = (kind) => Object.keys(rulesOf({ kind }).schema(PROTOCOLS).entries).slice(5);
  const sampled = Object.entries(STEP_FIELDS).map(([kind, fields]) => [kind, Object.keys(fields)]);
  expect(sampled).toEqual(STEP_KINDS.map((kind) => [kind, fieldsOf(kind)]));
});

/** Short meetings, so that some students have only one activity to be excused from. */
const MEETINGS = [['battles'], ['ticket'], ['warm-up', 'ticket'], ['vote'], ['missions'], ['battles', 'ticket']];
const taught = (seed) => taughtClass(new Dice(`${seed}`), MEETINGS[seed % MEETINGS.length]);

describe('an older client that reads a class’s data and writes it back loses no newer fields', () => {
  async function asPagesSee({ desk }) {
    const { settings, agenda, drafts, assignments } = desk.view;
    const answers = ['material', 'gradebook', 'records'].map((name) =>
      desk.ask(name, name === 'material' ? { part: 0 } : {}),
    );
    const [{ material }, { gradebook }, { records }] = await Promise.all(answers);
    const homework = [...drafts.map(({ id: _, ...draft }) => draft), ...assignments];
    return { settings, steps: agenda.steps, homework, material, gradebook, records };
  }

  const setSteps = ({ teach, read }, steps, meeting?) =>
    teach({ type: 'set-steps', steps: read(steps), replaces: digestOf(steps), meeting });

  async function eachAdjustment({ ask }, commandFor) {
    const { gradebook } = await ask('gradebook');
    for (const { record, adjusted = {} } of gradebook.rows) {
      for (const [column, { adjustment }] of Object.entries(adjusted))
        await ask('records', { command: { record, ...commandFor(column, adjustment) } });
    }
  }

  /** Each has the first version that could do it. */
  const WRITE_BACKS = {
    settle: [1, async ({ view, teach }) => teach({ type: 'settle', settings: (await view()).settings })],
    plan: [1, async ({ view, teach }) => teach({ type: 'plan', steps: (await view()).plan.steps })],
    'set-steps': [4, async (program) => setSteps(program, (await program.view()).agenda.steps)],
    meeting: [
      8,
      async (program) => setSteps(program, (await program.ask('meeting', { meeting: 'later' })).meeting.steps, 'later'),
    ],
    'save-draft': [
      8,
      async ({ version, view, ask, teach }) => {
        const [{ id }] = (await view()).drafts;
        const { title, until, task } = (await ask('draft', { draft: id })).homework;
        const known = Object.fromEntries(
          Object.entries(task).filter(([field]) => field !== 'inARow' || knows(version, field)),
        );
        await teach({ type: 'save-draft', homework: { title, until, task: known }, replaces: id });
      },
    ],
    'set-dates': [
      9,
      async ({ view, teach }) => {
        const [{ section, at }] = (await view()).meetings.at(-1).dates;
        await teach({ type: 'set-dates', dates: [{ meeting: 'later', section, at }] });
      },
    ],
    adjust: [
      4,
      (program) => eachAdjustment(program, (column, adjustment) => ({ type: 'adjust', columns: [column], adjustment })),
    ],
    edit: [
      5,
      (program) =>
        eachAdjustment(program, (column, seen) => ({ type: 'edit', cells: [{ column, seen, changes: seen }] })),
    ],
  };

  test.each(seedsFrom(0, 20))('in the same class: seed %s', async (seed) => {
    const live = await taught(seed);
    const before = await asPagesSee(live);
    for (const version of VERSIONS) {
      const program = await programOf(live, version);
      for (const [name, [since, writeBack]] of Object.entries(WRITE_BACKS)) {
        if (version < since) continue;
        await writeBack(program);
        expect(await asPagesSee(live), `${name} of version ${version}`).toEqual(before);
      }
    }
  });

  test.each(seedsFrom(0, 50))('when it also makes a change of its own to the plan: seed %s', async (seed) => {
    const live = await BattleClass.open(`${seed}`);
    const dice = new Dice(`${seed}`);
    await prepare(live, dice);
    for (const version of VERSIONS) {
      const { view, teach } = await programOf(live, version);
      const { steps } = live.desk.view.agenda;
      const at = 1 + dice.below(live.desk.view.agenda.steps.length - 1);
      // Of two neighbours that look the same to the program, nobody could say which one it has removed.
      if ([at - 1, at + 1].some((i) => steps[i]?.minutes === steps[at].minutes)) continue;
      const change = dice.pick([
        (all) => all.with(at, { ...all[at], minutes: 40 + version }),
        (all) => all.toSpliced(at, 0, { kind: 'discuss', minutes: 20 + version }),
        (all) => all.toSpliced(at, 1),
        (all) => all.map((step) => ({ ...step, minutes: step.minutes && Math.ceil(step.minutes / 2) })),
      ]);
      await teach({ type: 'plan', steps: change((await view()).plan.steps) });
      expect(live.desk.view.agenda.steps, `version ${version}`).toEqual(
        change(steps).map((step) => ({ ...step, id: step.id ?? expect.any(String) })),
      );
    }
  });

  test.each(seedsFrom(0, 30))(
    'when it copies a meeting whose steps have the same ids as another meeting’s: seed %s',
    async (seed) => {
      const live = await BattleClass.open(`${seed}`);
      const dice = new Dice(`${seed}`);
      const plans = ['battles', 'play'].map((kind, i) =>
        withIds(['arrive', kind, 'ticket', 'end'].map((one) => ({ ...anyStep(dice, one), minutes: 5 + i }))),
      );
      await live.teach({ type: 'set-steps', steps: plans[0] });
      await live.teach({ type: 'add-meeting', id: 'second', topic: null, protocol: 'paxos', steps: plans[1] });
      const { ask, teach } = await programOf(live, 8);
      const added = { kind: 'discuss', minutes: 3, id: 'added' };
      for (const [i, meeting] of [1, 'second'].entries()) {
        const { steps } = (await ask('meeting', { meeting })).meeting;
        await teach({ type: 'add-meeting', id: `copy-${i}`, topic: null, protocol: 'paxos', steps: [...steps, added] });
        expect((await live.desk.ask('meeting', { meeting: `copy-${i}` })).meeting.steps).toEqual([...plans[i], added]);
      }
    },
  );

  test('when it rearranges the copied steps, or uses them for another protocol', async () => {
    const live = await BattleClass.open('rearranged', { story: true });
    const { ask, teach } = await programOf(live, 8);
    const [arrive, game, ...rest] = (await ask('material', { part: 0 })).material.meetings[0].steps;
    const steps = [arrive, game, game, ...rest.map((step, i) => ({ ...step, id: `${i + 2}` }))];
    await teach({ type: 'add-meeting', id: 'twice', topic: null, protocol: 'paxos', steps });
    const copied = (await live.desk.ask('meeting', { meeting: 'twice' })).meeting.steps;
    expect(copied.slice(1, 3)).toMatchObject(Array(2).fill({ kind: 'battles', story: true }));
    const settings = { room: defaultSettings(twoPhaseCommit), leftovers: 'bots' };
    await ask('openClass', { token: newToken(), settings, plan: [arrive, game] });
  });

  test.each(seedsFrom(0, 20))('in a copy of the class: seed %s', async (seed) => {
    const live = await BattleClass.open(`${seed}`);
    await prepare(live, new Dice(`${seed}`));
    const plansOf = async ({ ask }) => (await ask('material', { part: 0 })).material.meetings.map(({ steps }) => steps);
    // Nothing carries the fields that came after release 0.9.0 through an older client's copy.
    const original = (await plansOf(await programOf(live, undefined))).map((steps) =>
      steps.map(({ concept: _concept, reasons: _reasons, ...step }) => step),
    );
    for (const version of VERSIONS.filter((one) => one >= 8)) {
      const source = await programOf(live, version);
      const { material } = await source.ask('material', { part: 0 });
      const meetings = material.meetings.map((one) => ({ ...one, steps: source.read(one.steps) }));
      expect(meetings, 'a file that its own release reads').toEqual(material.meetings);
      expect(JSON.stringify(material).includes('inARow')).toBe(knows(version, 'inARow'));

      const copy = await source.ask('openClass', { token: newToken(), plan: meetings[0].steps });
      const { teach } = await programOf(live, version, copy);
      await teach({ type: 'add-material', material });
      await teach({ type: 'add-meeting', id: 'again', ...meetings[1], dates: undefined });
      const copied = await plansOf(await programOf(live, undefined, copy));
      expect(copied, `version ${version}`).toEqual([original[0], ...original, original[1]]);
      const { meetings: listed, drafts } = await (await programOf(live, undefined, copy)).view();
      const contentOf = ({ title, task: { inARow, ...task } }) => ({
        title,
        task,
        inARow: knows(version, 'inARow') && inARow,
      });
      expect(drafts.map(contentOf)).toEqual(live.desk.view.drafts.map(contentOf));
      if (version >= 9) expect(listed[2].dates).toEqual(live.desk.view.meetings[1].dates);
    }
  });
});

describe('steps that an older client copied from a meeting can be edited while the meeting runs', () => {
  /** The ways in which a program may give ids to the steps of `material`, which had none in its release. */
  const WAYS = {
    'as a default': (step, i) => ({ id: `own-${i}`, ...step }),
    'in place of any other': (step, i) => ({ ...step, id: `own-${i}` }),
    'not at all': (step) => step,
  };
  const cases = seedsFrom(0, 20).flatMap((seed) =>
    VERSIONS.filter((one) => one >= 8).flatMap((version) => Object.keys(WAYS).map((way) => [version, way, seed])),
  );

  test.each(cases)('by version %s, which adds its own ids %s: seed %s', async (version, way, seed) => {
    const live = await BattleClass.open(`${seed}`);
    const dice = new Dice(`${seed} ${version}`);
    await prepare(live, dice);
    const { ask, view, teach, go } = await programOf(live, version);
    const copied = dice.pick((await ask('material', { part: 0 })).material.meetings).steps;
    // A program may also repeat a step.
    let own = [...copied, dice.pick(copied)].map(WAYS[way]);
    await teach({ type: 'set-steps', steps: own });
    await live.arrive(2, 'idle');
    const expected = live.desk.view.agenda.steps.map(({ id: _, ...step }) => step);

    for (let at = 1; at < own.length; at += 1) {
      await go(at);
      const { id } = (await view()).agenda.steps[at];
      // The repeat of an id gets a suffix.
      if (way !== 'not at all') expect(id.replace(/_1$/, '')).toBe(own[at].id);
      // A step without an id is known by its index, so nothing could ever be inserted before it.
      const place = way === 'not at all' ? own.length : dice.pick([1, own.length]);
      if (dice.below(2) === 0 || own.length > 20) continue;
      const added = { kind: 'discuss', minutes: 20 + at };
      own = own.toSpliced(place, 0, { ...added, id: `added-${at}` });
      expected.splice(place, 0, added);
      await teach({ type: 'set-steps', steps: own });
      at += Number(place <= at);
      const { agenda } = live.desk.view;
      expect([agenda.at, agenda.steps.map(({ id: _, ...step }) => step)]).toEqual([at, expected]);
    }
  });

  test('by today’s dashboard, whose edit survives when the older client writes the steps back', async () => {
    const live = await BattleClass.open('edited', { story: true, sets: true });
    const { ask, view, teach } = await programOf(live, 8);
    const { steps } = (await ask('material', { part: 0 })).material.meetings[0];
    await teach({ type: 'set-steps', steps: steps.map(WAYS['as a default']) });
    const { story, ...edited } = live.desk.view.agenda.steps[1];
    expect([story, edited]).toMatchObject([true, { kind: 'battles', sets: true }]);
    await live.teach({ type: 'set-steps', steps: live.desk.view.agenda.steps.with(1, edited) });
    await teach({ type: 'set-steps', steps: (await view()).agenda.steps });
    expect(live.desk.view.agenda.steps[1]).toEqual(edited);
  });
});

describe('older clients read each mark as the same number or blank as today’s', () => {
  /** What a release's `cellOf` made of a cell, from version 4 on. */
  function gradeIn(version, { columns }, row, index, kind) {
    const column = columns[index];
    const { adjustment = {}, computed: marks = row.marks[index] } = row.adjusted?.[column.id] ?? {};
    const lists = (field) => row[field]?.includes(column.id);
    const isUngraded = kind === 'understanding' && (column.ungraded || (version >= 5 && lists('ungraded')));
    if (adjustment.excused) return null;
    if (kind in adjustment) return adjustment[kind];
    if ((version >= 5 && row.damaged) || lists('unassigned') || isUngraded || lists('pending')) return null;
    if (version >= 9 && kind === 'participation' && marks?.allExcused) return null;
    return marks === null || (kind === 'understanding' && marks.incomplete) ? 0 : marks[kind];
  }

  const gradesIn = (book, gradeOf) =>
    book.rows.map((row) => book.columns.map((_, i) => MARK_KINDS.map((kind) => gradeOf(book, row, i, kind))));
  const todaysGrade = (...cell) => cellOf(...cell).grade;

  test.each(seedsFrom(0, 30))('for the instructor and for each student: seed %s', async (seed) => {
    const live = await taught(seed);
    const { gradebook } = await live.desk.ask('gradebook', {});
    const grades = gradesIn(gradebook, todaysGrade);
    for (const version of VERSIONS.filter((one) => one >= 4)) {
      const gradeOf = (...cell) => gradeIn(version, ...cell);
      const { ask } = await programOf(live, version);
      expect(gradesIn((await ask('gradebook')).gradebook, gradeOf), `version ${version}`).toEqual(grades);
      const student = await programOf(live, version, { code: live.code, token: live.people[0].token });
      expect(gradesIn((await student.ask('ownTerm')).gradebook, gradeOf), `version ${version}`).toEqual([grades[0]]);
    }
  });

  test.each(seedsFrom(0, 30))('in one meeting’s marks, and in the evidence for them: seed %s', async (seed) => {
    const live = await taught(seed);
    const scope = { meeting: 1 };
    const { marks } = await live.desk.ask('marks', { scope });
    for (const version of VERSIONS.filter((one) => one >= 2 && one < 9)) {
      const { ask } = await programOf(live, version);
      const read = (await ask('marks', { scope })).marks;
      const { rows } = (await ask('gradebook')).gradebook;
      for (const [who, { participation, allExcused }] of Object.entries(marks)) {
        const { marks: cells, adjusted } = rows.find(({ record }) => record === `r${who}`);
        const expected = allExcused ? undefined : participation;
        expect(read[who]?.participation, `${who}, version ${version}`).toBe(expected);
        if (version < 4 && adjusted === undefined) expect(cells[0]?.participation, who).toBe(expected);
        const { activities = [], marks: own } = await ask('evidence', { scope, who });
        if (version >= 5) expect(activities, who).toHaveLength(own.activities.offered);
      }
    }
  });
});

describe('an older client’s accepted command has the effect that it had in its release', () => {
  /** Seven students, and an agenda whose second step is one of battles. */
  async function arrived(seed, version) {
    const live = await BattleClass.open(`${seed}`);
    const dice = new Dice(`${seed} ${version}`);
    const steps = withIds(['arrive', 'battles', 'play', 'end'].map((kind) => anyStep(dice, kind)));
    await live.teach({ type: 'set-steps', steps });
    await live.arrive(7, 'idle');
    return { live, dice, steps, program: await programOf(live, version) };
  }

  const cases = (versions) => seedsFrom(0, 10).flatMap((seed) => versions.map((version) => [version, seed]));
  const placesIn = (live) => live.people.map((one) => live.placeOf(one));

  async function endGames(live, { ask }) {
    for (const { code } of live.rooms) {
      await ask('enter', { code, token: live.token, session: null, have: 0, beside: true });
      await ask('act', { id: newToken(), room: code, command: { type: 'end' } });
    }
  }

  test.each(cases(VERSIONS))('seats stay as version %s has arranged them: seed %s', async (version, seed) => {
    const { live, dice, program } = await arrived(seed, version);
    await (dice.below(2) === 0 ? live.next() : program.go(1));
    const [waiting, watching, swapped] = dice.shuffled(live.people);
    const { room } = live.placeOf(watching);
    await program.teach({ type: 'move', student: waiting.student, place: null });
    await program.teach({ type: 'move', student: watching.student, place: { room, seat: null, role: 'watcher' } });
    const roles = () => [waiting, watching, swapped].map((one) => live.placeOf(one)?.role);
    expect(roles()).toEqual([undefined, 'watcher', 'player']);

    await live.teach({ type: 'hold-nights', on: true });
    await endGames(live, program);
    await program.teach({ type: 'swap', students: [watching.student, swapped.student] });
    await live.teach({ type: 'hold-nights', on: false });
    await live.server.restart();
    await live.openDesk();
    for (const one of live.people) live.connect(one);
    await live.pass(50);
    expect(roles()).toEqual([undefined, 'player', 'watcher']);

    await (await programOf(live, version)).go(2);
    expect(roles()).toEqual(['player', 'player', 'watcher']);
  });

  const BEFORE_BATTLES = VERSIONS.filter((version) => !knows(version, 'battles'));

  test.each(cases(BEFORE_BATTLES))('version %s starts the step that it was shown: seed %s', async (version, seed) => {
    const { live, dice, steps, program } = await arrived(seed, version);
    const room = { ...live.desk.view.settings.room, armies: 5, level: 'exam' };
    await program.teach({ type: 'settle', settings: { room, leftovers: 'pairs' } });
    await live.arrive(4, 'idle');
    live.disconnect(dice.pick(live.people));
    await live.pass(310);
    await program.go(1);
    const { header } = live.rooms[0].game;
    expect([live.rooms.length, header.armies, header.level, header.battle]).toEqual([1, 5, 'exam', undefined]);
    expect(placesIn(live).map(({ role }) => role)).toEqual([...Array(10).fill('player'), 'partner']);

    // It stays that step when a page pauses it, and over a restart.
    await live.teach({ type: 'go', from: 1, to: 0 });
    await live.server.restart();
    await live.openDesk();
    for (const one of live.people) live.connect(one);
    await live.next();
    const places = placesIn(live);
    await endGames(live, await programOf(live, version));
    await live.pass(60);
    expect([live.desk.view.played.length, placesIn(live)]).toEqual([1, places]);
    expect(live.desk.view.agenda.steps).toEqual(steps);

    await live.teach({ type: 'go', from: 1, to: 1 });
    expect(live.rooms[0].game.header.armies).toBe(3);
    expect(live.rooms[0].state.series).toBe(1);
  });

  test.each(cases(BEFORE_BATTLES))(
    'when version %s closes a room, its students are left unseated: seed %s',
    async (version, seed) => {
      const { live, program } = await arrived(seed, version);
      await live.next();
      await live.teach({ type: 'hold-nights', on: true });
      await endGames(live, program);
      const [room, other] = live.desk.view.rooms;
      await program.teach({ type: 'close', room });
      expect(live.desk.view.rooms).toEqual([other]);
      expect(placesIn(live).filter((place) => place === null)).toHaveLength(4);
    },
  );

  test.each(cases([4, 7, 8]))(
    'two students whom version %s paired on one seat stay paired in later games: seed %s',
    async (version, seed) => {
      const { live, program } = await arrived(seed, version);
      await program.go(1);
      await endGames(live, program);
      const [player, partner] = live.people.filter((one) => live.placeOf(one).room === live.rooms[0].code);
      await program.teach({
        type: 'move',
        student: partner.student,
        place: { ...live.placeOf(player), role: 'partner' },
      });
      for (const game of ['second game', 'third game']) {
        await program.go(1);
        const partners = placesIn(live).filter(({ role }) => role === 'partner');
        expect(partners, game).toHaveLength(1);
        await endGames(live, program);
      }
    },
  );

  test.each(cases([4, 8]))(
    'version %s sees a battle step as a play step, in the next meeting and another protocol: seed %s',
    async (version, seed) => {
      const { live, program } = await arrived(seed, version);
      const kinds = async () => (await program.view()).agenda.steps.map(({ kind }) => kind);
      await live.teach({
        type: 'set-steps',
        steps: withIds(['arrive', 'battles'].map((kind) => ({ kind, minutes: 10 }))),
      });
      await program.go(1);
      await program.teach({ type: 'next-meeting', from: 1 });
      expect(await kinds()).toEqual(['arrive', 'play']);
      expect(live.desk.view.agenda.steps[1].kind).toBe('battles');

      const { steps } = (await program.view()).agenda;
      const settings = { room: defaultSettings(twoPhaseCommit), leftovers: 'bots' };
      await program.teach(
        version < 8 ? { type: 'settle', settings } : { type: 'set-steps', steps, protocol: twoPhaseCommit.id },
      );
      expect([live.desk.view.settings.room, await kinds()]).toEqual([settings.room, ['arrive', 'play']]);
    },
  );

  test.each(cases([4, 8]))(
    'version %s can add a lesson field to the running step without stopping its game: seed %s',
    async (version, seed) => {
      const { live, program } = await arrived(seed, version);
      await program.go(1);
      const { steps } = (await program.view()).agenda;
      const edited = steps.with(1, { ...steps[1], lesson: null });
      await program.teach({ type: 'set-steps', steps: edited, replaces: digestOf(steps) });
      expect([live.desk.view.agenda.steps, live.rooms[0].playing]).toEqual([edited, true]);
    },
  );

  test.each(VERSIONS.filter((one) => one >= 3 && !knows(one, 'skip')))(
    'a student on version %s can answer the quiz questions that they skipped on today’s client',
    async (version) => {
      const live = await BattleClass.open('skipped');
      const [student] = await live.arrive(1, 'idle');
      await live.teach({ type: 'go', from: 0, to: 3 });
      await skipQuestions(live, student, 3);
      const program = await Object.assign(new OlderStudent(live.server, version), { token: student.token }).attend(
        live.code,
        student.name,
      );
      for (let turn = 0; turn < 16; turn += 1) {
        await program.tick();
        await live.pass(1);
      }
      expect(program.view.quiz).toMatchObject({ size: 8, answered: 8 });
      expect(program.view.quiz).not.toHaveProperty('skipped');
    },
  );

  test('a battles step that becomes current when an older client edits the plan runs as the plain game it was shown', async () => {
    const { live, program } = await arrived(0, 3);
    await live.teach({
      type: 'set-steps',
      steps: withIds(['arrive', 'brief', 'battles'].map((kind) => ({ kind, minutes: 5 }))),
    });
    await program.go(1);
    await program.teach({ type: 'plan', steps: (await program.view()).plan.steps.toSpliced(1, 1) });
    await program.teach({ type: 'seat', all: false });
    expect([live.desk.view.agenda.steps[1].kind, live.rooms[0].state.series]).toEqual(['battles', undefined]);
  });

  test('an optional step that an older client starts counts for marks only if the instructor says so', async () => {
    const live = await BattleClass.open('optional');
    const [arrive, battles, ...rest] = live.desk.view.agenda.steps;
    await live.teach({ type: 'set-steps', steps: [arrive, rest[0], { ...battles, optional: true }, rest.at(-1)] });
    const [idle] = await live.arrive(1, 'idle');
    await live.next();
    const program = await programOf(live, 8);
    await program.go(2);
    await live.pass(100);
    await endGames(live, program);
    await live.pass(2);
    expect(await live.activitiesOf(idle)).toEqual([]);
    await live.teach({ type: 'count-activity', activity: live.desk.view.counting.activity, on: true });
    expect(await live.activitiesOf(idle)).toEqual(['play false']);
  });

  test.each(cases([8, 9]))(
    'homework drafts that version %s assigns after meetings are swapped go to the right meetings: seed %s',
    async (version, seed) => {
      const { live, dice, program } = await arrived(seed, version);
      await prepare(live, dice);
      const { drafts, agenda } = await program.view();
      const swap = { type: 'swap-meeting', meeting: 'later', current: 1 };
      await (version === 8 ? program.teach({ ...swap, replaces: digestOf(agenda.steps) }) : live.teach(swap));
      await live.teach({ type: 'save-draft', homework: { title: 'Third', until: null, task: drafts[0].task } });
      for (const { id, title, task } of drafts)
        await program.teach({ type: 'assign', draft: id, title, task, until: null });
      expect(live.desk.view.assignments.map(({ title, meeting }) => [title, meeting])).toEqual([
        ['First', 'later'],
        ['Second', 1],
      ]);
      expect(live.desk.view.drafts).toMatchObject([{ id: 3, title: 'Third' }]);
    },
  );
});
