/** What dawn says of random games is checked against their records. */
import { expect, test } from 'vitest';
import { armyOf, isAcceptor, proposerOf, seatsOf } from '#shared/engine/game/seats.ts';
import { dawnSummaryOf } from '#shared/protocols/paxos/account/dawn.ts';
import { playerDebriefOf } from '#shared/protocols/paxos/account/what-if.ts';
import { hasVoted } from '#shared/protocols/paxos/acceptor-state.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { review } from '#shared/protocols/paxos/judge/review.ts';
import { samePair } from '#shared/protocols/paxos/letters.ts';
import { isProtocolEvent } from '#shared/protocols/paxos/play/record.ts';
import { generalIn, knowledgeOf } from '#shared/protocols/paxos/referee.ts';
import { correctGames, judged, wildGames } from '../table/games.ts';

const GAMES = [...correctGames(), ...wildGames()]
  .map(judged)
  .map((one) => ({ ...one, ...dawnSummaryOf(one.game, one.account) }));

const refereeAt = ({ header, events }, until: number) =>
  review(
    header,
    events.filter((event) => isProtocolEvent(event) && event.seq <= until),
  ).referee;
const hasArrived = ({ events }, { id }, before: number): boolean =>
  events.some(({ type, letter, seq }) => type === 'delivered' && letter === id && seq < before);

test('the end-of-game table marks every mistake at its round and player, and marks nothing else', () => {
  const rules = new Set();
  for (const { id, record, account, table, armies } of GAMES) {
    const letters = refereeAt(record, Infinity).messages.letters;
    const marks = table.flatMap(({ n, officer, broke, cells }) => [
      ...(broke ? [{ n, by: officer, rule: broke }] : []),
      ...cells.flatMap((cell) => (cell.broke ? [{ n, by: cell.general, rule: cell.broke }] : [])),
    ]);
    const unsafe = account.mistakes
      .filter(({ severity }) => severity === 'unsafe')
      .map(({ by, rule, seq }) => {
        const { letter, re } = record.events[seq - 1];
        return { by, rule, n: (letter ?? letters.get(re))?.n };
      });
    // A write by itself has no round, and a proposal that two officers sent has no officer.
    const isAt = (mark, { by, n }) => (n ?? mark.n) === mark.n && (mark.by === null ? !isAcceptor(by) : mark.by === by);
    expect(
      unsafe.filter((one) => table.length > 0 && !marks.some((mark) => isAt(mark, one))),
      id,
    ).toEqual([]);
    const made = [...unsafe, ...account.mistakes.filter(({ severity }) => severity === 'belief')];
    expect(
      marks.filter((mark) => !made.some((one) => isAt(mark, one) && one.rule === mark.rule)),
      id,
    ).toEqual([]);
    const guessers = account.mistakes.flatMap(({ by, severity }) => (severity === 'belief' ? armyOf(by) : []));
    expect(new Set(armies.flatMap(({ army, hasErred }) => (hasErred ? army : []))), id).toEqual(new Set(guessers));
    for (const { rule } of account.mistakes) rules.add(rule);
  }
  expect(rules.size).toBeGreaterThan(17);
});

test('a general credited with passing a time on had accepted it, and reported it before the later proposal', () => {
  const fates = new Set();
  for (const { id, record, verdict, carry, table, witness } of GAMES.filter((one) => one.carry !== null)) {
    const { general, officer, from, into, fate } = carry;
    const [{ reply }, { letter }] = [general, officer].map(({ seq }) => record.events[seq - 1]);
    expect(hasVoted(generalIn(refereeAt(record, general.seq), general.seat).acceptor, from.n, from.value), id).toBe(
      true,
    );
    expect(reply, id).toMatchObject({ kind: 'promise', from: general.seat, to: officer.seat, n: into, accepted: from });
    expect(letter, id).toMatchObject({ kind: 'accept', from: officer.seat, n: into, value: verdict.chosen[0].value });
    expect(hasArrived(record, reply, officer.seq), id).toBe(true);
    expect(fate === 'chosen', id).toBe(verdict.chosen.some((pair) => samePair(pair, from)));
    const links = table.flatMap(({ n, cells }) => cells.flatMap((cell) => (cell.isLink ? `${n} ${cell.general}` : [])));
    if (witness === null) expect(links, id).toEqual([from.n, into].map((n) => `${n} ${general.seat}`));
    fates.add(fate);
  }
  expect([...fates]).toEqual(expect.arrayContaining(['chosen', 'doubtful']));
});

test('the summary bases each army’s attack on proof, an announcement or a guess, according to what it had then', () => {
  const kinds = new Set();
  for (const { id, record, armies } of GAMES) {
    for (const { army, value, source, hasErred } of armies) {
      expect(source === null, id).toBe(value === null);
      if (source === null) continue;
      const order = record.events.findLast((event) => event.type === 'ordered' && event.army === army).seq;
      const { known } = knowledgeOf(refereeAt(record, order), proposerOf(army));
      expect(source === 'proof', id).toBe(known.has(value));
      if (source === 'guess') expect(hasErred, id).toBe(true);
      kinds.add(source.seat === undefined ? source : 'told');
      if (source.seat === undefined) continue;
      const { letter } = record.events[source.seq - 1];
      expect(letter, id).toMatchObject({ kind: 'announce', from: source.seat, value });
      expect([armyOf(letter.to), hasArrived(record, letter, order)], id).toEqual([army, true]);
    }
  }
  expect(kinds).toEqual(new Set(['proof', 'guess', 'told']));
});

test('each what-if replay ends as claimed when judged, and changes nothing before the move that it is about', () => {
  const types = new Set();
  for (const { id, record, game, account } of GAMES) {
    const seats = seatsOf(record.header.armies);
    const seat = account.mistakes[0]?.by ?? seats[record.events.length % seats.length];
    const reader = { seat, isOwn: () => true, experience: { slips: [], shown: [] } };
    const { whatIf } = playerDebriefOf(game, account, reader);
    if (whatIf === null) continue;
    types.add(whatIf.type);
    const { outcome, chosen, battle } = judgeRecord(whatIf.record);
    const times = battle.armies.flatMap(({ value }) => value ?? []);
    if (whatIf.type === 'corrected') {
      expect(outcome, id).not.toBe('broken');
      expect(
        times.filter((time) => time !== chosen[0]?.value),
        id,
      ).toEqual([]);
    } else
      expect(
        times.some((time) => times.indexOf(time) === times.lastIndexOf(time)),
        id,
      ).toBe(true);
    const from = whatIf.from ?? Math.min(...[...whatIf.corrected, ...whatIf.others].map(({ seq }) => seq));
    const past = ({ events }) => events.filter(({ seq }) => seq < from);
    expect(past(whatIf.record), id).toEqual(past(game.index));
  }
  expect(types).toEqual(new Set(['corrected', 'unlucky', 'tempted']));
});
