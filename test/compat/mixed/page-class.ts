/** Seeded classes as today's pages make them. Whatever the pages learn to store belongs here, so that older programs meet it. */
import { newToken } from '../../../server/system/random-ids.ts';
import { MARKING_SCHEME } from '../../../shared/class/model/marks.ts';
import { withIds } from '../../../shared/class/model/agenda.ts';
import type { Dice } from '../../../shared/engine/game/dice.ts';
import { BattleClass } from '../../support/battle-class.ts';

const QUESTION = { text: 'Which?', options: ['This', 'That'], answer: 0 };
const REQUIRED = ['slides', 'question'];

/** A sample of every field of every kind of step. A test compares this with the schemas. */
export const STEP_FIELDS = {
  arrive: {},
  brief: { campaign: true, slideNotes: { roles: 'Point at the map.' } },
  slides: { slides: ['One', 'Two'], rich: true },
  'warm-up': { puzzle: 'first-report' },
  battles: { story: true, optional: true, sets: true },
  missions: { optional: true, clock: 'relaxed', firstNight: 2 },
  play: { lesson: null, settings: undefined },
  discuss: { concept: 'choosing', reasons: true },
  vote: { question: QUESTION, reasons: true },
  ticket: { concepts: ['choosing', 'promising'], questions: [QUESTION] },
  end: {},
};

export function anyStep(dice: Dice, kind: string) {
  const fields = Object.entries({ ...STEP_FIELDS[kind], title: `My ${kind}`, notes: 'Ask why.' }).filter(
    ([field, sample]) => sample !== undefined && (REQUIRED.includes(field) || dice.below(3) > 0),
  );
  return { kind, minutes: dice.pick([null, 5, 10]), ...Object.fromEntries(fields) };
}

const planOf = (dice: Dice, kinds: readonly string[]) =>
  withIds(['arrive', ...kinds, 'end'].map((kind) => anyStep(dice, kind)));

/** It has every kind of step. */
const anyPlan = (dice: Dice) => planOf(dice, dice.shuffled([...Object.keys(STEP_FIELDS).slice(1, -1), 'battles']));

const homework = (title: string, meeting: number | string) => ({
  title,
  meeting,
  until: null,
  task: { kind: 'questions', concepts: ['choosing'], count: 4, inARow: 4 },
});

/** A class whose current meeting hasn't begun, with a prepared one after it, and homework for both. */
export async function prepare(live: BattleClass, dice: Dice): Promise<void> {
  const { meeting } = live.desk.view;
  await live.teach({ type: 'set-steps', steps: anyPlan(dice) });
  await live.teach({ type: 'add-meeting', id: 'later', topic: 'Later', protocol: 'paxos', steps: anyPlan(dice) });
  const monday = { section: null, at: Date.parse('2027-01-11T20:00Z'), day: '2027-01-11' };
  await live.teach({ type: 'set-dates', dates: [{ meeting: 'later', ...monday }] });
  await live.teach({ type: 'save-draft', homework: homework('First', meeting) });
  await live.teach({ type: 'save-draft', homework: homework('Second', 'later') });
}

export async function skipQuestions(live: BattleClass, { line, student }, count: number): Promise<void> {
  const study = (command: object) => line.ask('study', { id: newToken(), command });
  await study({ type: 'pose' });
  for (let number = 1; number <= count; number += 1)
    await study({ type: 'skip', question: `ticket-1-${student}-${number}` });
  await live.pass(1);
}

/** A class that has had a meeting with steps of these kinds. Most of its students did nothing, and some have been excused. */
export async function taughtClass(dice: Dice, kinds: readonly string[]): Promise<BattleClass> {
  const live = await BattleClass.open(`${dice.below(1e6)}`);
  await live.teach({ type: 'set-steps', steps: planOf(dice, kinds) });
  await live.arrive(5, 'idle');
  await live.arrive(1);
  await live.teach({
    type: 'go',
    from: 0,
    to: 1,
    ...(dice.below(2) === 0 && { scheme: MARKING_SCHEME, tracksRules: true }),
  });
  while (live.desk.view.agenda.at <= kinds.length) {
    if (kinds[live.desk.view.agenda.at - 1] === 'ticket') await skipQuestions(live, live.people[0], 2);
    await live.pass(50);
    const { counting } = live.desk.view;
    if (counting) await live.teach({ type: 'count-activity', activity: counting.activity, on: true });
    await live.next();
  }
  await live.teach({ type: 'next-meeting', from: 1 });

  for (const [i, { student: who }] of live.people.entries()) {
    const record = `r${who}`;
    const meeting = 1;
    const { activities } = await live.desk.ask('evidence', { scope: { meeting }, who });
    for (const { id: activity } of activities.filter(({ id }) => id && (i < 3 || dice.below(2) === 0)))
      await live.desk.ask('records', { command: { type: 'excuse', record, meeting, activity, on: true } });
    const adjustment = dice.pick([{ note: 'Ill' }, { understanding: 70 }, { participation: 60 }, { excused: true }]);
    if (i % 2 === 1)
      await live.desk.ask('records', { command: { type: 'adjust', record, columns: ['meeting_1'], adjustment } });
  }
  for (const one of live.people) live.disconnect(one);
  await live.teach({ type: 'assign', ...homework('Set', 1) });
  await prepare(live, dice);
  return live;
}
