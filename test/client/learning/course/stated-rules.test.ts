/** The rules as the course's summary and the lecture's slides state them. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const messagesIn = (language: string) =>
  Object.assign(
    {},
    ...['course', 'puzzles', 'class'].map((folder) =>
      JSON.parse(readFileSync(`shared/messages/protocols/paxos/${folder}/${language}.json`, 'utf8')),
    ),
  );
const plain = (text: string): string => text.replaceAll(/[[\]]/g, '');
const [en, zh] = ['en', 'zh'].map(messagesIn);

test.each(['compare_learn_story', 'compare_learn_book', 'slide_accept_rule', 'wall_remember_chosen'])(
  '%s counts acceptances under one number only',
  (key) => {
    expect(plain(en[key])).toMatch(/one (ballot )?number/);
    expect(zh[key]).toMatch(/同一个?编号/);
  },
);

test.each(['compare_accept_story', 'compare_accept_book', 'slide_adopt_rule', 'siege_propose', 'multi_log_recap'])(
  '%s says which report to follow, and what to propose without one',
  (key) => {
    expect(plain(en[key])).toMatch(/highest-numbered.*own/s);
    expect(zh[key]).toMatch(/编号最大.*自己的/s);
  },
);

test('no rule speaks of the highest report, which could mean the latest time', () => {
  expect(Object.keys(en).filter((key) => /highest (report|accepted)/.test(plain(en[key])))).toEqual([]);
});
