/** Every screen that says who has understood follows one rule. */
import { cleanup, screen } from '../../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import { fetchDetailColumns } from '#client/class/marks/exports/column-details.ts';
import { proposedPractice } from '#client/class/homework/practice.ts';
import { conceptWords } from '#client/ui/words/by-id.ts';
import { classNeeds } from '#shared/class/marks/standings/class-needs.ts';
import { conceptsNeedingWork, hasOpenMiss } from '#shared/class/evidence/standing.ts';
import { masterySet } from '#shared/class/homework/task-presets.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { BattleClass } from '../../../support/battle-class.ts';
import { seedsFrom } from '../../../support/seeds.ts';
import { openStudents, wordsOf } from '../../support/students-tab.ts';

afterEach(cleanup);

const HABITS = ['slips', 'guesser', 'accepting', 'reporting', 'says-yes', 'refuses', 'keeps-own'];

async function afterBattles(seed, battles) {
  const dice = new Dice(`standings ${seed}`);
  const live = await BattleClass.open(`standings ${seed}`, { sets: true });
  for (let i = 0; i < 6; i += 1) await live.arrive(1, dice.pick(HABITS));
  await live.teach({ type: 'go', from: 0, to: 1, tracksRules: true });
  await live.play(battles);
  await live.next();
  return live;
}

const standingsIn = async (live, meeting) => (await live.desk.ask('standings', { scope: { meeting } })).standings;

test.each(seedsFrom(1, 30))(
  'the table, the finale, the shortlist, what to revisit and practice agree about the class (seed %i)',
  async (seed) => {
    const live = await afterBattles(seed, 3);
    const standings = await standingsIn(live, 1);
    const records = Object.keys(standings);
    const needWork = (concept) => records.filter((one) => standings[one][concept]?.standing === 'needs-work');

    const revisit = classNeeds(PROTOCOLS, standings);
    expect(revisit).not.toEqual([]);
    const { gradebook } = await live.desk.ask('gradebook', {});
    await openStudents({ book: gradebook, standings });
    const headings = screen.getAllByRole('columnheader').map(wordsOf);
    const totals = [...screen.getByRole('row', { name: /^Need work/ }).children].map(wordsOf);
    for (const { concept, needWork: count } of revisit) {
      expect(count).toBe(needWork(concept).length);
      expect(totals[headings.indexOf(conceptWords(concept))]).toBe(String(count));
    }
    const { diagnosis } = await live.desk.ask('marks', { scope: { meeting: 1 } });
    expect(diagnosis).toMatchObject(revisit.map(({ concept, missedBy }) => ({ concept, missedBy })));

    const finale = live.desk.view.battles.needWork;
    expect(finale).toEqual(finale.map(({ concept }) => ({ concept, students: needWork(concept).length })));
    expect(finale).toHaveLength(Math.min(2, revisit.filter((one) => one.needWork > 1).length));

    const asking = live.desk.ask('shortlist', {});
    await live.pass(2);
    const leading = (await asking).moments.slice(0, finale.length).map(({ question }) => question.concept);
    expect(leading).toEqual(finale.map(({ concept }) => concept));

    for (const { concept, records: proposed } of proposedPractice(PROTOCOLS, standings)) {
      expect(proposed).toEqual(expect.arrayContaining(needWork(concept)));
      expect(proposed.filter((one) => !hasOpenMiss(standings[one][concept]))).toEqual([]);
    }
  },
);

async function expectAgreementAboutEachStudent(live, meeting) {
  const { desk } = live;
  const scope = { meeting };
  const standings = await standingsIn(live, meeting);
  const { marks } = await desk.ask('marks', { scope });
  const { gradebook } = await desk.ask('gradebook', {});
  const column = gradebook.columns.find(({ id }) => id === `meeting_${meeting}`);
  const exported = await fetchDetailColumns(PROTOCOLS, (name, request) => desk.ask(name, request), desk.view, column);
  expect(Object.values(standings).flatMap(conceptsNeedingWork)).not.toEqual([]);

  for (const { student, record, struggle } of desk.view.students) {
    const own = standings[record];
    const weakest = conceptsNeedingWork(own);
    const { line, token } = live.people.find((one) => one.student === student);
    const phone = await line.ask('evidence', { scope, who: student });
    const view = (await line.ask('enterClass', { code: live.code, token })).class;
    const card = await desk.ask('studentWork', { record });
    const row = gradebook.rows.find((one) => one.record === record);
    const cells = { ...exported.cellsOf(row), ...exported.standings.cellsOf(row) };
    expect([phone.standings, card.standings]).toEqual([own, own]);
    expect([marks[student], phone.marks, view.marks].map((one) => one.weakest)).toEqual([weakest, weakest, weakest]);
    expect(cells.weakest).toBe(weakest.join(' '));
    if (struggle) expect(struggle.concept).toBe(weakest[0] ?? null);

    for (const [concept, { standing, right, missed }] of Object.entries(own)) {
      const attempts = card.history.flatMap(({ outcomes }) => outcomes[concept] ?? []);
      expect([attempts.filter(Boolean).length, attempts.length]).toEqual([right, right + missed]);
      expect(cells[`${concept}_standing`]).toBe(standing);
    }
  }
}

test.each(seedsFrom(1, 12))(
  'week after week, the dashboard, the phones and the exports agree about every student and concept (seed %i)',
  async (seed) => {
    const live = await afterBattles(seed, 2);
    const steps = ['arrive', 'ticket', 'end'].map((kind) => ({ kind, minutes: null }));
    async function takeTicket() {
      await live.next();
      await live.pass(150);
      await live.next();
    }
    await takeTicket();
    await expectAgreementAboutEachStudent(live, 1);
    await live.teach({ type: 'assign', task: masterySet(['accepting']), title: null, until: null, meeting: 1 });
    await live.pass(90);
    await live.teach({ type: 'set-assignment', assignment: 1, open: false, until: null });
    for (const meeting of [2, 3, 4]) {
      await live.teach({ type: 'next-meeting', from: meeting - 1 });
      await live.teach({ type: 'set-steps', steps });
      await live.pass(3);
      await takeTicket();
      await expectAgreementAboutEachStudent(live, meeting);
    }
  },
);
