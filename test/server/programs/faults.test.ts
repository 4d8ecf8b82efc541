/** Wrong programs that only a particular fault exposes, and the correct programs that are most like them. */
import { describe, expect, test } from 'vitest';
import { brokenRules } from '#shared/protocols/paxos/programs/broken-rules.ts';
import { randomGame, testCaseGames } from '#shared/protocols/paxos/programs/games.ts';
import { Trial } from '#shared/protocols/paxos/programs/trial.ts';
import { paxos } from '../../support/programs/paxos.mjs';
import { firstFailure, sampleOf, subjectOf } from '../../support/programs/subject.ts';
import { PAXOS_ROLES } from '../../support/programs/roles.ts';

/** The sample program with these traits, behind a function that may change its inputs and its answers. */
const altered = (traits, alter) => subjectOf(() => alter(paxos(...traits.split(' '))));

function verdictOf(failed) {
  if (failed === null) return 'passes';
  return failed.stalledAt === null ? brokenRules(failed).join(' ') : 'stalls';
}
const verdict = async (role, subject) => verdictOf(await firstFailure(role, subject));

/** A proposer that retries as soon as its round is rejected. */
const retrying = (answer) => {
  let n;
  return (input) => {
    let output = answer(input);
    if (input.type === 'reject' && input.n === n) output = answer({ type: 'timeout' });
    n = input.type === 'init' ? undefined : (output.send?.[0].n ?? n);
    return output;
  };
};

describe('a proposer that retries after a reject', () => {
  const storingOn = (types) =>
    altered('', (sample) => {
      const answer = retrying(sample);
      return (input) => ({ ...answer(input), ...(!types.includes(input.type) && { store: undefined }) });
    });

  test.each([
    ['timeout', 'O5'],
    ['reject', 'O5'],
    ['promise', 'passes'],
  ])('and stores its number only on a %s gets the checker’s result: %s', async (type, expected) => {
    expect(await verdict('proposer', storingOn([type]))).toBe(expected);
  });
});

describe('state that a program keeps only in memory', () => {
  /** The program reads these fields from its memory, which only a new game clears, instead of from `stored`. */
  const remembering = (traits, fields, blank) =>
    altered(traits, (answer) => {
      let memory = blank;
      return (input) => {
        if (input.stored === null) memory = blank;
        const kept = Object.fromEntries(fields.map((field) => [field, memory[field]]));
        const output = answer(input.stored ? { ...input, stored: { ...input.stored, ...kept } } : input);
        memory = output.store ?? memory;
        return output;
      };
    });

  test.each([
    ['acceptor', 'promised', '', /G[13]/],
    ['acceptor', 'accepted', '', /G4/],
    ['proposer', 'n', '', /O5/],
    ['proposer', 'proposed', 'resumes', /O5/],
  ])('is exposed by a real restart, which fails the check: the %s’s %s', async (role, field, traits, rule) => {
    const blank = { promised: 0, accepted: null, n: 0, proposed: null };
    const failed = await firstFailure(role, remembering(traits, [field], blank));
    expect(verdictOf(failed)).toMatch(rule);
    expect(failed.setup.restarts).toBe(true);
  });

  test('fails a proposer that counts its rounds in a variable and never stores', async () => {
    const counting = altered('', (answer) => {
      let round = 0;
      return (input) => {
        const stored = input.type === 'init' && { stored: { n: round * input.step } };
        if (input.type === 'timeout' || input.type === 'reject') round += 100;
        return { ...answer({ ...input, ...stored }), store: undefined };
      };
    });
    const games = testCaseGames('proposer').filter(({ setup }) => setup.restarts);
    expect(verdictOf(await Trial.play(games[0].setup, counting, games[0].steps))).toBe('O5');
  });

  test.each(PAXOS_ROLES)('is checked for with at most 15 restarts of a correct %s', async (role) => {
    const sample = sampleOf('');
    let restarts = 0;
    const subject = { ...sample, restart: () => ((restarts += 1), sample.restart()) };
    for (const { setup, steps } of testCaseGames(role)) if (setup.restarts) await Trial.play(setup, subject, steps);
    expect(restarts).toBeLessThanOrEqual(15);
  });
});

