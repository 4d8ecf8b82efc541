import { generateKeyPairSync } from 'node:crypto';
import { UnsecuredJWT, decodeJwt } from 'jose';
import { describe, expect, onTestFinished, test } from 'vitest';
import { CLAIM } from '#server/lms/names.ts';
import { removeRegistration } from '#server/lms/platforms.ts';
import { newToken } from '#server/system/random-ids.ts';
import { rosterStream } from '#shared/host/base/stream-names.ts';
import { PIN } from '../../support/by-name.ts';
import { instructorAt, LiveStudent } from '../../support/live-class.ts';
import { startServer } from '../../support/live-server.ts';
import { ADA, BOB, connectedClass, CY, RAVI, registeredClass, TOVE } from '../../support/lms-class.ts';
import { person } from '../../support/stand-in-lms.ts';
import { accepted, entry } from '../../support/term-class.ts';

const COPY = { [CLAIM.context]: { id: '9', title: 'Distributed Systems' } };

describe('a launch that isn’t genuine gets no proof', () => {
  test.each([
    ['another deployment', { [CLAIM.deployment]: '2' }, 'bad-launch'],
    ['another kind of message', { [CLAIM.messageType]: 'LtiDeepLinkingRequest' }, 'bad-launch'],
    ['another version', { [CLAIM.version]: '1.1' }, 'bad-launch'],
    ['another nonce', { nonce: 'other' }, 'bad-launch'],
    ['a second audience', { aud: ['client-1', 'other'] }, 'bad-launch'],
    ['another authorised party', { azp: 'other' }, 'bad-launch'],
    ['no user', { sub: undefined }, 'bad-launch'],
    ['no course', { [CLAIM.context]: undefined }, 'bad-launch'],
    ['no expiry', { exp: undefined }, 'bad-launch'],
    ['another issuer', { iss: 'https://other.example' }, 'unknown-lms'],
    ['another client', { aud: 'other' }, 'unknown-lms'],
    [
      'only a role in the institution',
      { [CLAIM.roles]: ['http://purl.imsglobal.org/vocab/lis/v2/institution/person#Instructor'] },
      'no-course-role',
    ],
    [
      'Canvas’s test student',
      { [CLAIM.roles]: ['Learner', 'http://purl.imsglobal.org/vocab/lti/system/person#TestUser'] },
      'no-course-role',
    ],
  ])('%s', async (_, changes, code) => {
    const { ask, posted } = await registeredClass();
    expect(await ask('finishLaunch', await posted(TOVE, changes))).toEqual({ ok: false, code, params: {} });
  });

  test('another key, no signature, or no token at all', async () => {
    const { ask, posted } = await registeredClass();
    const forged = await posted(TOVE, {}, generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey);
    for (const idToken of [forged.idToken, new UnsecuredJWT(decodeJwt(forged.idToken)).encode(), 'a.b.c', ''])
      expect((await ask('finishLaunch', { ...forged, idToken })).code).toBe('bad-launch');
  });

  test('one that another browser finishes, which doesn’t spend it', async () => {
    const { ask, posted } = await registeredClass();
    const own = await posted(ADA);
    const other = await posted(BOB);
    for (const stolen of [
      { ...own, flow: other.flow },
      { ...own, state: other.state },
      { ...other, idToken: own.idToken },
    ])
      expect((await ask('finishLaunch', stolen)).code).toBe('bad-launch');
    accepted(await ask('finishLaunch', own));
  });

  test('one that is replayed, at once or after a restart, or has expired', async () => {
    const { term, ask, posted } = await registeredClass();
    const used = await posted(ADA);
    const late = await posted(ADA);
    const answers = await Promise.all([1, 2].map(() => ask('finishLaunch', used)));
    expect(answers.filter(({ ok }) => ok)).toHaveLength(1);
    await term.restart();
    expect((await ask('finishLaunch', used)).code).toBe('stale-launch');
    term.now += 121_000;
    expect((await ask('finishLaunch', late)).code).toBe('stale-launch');
  });
});

test('a proof opens nothing once it is altered, is an hour old, or its platform has been removed', async () => {
  const { term, code, ask, launch } = await connectedClass();
  const { proof } = await launch(ADA);
  const [flow, content] = proof.split('.');
  const promoted = Buffer.from(content, 'base64url').toString().replace('"student"', '"teacher"');
  const enter = async (secret) =>
    (await ask('signIn', { code, token: newToken(), by: { kind: 'launch', secret } })).code;
  expect(await enter(`${flow}.${Buffer.from(promoted).toString('base64url')}`)).toBe('stale-launch');
  term.now += 3_600_000;
  expect(await enter(proof)).toBe('stale-launch');
  const fresh = await launch(ADA);
  await removeRegistration(term.store, 'LMS234');
  expect(await enter(fresh.proof)).toBe('unknown-lms');
});

