/**
 * Who is signed in after an upgrade from the releases that stored devices, and how they go on. The students are named after what they did,
 * which `scenario-marks-devices.ts` and `scenario-marks-access.ts` told when each release was recorded. See README.md in this folder.
 */
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { hashToken } from '#server/system/random-ids.ts';
import type { Store } from '#shared/host/base/store.ts';
import { classStream, rosterStream } from '#shared/host/base/stream-names.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { PIN } from '../support/by-name.ts';
import { RETURN_VISIT, type Driver } from './driver.ts';
import { storedMarks } from './marks-files.ts';
import { attend, clientsOf, comeBack, conversationWith, signInByLink, tokenOf } from './recording.ts';
import { quizOf } from './scenario-mastery.ts';
import { finishScene } from './scenario-term.ts';
import { folderWith, openFolder, visit } from './stored-data.ts';
import { MARKS_FOLDER } from './transcript.ts';

const COMMITS = { '0.11.0': '30dc7ffe', '0.12.0': '45bf44ef' };

/** Each of these students keeps the same devices, which are listed by their labels. */
const each = (labels: string, ...names: string[]) => Object.fromEntries(names.map((name) => [name, labels]));

const LATECOMERS = ['Second Week', 'Added Late', 'Unlisted Late', 'Outage Lapsed', 'Outage Moved', 'Sealed Answered'];

/** She did each of these twice. */
const EVES_CELLS = [1, 2, 3, 4, 5, 6, 10, 11, 12].map((n) => `homework_${n}`).join(' ');

interface StoredClass {
  readonly release: keyof typeof COMMITS;
  readonly instructor: string;
  readonly joining: string;
  /** For every student with a device, those that stay signed in. */
  readonly kept: Readonly<Record<string, string>>;
  /** The devices that are signed in as somebody else, with that student's name. */
  readonly moved?: Readonly<Record<string, string>>;
  readonly verified: readonly string[];
  readonly needLink: readonly string[];
  /** The columns of each student's flagged cells. */
  readonly flagged?: Readonly<Record<string, string>>;
  /** The students on the list. */
  readonly unclear?: readonly string[];
}

const MARKED_0_12_0: StoredClass = {
  release: '0.12.0',
  instructor: 'teacher',
  joining: 'anybody',
  kept: {
    // A verified student keeps the devices with proof.
    ...each('link', 'Flagged Proven', 'Noted Proven', 'Link Elsewhere', 'Link Foreign'),
    ...each('phone', 'Approved Phone'),
    ...each('laptop', 'Approved Laptop'),
    ...each('link laptop', 'Paired Proof'),
    ...each('phone link', 'Link Mine'),
    // Anybody else keeps the first device, and those that were paired with it.
    ...each('phone', 'One Device', 'Homework Only', 'Typing Eror', 'Noted Typed', 'Signed Out', 'Link Unopened'),
    ...each('phone', 'Open Worksheet', 'Open Lesson', 'Merged Tries', 'Moved To', ...LATECOMERS),
    ...each('phone laptop', 'Paired New', 'Paired Worked', 'Paired Tries', 'Paired Mastery'),
    ...each('phone window3', 'Private Windows'),
    // An unknown device is signed out, even if the instructor chose its try.
    ...each('phone', 'Unknown Only', 'Flagged Ticket', 'Flagged Unfinished', 'Flagged Quiz', 'Flagged Lesson'),
    ...each('phone', 'Flagged Earlier', 'Settled Plain', 'Settled Chosen', 'Settled Reopened', 'Paired Unknown'),
    ...each('phone', 'Split Mastery', 'Moved From', 'Discarded Work', 'Declared Namesake', 'Many Devices'),
    ...each('phone', 'Overdue Plain', 'Overdue Partial', 'Overdue Extended', 'Open Unknown'),
    // Each laptop is the first device of another name.
    ...each('phone laptop', 'Moved New', 'Early Namesake'),
    ...each('laptop', 'Merged Alias'),
    // These were signed out before the upgrade, apart from the link that replaced hers.
    ...each('link', 'Link Replaced'),
    ...each('', 'Dropped Name', 'Left Class', 'Left Returned'),
  },
  moved: {
    'Moved New laptop': 'Moved New (2)',
    'Early Namesake laptop': 'Early Namesake (2)',
    'Merged Alias laptop': 'Merged Tries',
  },
  verified: [
    'Flagged Proven',
    'Paired Proof',
    'Approved Phone',
    'Approved Laptop',
    'Link Mine',
    'Link Elsewhere',
    'Link Foreign',
    'Link Replaced',
    'Noted Proven',
  ],
  needLink: ['Left Class', 'Left Returned'],
  flagged: {
    ...each('meeting_6', 'Flagged Ticket', 'Flagged Unfinished', 'Private Windows'),
    ...each('homework_15', 'Flagged Quiz', 'Flagged Earlier', 'Flagged Proven', 'Settled Reopened'),
    ...each('meeting_6 homework_15', 'Paired Tries', 'Approved Laptop', 'Link Foreign', 'Moved To', 'Merged Tries'),
    'Declared Namesake': 'meeting_6 homework_15 homework_16',
    'Flagged Lesson': 'homework_24',
    Eve: EVES_CELLS,
  },
  unclear: ['Yan', 'Early Namesake (2)', 'Moved New (2)', 'Unlisted Late', 'Typing Eror'],
};

