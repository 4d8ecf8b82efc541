import { describe, expect, test } from 'vitest';
import { writeAgendaFile, type AgendaFile } from '#shared/class/material/agenda-file.ts';
import { readAgendaFile } from '#shared/class/material/read-agenda-file.ts';
import { AGENDAS, type MeetingStep } from '#shared/class/meetings/agenda/agenda.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { twoPhaseCommit } from '#shared/protocols/two-phase-commit/index.ts';
import { testPicture } from '../../../support/pictures.ts';

const question = { text: '多数派是几个？', options: ['2', '3'], answer: 1 };
const lesson = { ...oneOfficer, id: 'mine' };
const PLAN: AgendaFile = {
  protocol: 'paxos',
  steps: [
    { kind: 'brief', minutes: 7, slideNotes: { roles: 'Slowly' } },
    { kind: 'slides', minutes: null, title: 'Raft', slides: ['# A\n\n```\n---\n```', '<b>'] },
    { kind: 'vote', minutes: 4, question },
    { kind: 'play', minutes: 9, lesson: 'mine' },
    { kind: 'play', minutes: 9, lesson: 'all-at-once' },
    { kind: 'play', minutes: 9, settings: defaultSettings(paxos.outline) },
  ],
  lessons: [lesson],
};
const [commitLesson] = twoPhaseCommit.lessons.builtIn;
const TEXT = writeAgendaFile(PLAN);

const read = (content: string | Uint8Array) =>
  readAgendaFile(PROTOCOLS, typeof content === 'string' ? Buffer.from(content) : content);
const changed = (fields: object): string => JSON.stringify({ ...(JSON.parse(TEXT) as object), ...fields }, null, 2);

test.each([
  ['as it was saved', TEXT],
  ['with a byte order mark and CRLF', `\uFEFF${TEXT.replaceAll('\n', '\r\n')}`],
  ['in UTF-16 LE', Buffer.from(`\uFEFF${TEXT}`, 'utf16le')],
  ['in UTF-16 BE without a mark', Buffer.from(TEXT, 'utf16le').swap16()],
  ['with a lesson that no step plays', changed({ lessons: [lesson, oneOfficer] })],
])('an agenda file is read correctly %s', (_, content) => {
  expect(read(content)).toEqual({ ok: true, agenda: PLAN, pictures: {} });
});

test('a file has no ids, and one written by hand may leave out the minutes, protocol and lessons', () => {
  expect(writeAgendaFile({ ...PLAN, steps: [{ kind: 'end', minutes: 1, id: 'x' }], lessons: [] })).not.toContain(
    '"id"',
  );
  expect(read('{ "format": "three-armies-plan", "version": 1, "steps": [{ "kind": "end", "id": 7 }] }')).toEqual({
    ok: true,
    agenda: { protocol: 'paxos', steps: [{ kind: 'end', minutes: null }], lessons: [] },
    pictures: {},
  });
});

describe('pictures and formulas in an agenda file', () => {
  const { id, data } = testPicture(1);
  const steps = [
    { kind: 'slides', minutes: 1, slides: [`$x$ ![A dot](picture:${id})`] },
    { kind: 'ticket', minutes: 1, questions: [question] },
  ];
  const rich = [
    { ...steps[0], rich: true },
    { ...steps[1], questions: [{ ...question, rich: true }] },
  ];

  test('are off in version 1, and on in version 2', () => {
    expect(read(changed({ version: 1, steps })).agenda.steps).toEqual(steps);
    expect(read(changed({ steps })).agenda.steps).toEqual(rich);
  });

  test('survive saving and loading alongside plain-text steps, and unused pictures are dropped', () => {
    const agenda = { ...PLAN, steps: [...PLAN.steps, ...rich] };
    expect(read(writeAgendaFile(agenda, { [id]: data, unused: '' }))).toEqual({
      ok: true,
      agenda,
      pictures: { [id]: data },
    });
  });

  test.each([btoa('<svg onload="alert(1)"/>'), data.slice(0, 60), testPicture(2).data, 7])(
    'a bad picture refuses the file (%#)',
    (bad) => {
      expect(read(changed({ steps, pictures: { [id]: bad } }))).toMatchObject({
        fault: { code: 'bad-picture', number: 1 },
      });
    },
  );
});

