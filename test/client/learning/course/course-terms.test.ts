/** The course, read in order: what it says before a term or a condition has been taught, and what the glossary covers. */
import { cleanup, paxos, render, twoPhaseCommit } from '../../support/render.ts';
import { afterEach, describe, expect, test } from 'vitest';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { WORKSHOP_TASKS } from '#client/protocols/paxos/workshop/kit.ts';
import GlossaryPage from '#client/pages/GlossaryPage.svelte';
import { readMessages } from '../../../../tools/message-catalogue.ts';
import { FIRST_TRACK, trackWith, type Item } from '#shared/learning/course/course.ts';
import { ALL_LESSONS } from '../../../support/built-in-lessons.ts';

const en = readMessages('en');

afterEach(cleanup);

/** Raft's track has terms of its own. */
const ITEMS = [...FIRST_TRACK.items, ...trackWith('two-phase-commit').items];

/** How the keys of each page's messages begin. */
const KEYS = {
  replicas: 'replicas_',
  'who-knows': 'knows_',
  'why-highest': 'highest_',
  'replicated-log': 'log_',
  'no-report': 'blind_',
  'no-promise': 'stale_',
  'first-report': 'silent_',
  'same-number': 'mixed_',
  argument: 'argument_',
  'one-round': 'own_round_',
  'one-seat': 'sale_',
  paxos: 'siege_',
  exam: 'exam_',
  'side-by-side': 'compare_',
  workshop: 'workshop_',
  sandbox: 'sandbox_',
};

const messagesOf = (id) => Object.entries(en).flatMap(([key, text]) => (key.startsWith(KEYS[id]) ? [text] : []));

const englishIn = (part): string[] =>
  typeof part !== 'object' || part === null ? [] : 'en' in part ? [part.en] : Object.values(part).flatMap(englishIn);

function puzzleTexts(id: string): string[] {
  const { puzzleKit: kit } = [paxos, twoPhaseCommit].find(({ outline }) => outline.puzzles.includes(id));
  const puzzle = kit.model.puzzle(id);
  const { brief, headStart, hint, why, question, earned, takeaway } = kit.puzzleWords(id);
  const linesOf = (plan) => kit.planOf(plan).flatMap(({ lines }) => lines.map(({ text }) => text));
  const repairs = (puzzle.flaw?.repairs ?? []).flatMap((repair) => linesOf(kit.model.repaired(puzzle, repair)));
  // A repair that the student discovers is first shown as a line beside its takeaway.
  const ending = kit.discoveryOf?.(puzzle.flaw?.right) ? [takeaway, ...repairs] : [...repairs, takeaway];
  return [headStart ?? brief, ...linesOf(puzzle), hint, why, question, ...messagesOf(id), ...ending, earned];
}

/** What an item says, in the order in which a student meets it. */
function textsOf({ kind, id }: Item): string[] {
  if (kind === 'puzzle') return puzzleTexts(id);
  if (kind !== 'lesson') return messagesOf(id);
  const { before, scene, after, idea, cards } = ALL_LESSONS.find((lesson) => lesson.id === id);
  return englishIn([before, scene, after, idea, cards]);
}

function read(items: readonly Item[]): { id: string; text: string }[] {
  language.choose('en');
  return items.flatMap((item) => textsOf(item).map((text) => ({ id: item.id, text })));
}

/** Each term, and the gist of a sentence that introduces it. */
const TERMS = [
  [/\breplicas\b/, /called replicas/],
  [/\bconsensus\b/, /called consensus/],
  [/\bquorum/, /majority \(a quorum\)/],
  [/\bsafety\b/, /at most one .* called safety/],
  [/\bdeadlock/, /That’s a deadlock/],
  [/\bballot/, /round \(a ballot\)/],
  [/\bprepare\b/, /question is called a prepare/],
  [/\brounds?\b/, /and starts a round/],
  [/\bphases?\b/, /prepare letter \(phase 1\).*propose \(phase 2\)/],
  [/\bcop(y|ies|ied)\b/, /lost, late or copied/],
  [/\bpromis/, /is a promise to refuse/],
  [/\bnotebook/, /notebook survives a raid|remember only what you write in your notebook/],
  [/\braid/, /its general forgets everything|red army raided the camp/],
  [/\bstable storage/, /That is stable storage/],
  [/\blivelock/, /That’s a livelock/],
  [/\bliveness/, /called liveness/],
  [/\bMulti-Paxos/, /This is Multi-Paxos/],
  [/\babort/, /abort \(go home\)/],
] as const;