/** That release made a separate student of a device that was refused, replaced, called a namesake's, or one too many. */
const MOVED_BY_0_11_0 = {
  'Admit Device phone': 'Admit Device (3)',
  'Admit Refused laptop': 'Admit Refused (2)',
  'Declared Namesake laptop': 'Declared Namesake (2)',
  'Impostor Victim impostor': 'Impostor Victim (2)',
  'Many Devices session6': 'Many Devices (7)',
  'Many Devices session7': 'Many Devices (8)',
  'Many Devices session8': 'Many Devices (9)',
  'Private Windows window1': 'Private Windows (2)',
  'Private Windows window2': 'Private Windows (3)',
};

const MARKED_0_11_0: StoredClass = {
  release: '0.11.0',
  instructor: 'teacher',
  joining: 'anybody',
  kept: {
    ...each('link', 'Waiting Proven', 'Link Mine', 'Link Foreign'),
    ...each('phone', 'Approved Phone'),
    // A device that the instructor admitted had proof, and the phone had none.
    ...each('laptop', 'Admit Plain', 'Admit Work'),
    ...each('session1 session2 session3 session4 session5 session6 session7 session8', 'Many Devices'),
    // The laptop was still waiting for the instructor.
    ...each('phone', 'Waiting Homework', 'Waiting Ticket', 'Waiting Repeat'),
    // The laptop was paired, or joined without proof.
    ...each('phone laptop', 'Joined Open', 'Joined Kept', 'Joined Chosen', 'Bulk Homework', 'Bulk Repeat'),
    ...each('phone laptop', 'Paired New', 'Paired Worked', 'Paired Mastery', 'Later Retry'),
    // Some of these devices are other students' by now.
    ...each('phone laptop', 'Admit Device', 'Admit Refused', 'Declared Namesake'),
    ...each('phone impostor', 'Impostor Victim'),
    ...each('phone window1 window2 window3', 'Private Windows'),
    ...each('phone', ...LATECOMERS),
  },
  moved: MOVED_BY_0_11_0,
  verified: [
    'Waiting Proven',
    'Admit Plain',
    'Admit Work',
    'Admit Device',
    'Approved Phone',
    'Link Mine',
    'Link Foreign',
    'Many Devices',
  ],
  needLink: [],
  flagged: {
    ...each('meeting_6 homework_15', 'Admit Plain', 'Admit Work', 'Link Foreign'),
    ...each('meeting_6 homework_15', 'Joined Chosen', 'Joined Kept', 'Joined Open'),
    ...each('homework_15', 'Bulk Repeat', 'Waiting Repeat'),
    // Private Windows paired a try after others were dropped, and Waiting Proven has work that waited under her proof.
    ...each('meeting_6', 'Private Windows', 'Waiting Ticket'),
    'Waiting Proven': 'homework_15 homework_16',
    'Later Retry': 'meeting_6 meeting_7',
    Eve: EVES_CELLS,
  },
  unclear: ['Yan', 'Unlisted Late', ...Object.values(MOVED_BY_0_11_0)],
};

