import { readFileSync } from 'node:fs';
import path from 'node:path';
import { fc, test as property } from '@fast-check/vitest';
import { describe, expect, test } from 'vitest';
import { findBuiltInLesson } from '#shared/learning/lessons/built-in.ts';
import { LARGEST_LESSON } from '#shared/protocols/paxos/lessons/files/check.ts';
import type { LessonFault } from '#shared/learning/lessons/fault.ts';
import { LESSONS } from '../../../support/built-in-lessons.ts';
import { crossingLesson } from '#shared/protocols/paxos/lessons/ladder/crossing.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { twoArmies } from '#shared/protocols/paxos/lessons/ladder/two-armies.ts';
import { wrongLessonPart } from '#shared/protocols/paxos/room/settings-schema.ts';
import { LESSON_FORMAT, type Lesson } from '#shared/learning/lessons/lesson.ts';
import { SCRIPT_FORMAT } from '#shared/protocols/paxos/lessons/scripts/format.ts';
import { lessonRoomSettings } from '#shared/learning/lessons/settings-of.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { checkLesson } from '#shared/protocols/paxos/lessons/files/check.ts';
import { parseLesson } from '#shared/protocols/paxos/lessons/files/parse.ts';

type Loose = Record<string, unknown>;

const released = path.join(import.meta.dirname, 'version-1/one-after-another.json');
const scripted = JSON.parse(readFileSync(released, 'utf8')) as Lesson;

const plain = (lesson: Lesson = oneOfficer): Loose => JSON.parse(JSON.stringify(lesson)) as Loose;

function faultsOf(value: unknown): readonly LessonFault[] {
  const checked = checkLesson(value);
  return checked.ok ? [] : checked.faults;
}

/** Places and codes, in order. */
const placed = (value: unknown) => faultsOf(value).map(({ path, code }) => `${path}: ${code}`);

describe('reading a lesson', () => {
  test.each(LESSONS.map((lesson) => [lesson.id, lesson] as const))(
    'accepts %s, as an object and as JSON text',
    (_, lesson) => {
      expect(checkLesson(plain(lesson))).toEqual({ ok: true, lesson });
      expect(parseLesson(JSON.stringify(lesson, null, 2))).toEqual({ ok: true, lesson });
    },
  );

  test('accepts a version-1 lesson unchanged', () => {
    expect(checkLesson(plain(scripted))).toEqual({ ok: true, lesson: scripted });
  });

  test.each([oneOfficer, scripted])(
    'an unknown format in place of $format is the only fault reported, and it names the supported formats',
    (lesson) => {
      const params = { got: 'lesson/9', want: LESSON_FORMAT, older: SCRIPT_FORMAT };
      expect(faultsOf({ ...plain(lesson), format: 'lesson/9' })).toEqual([
        { path: 'format', code: 'unknown-format', params },
      ]);
    },
  );

  test('reports all five faults of a lesson, each with its path', () => {
    const value = plain(scripted);
    const given = {
      ...value,
      armies: 12,
      minutes: 0,
      level: 'easy',
      after: [{ en: 'Only English.' }],
      stage: { P2: { temper: 'notebook' } },
    };
    expect(faultsOf(given)).toEqual([
      { path: 'minutes', code: 'bad-field', params: { want: 'minutes' } },
      { path: 'armies', code: 'bad-field', params: { want: 'armies' } },
      { path: 'level', code: 'not-one-of', params: { allowed: 'guided, coached, exam' } },
      { path: 'after.0.zh', code: 'language-missing', params: { language: 'zh' } },
      { path: 'stage.P2.temper', code: 'not-its-part', params: { seat: 'P2', what: 'notebook' } },
    ]);
  });

  test('reports every unknown field, including nested ones', () => {
    const value = { ...plain(), mood: 1, colour: 2, valley: { ...oneOfficer.valley, fog: true, script: [] } };
    expect(placed(value)).toEqual(['valley.fog: unknown-field', 'mood: unknown-field', 'colour: unknown-field']);
  });

  test('reports __proto__, constructor and toString as unknown fields', () => {
    const text = JSON.stringify(plain()).replace('{', '{"__proto__":{"id":"x"},"constructor":1,"toString":2,');
    const checked = parseLesson(text);
    expect(checked.ok ? [] : checked.faults.map(({ path, code }) => `${path}: ${code}`)).toEqual([
      '__proto__: unknown-field',
      'constructor: unknown-field',
      'toString: unknown-field',
    ]);
    expect(({} as Loose)['id']).toBeUndefined();
  });
});

