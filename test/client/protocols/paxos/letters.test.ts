import { afterEach, describe, expect, test } from 'vitest';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { parseTypedTime } from '#client/protocols/paxos/words/typed-time.ts';
import { letterLabel, letterWords } from '#client/protocols/paxos/words/letters.ts';
import type { Letter } from '#shared/protocols/paxos/letters.ts';
import { fromToWords } from '#client/ui/words/named-cast.ts';
import { cast } from '#client/protocols/paxos/words/cast.ts';

afterEach(() => {
  language.choose('en');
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
  test('has a full wording for each kind of letter', () => {
    expect(LETTERS.map(letterWords)).toEqual([
      'prepare #3',
      'promise #3, reports nothing',
      'promise #3, reports #2, 07:00',
      'accept #1, 06:00',
      'accepted #1, 06:00',
      'refused #1: promised #2',
      'we attack at 06:00',
    ]);
  });

  test('has a short label for lists', () => {
    expect(LETTERS.map(letterLabel)).toEqual([
      'prepare #3',
      'promise #3',
      'promise #3 (#2, 07:00)',
      'accept #1, 06:00',
      'accepted #1, 06:00',
      'refused #1: promised #2',
      'announce 06:00',
    ]);
  });

  test('has Chinese wordings that use the same terms as the puzzles', () => {
    language.choose('zh');
    expect(LETTERS.map(letterWords)).toEqual([
      '询问 #3',
      '承诺 #3，报告：没接受过',
      '承诺 #3，报告（#2，07:00）',
      '提议（#1，06:00）',
      '已接受（#1，06:00）',
      '拒绝 #1：已承诺 #2',
      '我们在 06:00 进攻',
    ]);
  });

  test('says whom it is from, to whom, and what it answers', () => {
    const [prepare, promise] = LETTERS;
    if (prepare === undefined || promise === undefined) throw new Error('there are letters');
    expect(fromToWords(prepare, cast)).toBe('officer 1 to general 2');
    expect(fromToWords(promise, cast)).toBe('general 2 to officer 1');
  });
});

describe('a typed time', () => {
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
    expect(parseTypedTime(text)).toBe(time);
  });

  test.each(['', '24', '24:00', '06:60', '6:0', 'six', '06:00 pm', '12345'])('%j is rejected', (text) => {
    expect(parseTypedTime(text)).toBeNull();
  });
});