const CLASSES: readonly StoredClass[] = [
  MARKED_0_11_0,
  MARKED_0_12_0,
  {
    release: '0.12.0',
    instructor: 'require-links',
    joining: 'nobody',
    kept: { 'Proven Link': 'link', 'Proven Approved': 'phone', ...each('', 'Unproven Phone', 'Unproven Locked') },
    verified: ['Proven Link', 'Proven Approved'],
    needLink: ['Unproven Phone', 'Unproven Locked'],
  },
  {
    release: '0.12.0',
    instructor: 'roster-only',
    joining: 'roster',
    kept: each('phone', 'Listed Phone', 'Unlisted Guest', 'Unlisted Home'),
    verified: [],
    needLink: [],
    unclear: ['Unlisted Guest', 'Unlisted Home'],
  },
  {
    release: '0.12.0',
    instructor: 'connected',
    joining: 'nobody',
    kept: { ...each('link', 'Launched Only', 'Both Ways'), 'Typed Only': 'phone' },
    verified: ['Launched Only', 'Both Ways'],
    needLink: [],
  },
];

/** The requests that the tests send to a stored class. */
function classAt(driver: Driver, { release, instructor }: StoredClass) {
  const marks = storedMarks(COMMITS[release]);
  const { code, devices, work = {} } = marks.restricted?.[instructor] ?? marks;
  const conversation = conversationWith(driver);
  const { [instructor]: teacher } = clientsOf(conversation, instructor);
  const browser = (token: string) => ({ ...clientsOf(conversation, token)[token], token });

  /** It may be refused. */
  const ask = async (request: string, payload: object) =>
    (await driver.perform({ who: 'visitor', request, payload })).answer;

  async function asTeacher(request: string, payload = {}) {
    const entered = await teacher.send('enterClass', { code, token: teacher.token });
    const answer = request === 'enterClass' ? entered : await teacher.send(request, payload);
    await teacher.send('hang up');
    return answer;
  }

  function worksheet(assignment: number, token: string) {
    const send = (command?: object) => browser(token).send('worksheet', { code, assignment, token, command });
    const recording = { rightOption: paxos.questions.solve };
    return quizOf(recording, send, async () => (await send()).worksheet.quiz);
  }

  async function marksOf(student: string, column: string) {
    const { columns, rows } = (await asTeacher('gradebook')).gradebook;
    return rows.find(({ name }) => name === student).marks[columns.findIndex(({ id }) => id === column)];
  }

  return {
    code,
    devices,
    work,
    browser,
    ask,
    asTeacher,
    worksheet,
    marksOf,
    /** The name of the student whom the token is signed in as. */
    whose: async (token: string) => (await ask('assignment', { code, assignment: 1, as: token })).assignment.name,
    enter: (room: string, token: string) => ask('enter', { code: room, token, session: null, have: 0 }),
  };
}

type Class = ReturnType<typeof classAt>;

/** Returns a function that starts a server on one copy of the stored class. `prepare` may change or wrap its store. */
function copyOf(stored: StoredClass) {
  const folder = folderWith(path.join(MARKS_FOLDER, `${COMMITS[stored.release]}.db`));
  return async (play: (one: Class) => Promise<void>, prepare = (store: Store): Store | Promise<Store> => store) =>
    visit(await prepare(await openFolder(folder)), RETURN_VISIT, (driver) => play(classAt(driver, stored)));
}

