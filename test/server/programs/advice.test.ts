import { describe, expect, test } from 'vitest';
import { writeRecord } from '#shared/engine/game/record.ts';
import { accountOf } from '#shared/protocols/paxos/account/account.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { brokenRules } from '#shared/protocols/paxos/programs/broken-rules.ts';
import { explainFailure } from '#shared/protocols/paxos/programs/explain.ts';
import { explainHarm } from '#shared/protocols/paxos/programs/harm.ts';
import { playUntilHarm } from '#shared/protocols/paxos/programs/play-on.ts';
import { Trial } from '#shared/protocols/paxos/programs/trial.ts';
import { sessionIndexOf } from '#shared/protocols/paxos/replay/session-index.ts';
import { paxos } from '../../support/programs/paxos.mjs';
import { firstFailure, sampleOf, subjectOf } from '../../support/programs/subject.ts';

/** The correct sample program, with its inputs or answers changed. `edit` is called once for each process. */
const edited = (edit) => subjectOf(() => edit(paxos()));
const withoutStore = ({ store: _, ...output }) => output;

const EDITS = {
  'counts rejects as promises': (answer) => (input) =>
    answer(input.type === 'reject' ? { ...input, type: 'promise', accepted: null } : input),
  'skips phase 1': (answer) => {
    let value;
    return (input) => {
      value = input.value ?? value;
      const output = answer(input);
      // Number 1 needs no phase 1, so skipping it there would only leave this program unable to decide.
      return { ...output, send: output.send?.map((one) => (one.n === 1 ? one : { value, ...one, type: 'accept' })) };
    };
  },
  'stores null when it has nothing to store': (answer) => (input) => ({ store: null, ...answer(input) }),
  'never stores': (answer) => (input) => withoutStore(answer(input)),
  'retries on a reject without storing': (answer) => (input) => {
    const output = answer(input);
    if (input.type === 'timeout') return output;
    return withoutStore(input.type === 'reject' ? answer({ type: 'timeout' }) : output);
  },
  'writes only to A1 and A2': (answer) => (input) => {
    const output = answer(input);
    return { ...output, send: output.send?.filter(({ to }) => to !== 'A3') };
  },
  'waits for every promise': (answer) => {
    const promises = [];
    return (input) => {
      if (input.type !== 'promise') return answer(input);
      promises.push(input);
      const round = promises.filter(({ n }) => n === input.n);
      return round.length === 3 ? round.map(answer)[1] : {};
    };
  },
  'is mute': () => () => ({}),
  'repeats its number': (answer) => {
    let init;
    return (input) => {
      if (input.type === 'init') init = input;
      if (input.type === 'timeout') answer({ ...init, stored: null });
      return answer(input);
    };
  },
};

const subjectFor = (bug) => (bug in EDITS ? edited(EDITS[bug]) : sampleOf(bug));

const failureOf = (role, bug) => firstFailure(role, subjectFor(bug));

/** Each cause's telling words. A failure's explanation has those of its own cause, and of no other. */
const CAUSES = {
  copy: /copy of/,
  reject: /counted the reject/,
  small: /majority is too small/,
  half: /Half is not a majority/,
  unprepared: /never sent prepare/,
  kept: /still counted \w+ from round/,
  late: /counted a late/,
  mixed: /counted a promise/,
  value: /but decided its own value/,
  number: /but it decided number/,
  repick: /late promise made it pick again/,
  unread: /again after the crash, although init gave it/,
  erased: /"store": null had erased/,
  unstored: /had stored nothing/,
  retry: /without storing the number/,
  resumed: /resumed round/,
  forgot: /It forgot "\w+" in the restart/,
  unchecked: /and still granted/,
  step: /added 1 to its last number/,
  outbid: /added 1 to the number in a reject/,
  equal: /the accept for that very number/,
  undecided: /but it never decided/,
  idle: /sent nothing more/,
  mute: /never sent a message/,
  unraised: /never raised its number/,
  waits: /wait for every acceptor/,
  few: /It sent \w+ only to/,
};
const causesIn = (text) => Object.keys(CAUSES).filter((cause) => CAUSES[cause].test(text));