describe.each([
  ['the core path', FIRST_TRACK.items.filter(({ core }) => core)],
  ['the whole course', ITEMS],
])('%s', (_, items) => {
  test('introduces each term where it first uses it', () => {
    const texts = read(items);
    const early = TERMS.flatMap(([term, introduction]) => {
      const first = texts.find(({ text }) => new RegExp(term, 'i').test(text));
      return first === undefined || introduction.test(first.text) ? [] : [{ term, ...first }];
    });
    expect(early).toEqual([]);
  });

  test('says what n stands for before a line of the plan uses it', () => {
    expect(read(items).find(({ text }) => /\bn\b/.test(text))?.text).toContain('a number, n');
  });

  test.each([
    ['an army has two seats', /Each has an officer, .* and a general/],
    ['a letter can be copied', /messages are lost, late or copied/],
    ['a copied reply counts once', /A copy counts once/],
    ['acceptances count only under one number', /different numbers, which don’t add up/],
    ['a reply counts only in its own round', /Only promises for #4 count/],
    ['a raid can reset an officer’s number', /Officers store their numbers too, or a raid would reset them/],
  ])('teaches that %s before the workshop tests it', (_, sentence) => {
    const before = items.slice(
      0,
      items.findIndex(({ id }) => id === 'workshop'),
    );
    expect(read(before).filter(({ text }) => sentence.test(text))).not.toEqual([]);
  });

  test('never defines “chosen” without its condition, unless it says that one is to come', () => {
    const definitions = read(items).filter(({ text }) =>
      /is chosen once|(majority|two of the three)[^.]* accept[^.]*(it’s|is) chosen/i.test(text),
    );
    expect(definitions.map(({ id }) => id)).toEqual(expect.arrayContaining(['replicas', 'accept-everything']));
    const qualified = /number|#|condition comes later|For now|In this plan/;
    expect(definitions.filter(({ text }) => !qualified.test(text))).toEqual([]);
  });
});

test('the workshop gives the rule that accepting raises the promise, which only an optional puzzle teaches', () => {
  const teachers = read(ITEMS).filter(({ text }) => /Accepting #2 also promised #2, so .* overwrite/.test(text));
  expect(teachers.map(({ id }) => id)).toEqual(['paxos']);
  expect(WORKSHOP_TASKS.workshop.given).toContain('raise');
});

test('the rules shown in the Paxos puzzle are tagged “phase 1” and “phase 2”, as the course teaches', () => {
  const { puzzleKit: kit } = paxos;
  const tags = kit.planOf(kit.model.puzzle('paxos')).flatMap(({ lines }) => lines.map(({ term }) => term));
  expect(tags.filter((tag) => tag.startsWith('phase'))).toEqual(['phase 1', 'phase 2', 'phase 1', 'phase 2']);
});

test('the rules shown in puzzles say that acceptances need the same number only once “Almost chosen” is repaired', () => {
  language.choose('en');
  const { planOf, model } = paxos.puzzleKit;
  const asks = (challenge) => /(same|one) (number|proposal)/.test(planOf(challenge).at(-1).lines[0].text);
  const ids = FIRST_TRACK.items
    .filter(({ kind, id }) => kind === 'puzzle' && !model.puzzle(id).isImpossible)
    .map(({ id }) => id);
  for (const [at, id] of ids.entries()) {
    const puzzle = model.puzzle(id);
    expect(asks(puzzle), id).toBe(at > ids.indexOf('same-number'));
    for (const repair of puzzle.flaw.repairs)
      expect(asks(model.repaired(puzzle, repair)), id).toBe(at >= ids.indexOf('same-number'));
  }
});

test('the puzzle “Almost chosen” opens with an officer who takes acceptances under different numbers for chosen', () => {
  language.choose('en');
  expect(puzzleTexts('same-number')[0]).toContain('heard of two 06:00s, and calls that chosen');
});

test.each(['prepare', 'accept'])(
  'the question on answering %s says that its options show the notebook after the reply',
  (kind) => {
    expect(en[`question_ask_answer_${kind}`]).toMatch(/notebook.* afterwards/);
  },
);

test('the glossary has an entry for each term that the course teaches, and explains each system that it names', () => {
  const names = read(ITEMS).flatMap(({ id, text }) =>
    /log|side/.test(id) ? (text.match(/(?<=\w )[A-Z][\w-]+/g) ?? []) : [],
  );
  expect(names).toEqual(expect.arrayContaining(['Multi-Paxos', 'Spanner', 'ZooKeeper']));
  const { container } = render(GlossaryPage);
  const headings = [...container.querySelectorAll('.heading-3')].map(({ textContent }) => textContent).join('\n');
  for (const name of ['Raft', 'etcd', 'Multi-Paxos', 'Zab', 'Flexible Paxos']) expect(headings).toContain(name);
  // The log's orders have capitals too.
  const orders = Object.entries(en).flatMap(([key, text]) => (key.startsWith('log_order_') ? [text] : []));
  expect(names.filter((name) => !orders.includes(name) && !container.textContent.includes(name))).toEqual([]);
  expect(TERMS.filter(([term]) => !new RegExp(term, 'i').test(container.textContent))).toEqual([]);
});