describe.each(CLASSES)('the class of $instructor that release $release stored', (stored) => {
  const stays = (name: string, label: string): boolean => stored.kept[name].split(' ').includes(label);

  async function expectKeptDevices({ devices, whose }: Class): Promise<void> {
    const kept: Record<string, string> = {};
    const moved: Record<string, string> = {};
    for (const [name, tokens] of Object.entries(devices)) {
      const labels = [];
      for (const [label, token] of Object.entries(tokens)) {
        const student = await whose(token);
        if (student === undefined) continue;
        labels.push(label);
        if (student !== name) moved[`${name} ${label}`] = student;
      }
      kept[name] = labels.join(' ');
    }
    expect({ kept, moved }).toEqual({ kept: stored.kept, moved: stored.moved ?? {} });
  }

  test('keeps only the devices that can’t be an impostor’s signed in, also once its records are stored again', async () => {
    const start = copyOf(stored);
    await start(async (one) => {
      await expectKeptDevices(one);
      await one.asTeacher('records', { command: { type: 'let-in', students: [] } });
    });
    await start(expectKeptDevices);
  });

  test('lets no token of a signed-out device into the class, a worksheet or an attempt’s room', () =>
    copyOf(stored)(async ({ code, devices, work, ask, enter }) => {
      const answers: Record<string, string> = {};
      for (const [name, tokens] of Object.entries(devices)) {
        for (const [label, own] of Object.entries(tokens).filter(([one]) => !stays(name, one))) {
          answers[`${name} ${label}`] = (await ask('enterClass', { code, token: own })).code;
          const begun = Object.entries(work[name] ?? {}).filter(([key]) => key.startsWith(`${label} `));
          for (const [key, { token, room }] of begun) {
            const assignment = Number(key.split('_')[1]);
            const answer = await (room ? enter(room, token) : ask('worksheet', { code, assignment, token }));
            answers[`${name} ${key}`] = answer.code;
          }
        }
      }
      answers['a stranger'] = (await ask('enterClass', { code, token: tokenOf('stranger') })).code;
      expect(answers).toEqual(each('bad-token', ...Object.keys(answers)));
    }));

  test('tells the instructor its joining rule, who is verified, who needs a link, and what is on the list', () =>
    copyOf(stored)(async ({ asTeacher }) => {
      const { records } = await asTeacher('records');
      const { students, cells } = await asTeacher('unclear');
      const nameOf = ({ record }) => records.find((one) => one.record === record).name;
      const having = (field: string) => records.filter((one) => one[field]).map(nameOf);
      const columns = Object.entries(Object.groupBy(cells, nameOf));
      expect({
        joining: (await asTeacher('enterClass')).class.joining,
        verified: having('verified'),
        needLink: having('needsLink'),
        flagged: Object.fromEntries(columns.map(([name, own]) => [name, own.map(({ column }) => column).join(' ')])),
        unclear: students.map(nameOf).sort(),
      }).toEqual({
        joining: stored.joining,
        verified: stored.verified,
        needLink: stored.needLink,
        flagged: stored.flagged ?? {},
        unclear: stored.unclear?.toSorted() ?? [],
      });
    }));
});

test.each([MARKED_0_11_0, MARKED_0_12_0])(
  'the name of a student of release $release signs nobody in until she has chosen a PIN in her first browser',
  (stored) =>
    copyOf(stored)(async ({ code, devices, browser, whose }) => {
      const name = 'Second Week';
      const [phone, laptop] = [devices[name].phone, tokenOf('laptop')].map(browser);
      const needsPin = async () => (await phone.send('enterClass', { code, token: phone.token })).class.needsPin;
      await attend(laptop, code, name, {}, 'no-pin');
      await comeBack(laptop, code, name, 'no-pin');
      expect(await whose(laptop.token)).toBeUndefined();
      expect(await needsPin()).toBe(true);

      await phone.send('setPin', { code, token: phone.token, pin: PIN });
      await comeBack(laptop, code, name);
      expect(await whose(laptop.token)).toBe(name);
      expect(await needsPin()).toBeUndefined();
    }),
);