test.each([
  ['proposer', 'counts-promise-copies', 'O1', 'copy', 'It had 1 promise'],
  ['proposer', 'counts rejects as promises', 'O1', 'reject', '← reject('],
  ['proposer', 'promises-two', 'O1', 'small', 'It had 2 promises'],
  ['proposer', 'skips phase 1', 'O1', 'unprepared', 'its own phase 1'],
  ['proposer', 'keeps-promises', 'O2', 'kept', 'Start each round with none'],
  ['proposer', 'any-promise', 'O2', 'late', 'whose n is not the current one'],
  ['proposer', 'counts-vote-copies', 'O7', 'copy', 'It had 1 vote'],
  ['proposer', 'keeps-votes', 'O7', 'kept', 'It had 1 vote'],
  ['proposer', 'any-vote', 'O7', 'number', 'A majority accepted'],
  ['proposer', 'votes-one', 'O7', 'small', 'needs 2 of the 3 acceptors'],
  ['proposer', 'decides-own', 'O7', 'value', 'the value that it sent in the accept'],
  ['proposer', 'proposes-again', 'O5', 'repick', 'and then accept('],
  ['proposer', 'forgets-number', 'O5', 'unread', 'crashes and restarts'],
  ['proposer', 'never stores', 'O5', 'unstored', 'crashes and restarts'],
  ['proposer', 'resumes-blindly', 'O5', 'resumed', 'Store the value too'],
  ['proposer', 'counts-by-one', 'O6', 'step', 'its numbers are'],
  ['proposer', 'outbids-by-one', 'O6', 'outbid', '← reject('],
  ['proposer', 'never-decides', '', 'undecided', 'No progress'],
  ['proposer', 'tries-once', '', 'idle', 'No progress'],
  ['proposer', 'is mute', '', 'mute', 'Send prepare'],
  ['acceptor', 'is mute', '', 'mute', 'Reply to prepare'],
  ['acceptor', 'accepts-only-higher', 'L1', 'equal', '→ reject(1, promised 1)\n  … and so on'],
  ['acceptor', 'promises-lower', 'G1', 'unchecked', 'It had promised 2'],
  ['acceptor', 'accepts-lower', 'G3', 'unchecked', 'granted accept 1'],
  ['acceptor', 'forgets-promise', 'G1', 'forgot', 'forgot "promised"'],
  ['acceptor', 'forgets-vote', 'G4 G10', 'forgot', 'forgot "accepted"'],
  ['acceptor', 'hides-vote', 'G4', '', 'It had accepted (1,'],
])('the report on the %s "%s" names the rules %s, and only the cause "%s"', async (role, bug, rules, cause, detail) => {
  const failed = await failureOf(role, bug);
  const text = explainFailure(failed);
  expect([brokenRules(failed).join(' '), causesIn(text).join(' ')], text).toEqual([rules, cause]);
  expect(text).toContain(detail);
  if (!text.includes('The program crashes')) expect(text).not.toMatch(/crash|restart/);
});

