import { afterEach, describe, expect, test } from 'vitest';
import { language } from '../../client/i18n/language.svelte.ts';
import { FormDrafts } from '../../client/letters/form-drafts.svelte.ts';
import { isBlank, numberIn, timeIn } from '../../client/letters/field-text.ts';
import { letterLabel, letterWords } from '../../client/paxos/words/letters.ts';
import type { Letter } from '../../shared/paxos/letters.ts';
import { unopenedWords, wayWords } from '../../client/words/letters.ts';
import { cast } from '../../client/paxos/parts.ts';

afterEach(() => {
  language.choose('en');
  localStorage.clear();
});

const up = { id: 'a', from: 'P1', to: 'A2' } as const;
const down = { id: 'b', from: 'A2', to: 'P1', re: 'a' } as const;
const LETTERS: readonly Letter[] = [
  { ...up, kind: 'prepare', n: 3 },
  { ...down, kind: 'promise', n: 3, accepted: null },
  { ...down, kind: 'promise', n: 3, accepted: { n: 2, value: '07:00' } },
  { ...up, kind: 'accept', n: 1, value: '06:00' },
  { ...down, kind: 'accepted', n: 1, value: '06:00' },
  { ...down, kind: 'reject', n: 1, promised: 2 },
  { id: 'c', from: 'P1', to: 'A2', kind: 'announce', value: '06:00' },
];

describe('a letter in words', () => {
  test('on the slip', () => {
    expect(LETTERS.map(letterWords)).toEqual([
      'prepare #3',
      'ok #3, nothing accepted',
      'ok #3, previously accepted #2, 07:00',
      'accept #1, 06:00',
      'accepted #1, 06:00',
      'rejected #1: promised #2',
      'we attack at 06:00',
    ]);
  });

  test('in a list', () => {
    expect(LETTERS.map(letterLabel)).toEqual([
      'prepare #3',
      'ok #3',
      'ok #3 (#2, 07:00)',
      'accept #1, 06:00',
      'accepted #1, 06:00',
      'rejected #1: promised #2',
      'attack at 06:00',
    ]);
  });

  test("in Chinese, in the story's own terms", () => {
    language.choose('zh');
    expect(LETTERS.map(letterWords)).toEqual([
      'prepare #3',
      'ok #3；我还没有接受过进攻时间',
      'ok #3；我接受过（#2，07:00）',
      'commit（#1，06:00）',
      'Accepted（#1，06:00）',
      'Rejected（#1）；我已承诺 #2',
      '我们在 06:00 进攻',
    ]);
  });

  test('says whom it is from, to whom, and what it answers', () => {
    const [prepare, promise] = LETTERS;
    if (prepare === undefined || promise === undefined) throw new Error('there are letters');
    expect(wayWords(prepare, cast)).toBe('officer 1 to general 2');
    expect(wayWords(promise, cast)).toBe('general 2 to officer 1');
  });

  test('one letter is not "1 letters"', () => {
    expect([0, 1, 2].map(unopenedWords)).toEqual(['no unopened letters', '1 unopened letter', '2 unopened letters']);
  });
});

describe('what is written in a field', () => {
  test.each([
    ['7', 7],
    [' 42 ', 42],
    ['007', 7],
    ['#7', 7],
    ['３', 3],
    ['9007199254740991', Number.MAX_SAFE_INTEGER],
  ])('%j is the number %d', (text, n) => {
    expect(numberIn(text)).toBe(n);
  });

  test.each(['', '0', '-1', '1.5', '1e3', 'three', '二', '9007199254740992', '1 2'])('%j is no number', (text) => {
    expect(numberIn(text)).toBeNull();
  });

  test('where a number may also be none, 0 is one', () => {
    expect([numberIn('0', 0), numberIn('-1', 0)]).toEqual([0, null]);
  });

  test.each([
    ['6', '06:00'],
    ['6:00', '06:00'],
    ['06:00', '06:00'],
    ['0600', '06:00'],
    ['600', '06:00'],
    ['06：00', '06:00'],
    ['０６：００', '06:00'],
    [' 23:59 ', '23:59'],
    ['0.05', '00:05'],
  ])('%j is the time %s', (text, time) => {
    expect(timeIn(text)).toBe(time);
  });

  test.each(['', '24', '24:00', '06:60', '6:0', 'six', '06:00 pm', '12345'])('%j is no time', (text) => {
    expect(timeIn(text)).toBeNull();
  });

  test('blank is what has no characters to see', () => {
    expect(['', '  ', '\u3000', '0'].map(isBlank)).toEqual([true, true, true, false]);
  });
});

describe('drafts', () => {
  const BLANK = { time: '', to: '' };

  test('what was typed is there for whoever comes back to the same game and seat, and nobody else', () => {
    new FormDrafts('game', 'A2').write('order', { time: '06:00' });
    expect(new FormDrafts('game', 'A2').read('order', BLANK)).toEqual({ time: '06:00', to: '' });
    expect(new FormDrafts('game', 'A1').read('order', BLANK)).toEqual(BLANK);
    expect(new FormDrafts('other', 'A2').read('order', BLANK)).toEqual(BLANK);
  });

  test('what is dropped leaves nothing behind', () => {
    const drafts = new FormDrafts('game', 'A2');
    drafts.write('order', { time: '06:00' });
    drafts.drop('order');
    expect(drafts.has('order')).toBe(false);
    expect(new FormDrafts('game', 'A2').has('order')).toBe(false);
    expect(localStorage.getItem('drafts/game/A2')).toBeNull();
  });

  test('of games that never ended here, only the last dozen stay', () => {
    for (let i = 1; i <= 14; i += 1) new FormDrafts(`game${i}`, 'A2').write('order', { time: '06:00' });
    const kept = Array.from({ length: 14 }, (_, i) => new FormDrafts(`game${i + 1}`, 'A2').has('order'));
    expect(kept).toEqual([false, false, ...Array.from({ length: 12 }, () => true)]);
  });

  test.each(['no json', '3', 'null', '{"order":7}', '{"order":{"time":7}}'])(
    '%s in the storage is no draft',
    (text) => {
      localStorage.setItem('drafts/game/A2', text);
      expect(new FormDrafts('game', 'A2').read('order', BLANK)).toEqual(BLANK);
    },
  );
});