describe('after an upgrade from release 0.12.0', () => {
  const start = (...args: Parameters<ReturnType<typeof copyOf>>) => copyOf(MARKED_0_12_0)(...args);
  const { code, devices, work } = storedMarks(COMMITS['0.12.0']);
  const MASTERY = 23;
  const OPEN_QUIZ = 36;
  const OPEN_LESSON = 37;
  const FULL = { participation: 100, understanding: 100 };

  /** Adds events that 0.12.0 could have logged next. */
  const withLogged = (events: readonly object[]) => async (store: Store) => {
    const stream = classStream(code);
    const lines = events.map((event) => JSON.stringify(event));
    await store.commit([{ stream, after: (await store.lengths([stream])).get(stream), lines, commands: [] }]);
    return store;
  };

  const TOKENS = {
    'her token for the class': (name: string) => devices[name].phone,
    'the token that her open page has': (name: string, assignment: number) =>
      work[name][`phone homework_${assignment}`].token,
  };

  describe.each(Object.entries(TOKENS))('with %s', (_, tokenFor) => {
    test('a student answers the question that was on her screen, and finishes her worksheet', () =>
      start(async ({ worksheet, marksOf }) => {
        const sheet = worksheet(OPEN_QUIZ, tokenFor('Open Worksheet', OPEN_QUIZ));
        const { answered, current } = await sheet.read();
        expect([answered, current.answer]).toEqual([1, null]);
        await sheet.pick(current, 'r');
        await sheet.answer('r');
        expect(await marksOf('Open Worksheet', `homework_${OPEN_QUIZ}`)).toEqual(FULL);
      }));

    test('a student goes on with each concept’s longest run on any of her devices', () => {
      // Both have begun on promising, which the phone has mastered. These answers put the laptop ahead on choosing.
      const answers = Object.entries({ p68: false, p69: true }).map(([who, right]) => {
        const source = { kind: 'question', topic: 'choosing', seed: `v3:${who}`, option: 'time-09:00' };
        const evidence = [{ concept: 'choosing', right, helped: false, source }];
        return { type: 'observed', scope: { assignment: MASTERY }, who, evidence };
      });
      return start(async ({ worksheet, marksOf }) => {
        const sheet = worksheet(MASTERY, tokenFor('Split Mastery', MASTERY));
        expect((await sheet.read()).mastery.runs).toEqual({ promising: 2, choosing: 1 });
        await sheet.answer('r');
        expect(await marksOf('Split Mastery', `homework_${MASTERY}`)).toEqual(FULL);
      }, withLogged(answers));
    });

    test('a student finishes the lesson that she was in the middle of', () =>
      start(async ({ browser, marksOf }) => {
        const { room } = work['Open Lesson'][`phone homework_${OPEN_LESSON}`];
        const page = browser(tokenFor('Open Lesson', OPEN_LESSON));
        const attempt = await page.send('attempt', { code, assignment: OPEN_LESSON, role: 'A1', token: page.token });
        expect(attempt).toMatchObject({ code: room, number: 1 });
        await page.enter(room, page.token);
        await finishScene(page);
        expect(await marksOf('Open Lesson', `homework_${OPEN_LESSON}`)).toEqual(await marksOf('Zoe', 'homework_1'));
      }));
  });

  test('signing out also ends the tokens that a browser had for its worksheets', () =>
    start(async ({ ask, whose }) => {
      const { token } = work['Open Worksheet'][`phone homework_${OPEN_QUIZ}`];
      expect(await whose(token)).toBe('Open Worksheet');
      await ask('revokeToken', { code, token: devices['Open Worksheet'].phone });
      expect(await whose(token)).toBeUndefined();
    }));

  test('a student’s first browser finishes the worksheet that her signed-out one began', () =>
    start(async ({ worksheet, marksOf }) => {
      const sheet = worksheet(OPEN_QUIZ, devices['Open Unknown'].phone);
      const { answered, current } = await sheet.read();
      expect([answered, current.answer]).toEqual([1, null]);
      await sheet.pick(current, 'r');
      await sheet.answer('r');
      expect(await marksOf('Open Unknown', `homework_${OPEN_QUIZ}`)).toEqual(FULL);
    }));

  test('a student’s first browser shows the marks that her signed-out one earned', () =>
    start(async ({ browser }) => {
      const phone = browser(devices['Unknown Only'].phone);
      await phone.send('enterClass', { code, token: phone.token });
      const { columns, rows } = (await phone.send('ownTerm', {})).gradebook;
      const marksIn = (column: string) => rows[0].marks[columns.findIndex(({ id }) => id === column)];
      expect(['meeting_6', 'homework_15'].map(marksIn)).toEqual([FULL, FULL]);
    }));

  test('a meeting’s room admits a verified student’s link, and not the signed-out phone with which she first came', () =>
    start(async ({ browser, asTeacher, enter }) => {
      const { phone, link } = devices['Link Elsewhere'];
      const { student } = (await browser(link).send('enterClass', { code, token: link })).class;
      await asTeacher('teach', { id: 'seat-everybody', command: { type: 'seat', all: true } });
      const { room } = (await asTeacher('enterClass')).class.students.find((one) => one.student === student).place;
      expect(await enter(room, link)).toMatchObject({ ok: true });
      expect(await enter(room, phone)).toMatchObject({ code: 'bad-token' });
    }));

  test('a worksheet that two devices had open keeps only the token of the one that stays signed in', async () => {
    const server = copyOf(MARKED_0_12_0);
    let person: string;
    await server(async ({ asTeacher }) => {
      const { aliases } = (await asTeacher('records')).records.find(({ name }) => name === 'Link Elsewhere');
      person = aliases.at(-1).who;
    });
    const openings = ['link', 'phone'].map((label) => {
      const [token, device] = [tokenOf(label), devices['Link Elsewhere'][label]].map(hashToken);
      return { type: 'worksheet-begun', assignment: OPEN_QUIZ, person, at: RETURN_VISIT, token, device };
    });
    await server(async ({ whose }) => {
      expect(await whose(tokenOf('link'))).toBe('Link Elsewhere');
      expect(await whose(tokenOf('phone'))).toBeUndefined();
    }, withLogged(openings));
  });

  test('a device with proof stays signed in if its pseudonym has left, and its student is in the class under another', async () => {
    const server = copyOf(MARKED_0_12_0);
    let student: string;
    await server(async ({ asTeacher }) => {
      const { aliases } = (await asTeacher('records')).records.find(({ name }) => name === 'Approved Laptop');
      student = aliases.findLast(({ who }) => who.startsWith('s')).who;
    });
    await server(
      async ({ whose }) => expect(await whose(devices['Approved Laptop'].laptop)).toBe('Approved Laptop'),
      withLogged([{ type: 'withdrew', student, asks: false }]),
    );
  });

  test('a damaged row signs its own student out, and no unknown device in', async () => {
    async function withDamagedRow(store: Store): Promise<Store> {
      const rows = new Map(await store.names(rosterStream(code)));
      const damaged = new Map([...rows].filter(([, text]) => text.includes('"name":"Flagged Quiz"')));
      for (const row of damaged.keys()) rows.delete(row);
      await store.setNames(rosterStream(code), rows);
      return {
        ...store,
        damagedNames: (stream) => Promise.resolve(stream === rosterStream(code) ? damaged : new Map()),
      };
    }
    await start(async ({ whose, asTeacher }) => {
      const { phone, laptop } = devices['Flagged Quiz'];
      expect([await whose(phone), await whose(laptop)]).toEqual([undefined, undefined]);
      expect(await whose(devices['Flagged Ticket'].phone)).toBe('Flagged Ticket');
      const { records } = await asTeacher('records');
      expect(records.filter(({ damaged }) => damaged)).toMatchObject([{ name: 'Flagged Quiz', needsLink: true }]);
    }, withDamagedRow);
  });
});

test('a student of a class that required links, whose only browser had no proof, gets her work back by her link', () =>
  copyOf(CLASSES.find(({ instructor }) => instructor === 'require-links'))(async (one) => {
    const { code, browser, asTeacher, whose, worksheet } = one;
    const recordOf = async () => (await asTeacher('records')).records.find(({ name }) => name === 'Unproven Phone');
    const { record } = await recordOf();
    const { link } = (await asTeacher('links')).links.find((own) => own.record === record);
    const phone = browser(tokenOf('phone'));
    await signInByLink(phone, code, link, { mine: true });
    expect(await whose(phone.token)).toBe('Unproven Phone');
    expect(await worksheet(1, phone.token).read()).toMatchObject({ answered: 2, right: 1 });
    expect(await recordOf()).not.toHaveProperty('needsLink');
  }));