test('a launch that one server begins is finished by another, once, and its proof works at both', async () => {
  const { term, code, ask, posted } = await connectedClass();
  const server = await startServer({ store: term.store, shared: true, wallTime: () => term.now });
  const other = new LiveStudent(server.origin, 'other');
  const request = await posted(ADA);
  const { proof } = accepted(await other.request('finishLaunch', request));
  expect((await ask('finishLaunch', request)).code).toBe('stale-launch');
  const signIn = { code, token: newToken(), by: { kind: 'launch', secret: proof } };
  expect(await other.request('signIn', signIn)).toMatchObject({ name: 'Ada Byron', in: true });
  expect(await ask('signIn', signIn)).toMatchObject({ name: 'Ada Byron', in: true });
  other.close();
  await server.close();
});

describe('a course and its class', () => {
  test('only a teacher’s launch connects them, and a copy of the course doesn’t open that class', async () => {
    const { term, code, ask, launch, connect } = await registeredClass();
    expect((await connect({}, ADA)).code).toBe('no-course-role');
    expect(await launch(ADA)).toMatchObject({ role: 'student', code: null });
    accepted(await connect());
    await term.restart();
    expect([(await launch(ADA)).code, (await term.desk()).course]).toMatchObject([
      code,
      { title: 'Distributed Systems', teachers: 0 },
    ]);
    const copied = await launch(TOVE, COPY);
    expect([copied.code, (await ask('enterCourse', { code, proof: copied.proof })).code]).toEqual([null, 'no-course']);
    expect((await connect(COPY)).code).toBe('class-connected');
  });

  test('a second class gets the course only once the first has let it go', async () => {
    const { term, teach, launch } = await connectedClass();
    const other = instructorAt(term);
    const code = await other.openClass();
    const command = { type: 'connect', proof: (await launch(TOVE)).proof };
    expect((await other.request('course', { command })).code).toBe('course-taken');
    accepted(await teach('course', { command: { type: 'disconnect' } }));
    expect([(await launch(ADA)).code, (await term.desk()).course]).toEqual([null, undefined]);
    accepted(await other.request('course', { command }));
    expect((await launch(ADA)).code).toBe(code);
    accepted(await other.request('deleteClass', { code }));
    expect([(await launch(ADA)).code, (await term.store.names(`course/${code}`)).size]).toEqual([null, 0]);
    other.close();
  });

  test('a class’s material has nothing of its course', async () => {
    const { teach, lms } = await connectedClass();
    expect(JSON.stringify(accepted(await teach('material', { part: 0 })))).not.toMatch(
      new RegExp(`LMS234|${lms.origin}`),
    );
  });
});

describe('who may join a connected class', () => {
  const join = ({ ask, code }, name) => ask('attend', { code, name, token: newToken(), newPin: PIN });

  test('connecting closes it to new names, listed or not, and signs nobody out', async () => {
    const all = await registeredClass();
    const { term, code, ask, connect, importRoster } = all;
    const early = await term.attend('Di Ma');
    accepted(await connect());
    await importRoster();
    await term.restart();
    expect((await ask('look', { code })).class).toMatchObject({ joining: 'nobody' });
    for (const name of ['Ada Byron', 'Ed Ng']) expect((await join(all, name)).code).toBe('names-closed');
    for (const token of [early, await term.attend('Di Ma')]) expect((await term.enter(token)).name).toBe('Di Ma');
  });

  test('neither an upload of the roster nor disconnecting opens it again', async () => {
    const all = await connectedClass();
    const { term, teach } = all;
    for (const only of [true, false]) accepted(await teach('roster', { names: ['Ada Byron', 'Di Ma'], only }));
    expect((await term.desk()).joining).toBe('nobody');
    accepted(await teach('course', { command: { type: 'disconnect' } }));
    await term.restart();
    expect([(await term.desk()).joining, (await join(all, 'Di Ma')).code]).toEqual(['nobody', 'names-closed']);
  });

  test('the instructor’s later choice outlasts a teacher’s launch and connecting the same course again', async () => {
    const { term, enter, connect } = await connectedClass();
    await term.teach({ type: 'set-joining', joining: 'roster' });
    accepted(await enter(TOVE));
    accepted(await connect());
    expect((await term.desk()).joining).toBe('roster');
  });

  test('the dashboard is told how many names were turned away, until the roster may join', async () => {
    const all = await connectedClass();
    const { term, code, ask, enter } = all;
    await enter(CY);
    for (const name of ['Ada Byron', 'ada byron', 'Bob Lee', 'Cy Oz']) await join(all, name);
    await ask('attend', { code, name: 'Di Ma', token: newToken(), fromHome: true });
    await term.instructor.until(() => term.instructor.desk.turnedAway === 3, 'three names');
    await term.teach({ type: 'set-joining', joining: 'roster' });
    expect((await term.desk()).turnedAway).toBeUndefined();
    accepted(await join(all, 'Ada Byron'));
  });

  test('the names that were turned away in one meeting don’t count in the next', async () => {
    const all = await connectedClass();
    await join(all, 'Ada Byron');
    expect((await all.term.desk()).turnedAway).toBe(1);
    await all.term.nextMeeting();
    expect((await all.term.desk()).turnedAway).toBeUndefined();
  });
});