describe('a lesson’s schema', () => {
  const cases: readonly (readonly [string, Loose, readonly string[]])[] = [
    ['a format of another time', { format: 'three-armies.lesson/9' }, ['format: unknown-format']],
    ['an id with spaces', { id: 'My lesson' }, ['id: bad-field']],
    ['a title that is too long', { title: { en: 'x'.repeat(61), zh: '题' } }, ['title.en: too-long']],
    ['a paragraph that is too long', { idea: { en: 'x', zh: '长'.repeat(601) } }, ['idea.zh: too-long']],
    ['more than twenty minutes', { minutes: 21 }, ['minutes: bad-field']],
    ['half a minute', { minutes: 1.5 }, ['minutes: bad-field']],
    ['no story', { before: [] }, ['before: too-few']],
    ['a list where an object should be', { valley: [] }, ['valley: bad-field']],
    ['an object where a list should be', { cards: {} }, ['cards: bad-field']],
    ['a pace that runs back', { pace: [5, 1] }, ['pace: bad-field']],
    ['a night of more than an hour', { night: 3_600_001 }, ['night: bad-field']],
    ['a wish that is no time', { wishes: ['06:00', '25:00', '08:00'] }, ['wishes.1: bad-field']],
    [
      'a card that cites nothing there is',
      { cards: [{ cites: 'O9', text: { en: 'x', zh: '字' } }] },
      ['cards.0.cites: not-one-of'],
    ],
    ['a goal of another kind', { goals: [{ kind: 'fame' }] }, ['goals.0.kind: not-one-of']],
    ['a number below one', { stage: { P1: { used: 0 } } }, ['stage.P1.used: bad-field']],
    ['a part that is none', { level: 'guided', stage: { P1: null } }, ['stage.P1: bad-field']],
    ['a patience of less than a second', { stage: { P1: { patience: 999 } } }, ['stage.P1.patience: bad-field']],
    ['a seat that is none', { stage: { Q1: {} } }, ['stage.Q1: bad-field']],
  ];
  test.each(cases)('rejects %s', (_, change, faults) => {
    expect(placed({ ...plain('stage' in change ? scripted : oneOfficer), ...change })).toEqual(faults);
  });

  const needed = Object.keys(oneOfficer).filter((field) => field !== 'decisions' && field !== 'headline');
  test.each(needed)('requires %s', (field) => {
    const rest = Object.fromEntries(Object.entries(plain()).filter(([key]) => key !== field));
    expect(placed(rest)).toEqual([`${field}: missing`]);
  });

  test('refuses a script of more than sixty lines', () => {
    const script = Array.from({ length: 61 }, () => ({ match: {}, do: 'capture' }));
    expect(placed({ ...plain(), valley: { ...oneOfficer.valley, script } })).toEqual(['valley.script: too-many']);
  });

  test('refuses a lesson that is too big as a whole', () => {
    const text = { en: 'x'.repeat(600), zh: '字'.repeat(600) };
    const big = { ...plain(crossingLesson), before: [text, text, text, text], after: [text, text] };
    const [fault] = faultsOf(big);
    expect(fault).toMatchObject({ path: '', code: 'too-big', params: { most: LARGEST_LESSON } });
  });
});

