/** A student who knows no protocol must not be able to pick the right option of a fixed question by its shape. */
import { cleanup, render } from '../../support/render.ts';
import { afterEach, describe, expect, test } from 'vitest';
import RepairChoice from '#client/learning/puzzles/RepairChoice.svelte';
import { gapOfLine } from '#client/learning/workshop/kit.ts';
import { m } from '#messages';
import { language } from '#client/platform/i18n/language.svelte.ts';
import paxosKit from '#client/protocols/paxos/puzzles/kit.ts';
import { kit as workshop } from '#client/protocols/paxos/workshop/kit.ts';
import raftKit from '#client/protocols/raft/puzzles/kit.ts';
import commitKit from '#client/protocols/two-phase-commit/puzzles/kit.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';

afterEach(() => language.choose('en'));

const KITS = { paxos: paxosKit, raft: raftKit, 'two-phase-commit': commitKit };

/** The repairs of a puzzle in the order on screen, and the index of the right one. */
function shownRepairs(kit, id) {
  const puzzle = kit.model.puzzle(id);
  render(RepairChoice, { run: { kit, id, puzzle, tried: [] }, flaw: puzzle.flaw });
  const buttons = [...document.querySelectorAll('[data-choice]')];
  const texts = buttons.map(({ textContent }) => textContent.replaceAll(/\s+/g, ' ').trim());
  cleanup();
  return { texts, at: buttons.findIndex(({ dataset }) => dataset.choice === puzzle.flaw.right) };
}

const PUZZLES = ALL_PROTOCOLS.map(({ outline: { id, puzzles = [] } }) => ({
  protocol: id,
  ids: puzzles.filter((one) => KITS[id].model.puzzle(one).flaw?.repairs.length > 1),
})).filter(({ ids }) => ids.length > 0);

const ABOUT = { n: 2, chosen: 3, time: '06:00' };

/** Each question gives its options, with the right one first. */
const QUESTIONS = [
  ...PUZZLES.flatMap(({ protocol, ids }) =>
    ids.map((id) => [
      `the repairs of ${id} (${protocol})`,
      () => {
        const { texts, at } = shownRepairs(KITS[protocol], id);
        return [texts[at], ...texts.toSpliced(at, 1)];
      },
    ]),
  ),
  ...Object.entries(workshop.choices).map(([line, choices]) => [
    `the line “${line}” of Paxos’s workshop`,
    () => choices.map((choice) => gapOfLine(workshop, { ...workshop.textbook, [line]: choice }, line).words),
  ]),
  ...[
    ['blind_ask', 'blind_wait', 'blind_quit'],
    ['stale_refuse', 'stale_accept', 'stale_warn'],
    ['stale_lower', 'stale_all', 'stale_others'],
    ['highest_promise_no', 'highest_promise_yes'],
    ['highest_every_rows', 'highest_every_common', 'highest_every_knows'],
    ['log_chance_button', 'log_higher_button', 'log_pause_button'],
    ['log_silence_button', 'log_always_button', 'log_never_button'],
  ].map((keys) => [`the question that ${keys[0]} answers`, () => keys.map((key) => m[key](ABOUT))]),
];

const MEASURES = {
  en: [(text) => text.length, (text) => text.split(' ').length],
  zh: [(text) => text.replaceAll(' ', '').length],
};

/** What draws a guesser to an option, if no other has it. */
const TELLS = {
  'takes in everything': /\b(both|all|every|each|always)\b|都|也|所有|每|全/i,
  'has a condition': /\b(if|unless|when|until|only|except)\b|如果|若|除非|只|才/i,
  'has a negation': /\b(no|not|never|nothing)\b|n’t|不|没/i,
  'has a second clause': /[,;，；]/,
  'has an aside': /[(（]/,
};

describe.each(['en', 'zh'])('in %s', (code) => {
  test.each(QUESTIONS)('neither length nor wording gives away the right option in %s', (_, options) => {
    language.choose(code);
    const [right, ...wrong] = options();
    const tells = Object.keys(TELLS).filter(
      (tell) => TELLS[tell].test(right) && !wrong.some((one) => TELLS[tell].test(one)),
    );
    const [lengthOf] = MEASURES[code];
    if (MEASURES[code].some((size) => size(right) > Math.max(...wrong.map(size)))) tells.push('is the longest');
    if (lengthOf(right) < 0.85 * Math.min(...wrong.map(lengthOf))) tells.push('is much the shortest');
    expect(tells, [right, ...wrong].join(' | ')).toEqual([]);
  });

  test.each(PUZZLES)(
    'always picking the shortest repair of $protocol fails at least half the time',
    ({ protocol, ids }) => {
      language.choose(code);
      const hits = ids
        .map((id) => shownRepairs(KITS[protocol], id))
        .filter(({ texts, at }) => texts.toSpliced(at, 1).every(({ length }) => length > texts[at].length));
      expect(hits.length).toBeLessThanOrEqual(ids.length / 2);
    },
  );
});

test.each(PUZZLES)(
  'in the puzzles of $protocol, the right repair is at the same list position at most half the time',
  ({ protocol, ids }) => {
    const shown = ids.map((id) => shownRepairs(KITS[protocol], id));
    const places = shown.map(({ texts, at }) =>
      at === 0 ? 'first' : at === texts.length - 1 ? 'last' : `number ${at + 1}`,
    );
    for (const place of places)
      expect(places.filter((one) => one === place).length, places.join()).toBeLessThanOrEqual(ids.length / 2);
  },
);