describe('the address that leads from the class’s code to the course', () => {
  const ANOTHER_LMS = { [CLAIM.platform]: { product_family_code: 'canvas' } };
  const PASTED = 'https://canvas.example.edu/courses/2/modules/items/31';

  /** It was connected by a launch that gave no address. */
  async function withoutAddress() {
    const all = await registeredClass();
    const { code, ask, teach } = all;
    accepted(await all.connect(ANOTHER_LMS));
    await all.importRoster();
    const entrance = async () => accepted(await ask('look', { code })).class.course;
    const paste = (address) => teach('course', { command: { type: 'set-address', address } });
    expect(await entrance()).toEqual({ title: 'Distributed Systems' });
    return { ...all, entrance, paste };
  }

  test.each([
    ['the owner', TOVE],
    ['a student', ADA],
    ['a student who has to wait', '30'],
    ['a teacher who has to wait', RAVI],
  ])('a launch from Moodle by %s stores the activity’s, and never their session key', async (_, sub) => {
    const { term, lms, code, enter, entrance } = await withoutAddress();
    Object.assign(lms.people, { 30: person('Di', 'Ma'), [RAVI]: person('Ravi', 'Naidu', { role: 'teacher' }) });
    accepted(await enter(sub));
    await term.restart();
    const address = `${lms.origin}/mod/lti/view.php?l=7`;
    expect(await entrance()).toEqual({ title: 'Distributed Systems', lms: 'Moodle', address });
    expect(JSON.stringify([...(await term.store.names(`course/${code}`))])).not.toContain('sesskey');
  });

  test('a launch from a copy of the course, or with an activity’s id that isn’t a number, stores none', async () => {
    const { code, ask, launch, entrance } = await withoutAddress();
    for (const changes of [COPY, { [CLAIM.link]: { id: '7&action=gradeReport' } }]) {
      const by = { kind: 'launch', secret: (await launch(ADA, changes)).proof };
      await ask('signIn', { code, token: newToken(), by });
    }
    expect(await entrance()).toEqual({ title: 'Distributed Systems', lms: 'Moodle' });
  });

  test('one that the instructor pastes outlasts the launches that give none, until it is removed', async () => {
    const { code, ask, launch, connect, entrance, paste } = await withoutAddress();
    accepted(await paste(` ${PASTED}\n`));
    const by = { kind: 'launch', secret: (await launch(ADA, ANOTHER_LMS)).proof };
    accepted(await ask('signIn', { code, token: newToken(), by }));
    accepted(await ask('enterCourse', { code, proof: (await launch(TOVE, ANOTHER_LMS)).proof }));
    accepted(await connect(ANOTHER_LMS));
    expect((await entrance()).address).toBe(PASTED);
    accepted(await paste(null));
    expect(await entrance()).toEqual({ title: 'Distributed Systems' });
  });

  test('a pasted one is refused if it isn’t a web address, or holds a session key or a password', async () => {
    const { lms, entrance, paste } = await withoutAddress();
    for (const address of ['', 'my course', 'javascript:alert(1)', lms.returnUrl, 'https://:secret@example.edu/'])
      expect((await paste(address)).code, address).toBe('bad-address');
    expect(await entrance()).not.toHaveProperty('address');
  });
});

