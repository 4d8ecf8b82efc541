/** A student is graded on their own moves, and never on what a scene does in their seat. */
import { describe, expect, test } from 'vitest';
import { activityIn, ruleBreaksOf } from '#shared/class/marks/games/activity-by-person.ts';
import { actRows } from '#shared/class/marks/games/acts-spreadsheet.ts';
import { assignmentGrade } from '#shared/class/marks/single-grade.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { hasActed } from '#shared/learning/lessons/decisions.ts';
import { isAsExpected } from '#shared/learning/lessons/expectation.ts';
import { LESSONS } from '../../../support/built-in-lessons.ts';
import { lostNotebook } from '#shared/protocols/paxos/lessons/ladder/lost-notebook.ts';
import { accept, ask, prepare } from '#shared/protocols/paxos/lessons/ladder/notation.ts';
import { retryLesson } from '#shared/protocols/paxos/lessons/ladder/retry.ts';
import { examOf, type Lesson } from '#shared/learning/lessons/lesson.ts';
import { lessonResultOf } from '#shared/learning/lessons/result.ts';
import { markScene } from '#shared/learning/lessons/scene-questions.ts';
import { unansweredRequests } from '#shared/protocols/paxos/play/bots/general-bot.ts';
import { lessonHeader, sceneHeader, SceneTable } from '../../../support/scene-table.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';

function marksOf(lesson: Pick<Lesson, 'goals' | 'decisions'>, { play, view }: SceneTable) {
  const verdict = judgeRecord(play);
  const answers = markScene(paxos, play, view.seat);
  const result = { ...lessonResultOf(paxos, lesson, view.seat, verdict, play, answers), ended: 0 };
  return {
    verdict,
    result,
    homework: assignmentGrade(1, result, answers.length, 0).grade,
    seats: activityIn(paxos, play, verdict.violations).seats,
    ruleBreaks: ruleBreaksOf(paxos.outline, play, verdict.violations),
    rows: actRows(play, verdict.violations),
  };
}

describe('the scene in which rain erases a general’s notebook', () => {
  const BLAMELESS = {
    verdict: { outcome: 'broken' },
    result: { broken: [] },
    homework: 100,
    seats: [{ seat: 'A2', player: 'm1', acted: true, broken: 0 }],
    ruleBreaks: [],
  };

  test('a notebook that the rain erases costs the student nothing, and is not listed as their move', () => {
    const marks = marksOf(lostNotebook, new SceneTable(lessonHeader(lostNotebook), 'A2').follow());
    expect(marks).toMatchObject(BLAMELESS);
    expect(marks.rows.filter(({ act, broken }) => act === 'wrote' || broken.length > 0)).toEqual([]);
  });

  test('a student who reports the lost vote from memory still sees agreement break, and loses no mark', () => {
    const table = new SceneTable(lessonHeader(lostNotebook), 'A2');
    table.follow(() => table.view.mishap === 'rain');
    const { id: re, n } = unansweredRequests(table.view)[0] ?? expect.fail('no prepare has arrived');
    const accepted = { n: 1, value: '06:00' };
    expect(table.do({ type: 'answer', re, entry: { promised: n }, reply: { kind: 'promise', accepted } })).toBeNull();
    const marks = marksOf(lostNotebook, table.follow());
    expect(marks).toMatchObject(BLAMELESS);
    expect(isAsExpected(paxos, lostNotebook.expect, marks.verdict)).toBe(true);
  });
});

describe('the scripted moves that set up a scene', () => {
  test.each(['P1', 'A1'] as const)('are not credited to a student at %s who does nothing', (seat) => {
    const table = new SceneTable(lessonHeader(retryLesson), seat);
    table.do({ type: 'end' }, { role: 'host' });
    const { result, homework, seats, rows } = marksOf(retryLesson, table);
    expect([result.acted, homework, seats]).toEqual([false, 0, [{ seat, player: 'm1', acted: false, broken: 0 }]]);
    const own = rows.filter((row) => row.seat === seat).map(({ player, bot }) => JSON.stringify({ player, bot }));
    expect(new Set(own)).toEqual(new Set(['{"player":null,"bot":true}']));
  });

  test('are not credited to the red army’s commander', () => {
    const { play } = new SceneTable(lessonHeader(retryLesson), 'P1');
    expect(play.events.some(({ type }) => type === 'captured')).toBe(true);
    expect(hasActed(paxos, 'red', play)).toBe(false);
  });

  test('are not held against the student who takes the seat afterwards, even if they break a rule', () => {
    const prologue = [prepare('P1'), accept('P1'), prepare('P2'), accept('P2')];
    const header = sceneHeader(
      { officers: ['P1', 'P2'], prologue, steps: [prepare('P2'), ask('chosen')] },
      { stage: { P2: { breaks: 'O3' } } },
    );
    const marks = marksOf({ goals: [{ kind: 'clean' }] }, new SceneTable(header, 'P2').follow());
    expect(marks.verdict.violations).toMatchObject([{ by: 'P2', rule: 'O3' }]);
    expect(marks).toMatchObject({ result: { goals: [true], broken: [] }, ruleBreaks: [] });
  });
});

test.each(LESSONS.filter(({ seats }) => !seats.includes('red')))(
  '$id as homework: a game that is cut short gets full marks only if nothing but the closing moves is left',
  (lesson) => {
    for (const seat of lesson.seats.filter((one) => one !== 'red')) {
      const table = new SceneTable(lessonHeader(examOf(lesson)), seat);
      const progress = table.play.state.scene ?? expect.fail('no scene');
      const { prologue = [], steps } = progress.scene;
      // Dawn adds no move, so the marks at each moment are those of a game in which dawn is called then.
      table.follow(() => {
        const left = [...prologue, ...steps].slice(progress.index);
        const isEarly = left.some((step) => step.do !== 'announce' && step.do !== 'order');
        if (isEarly) expect(marksOf(lesson, table).homework, `${seat}, step ${progress.index}`).toBeLessThan(100);
        return false;
      });
      expect(marksOf(lesson, table).homework, seat).toBe(100);
    }
  },
);