describe('in a given game', () => {
  const timeout = (seat) => ({ do: 'timeout', seat, outbid: true });
  const deliver = (from, to, phase = 1) => ({ do: 'deliver', from, to, phase, back: 0 });
  const ask = (seat, ...acceptors) => acceptors.flatMap((one) => [deliver(seat, one), deliver(one, seat)]);
  const crash = { do: 'crash' };
  /** Only A3 votes for the rival's value. */
  const rival = [timeout('P1'), ...ask('P1', 'A2', 'A3'), deliver('P1', 'A3', 2)];
  const rejected = [timeout('P2'), ...rival, ...ask('P2', 'A3')];
  const play = (bug, steps, more = {}) =>
    Trial.play({ seat: 'P2', armies: 3, proposers: 2, values: ['x', 'y'], ...more }, subjectFor(bug), () => steps);
  const again = [crash, timeout('P2'), ...ask('P2', 'A3', 'A2')];
  const first = [...rival, timeout('P2'), ...ask('P2', 'A1', 'A2')];

  test.each([
    [
      'stores null when it has nothing to store',
      'erased',
      [...first, deliver('P2', 'A1', 2), deliver('A1', 'P2', 2), ...again],
    ],
    ['retries on a reject without storing', 'retry', [...rejected, ...ask('P2', 'A1', 'A2'), ...again]],
    ['promises-two', 'half', [timeout('P2'), ...ask('P2', 'A1', 'A2')], { armies: 4 }],
    ['writes only to A1 and A2', 'few', [{ do: 'settle', down: ['A1'] }]],
    ['waits for every promise', 'waits', [{ do: 'settle', down: ['A1'] }]],
    ['repeats its number', 'unraised', [timeout('P2'), ...rival, { do: 'settle', down: [] }]],
  ])('the report on a proposer that %s names only the cause "%s"', async (bug, cause, steps, setup = {}) => {
    const text = explainFailure(await play(bug, steps, setup));
    expect(causesIn(text), text).toEqual([cause]);
  });

  test('the report blames state kept in memory only if the process really restarted', async () => {
    const explained = async (restarts) =>
      explainFailure(await play('never stores', [...first, ...again], { restarts }));
    expect(await explained(true)).toContain('only in memory');
    expect(await explained(false)).not.toContain('memory');
  });

  test('the replay highlights both accepts when a proposer sends two values under one number', async () => {
    const record = (await play('never stores', [...first, ...again])).record('test');
    const index = sessionIndexOf(record);
    const { points } = accountOf(judgeRecord(record), index);
    expect(points.filter(({ type }) => type === 'proposed' || type === 'mistake')).toMatchObject([
      { ballot: { officer: 'P2', n: 2 }, value: 'x' },
      { mistake: { switched: { n: 2, before: 'x', value: 'y' } } },
    ]);
  });
});

describe('continuing a failed game to show the harm', () => {
  /** The search is bounded by its tries too, so a slow machine finds the same games. */
  const continued = (failed, subject) => playUntilHarm(failed, subject, () => false);

  test.each([
    ['acceptor', 'forgets-promise'],
    ['acceptor', 'reports-promised-number'],
    ['proposer', 'counts-promise-copies'],
    ['proposer', 'own-value'],
    ['proposer', 'forgets-number'],
  ])('the %s bug "%s" gets two values chosen, and the judge blames the program', async (role, bug) => {
    const failed = await failureOf(role, bug);
    const longer = await continued(failed, sampleOf(bug));
    const { record } = readRecord(writeRecord(longer.record('test')));
    const { outcome, violations, blame } = judgeRecord(record);
    expect([outcome, brokenRules(longer)]).toEqual(['broken', brokenRules(failed)]);
    const culprits = [...blame, ...violations.filter(({ severity }) => severity === 'unsafe')].map(({ by }) => by);
    expect(new Set(culprits)).toEqual(new Set([record.header.program]));
    const text = explainHarm(failed, longer);
    expect(text.match(/" is (already )?chosen\./g)).toHaveLength(2);
    expect(text).toMatch(/Two values are chosen: "[\d:]+" and "[\d:]+"\.\n$/);
  });

  test.each(['votes-one', 'decides-own'])('the bug "%s" decides a value that is not the chosen one', async (bug) => {
    const failed = await failureOf('proposer', bug);
    const text = explainHarm(failed, await continued(failed, sampleOf(bug)));
    const [, decided, chosen] = /The program decided (".+"), but the chosen value is (".+")/.exec(text);
    expect(decided).not.toBe(chosen);
  });

  test('finds nothing, and says so, if the program has stopped answering', async () => {
    const failed = await failureOf('acceptor', 'promises-lower');
    const longer = await continued(failed, { ...sampleOf(''), ask: () => Promise.reject(new Error('It exited')) });
    expect(explainHarm(failed, longer)).toContain('found no game');
  });
});