describe('checks beyond the schema, in version 1', () => {
  const cue = (action: unknown, when: unknown = null) => ({ cues: [{ when, do: action }] });
  const script = (...lines: readonly unknown[]) => ({ valley: { ...oneOfficer.valley, script: lines } });
  const cases: readonly (readonly [string, Loose, readonly string[]])[] = [
    ['an empty text', { idea: { en: ' ', zh: '字' } }, ['idea.en: empty-text']],
    ['a text in no language', { idea: {} }, ['idea: no-language']],
    ['wishes for other armies', { wishes: ['06:00'] }, ['wishes: wishes-count']],
    ['a seat of an army that is not there', { seats: ['P1', 'P4'] }, ['seats.1: no-such-seat']],
    ['a seat twice', { seats: ['P1', 'P1'] }, ['seats.1: twice']],
    ['a part of a seat that is not there', { stage: { A5: {} } }, ['stage.A5: no-such-seat']],
    [
      'a prepare to an officer',
      script({ match: { kind: 'prepare', from: 'P1', to: 'P2' }, do: 'capture' }),
      ['valley.script.0.match: wrong-way'],
    ],
    [
      'a promise from an officer',
      script({ match: { kind: 'promise', from: 'P1' }, do: 'capture' }),
      ['valley.script.0.match: wrong-way'],
    ],
    [
      'an announcement with a number',
      script({ match: { kind: 'announce', n: 1 }, do: 'capture' }),
      ['valley.script.0.match: wrong-way'],
    ],
    [
      'a letter to oneself',
      script({ match: { from: 'A1', to: 'A1' }, do: 'capture' }),
      ['valley.script.0.match: wrong-way'],
    ],
    [
      'a hold that waits for what never happens',
      script({ match: {}, do: 'hold', until: { type: 'answered', kind: 'accepted' } }),
      ['valley.script.0.until.type: never-happens'],
    ],
    [
      'a moment of a seat that is not there',
      { questions: [{ at: { type: 'sent', from: 'P9' }, ask: 'open' }] },
      ['questions.0.at.from: no-such-seat'],
    ],
    [
      'a decision of nobody, and one that is not its own',
      {
        decisions: [
          { by: 'P9', act: 'accept' },
          { by: 'A2', act: 'claim' },
        ],
        goals: [{ kind: 'clean' }],
      },
      ['decisions.0.by: no-such-seat', 'decisions.1.act: not-its-part'],
    ],
    [
      'a goal to decide, and nothing to decide',
      { decisions: [], goals: [{ kind: 'decide' }] },
      ['goals.0: contradiction'],
    ],
    [
      'a goal to answer, and one seat that is asked nothing',
      {
        seats: ['P1', 'P2'],
        questions: [{ at: { type: 'delivered', kind: 'accepted', to: 'P1' }, ask: 'chosen' }],
        goals: [{ kind: 'answer' }],
      },
      ['goals.0: contradiction'],
    ],
    [
      'a general that proposes',
      { stage: { A1: cue({ type: 'prepare', to: ['A2'], n: 1 }) } },
      ['stage.A1.cues.0.do: not-its-part'],
    ],
    [
      'an officer that writes a notebook',
      { stage: { P1: cue({ type: 'write', entry: {} }) } },
      ['stage.P1.cues.0.do: not-its-part'],
    ],
    [
      'letters to nobody',
      { stage: { P1: cue({ type: 'prepare', to: [], n: 1 }) } },
      ['stage.P1.cues.0.do.to: bad-addressees'],
    ],
    [
      'a letter to a general that is not there',
      { stage: { P1: cue({ type: 'prepare', to: ['A1', 'A7'], n: 1 }) } },
      ['stage.P1.cues.0.do.to.1: no-such-seat'],
    ],
    [
      'an accept answered with a promise',
      {
        stage: {
          A1: cue({
            type: 'answer',
            letter: { kind: 'accept' },
            entry: {},
            reply: { kind: 'promise', accepted: null },
          }),
        },
      },
      ['stage.A1.cues.0.do.reply: reply-unfit'],
    ],
    [
      "an answer to another's letter",
      { stage: { A1: cue({ type: 'answer', letter: { to: 'A2' }, entry: {}, reply: null }) } },
      ['stage.A1.cues.0.do.letter.to: not-its-part'],
    ],
    [
      'a promise to whatever comes',
      {
        stage: {
          A1: cue({ type: 'answer', letter: { n: 1 }, entry: {}, reply: { kind: 'promise', accepted: null } }),
          A2: cue({ type: 'answer', letter: {}, entry: {}, reply: { kind: 'accepted' } }),
          A3: cue({ type: 'answer', letter: {}, entry: {}, reply: { kind: 'reject', promised: 2 } }),
        },
      },
      ['stage.A1.cues.0.do.letter.kind: missing', 'stage.A2.cues.0.do.letter.kind: missing'],
    ],
    ['a stubborn general', { stage: { A1: { temper: 'stubborn' } } }, ['stage.A1.temper: not-its-part']],
    ['a patient general', { stage: { A1: { patience: 5000 } } }, ['stage.A1.patience: not-its-part']],
    ['an echo among three armies', { stage: { P1: { temper: 'echo' } } }, ['stage.P1.temper: echo-armies']],
    [
      "an officer told to break a general's rule",
      { stage: { P1: { breaks: 'G4' } } },
      ['stage.P1.breaks: not-its-part'],
    ],
    ['goals of two minds', { goals: [{ kind: 'consensus' }, { kind: 'undecided' }] }, ['goals.1: contradiction']],
    ['a goal that is not to be expected', { goals: [{ kind: 'undecided' }] }, ['goals.0: contradiction']],
    ['a time that is not to be expected', { goals: [{ kind: 'chosen', value: '09:00' }] }, ['goals.0: contradiction']],
    [
      'clean, and to break a rule',
      { goals: [{ kind: 'clean' }, { kind: 'break', rule: 'G4' }] },
      ['goals.1: contradiction'],
    ],
    [
      'an officer who errs where nobody can',
      { level: 'guided', stage: { P1: { temper: 'hasty' } } },
      ['stage.P1.temper: contradiction'],
    ],
    [
      'a secret order that is blocked',
      { level: 'guided', stage: { P1: { breaks: 'O4' } } },
      ['stage.P1.breaks: contradiction'],
    ],
    ['a goal that is blocked', { level: 'guided', goals: [{ kind: 'break', rule: 'O4' }] }, ['goals.0: contradiction']],
    [
      'wrong acts that are expected where they are blocked',
      { level: 'guided', expect: { outcome: ['consensus'], breaks: ['O4', 'D3', 'L1'] } },
      ['expect.breaks.0: contradiction', 'expect.breaks.2: contradiction'],
    ],
    ['the rule that is never blocked', { level: 'guided', stage: { P1: { breaks: 'O6' } } }, []],
    ['the same where acts are only warned of', { level: 'coached', stage: { P1: { breaks: 'O4' } } }, []],
    [
      'agreement broken by nobody',
      { goals: [{ kind: 'clean' }], expect: { outcome: ['broken'] } },
      ['expect.outcome: contradiction'],
    ],
    [
      'consensus on two times',
      { goals: [{ kind: 'clean' }], expect: { outcome: ['consensus'], chosen: ['06:00', '07:00'] } },
      ['expect.chosen: contradiction'],
    ],
  ];
  test.each(cases)('reports the expected faults for %s', (_, change, faults) => {
    const base = { ...plain(scripted), level: 'coached', goals: [{ kind: 'clean' }] };
    expect(placed({ ...base, ...change })).toEqual(faults);
  });

  test('accepts a lesson written in only one language', () => {
    const english = JSON.parse(
      JSON.stringify(oneOfficer, (key: string, value: unknown) => (key === 'zh' ? undefined : value)),
    ) as unknown;
    expect(checkLesson(english).ok).toBe(true);
  });
});