describe('teachers', () => {
  test.each([
    ['the owner', TOVE, 'owner'],
    ['a colleague', RAVI, 'marker'],
  ])(
    'signing out ends the token that a launch gave %s, and leaves their account and other browsers',
    async (_, sub, role) => {
      const { term, lms, code, ask, teach, enter } = await connectedClass();
      lms.people[RAVI] = person('Ravi', 'Naidu', { role: 'teacher' });
      await enter(RAVI);
      const [{ person: ravi }] = accepted(await teach('course')).teachers;
      accepted(await teach('course', { command: { type: 'approve', person: ravi, as: 'marker' } }));
      const roleOf = async (token) => accepted(await term.phone.enterClass(code, token)).class.you?.role ?? 'owner';
      const inLab = accepted(await enter(sub)).token;
      const atHome = accepted(await enter(sub)).token;
      const leftOpen = Object.assign(instructorAt(term), { code });
      onTestFinished(() => leftOpen.close());
      accepted(await leftOpen.enterClass(inLab));
      const dismissal = new Promise((resolve) => leftOpen.socket.once('outOfClass', resolve));

      accepted(await ask('revokeToken', { code, token: inLab }));
      expect(await dismissal).toBe('removed');
      await term.restart();
      expect((await term.phone.enterClass(code, inLab)).code).toBe('bad-token');
      expect(await roleOf(atHome)).toBe(role);
      term.reconnectPhone();
      accepted(await ask('revokeToken', { code, token: atHome }));
      expect(await roleOf(accepted(await enter(sub)).token)).toBe(role);
    },
  );

  test('a teacher’s launch signs in no student, and a student’s opens no dashboard', async () => {
    const { code, ask, launch } = await connectedClass();
    const by = { kind: 'launch', secret: (await launch(TOVE)).proof };
    expect((await ask('signIn', { code, token: newToken(), by })).code).toBe('not-student');
    expect((await ask('enterCourse', { code, proof: (await launch(ADA)).proof })).code).toBe('no-course-role');
  });

  test('the owner gets a random token for each browser, until their link is replaced', async () => {
    const { term, enter, connect } = await connectedClass();
    const first = accepted(await enter(TOVE)).token;
    const second = accepted(await enter(TOVE)).token;
    expect([first === second, accepted(await enter(TOVE, { token: first })).token]).toEqual([false, first]);
    expect(accepted(await term.phone.enterClass(term.code, second)).class).toMatchObject({ role: 'instructor' });
    term.reconnectPhone();
    const token = newToken();
    accepted(await term.instructor.request('relink', { token }));
    expect((await term.phone.enterClass(term.code, first)).code).toBe('bad-token');
    expect(accepted(await enter(TOVE)).token).toBeNull();
    accepted(await term.instructor.enterClass(token));
    accepted(await connect());
    expect(accepted(await enter(TOVE)).token).not.toBeNull();
  });

  test('another one waits for the owner, is no student meanwhile, and gets only the role that is approved', async () => {
    const { term, lms, teach, enter } = await connectedClass();
    lms.people[RAVI] = person('Ravi', 'Naidu', { role: 'non-editing' });
    expect(accepted(await enter(RAVI)).token).toBeNull();
    expect(accepted(await teach('courseRoster')).students).toHaveLength(3);
    const [{ person: ravi, name }] = accepted(await teach('course')).teachers;
    expect([name, (await term.desk()).course.teachers]).toEqual(['Ravi Naidu', 1]);
    accepted(await teach('course', { command: { type: 'approve', person: ravi, as: 'assistant' } }));
    const { token } = accepted(await enter(RAVI, { again: true }));
    expect(accepted(await term.phone.enterClass(term.code, token)).class.you).toMatchObject({ role: 'assistant' });
    for (const [request, payload] of [
      ['previewGrades', { again: false }],
      ['course', {}],
      ['courseRoster', {}],
    ])
      expect((await term.phone.request(request, payload)).code).toBe('not-permitted');
    term.reconnectPhone();
    accepted(await teach('team', { command: { type: 'revoke', colleague: 't1' } }));
    expect(accepted(await enter(RAVI)).token).toBeNull();
    accepted(await teach('course', { command: { type: 'decline', person: ravi } }));
    expect((await enter(RAVI, { again: true })).code).toBe('account-declined');
  });
});

