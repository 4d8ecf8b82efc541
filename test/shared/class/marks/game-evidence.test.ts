import { describe, expect, test } from 'vitest';
import { evolvePortfolio } from '#shared/class/evidence/portfolio.ts';
import { workIn } from '#shared/class/evidence/evidence.ts';
import { evidenceInGame } from '#shared/class/marks/games/game-evidence.ts';
import { blockedMoves } from '#shared/class/marks/games/blocked-moves.ts';
import { marksOf } from '#shared/class/evidence/work-marks.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { promptedMove } from '#shared/protocols/paxos/play/scene/moves.ts';
import { examOf } from '#shared/learning/lessons/lesson.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { LESSONS } from '../../../support/built-in-lessons.ts';
import { accept, prepare } from '#shared/protocols/paxos/lessons/ladder/notation.ts';
import type { PlayerHelp, HelpReceived } from '#shared/engine/room/events.ts';
import { playedNight } from '../../../support/played-night.ts';
import { readRecord } from '#shared/engine/judge/judge.ts';
import { lessonHeader, sceneHeader, SceneTable } from '../../../support/scene-table.ts';

const scope = { meeting: 1 };

function found({ play }: SceneTable, aids: readonly HelpReceived[] = []) {
  const people = evidenceInGame(paxos, play, aids, []);
  const { evidence = [], leftEarly = false } = people.get('m1') ?? {};
  const work = workIn(evolvePortfolio(new Map(), { type: 'observed', scope, who: 's1', evidence }), scope).get('s1');
  return { people: [...people.keys()], evidence: work?.evidence ?? [], marks: marksOf(PROTOCOLS, work), leftEarly };
}

const now = ({ play }: SceneTable, aid: PlayerHelp): HelpReceived => ({ member: 'm1', aid, seq: play.state.seq });

const HOMEWORK = LESSONS.flatMap((lesson) =>
  'scene' in lesson ? lesson.seats.flatMap((seat) => (seat === 'red' ? [] : [{ id: lesson.id, lesson, seat }])) : [],
);

test.each(HOMEWORK)(
  'a model student makes no mistake in $id as $seat, and bots count for nobody',
  ({ lesson, seat }) => {
    const { evidence, people, leftEarly } = found(new SceneTable(lessonHeader(examOf(lesson)), seat).follow());
    expect(evidence.filter(({ right }) => !right)).toEqual([]);
    expect(people.filter((member) => member !== 'm1')).toEqual([]);
    expect(leftEarly).toBe(false);
  },
);

test("the same moves earn nothing if a student's program makes them", () => {
  const scene = { officers: ['P1'], steps: [prepare('P1'), accept('P1')] } as const;
  const table = new SceneTable(sceneHeader(scene, { level: 'coached' }), 'A2').follow();
  expect(found(table).evidence).not.toEqual([]);
  const events = table.play.events.map((event) => (event.type === 'seated' ? { ...event, program: true } : event));
  expect(evidenceInGame(paxos, { header: table.play.header, events }, [], []).size).toBe(0);
});

test('a blocked move in a march is attributed to its Paxos instance, and positioned among that instance’s events', () => {
  const { record } = readRecord(PROTOCOLS, playedNight('turncoat').text);
  const { player: member } = record.events.find(({ type, seat }) => type === 'seated' && seat === 'P1');
  const command = { type: 'accept', fort: 2, to: ['A1'], n: 1000, value: '06:00' };
  const seq = record.events.length - 1;
  const blocked = blockedMoves(PROTOCOLS, record, [{ member, aid: { type: 'stopped', command }, seq }]);
  expect(blocked).toMatchObject([{ instance: 2, seat: 'P1' }]);
  expect(blocked[0].seq).toBeLessThan(seq / 2);
});

describe('grading an officer whose promises report an earlier vote', () => {
  const scene = {
    officers: ['P1', 'P2'],
    prologue: [prepare('P1'), accept('P1')],
    steps: [prepare('P2'), accept('P2')],
  } as const;

  function atTheDecision() {
    const table = new SceneTable(sceneHeader(scene, { level: 'coached' }), 'P2');
    table.follow(() => table.view.cue?.task === 'accept');
    const right = promptedMove(table.view);
    if (right?.type !== 'accept') throw new Error('no proposal is asked');
    return { table, wrong: { ...right, value: '23:00' } };
  }

  test('one right proposal earns full marks and counts once, however many generals it goes to', () => {
    const { evidence, marks } = found(atTheDecision().table.follow());
    expect(evidence).toMatchObject([{ concept: 'choosing', right: true, helped: false }]);
    expect(marks.understanding).toBe(100);
  });

  test('a wrong move that was blocked counts as wrong, and its correction does not count', () => {
    const { table, wrong } = atTheDecision();
    const aids = [now(table, { type: 'stopped', command: wrong }), now(table, { type: 'helped', re: null })];
    expect(found(table.follow(), aids).evidence).toMatchObject([
      { right: false, helped: false, source: { rule: 'O3', stopped: true, command: wrong } },
    ]);
  });

  test('a blocked move is listed once, and not at all if the officer sent it anyway', () => {
    const { table, wrong } = atTheDecision();
    const aid = now(table, { type: 'stopped', command: wrong });
    expect(blockedMoves(PROTOCOLS, table.follow().play, [aid, aid])).toEqual([
      { seq: aid.seq, seat: 'P2', rule: 'O3' },
    ]);
    const insisting = atTheDecision().table;
    insisting.do(wrong);
    expect(blockedMoves(PROTOCOLS, insisting.play, [aid])).toEqual([]);
  });

  test('a right move after a hint earns nothing', () => {
    const { table } = atTheDecision();
    const aids = [now(table, { type: 'helped', re: null })];
    expect(found(table.follow(), aids).marks).toMatchObject({
      understanding: 0,
      byConcept: { choosing: { helped: 1 } },
    });
  });

  test('a wrong move that was sent counts as wrong', () => {
    const { table, wrong } = atTheDecision();
    table.do(wrong);
    expect(found(table).evidence).toMatchObject([{ right: false, source: { rule: 'O3', stopped: false } }]);
  });

  test('a move sent despite the warning is shown as such, with the promises that the officer held', () => {
    const { table, wrong } = atTheDecision();
    const aid = now(table, { type: 'stopped', command: wrong });
    table.do(wrong);
    const [{ source }] = found(table, [aid]).evidence;
    expect(source).toMatchObject({ rule: 'O3', stopped: false, warned: true, seq: aid.seq + 1 });
    expect(source.held.letters).toContainEqual({
      kind: 'promise',
      from: 'A1',
      n: 2,
      accepted: { n: 1, value: '06:00' },
    });
  });

  test('the officer counts as having left early if the game ends before the proposal', () => {
    expect(found(atTheDecision().table)).toMatchObject({ evidence: [], leftEarly: true });
  });
});

test('in grading, a general’s routine promises and acceptances count once each, but every report of a vote counts', () => {
  const steps = (['P1', 'P2', 'P1'] as const).flatMap((by) => [prepare(by), accept(by)]);
  const { byConcept } = found(new SceneTable(sceneHeader({ officers: ['P1', 'P2'], steps }), 'A3').follow()).marks;
  expect(byConcept).toMatchObject({ promising: { asked: 1 }, accepting: { asked: 1 }, reporting: { asked: 2 } });
});