describe('checking a lesson’s scene', () => {
  const [prepare, accept, announce] = ['prepare', 'accept', 'announce'].map((task) => ({ do: task, by: 'P1' }));
  const ask = { do: 'ask', topic: 'chosen' };
  const base = { ...plain(), seats: ['P1'], decisions: [], goals: [{ kind: 'clean' }] };
  const scene = (fields: Loose) => ({ scene: { officers: ['P1'], steps: [prepare, accept, announce], ...fields } });
  const steps = (...list: readonly unknown[]) => scene({ steps: list });
  const raid = (on: string) => ({ do: 'raid', on });
  const words = { en: 'x', zh: '字' };
  type Case = readonly [string, Loose, readonly string[]];

  const unplayable: readonly Case[] = [
    [
      'seats that the game does not have',
      scene({
        officers: ['P1', 'P4'],
        prologue: [{ do: 'rain', on: 'A4' }],
        steps: [
          { ...prepare, reach: ['A1', 'A5'], say: { P6: words }, letters: [{ match: { to: 'A7' }, do: 'hold' }] },
          { do: 'prepare', by: 'P4' },
        ],
      }),
      [
        'scene.officers.1: no-such-seat',
        'scene.prologue.0.on: no-such-seat',
        'scene.steps.0.reach.1: no-such-seat',
        'scene.steps.0.letters.0.match.to: no-such-seat',
        'scene.steps.0.say.P6: no-such-seat',
        'scene.steps.1.by: no-such-seat',
      ],
    ],
    [
      'a turn by an officer who is not listed',
      steps(prepare, { ...prepare, by: 'P2' }),
      ['scene.steps.1.by: not-an-officer'],
    ],
    [
      'duplicates',
      scene({ officers: ['P1', 'P1'], steps: [{ ...prepare, reach: ['A1', 'A1'] }] }),
      ['scene.officers.1: twice', 'scene.steps.0.reach.1: twice'],
    ],
    ['an empty reach', steps({ ...prepare, reach: [] }), ['scene.steps.0.reach: empty-reach']],
    [
      'a proof from one general',
      steps(prepare, { ...announce, reach: ['A1'] }),
      ['scene.steps.1.reach: reach-too-small'],
    ],
    [
      'a proof after raids on a majority',
      steps(raid('A1'), raid('A2'), announce),
      ['scene.steps.2.reach: reach-too-small'],
    ],
    [
      'a question and free play in the prologue',
      scene({ prologue: [ask, { do: 'play' }] }),
      ['scene.prologue.0.do: not-in-prologue', 'scene.prologue.1.do: not-in-prologue'],
    ],
    ['a confirmation in Paxos', steps({ do: 'confirm', by: 'P1' }), ['scene.steps.0.do: announcements-only']],
    [
      'Paxos in a game of announcements',
      { ...scene({ together: true, steps: [prepare, ask] }), letters: 'announcements' },
      ['scene.together: paxos-only', 'scene.steps.0.do: paxos-only', 'scene.steps.1.topic: paxos-only'],
    ],
    ['seven questions', steps(prepare, ask, ask, ask, ask, ask, ask, ask), ['scene.steps.7: too-many-questions']],
    ['a recovery without a raid', steps(prepare, { do: 'recover', on: 'A1' }), ['scene.steps.1.on: not-raided']],
    [
      'a turn by a raided officer, and a second raid',
      scene({ prologue: [raid('P1')], steps: [prepare, raid('P1')] }),
      ['scene.steps.0.by: raided', 'scene.steps.1.on: raided'],
    ],
    [
      'a rule for letters that do not exist',
      steps({ ...prepare, letters: [{ match: { kind: 'promise', from: 'P1' }, do: 'hold' }] }),
      ['scene.steps.0.letters.0.match: wrong-way'],
    ],
  ];
  const others: readonly Case[] = [
    ['a proof that an earlier turn has brought', steps(prepare, accept, { ...announce, reach: ['A1'] }), []],
    ['a turn after a recovery', steps(raid('P1'), { do: 'recover', on: 'P1' }, prepare), []],
    [
      'invalid steps among faulty ones',
      steps(null, { do: 'raid' }, { do: 'recover', on: 'A1' }, { ...prepare, by: 'P2' }),
      ['scene.steps.0: bad-field', 'scene.steps.1.on: missing', 'scene.steps.3.by: not-an-officer'],
    ],
    [
      'narration that lacks a language, or is empty',
      steps({ ...prepare, say: { P1: { en: 'x' }, A1: { en: '', zh: '字' } } }),
      ['scene.steps.0.say.P1.zh: language-missing', 'scene.steps.0.say.A1.en: empty-text'],
    ],
    [
      'playable seats with nothing to do',
      { ...scene({ prologue: [prepare], steps: [{ ...accept, reach: ['A1'] }] }), seats: ['P1', 'P2', 'A1', 'A2'] },
      ['seats.1: idle-seat', 'seats.3: idle-seat'],
    ],
    ['free play without a night', steps({ do: 'play' }), ['night: needs-night']],
    [
      'a saboteur who is blocked',
      { level: 'guided', saboteur: { seat: 'P1', rule: 'O3' } },
      ['saboteur: saboteur-guided'],
    ],
    ['a saboteur who never proposes', { saboteur: { seat: 'P2', rule: 'O3' } }, ['saboteur.seat: saboteur-idle']],
    ['a saboteur who is not there', { saboteur: { seat: 'P7', rule: 'O3' } }, ['saboteur.seat: no-such-seat']],
    [
      'goals that cannot be reached',
      { ...scene({}), goals: [{ kind: 'answer' }, { kind: 'decide' }, { kind: 'break', rule: 'O3' }] },
      ['goals.0: goal-needs-question', 'goals.1: goal-needs-decision', 'goals.2: goal-needs-saboteur'],
    ],
    [
      'rain at the guided level',
      {
        ...steps(prepare, { do: 'rain', on: 'A1' }),
        level: 'guided',
        expect: { outcome: ['undecided'], breaks: ['G10'] },
      },
      [],
    ],
  ];
  test.each([...unplayable, ...others])('reports the expected faults for %s', (_, change, faults) => {
    expect(placed({ ...base, level: 'coached', ...change })).toEqual(faults);
  });

  const roomOf = (change: Loose) => lessonRoomSettings(paxos, { ...base, ...change } as unknown as Lesson, false);
  test.each(unplayable)('a room refuses %s', (_, change) => {
    expect(wrongLessonPart(roomOf(change))).not.toBeNull();
  });

  test('a room takes every built-in lesson with its texts, but no scene that is too big', () => {
    expect(LESSONS.filter((lesson) => wrongLessonPart(lessonRoomSettings(paxos, lesson, true)))).toEqual([]);
    const talkative = { ...prepare, say: { P1: { zh: '字'.repeat(200) } } };
    const sizes = [2, 24].map((length) => roomOf(steps(...Array.from({ length }, () => talkative))));
    expect(sizes.map(wrongLessonPart)).toEqual([null, ['lesson']]);
  });

  test('rejects a general’s seat as idle in a lesson whose only letters are announcements', () => {
    expect(placed({ ...plain(twoArmies), seats: ['A1'] })).toEqual(['seats.0: idle-seat']);
  });
});

