import { describe, expect, test } from 'vitest';
import { isMistake } from '#shared/engine/game/verdict.ts';
import { boxesOverlap } from '#shared/engine/diagram/labels.ts';
import { pictureOf } from '#shared/engine/diagram/picture.ts';
import { markSizeOf } from '#shared/engine/diagram/view.ts';
import { wholeViewport } from '#shared/engine/diagram/viewport.ts';
import { readRecord } from '#shared/engine/judge/judge.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { perspectiveOf } from '#shared/engine/replay/perspective.ts';
import { indexRecord } from '#shared/engine/replay/session-index.ts';
import { twoPhaseCommit } from '#shared/protocols/two-phase-commit/index.ts';
import { judgeRecord } from '#shared/protocols/two-phase-commit/judge.ts';
import { notation } from '#shared/protocols/two-phase-commit/notation.ts';
import { exampleText } from '../../../support/example-text.ts';

const NAMES = [
  'all-ready',
  'ask-a-neighbour',
  'blocked',
  'blocked-after-commit',
  'burnt-votes',
  'lucky-guess',
  'one-veto',
  'needless-doubt',
  ...[1, 2, 3, 4, 5, 6, 7, 8].map((rule) => `break-t${rule}`),
];

const WORDS = {
  letter: ({ kind }) => [kind],
  captured: 'captured',
  rule: (id) => id,
  doubt: 'in doubt',
  mark: ({ value }) => value,
  mishap: String,
};

function opened(text: string) {
  const { record } = readRecord(PROTOCOLS, text);
  return { index: indexRecord(twoPhaseCommit, record, notation), verdict: judgeRecord(record) };
}

const example = (name: string) => opened(exampleText(`two-phase-commit/${name}`));

/** As another program would write it: no seed, no messengers, and hardly any time between the events. */
const FOREIGN = [
  { format: 'three-armies.record/2', protocol: 'two-phase-commit', id: 'foreign', armies: 2 },
  ...[
    { type: 'sent', letter: { id: 'L1', from: 'P1', to: 'A1', kind: 'prepare' } },
    { type: 'delivered', letter: 'L1' },
    {
      type: 'answered',
      by: 'A1',
      re: 'L1',
      notebook: { state: 'prepared' },
      reply: { id: 'L2', from: 'A1', to: 'P1', kind: 'yes', re: 'L1' },
    },
    { type: 'captured', letter: 'L2' },
    { type: 'crashed', seat: 'P1' },
    { type: 'claimed', by: 'nobody' },
    { type: 'recovered', seat: 'P1' },
    { type: 'wrote', by: 'P1', notebook: { state: 'aborted' } },
  ].map((event, i) => ({ seq: i + 1, at: i, ...event })),
]
  .map((line) => JSON.stringify(line))
  .join('\n');

describe.each(NAMES)('the diagram of %s', (name) => {
  const { index, verdict } = example(name);
  const { drawing } = index;

  test('agrees with the verdict on the decision, the generals left in doubt and the mistakes', () => {
    const { P1 } = verdict.decided;
    expect(drawing.chosen.map(({ value, seq }) => ({ value, seq }))).toEqual(P1 === null ? [] : [P1]);
    const doubts = [...drawing.periods.open].filter(({ kind }) => kind === 'doubt');
    expect(doubts.map(({ seat }) => seat).sort()).toEqual(verdict.inDoubt);
    const violations = drawing.marks.filter(({ type }) => type === 'violation');
    expect(violations.map(({ seq, seat, rules }) => [seq, seat, ...rules])).toEqual(
      verdict.violations.filter(isMistake).map(({ seq, by, rule }) => [seq, by, rule]),
    );
  });

  test.each([false, true])('draws notebook entries inside the picture and without overlap (vertical: %s)', (turned) => {
    const picture = pictureOf(
      drawing,
      { moment: drawing.at, viewport: wholeViewport(drawing.time), turned, breadth: 360 },
      WORDS,
    );
    const { width, height } = markSizeOf(picture, 'page');
    const pages = picture.marks
      .filter(({ mark }) => mark.shape === 'page')
      .map(({ centre: { x, y } }) => ({ x: x - width / 2, y: y - height / 2, width, height }));
    expect(pages.length).toBeGreaterThan(0);
    expect(pages.filter((one, i) => pages.slice(0, i).some((other) => boxesOverlap(one, other)))).toEqual([]);
    expect(pages.filter(({ x, y }) => (turned ? y : x) < picture.edge)).toEqual([]);
  });
});

describe('a record from another program', () => {
  const { index } = opened(FOREIGN);

  test('has one officer, who belongs to no army', () => {
    const { lanes } = pictureOf(index.drawing, { moment: 7, viewport: wholeViewport(0), turned: false }, WORDS);
    expect(lanes.map(({ seat, army }) => [seat, army])).toEqual([
      ['P1', 0],
      ['A1', 1],
      ['A2', 2],
    ]);
  });

  test('shows the officer as down from crash to recovery, and a general as still in doubt afterwards', () => {
    const timeOf = (seq) => index.drawing.moments.find((moment) => moment.seq === seq).time;
    expect(index.drawing.periods.done).toMatchObject([{ seat: 'P1', kind: 'down', start: timeOf(5), end: timeOf(7) }]);
    expect([...index.drawing.periods.open]).toMatchObject([{ seat: 'A1', kind: 'doubt', start: timeOf(3) }]);
  });

  test('omits the events that this protocol does not have', () => {
    expect(index.seqs).not.toContain(6);
  });

  test('a general’s view omits the officer’s crash, and does not invent whether the army is ready', () => {
    const { header, events } = perspectiveOf(index, 'A1');
    expect(events.map(({ type }) => type)).toEqual(['delivered', 'answered']);
    expect(header.ready).toBeNull();
    expect(perspectiveOf(index, 'P1').events.map(({ type }) => type)).toEqual([
      'sent',
      'crashed',
      'recovered',
      'wrote',
    ]);
  });
});
