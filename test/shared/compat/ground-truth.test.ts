import { expect, test } from 'vitest';
import { groundTruthOf } from '../../../shared/compat/poll/ground-truth.ts';
import type { GameHeader } from '../../../shared/protocols/paxos/play/header.ts';
import type { LessonScript } from '../../../shared/protocols/paxos/lessons/scripts/script.ts';
import { isProtocolEvent } from '../../../shared/protocols/paxos/play/record.ts';
import { findBuiltInLesson } from '../../../shared/learning/lessons/built-in.ts';
import type { ProtocolEvent } from '../../../shared/protocols/paxos/events.ts';
import { advance, newReferee } from '../../../shared/protocols/paxos/referee.ts';
import type { Acceptor } from '../../../shared/engine/game/seats.ts';
import type { RuleSettings } from '../../../shared/protocols/paxos/settings.ts';
import { playLesson } from '../../support/lesson-play.ts';
import { PROTOCOLS } from '../../../shared/protocols/registry.ts';

const TWO: RuleSettings = { armies: 2, acceptRule: 'textbook', tent: 'separate' };
/** This general accepts a time. */
const accepts = (by: Acceptor, seq: number): readonly ProtocolEvent[] => {
  const letter = { id: `for ${by}`, from: 'P1', to: by, kind: 'accept', n: 1, value: '06:00' } as const;
  return [
    { seq, at: 0, type: 'sent', letter },
    { seq: seq + 1, at: 0, type: 'delivered', letter: letter.id },
    {
      seq: seq + 2,
      at: 0,
      type: 'answered',
      by,
      re: letter.id,
      notebook: { promised: 1, accepted: { n: 1, value: '06:00' } },
      reply: null,
    },
  ];
};
const ACCEPTED = accepts('A1', 1);
/** One general has accepted, and the accept for another is on its way. */
const ASKED = [...ACCEPTED, ...accepts('A2', 4).slice(0, 1)];

function truth(settings: RuleSettings, events: readonly ProtocolEvent[] = [], stage: LessonScript = {}) {
  const referee = newReferee(settings);
  for (const event of events) advance(referee, event);
  return groundTruthOf(referee, { ...settings, wishes: {}, stage } as GameHeader);
}

const ruledOut = (...of: Parameters<typeof truth>) => truth(...of).ruledOut;

test('a player who gets an announcement of the chosen time counts as told, not as knowing; of another time, as neither', () => {
  const told = (value: string) => {
    const letter = { id: 'news', from: 'P1', to: 'P2', kind: 'announce', value } as const;
    const { known, told } = truth(TWO, [
      ...ACCEPTED,
      ...accepts('A2', 4),
      { seq: 7, at: 0, type: 'sent', letter },
      { seq: 8, at: 0, type: 'delivered', letter: letter.id },
    ]);
    return { known, told };
  };
  expect(told('06:00')).toEqual({ known: [], told: ['P2'] });
  expect(told('07:00')).toEqual({ known: [], told: [] });
});

test('of three armies nobody can know that no time is chosen: two others may have accepted one', () => {
  expect(ruledOut({ ...TWO, armies: 3 })).toEqual([]);
});

test('with two armies, a general who has not voted knows that no time is chosen, as does an officer sharing their tent', () => {
  expect(ruledOut(TWO)).toEqual(['A1', 'A2']);
  expect(ruledOut(TWO, ACCEPTED)).toEqual(['A2']);
  expect(ruledOut({ ...TWO, tent: 'shared' }, ASKED)).toEqual(['P2', 'A2']);
  // Officer 1 knows that it never asked general 2 to accept the only time that general 1 voted for.
  expect(ruledOut({ ...TWO, tent: 'shared' }, ACCEPTED)).toEqual(['P1', 'P2', 'A2']);
});

test('in a game of announcements only, everybody knows that no time is chosen', () => {
  expect(ruledOut({ ...TWO, letters: 'announcements' })).toHaveLength(4);
});

test('a lesson’s only officer knows that no time is chosen until a majority may have accepted', () => {
  const stage: LessonScript = { P2: { then: 'rest' }, P3: { then: 'rest' } };
  expect(ruledOut({ ...TWO, armies: 3 }, [], stage)).toEqual(['P1']);
  expect(truth({ ...TWO, armies: 3 }, ACCEPTED, stage).deduced).toMatchObject({ P1: { chosen: false, open: true } });
  expect(ruledOut({ ...TWO, armies: 3 }, ASKED, stage)).toEqual([]);
});

test('the outcome counts as settled once only one time can still be chosen, even before it is chosen', () => {
  expect(truth(TWO, ACCEPTED)).toMatchObject({
    chosen: [],
    open: false,
    deduced: { A1: { chosen: null, open: false, value: '06:00' }, A2: { chosen: false } },
  });
  expect(truth({ ...TWO, armies: 3 }, ACCEPTED)).toMatchObject({ open: true, deduced: {} });
});

test('with two armies, a general who has promised nothing knows that the outcome is not yet settled', () => {
  expect(truth(TWO).deduced?.A1).toEqual({ chosen: false, open: true, value: null, toldBy: [] });
});

test.each(['one-officer', 'crossing', 'retry', 'five-armies'])('every deduction is true throughout %s', (id) => {
  const { header, events } = playLesson(findBuiltInLesson(PROTOCOLS, id) ?? expect.fail(id), 1).play;
  const referee = newReferee(header);
  for (const event of events.filter(isProtocolEvent)) {
    advance(referee, event as ProtocolEvent);
    const { chosen, open, known, deduced = {} } = groundTruthOf(referee, header);
    for (const one of Object.values(deduced)) {
      expect([null, chosen.length > 0]).toContain(one.chosen);
      expect([null, open]).toContain(one.open);
    }
    for (const seat of known) expect(deduced[seat]).toMatchObject({ chosen: true, value: chosen[0] });
  }
  expect(referee.chosenValues.size).toBe(1);
});

test('a game that is too long to search still gets the simple deductions', () => {
  const prepares = Array.from({ length: 100 }, (_, i): ProtocolEvent => {
    const letter = { id: `L${i}`, from: 'P1', to: 'A1', kind: 'prepare', n: i + 1 } as const;
    return { seq: i + 1, at: 0, type: 'sent', letter };
  });
  expect(ruledOut(TWO, prepares)).toEqual(['A1', 'A2']);
  expect(ruledOut({ ...TWO, tent: 'shared' }, prepares)).toHaveLength(4);
  expect(ruledOut(TWO, prepares, { P2: { then: 'rest' } })).toContain('P1');
});