describe('a text that is not a lesson', () => {
  const cases: readonly (readonly [string, string, number, number])[] = [
    ['nothing', '', 1, 1],
    ['a list cut short', '[1, 2', 1, 6],
    ['a comma too many', '{\n  "a": 1,\n}', 3, 1],
    ['a single quote', "{'a': 1}", 1, 2],
    ['a word that is none', '{"a": yes}', 1, 7],
    ['a comment', '{\r\n  // Mine\r\n}', 2, 3],
    ['a second value', '{} {}', 1, 4],
    ['a colon that is missing', '{"a" 1}', 1, 6],
    ['a bracket of the other kind', '{"a": [1}', 1, 9],
  ];
  test.each(cases)('is reported as invalid JSON, with line and column: %s', (_, text, line, column) => {
    expect(parseLesson(text)).toEqual({
      ok: false,
      faults: [{ path: '', code: 'not-json', params: { line, column } }],
    });
  });

  test.each(['['.repeat(50_000), '['.repeat(20_000) + ']'.repeat(20_000), '{"a":'.repeat(10_000)])(
    'a text that nests thousands of levels deep is refused as such (%#)',
    (text) => {
      expect(parseLesson(text)).toMatchObject({ faults: [{ code: 'too-deep' }] });
    },
  );

  test('a text of megabytes is not even read', () => {
    const checked = parseLesson('['.repeat(2_000_000));
    expect(checked.ok ? [] : checked.faults.map(({ code }) => code)).toEqual(['too-big']);
  });

  property.prop([fc.string()], { seed: 11 })(
    'a random text is reported as not JSON exactly when JSON.parse throws',
    (text) => {
      expect(parseable(parseLesson(text))).toBe(parses(text));
    },
  );

  property.prop([fc.json(), fc.nat(), fc.string({ maxLength: 2 })], { seed: 12 })(
    'corrupted JSON is reported as not JSON exactly when JSON.parse throws',
    (text, at, slip) => {
      const place = at % (text.length + 1);
      const spoilt = text.slice(0, place) + slip + text.slice(place + 1);
      expect(parseable(parseLesson(spoilt))).toBe(parses(spoilt));
    },
  );
});

