/** A discussion of the moments that the instructor has included from a recap. */
import { expect, test } from 'vitest';
import { writeAgendaFile } from '#shared/class/material/agenda-file.ts';
import { NOT_BEGUN, withDebrief } from '#shared/class/meetings/discussion/debrief-steps.ts';
import { assistantOf, GAMES, momentOf, recapOf, taughtClass } from '../../../../support/taught-class.ts';

const step = (kind) => ({ kind, minutes: 3, id: kind });
const stepsWith = (moments) => [step('arrive'), { ...step('discuss'), moments }, step('end')];

async function classWithDebrief(seed, games = GAMES.battles) {
  const live = await taughtClass(seed, games);
  const moments = (await recapOf(live)).moments.map(momentOf).toReversed();
  await live.teach({ type: 'set-steps', steps: stepsWith(moments) });
  return { live, moments };
}

const shortlistOf = async (line) => (await line.ask('shortlist', {})).moments;

test.each(Object.keys(GAMES))(
  'a debrief of %s asks about each moment in turn, and then shows its game',
  async (kind) => {
    const { live, moments } = await classWithDebrief(`debrief of ${kind}`, GAMES[kind]);
    const previews = [];
    for (const moment of moments) previews.push(...(await live.desk.ask('shortlist', { moment })).moments);
    await live.restart();
    await live.next();
    expect((await shortlistOf(live.desk)).map(momentOf)).toEqual(moments);
    for (const [i, moment] of moments.entries()) {
      await live.teach(i === 0 ? { type: 'open-moment', ask: true } : { type: 'discuss', after: i });
      expect(live.desk.view.discussion).toMatchObject({ stage: 'first-vote', outcome: null, film: { shot: null } });
      await live.pass(10);
      await live.teach({ type: 'advance-discussion', discussion: i + 1, stage: 'revealed', skip: true });
      const { outcome, film, voted, hasMore = false } = live.desk.view.discussion;
      expect([outcome.question, outcome.origin]).toMatchObject([previews[i].question, moment]);
      expect(outcome.origin).not.toHaveProperty('students');
      expect([film.shots, voted.first, hasMore]).toEqual([['put-right'], 6, i < moments.length - 1]);

      const phone = live.people[0].line;
      expect(await phone.ask('debrief', { putRight: true })).toMatchObject({ code: 'not-led' });
      await live.teach({ type: 'show-shot', discussion: i + 1, shot: 0 });
      expect(live.people[0].received.findLast(({ name }) => name === 'class').text).toContain('"putRight":true');
      const { text } = await live.desk.ask('session', { session: moment.session });
      expect(await phone.ask('debrief', { putRight: true })).toEqual({ ok: true, session: moment.session, text });
    }
  },
);

test('a debrief goes on without the moments of a deleted game, even if none is left', async () => {
  const { live, moments } = await classWithDebrief('deleted');
  const { session } = moments[0];
  await live.desk.ask('deleteSession', { session });
  await live.next();
  const left = moments.filter((one) => one.session !== session);
  expect(left).not.toEqual([]);
  expect((await shortlistOf(live.desk)).map(momentOf)).toEqual(left);
  for (const one of new Set(left.map((moment) => moment.session)))
    await live.desk.ask('deleteSession', { session: one });
  await live.teach({ type: 'open-moment', ask: true });
  expect(live.desk.view.discussion).toMatchObject({ stage: 'first-vote', played: false });
});

test.each([
  ['deleted', (live, session) => live.desk.ask('deleteSession', { session })],
  ['expired', (live, session) => live.server.host.classes.expire(live.code, [session])],
])('a game that is %s leaves every meeting’s debrief, which gives its time back', async (_, erase) => {
  const live = await taughtClass('dropped', GAMES.nights);
  const moments = (await recapOf(live)).moments.map(momentOf);
  const plain = [step('arrive'), { ...step('brief'), minutes: 40 }, step('end')];
  const withMoments = (some) =>
    withDebrief(
      plain,
      NOT_BEGUN,
      () => some,
      () => 'debrief',
    );
  const steps = withMoments(moments);
  await live.teach({ type: 'set-steps', steps });
  await live.teach({ type: 'set-steps', meeting: 1, steps });
  await live.teach({ type: 'add-meeting', id: 'later', topic: null, protocol: 'paxos', steps });
  let left = moments;
  while (left.length > 0) {
    const [session] = left[0].session.split('.');
    left = left.filter((one) => !one.session.startsWith(session));
    await erase(live, session);
    await live.pass(1);
    for (const meeting of [1, 2, 'later'])
      expect((await live.desk.ask('meeting', { meeting })).meeting.steps).toEqual(withMoments(left));
  }
  expect(live.desk.view.agenda.steps).toEqual(plain);
});

test('a debrief stays out of agenda files, class files and the next meeting', async () => {
  const { live, moments } = await classWithDebrief('files');
  const { session } = moments[0];
  const { steps } = live.desk.view.agenda;
  expect(JSON.stringify(steps)).toContain(session);
  expect(JSON.parse(writeAgendaFile({ protocol: 'paxos', steps, lessons: [] })).steps).toHaveLength(2);
  expect((await live.desk.ask('material', { part: 0 })).material.meetings[1].steps).toHaveLength(2);
  await live.next();
  await live.teach({ type: 'next-meeting', from: 2 });
  expect(live.desk.view.agenda.steps.map(({ kind }) => kind)).toEqual(['arrive', 'end']);
});

test('a section is shown no other section’s moments, and its assistant can show the whole class’s', async () => {
  const { live, moments } = await classWithDebrief('sections');
  const [moment] = moments;
  for (const section of ['A', 'B']) await live.teach({ type: 'add-section', section });
  const records = live.people.map(({ student }) => live.classroom.personalData.recordOf(student).id);
  await live.teach({ type: 'move-to-section', records, section: 'B' });
  const assistant = await assistantOf(live, ['A']);
  await live.teach({ type: 'hold-meeting', from: 2, meeting: 2, section: 'A' });
  expect(await assistant.ask('shortlist', { moment })).toMatchObject({ code: 'other-section' });
  await live.next();
  expect(await assistant.ask('session', { session: moment.session })).toMatchObject({ ok: true });
  await live.teach({ type: 'label-sitting', sitting: 1, section: 'B', ended: true });
  expect(await assistant.ask('session', { session: moment.session })).toMatchObject({ code: 'other-section' });
  expect((await shortlistOf(assistant)).filter(({ origin }) => origin !== null)).toEqual([]);
});

test('a moment that is no move has no preview', async () => {
  const { live, moments } = await classWithDebrief('no move');
  for (const change of [{ seq: 0 }, { seq: 99_999 }, { session: 'unknown' }])
    expect((await live.desk.ask('shortlist', { moment: { ...moments[0], ...change } })).moments).toEqual([]);
});