describe('a file is refused', () => {
  const OPENING = '{ "format": "three-armies-plan", "version": 2, "steps": ';
  const slides: MeetingStep = {
    kind: 'slides',
    minutes: 1,
    slides: Array.from({ length: 30 }, () => 'x'.repeat(2000)),
  };

  test.each([
    ['empty', ' \r\n'],
    ['other-file', JSON.stringify(lesson)],
    ['other-file', '{"format":"three-armies.record/1"}\n{"seq":1}'],
    ['not-plan', 'name,id\nAnn,1'],
    ['not-plan', '{"format":"three-armies"}\n{"seq":1}'],
    ['not-plan', 'null'],
    ['not-plan', Buffer.from('%PDF-1.7\n%\xE2\xE3\xCF\xD3', 'latin1')],
    ['not-utf8', Buffer.from(TEXT.replace('Raft', 'é'), 'latin1')],
    ['file-too-large', TEXT + ' '.repeat(50_000_000)],
    ['not-json', TEXT.replace('"paxos",', '"paxos"')],
    ['not-json', TEXT.replace(/\}$/, ',}')],
    ['not-json', `${TEXT}}`],
    ['not-json', TEXT.replace('{', '{ // Week 1')],
    ['too-complex', OPENING + '['.repeat(4_000_000)],
    ['too-complex', `${OPENING}${'['.repeat(20_000)}${']'.repeat(20_000)}}`],
    ['too-complex', `${OPENING}[${'{},'.repeat(1_000_000)}{}]}`],
    ['too-complex', `${OPENING}"${'\\n'.repeat(1_000_000)}`],
    ['too-complex', OPENING + ' '.repeat(2_000_000) + '?'],
    ['cut-short', `${OPENING}"${'x'.repeat(20_000_000)}`],
    ['cut-short', `${OPENING}"${'x'.repeat(20_000_000)}", `],
    ['newer', changed({ version: 3, steps: [{ kind: 'poll' }] })],
    ['unknown-protocol', changed({ protocol: 'raft' })],
    ['no-steps', changed({ steps: [] })],
    ['too-many-steps', changed({ steps: Array.from({ length: 41 }, () => AGENDAS[20][0]) })],
    ['too-big', changed({ steps: [slides] })],
    ['bad-lesson', changed({ lessons: [{ id: 'mine' }] })],
  ])('with the error code %s (%#)', (code, content) => {
    expect(read(content)).toMatchObject({ ok: false, fault: { code } });
  });

  test.each([
    ['JSON', TEXT.replace('"paxos",', '"paxos"'), { number: 5 }],
    ['UTF-8', Buffer.from(`${OPENING}${'1\n'.repeat(100_000)}\xE9\n}`, 'latin1'), { line: 100_001 }],
  ])('with the line that isn’t valid %s', (_, content, fault) => {
    expect(read(content)).toMatchObject({ fault });
  });

  test('with the error code cut-short, wherever it is truncated', () => {
    const text = writeAgendaFile({ ...PLAN, lessons: [] });
    for (let end = text.indexOf('"version"'); end < text.length; end += 1)
      expect(read(text.slice(0, end))).toMatchObject({ fault: { code: 'cut-short' } });
  });

  test.each([
    ['unknown-kind', ['kind'], { kind: 'constructor' }],
    ['missing', ['kind'], {}],
    ['invalid', [], null],
    ['unknown-field', ['note'], { kind: 'end', note: '' }],
    ['minutes', ['minutes'], { kind: 'end', minutes: '5' }],
    ['too-long', ['slides', 1], { kind: 'slides', slides: ['', 'x'.repeat(2001)] }],
    ['too-few', ['slides'], { kind: 'slides', slides: [] }],
    ['answer', ['question', 'answer'], { kind: 'vote', question: { ...question, answer: 2 } }],
    ['blank', ['questions', 0, 'options', 1], { kind: 'ticket', questions: [{ ...question, options: ['a', ' '] }] }],
    ['repeated', ['question', 'options'], { kind: 'vote', question: { ...question, options: ['a', 'a'] } }],
    ['other-protocol', [], { kind: 'play', lesson: commitLesson?.id }],
    ['unknown-lesson', [], { kind: 'play', lesson: 'theirs' }],
    ['other-protocol', [], { kind: 'play', settings: defaultSettings(twoPhaseCommit.outline) }],
  ])('with the position of the invalid step and field, and the error code %s', (code, path, step) => {
    expect(read(changed({ steps: [AGENDAS[20][0], step] }))).toMatchObject({ fault: { code, path: [1, ...path] } });
  });
});