describe('students', () => {
  test('the roster has every page of active students, with Chinese names in their own order', async () => {
    const { lms, teach } = await connectedClass();
    lms.people['20'] = person('小明', '王', { email: '' });
    lms.people['21'] = person('Sven', 'Åkesson', { suspended: true });
    lms.people['22'] = person('', '', { email: '' });
    const { students } = accepted(await teach('courseRoster'));
    expect(students.map(({ name, id }) => [name, id])).toEqual([
      ['Ada Byron', '0011'],
      ['Bob Lee', null],
      ['Cy Oz', null],
      ['王小明', null],
      [expect.stringMatching(/^LMS /), null],
    ]);
  });

  test('a next page on another origin isn’t fetched', async () => {
    const { lms, teach } = await connectedClass();
    const next = `${lms.origin.replace('localhost', '127.0.0.1')}/more`;
    lms.interfere = ({ path }, response, go) =>
      path === '/members' ? response.links({ next }).json({ members: [] }) : go();
    expect([(await teach('courseRoster')).code, lms.requests.includes('GET /more')]).toEqual(['lms-refused', false]);
  });

  test('a launch signs a student in by the account alone, whatever name and address it has now', async () => {
    const { term, lms, enter } = await connectedClass();
    lms.people[BOB] = person('Ada', 'Byron', { number: '0011' });
    const { token } = accepted(await enter(BOB));
    expect((await term.ownTerm(token)).rows).toMatchObject([{ name: 'Bob Lee' }]);
    expect(term.phone.desk.verified).toBe(true);
  });

  test('a launch signs in the browser’s own token, which Sign out ends, and never hands over the personal link', async () => {
    const { term, code, ask, launch, enter } = await connectedClass();
    const link = await term.linkOf(await term.recordOf('Ada Byron'));
    const launched = await launch(ADA);
    const token = newToken();
    const answer = await ask('signIn', { code, token, by: { kind: 'launch', secret: launched.proof } });
    expect(answer).toEqual({ ok: true, name: 'Ada Byron', in: true });
    const proven = Buffer.from(launched.proof.split('.')[1], 'base64url').toString();
    expect(JSON.stringify([launched, proven, await term.enter(token), await term.ownTerm(token)])).not.toContain(link);

    const other = accepted(await enter(ADA)).token;
    term.reconnectPhone();
    accepted(await ask('revokeToken', { code, token }));
    for (const ended of [token, link]) expect((await term.phone.enterClass(code, ended)).code).toBe('bad-token');
    expect((await term.enter(other)).name).toBe('Ada Byron');
  });

  test('anybody else waits, even with a listed address, until they are matched, added or brought in by the roster', async () => {
    const { term, lms, teach, enter, importRoster } = await connectedClass();
    await term.upload([entry('Di Ma', null, 'di@example.edu')], 'add');
    Object.assign(lms.people, { 30: person('Di', 'Ma'), 31: person('Ed', 'Ng'), 32: person('Fay', 'Wu') });
    for (const sub of ['30', '31', '32']) expect(accepted(await enter(sub)).token).toBeNull();
    const [di, ed] = accepted(await teach('waitingAccounts')).accounts;
    const record = await term.recordOf('Di Ma');
    expect([di.fits, ed.fits]).toEqual([[record], []]);
    accepted(await teach('waitingAccounts', { command: { type: 'match', person: di.person, record } }));
    accepted(await teach('waitingAccounts', { command: { type: 'add', person: ed.person } }));
    await importRoster();
    const { roster, waitingAccounts } = await term.desk();
    expect([roster.slice(3).map(({ name }) => name), waitingAccounts]).toEqual([
      ['Di Ma', 'Ed Ng', 'Fay Wu'],
      undefined,
    ]);
    for (const [sub, name] of [
      ['30', 'Di Ma'],
      ['31', 'Ed Ng'],
      ['32', 'Fay Wu'],
    ])
      expect(await enter(sub, { again: true })).toMatchObject({ name, in: true });
  });

  test('matching a student who has another account signs that one out', async () => {
    const { term, lms, teach, enter } = await connectedClass();
    const { token: old } = accepted(await enter(ADA));
    lms.people['30'] = person('Ada', 'Byron');
    await enter('30');
    const [{ person: newcomer }] = accepted(await teach('waitingAccounts')).accounts;
    const command = { type: 'match', person: newcomer, record: await term.recordOf('Ada Byron') };
    expect((await teach('waitingAccounts', { command })).code).toBe('changed-meanwhile');
    accepted(await teach('waitingAccounts', { command: { ...command, replace: true } }));
    expect([await enter(ADA), await enter('30')]).toMatchObject([{ waits: true }, { name: 'Ada Byron', in: true }]);
    expect((await term.phone.enterClass(term.code, old)).code).toBe('bad-token');
  });

  test('deleting one deletes their tie and their scores, and the course doesn’t offer them again', async () => {
    const { term, code, enter, addColumn, send, preview } = await connectedClass();
    await addColumn('Lab', [70, 80, 90]);
    await send();
    await enter(ADA);
    await term.records({ type: 'delete', record: await term.recordOf('Ada Byron') });
    const stored = [...(await term.store.names(rosterStream(code))), ...(await term.store.names(`scores/${code}`))];
    expect(JSON.stringify(stored)).not.toMatch(/LMS234:11|Ada/i);
    expect([(await preview()).newcomers, accepted(await enter(ADA)).token]).toEqual([[], null]);
  });
});