describe('with a minority down', () => {
  const writingTo = (choose) =>
    altered('', (answer) => {
      let chosen;
      return (input) => {
        if (input.type === 'init') chosen = choose(input.acceptors);
        const output = answer(input);
        return { ...output, send: output.send?.filter(({ to }) => chosen.includes(to)) };
      };
    });

  test.each([
    ['the first majority', (all) => all.slice(0, Math.floor(all.length / 2) + 1)],
    ['all but the first', (all) => (all.length > 2 ? all.slice(1) : all)],
    ['all but the last of seven', (all) => all.slice(0, 6)],
  ])('the checker reports a stall for a proposer that sends only to %s', async (_, choose) => {
    const failed = await firstFailure('proposer', writingTo(choose));
    expect(verdictOf(failed)).toBe('stalls');
    expect(failed.steps).toEqual([{ do: 'settle', down: expect.arrayContaining([expect.any(String)]) }]);
  });

  test('the checker tries every largest minority of acceptors that can be down', () => {
    const choices = testCaseGames('proposer').flatMap(({ setup, steps }) => {
      const played = steps.length === 0 ? steps() : [];
      return [...played].map(({ down }) => `${setup.armies} ${down}`);
    });
    expect(new Set(choices).size).toBe(1 + 3 + 4 + 10 + 15 + 35);
  });
});

describe.each([
  ['promise', 'O1'],
  ['accepted', 'O7'],
])('a proposer that needs the wrong number of “%s” replies', (type, rule) => {
  /** The sample hears from every acceptor at once, as soon as `needed` of them have really replied. */
  const needing = (needed) =>
    altered('', (answer) => {
      let acceptors, heard;
      return (input) => {
        if (input.type === 'init') ({ acceptors } = input);
        if (input.type === 'init' || input.type === 'timeout') heard = new Map();
        if (input.type !== type) return answer(input);
        const replies = heard.set(input.n, (heard.get(input.n) ?? new Map()).set(input.from, input)).get(input.n);
        if (replies.size < needed(acceptors.length)) return {};
        const all = [...replies.values(), ...acceptors.map((from) => ({ ...input, from }))];
        return Object.assign({}, ...all.map((reply) => answer(reply)));
      };
    });

  test.each([
    ['(N + 1) / 2', (size) => Math.floor((size + 1) / 2), rule],
    ['N / 2', (size) => Math.floor(size / 2), rule],
    ['at most 3', (size) => Math.min(3, Math.floor(size / 2) + 1), rule],
    ['N', (size) => size, 'stalls'],
  ])('is caught by the checker when it waits for %s', async (_, needed, expected) => {
    expect(await verdict('proposer', needing(needed))).toBe(expected);
  });
});

describe('a program whose bug shows only at certain times', () => {
  const BUGS = [
    ['acceptor', 'accepts-lower', 'G3'],
    ['proposer', 'last-report', 'O4'],
  ];

  /** `mood` sees each input with its count in this life, and returns 'asleep', 'wrong' or 'right'. */
  const moody = (bug, mood) =>
    subjectOf(() => {
      const right = paxos();
      const wrong = paxos(bug);
      let count;
      return (input) => {
        count = input.type === 'init' ? 0 : count + 1;
        const now = mood(input, count);
        if (now === 'asleep' && count > 0) return {};
        const outputs = { right: right(input), wrong: wrong(input) };
        return outputs[now] ?? {};
      };
    });

  test.each(BUGS)('fails as an %s that ignores its first inputs after each start', async (role, bug, rule) => {
    const sleeper = moody(bug, (_, count) => (count < 49 ? 'asleep' : 'wrong'));
    expect(await verdict(role, sleeper)).toBe(rule);
  });

  test.each(BUGS)('fails as an %s that goes wrong late in a long game', async (role, bug, rule) => {
    const tiring = moody(bug, (_, count) => (count > 100 ? 'wrong' : 'right'));
    expect(await verdict(role, tiring)).toBe(rule);
  });

  test.each(BUGS)('fails as an %s that goes wrong at high numbers', async (role, bug, rule) => {
    const dizzy = moody(bug, ({ n }) => (n > 1e6 ? 'wrong' : 'right'));
    expect(await verdict(role, dizzy)).toBe(rule);
  });

  test.each(BUGS)('fails as an %s that behaves until the random games', async (role, bug, rule) => {
    let found = 'passes';
    for (let seed = 0; seed < 400 && found === 'passes'; seed += 1) {
      const { setup, steps } = randomGame(role, String(seed));
      const trial = await Trial.play(setup, sampleOf(bug), steps);
      if (trial.hasFailed) found = verdictOf(trial);
    }
    expect(found).toBe(rule);
  });
});

test.each([
  ['that "0" is no value', 'O3', ({ accepted }) => accepted?.value === '0' && { accepted: null }],
  ['that its first number is the one in its id', 'O6', ({ id }) => id && { first: Number(id[1]) }],
  ['that its step is the number of acceptors', 'O6', ({ acceptors }) => acceptors && { step: acceptors.length }],
])('the checker fails a proposer that assumes %s', async (_, rule, misread) => {
  const subject = altered('', (answer) => (input) => answer({ ...input, ...misread(input) }));
  expect(await verdict('proposer', subject)).toBe(rule);
});