function parses(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

function parseable(checked: ReturnType<typeof parseLesson>): boolean {
  return checked.ok || checked.faults.every(({ code }) => code !== 'not-json');
}

describe('the checker never throws', () => {
  property.prop([fc.jsonValue({ maxDepth: 6 })], { seed: 1 })('and reports faults for random JSON', (value) => {
    const checked = checkLesson(value);
    expect(checked.ok ? [] : checked.faults).not.toEqual([]);
  });

  const paths = Object.keys(crossingLesson);
  property.prop([fc.constantFrom(...paths), fc.jsonValue({ maxDepth: 3 })], { seed: 2, numRuns: 400 })(
    'for a lesson with a random value in one field',
    (field, value) => {
      const checked = checkLesson({ ...plain(crossingLesson), [field]: value });
      if (checked.ok) expect(checkLesson(JSON.parse(JSON.stringify(checked.lesson)))).toEqual(checked);
      else for (const { path } of checked.faults) expect(path).toMatch(/^(\w+|$)/);
    },
  );

  test('for ten thousand nested lists', () => {
    let nest: unknown = [];
    for (let i = 0; i < 10_000; i += 1) nest = [nest];
    expect(placed({ ...plain(scripted), stage: nest })).toEqual(['stage.0: bad-field']);
  });

  property.prop([fc.constantFrom(...LESSONS, scripted), fc.nat(), fc.jsonValue({ maxDepth: 2 })], {
    seed: 3,
    numRuns: 600,
  })('for a lesson with a random value at any depth', (lesson, at, value) => {
    const whole = plain(lesson);
    const leaves = leavesOf(whole);
    const leaf = leaves[at % leaves.length];
    if (leaf) leaf.within[leaf.key] = value;
    expect(() => checkLesson(whole)).not.toThrow();
  });
});

interface Leaf {
  readonly within: Loose;
  readonly key: string;
}

function leavesOf(value: Loose): readonly Leaf[] {
  return Object.entries(value).flatMap(([key, inner]) => [
    { within: value, key },
    ...(typeof inner === 'object' && inner !== null ? leavesOf(inner as Loose) : []),
  ]);
}

test('the size limit counts a lesson’s content, not its spaces or escapes', () => {
  const lesson = findBuiltInLesson(PROTOCOLS, 'crossing');
  const text = JSON.stringify(lesson, null, '\t');
  const escaped = text.replaceAll(/[^\t-~]/g, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`);
  for (const padded of [text.padEnd(1_000_000), text.replaceAll('\t', ' '.repeat(500)), escaped])
    expect(parseLesson(padded)).toEqual({ ok: true, lesson });
  expect(parseLesson(text.replace('"en": "', `$&${' '.repeat(990_000)}`)).ok).toBe(false);
});
