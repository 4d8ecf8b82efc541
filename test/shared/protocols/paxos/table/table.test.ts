/** The table of rounds, checked against the referee. That it sees nothing through the fog is tested in help-fog.test.ts. */
import { describe, expect, test } from 'vitest';
import { armyOf, isProposer, seatsOf } from '#shared/engine/game/seats.ts';
import { perspectiveOf } from '#shared/engine/replay/perspective.ts';
import { hasVoted } from '#shared/protocols/paxos/acceptor-state.ts';
import { review } from '#shared/protocols/paxos/judge/review.ts';
import { canProve } from '#shared/protocols/paxos/knowledge.ts';
import { samePair } from '#shared/protocols/paxos/letters.ts';
import { isProtocolEvent } from '#shared/protocols/paxos/play/record.ts';
import { newView, viewEvent } from '#shared/protocols/paxos/play/view.ts';
import { protocol } from '#shared/protocols/paxos/protocol.ts';
import { positionFromView } from '#shared/protocols/paxos/questions/knowledge.ts';
import { assuming, armyBit, findGame, partialGameOf } from '#shared/protocols/paxos/questions/possible-games.ts';
import { findingsOnAct, generalIn, knowledgeOf } from '#shared/protocols/paxos/referee.ts';
import { playerTable } from '#shared/protocols/paxos/table/seen.ts';
import { countCells, foldRows, rowKey } from '#shared/protocols/paxos/table/table.ts';
import { wholeGameTable } from '#shared/protocols/paxos/account/whole-table.ts';
import { bitCount } from '#shared/protocols/paxos/tally.ts';
import { WatchedGame } from '../../../../support/watched-game.ts';
import { correctGames, judged, raidOn, scene, wildGames, withEvents } from './games.ts';

const CORRECT = correctGames();
const ALL = [...CORRECT, ...wildGames()];

const refereeAt = ({ header, events }, until = Infinity) =>
  review(
    header,
    events.filter((event) => isProtocolEvent(event) && event.seq <= until),
  ).referee;

/** A player's view after each letter that they receive or answer, and the referee at that moment. */
function* moments(record, isWanted = (_seat) => true) {
  const watched = new WatchedGame(record);
  const { referee } = watched;
  for (const event of record.events) {
    watched.take(event);
    if (event.type !== 'delivered' && event.type !== 'answered') continue;
    const seat = event.by ?? referee.messages.letters.get(event.letter).to;
    if (isWanted(seat))
      yield { view: watched.viewOf(seat), referee, where: `${record.header.id} ${event.seq} ${seat}` };
  }
}

const EVERY_CELL = { has: () => true } as ReadonlySet<string>;
const supposingAll = (view) => playerTable(view, 'verdicts', EVERY_CELL);

const viewFrom = ({ header, seat, events }) => events.reduce(viewEvent, newView(header, seat));
const viewIn = (record, seat) => viewFrom(perspectiveOf({ ...record, protocol }, seat));

/** Counts the claims of each kind, and keeps those that are false. `expect` would take far longer than the claims do. */
function newClaims() {
  const counts = {};
  const untrue = [];
  function check(kind: string, holds: boolean, where: string): void {
    counts[kind] = (counts[kind] ?? 0) + 1;
    if (!holds) untrue.push(`${where}: ${kind}`);
  }
  return { check, kinds: () => Object.keys(counts).sort().join(' '), untrue: () => untrue.slice(0, 5) };
}

describe('a player’s table of rounds', () => {
  test('never contradicts the record of a correct game', () => {
    const { check, kinds, untrue } = newClaims();
    for (const record of CORRECT) {
      const final = refereeAt(record);
      for (const { view, referee, where } of moments(record)) {
        const table = supposingAll(view);
        check('numbers', new Set(table.map(({ n }) => n)).size === table.length, where);
        for (const row of table) {
          const { n, value, officer, verdict } = row;
          const letters = [...referee.messages.letters.values()].filter((letter) => letter.n === n);
          const isChosen = ({ chosen }) => chosen.some((pair) => samePair(pair, row));
          if (value !== null) check('value', referee.proposed.get(n)?.has(value), where);
          if (officer !== null) check('officer', referee.owners.get(n) === officer, where);
          if (verdict === 'chosen') check(verdict, isChosen(referee), where);
          if (verdict === 'ruled-out') check(verdict, !isChosen(final), where);
          for (const { general, state, promise, shutBy } of row.cells) {
            const own = letters.filter(({ from, to }) => from === general || to === general);
            const has = (...some) => own.some(({ kind }) => some.includes(kind));
            const votedBy = (then) => hasVoted(generalIn(then, general).acceptor, n, value);
            const holds = {
              accepted: votedBy(referee),
              passed: !votedBy(final),
              // A refusal names the promise that an acceptance implies too.
              promised: has('promise') || (officer === null && generalIn(referee, general).acceptor.votes.has(n)),
              refused: has('reject'),
              unasked: !has(value === null ? 'prepare' : 'accept'),
            }[state];
            if (holds !== undefined) check(state, holds, where);
            if (promise?.report !== undefined)
              check(
                'report',
                own.some((one) => one.kind === 'promise' && samePair(one.accepted, promise.report)),
                where,
              );
            if (shutBy !== undefined) check('shut', generalIn(referee, general).acceptor.promised === shutBy, where);
          }
        }
      }
    }
    expect(untrue()).toEqual([]);
    expect(kinds()).toBe('accepted chosen numbers officer passed promised refused report ruled-out shut unasked value');
  });

  test('shows nothing from letters that were lost in a raid', () => {
    let burnt = 0;
    for (const record of ALL) {
      for (const seat of new Set(record.events.flatMap((event) => (event.type === 'crashed' ? event.seat : [])))) {
        const log = perspectiveOf({ ...record, protocol }, seat);
        const raid = log.events.findLastIndex(({ type }) => type === 'crashed');
        // Only an officer's own requests and a general's notebook survive.
        const events = log.events.flatMap((event, i) => {
          if (i > raid || event.type === 'sent') return event;
          return 'notebook' in event ? { ...event, type: 'wrote' } : [];
        });
        const table = playerTable(viewFrom({ ...log, events }), 'verdicts');
        expect(playerTable(viewFrom(log), 'verdicts'), [record.header.id, seat].join(' ')).toEqual(table);
        burnt += log.events.slice(0, raid).filter(({ type }) => type === 'delivered').length;
      }
    }
    expect(burnt).toBeGreaterThan(100);
  });

  test('infers nothing when it is to show only the letters', () => {
    const inferred = (view, detail) =>
      JSON.stringify(playerTable(view, detail, EVERY_CELL)).match(/verdict|passed|supposed|shutBy/g) ?? [];
    const views = CORRECT.slice(0, 20).flatMap((record) => ['P1', 'A2'].map((seat) => viewIn(record, seat)));
    expect(new Set(views.flatMap((view) => inferred(view, 'verdicts'))).size).toBe(4);
    expect(views.flatMap((view) => inferred(view, 'letters'))).toEqual([]);
  });

  test('has one row for the round in a raided general’s notebook and for a late copy of its prepare', () => {
    const record = scene(`P1 prepare 1 -> A1 A2\ndeliver prepare 1\nA1 A2 promise\ndeliver promise 1
      P1 accept 1 06:00 -> A1\ndeliver accept 1\nA1 accepts\ndeliver again prepare 1 -> A1`);
    const view = viewIn(withEvents(record, record.events.length - 1, ...raidOn('A1')), 'A1');
    const cells = [{ state: 'accepted', promise: undefined, request: { kind: 'prepare' } }, {}, {}];
    expect(playerTable(view, 'verdicts')).toMatchObject([{ n: 1, value: '06:00', officer: 'P1', cells }]);
  });
});

describe('hypothetical votes in an officer’s table of rounds', () => {
  test('never mark a time as would-be chosen if the referee would reject proposing it', () => {
    const { check, kinds, untrue } = newClaims();
    for (const record of ALL) {
      for (const { view, referee, where } of moments(record, isProposer)) {
        const { highest: n, promises } = view.proposer;
        if ((promises.get(n)?.size ?? 0) < referee.quorum) continue;
        for (const { verdict, value } of supposingAll(view)) {
          const letter = { id: 'new', kind: 'accept', from: view.seat, to: 'A1', n, value };
          const isRight = () =>
            findingsOnAct(referee, { type: 'sent', letter }).every(({ severity }) => severity === 'odd');
          if (verdict === 'would-be') check(verdict, isRight(), where);
        }
      }
    }
    expect([untrue(), kinds()]).toEqual([[], 'would-be']);
  });

  test('give verdicts that agree with a search for games that fit the officer’s letters', () => {
    const { check, kinds, untrue } = newClaims();
    for (const record of CORRECT.filter(({ events }) => events.every(({ type }) => type !== 'crashed'))) {
      for (const { view, referee, where } of moments(record, isProposer)) {
        const outline = partialGameOf(positionFromView(view));
        for (const { n, verdict, cells } of supposingAll(view)) {
          const slot = outline.slots.find((one) => one.n === n);
          const fits = (voters: number): boolean =>
            (voters & ~(slot.voters | slot.mayVote)) === 0 &&
            findGame(assuming(outline, n, { voters: slot.voters | voters })) !== null;
          const supposed = cells.filter(({ state }) => state === 'supposed');
          const sets = Array.from({ length: 2 ** cells.length }, (_, set) => set);
          if (verdict === 'would-be')
            check(verdict, fits(supposed.reduce((set, { general }) => set | armyBit(armyOf(general)), 0)), where);
          if (verdict === 'ruled-out')
            check(verdict, !sets.some((set) => bitCount(set) === referee.quorum && fits(set)), where);
        }
      }
    }
    expect([untrue(), kinds()]).toEqual([[], 'ruled-out would-be']);
  });

  const REPORTED = `P1 prepare 1 -> A1 A2\ndeliver prepare 1\nA1 A2 promise\ndeliver promise 1
    P1 accept 1 06:00 -> A1\ndeliver accept 1\nA1 accepts
    P2 prepare 2 -> A1 A2 A3\ndeliver prepare 2\nA1 A2 A3 promise\ndeliver A2 promise 2\ndeliver A3 promise 2
    P2 accept 2 07:00 -> A1 A2 A3\n`;

  test('don’t rule out an officer’s own proposal because other promises arrive after a raid', () => {
    const record = scene(`${REPORTED}deliver A1 promise 2\ndeliver again A2 promise 2`);
    const view = viewIn(withEvents(record, record.events.length - 2, ...raidOn('P2')), 'P2');
    expect(supposingAll(view).at(-1)).toMatchObject({ n: 2, verdict: 'would-be' });
  });

  test('leave a round marked as chosen if the officer has proof of it', () => {
    const view = viewIn(scene(`${REPORTED}deliver accept 2\nA2 A3 accept\ndeliver accepted 2`), 'P2');
    expect(supposingAll(view)).toMatchObject([{ verdict: 'chosen', cells: [{ state: 'supposed' }, {}, {}] }]);
  });
});

describe('a whole game’s table of rounds', () => {
  const GAMES = ALL.map(judged);

  test('has the referee’s votes, choices and proofs, halfway and at the end', () => {
    for (const { id, record, game } of GAMES) {
      for (const until of [record.events.length >> 1, Infinity]) {
        const referee = refereeAt(record, until);
        const table = wholeGameTable(game, [], until);
        const keysOf = (pairs) => pairs.map(rowKey).sort();
        const chosen = table.filter(({ verdict }) => verdict !== undefined);
        expect(keysOf(chosen), id).toEqual(keysOf(referee.chosen));
        expect(
          table.filter((row) => countCells(row, 'accepted') >= game.quorum),
          id,
        ).toEqual(chosen);
        expect(new Set(table.map(rowKey)).size, id).toBe(table.length);
        const votes = table.flatMap((row) => row.cells.map((cell) => ({ ...row, ...cell })));
        const hasErred = ({ n, value, general, state }) =>
          hasVoted(generalIn(referee, general).acceptor, n, value) !== (state === 'accepted');
        expect(votes.filter(hasErred), id).toEqual([]);
        for (const row of chosen) {
          const proves = (seat) => {
            const first = game.verdict.knows[seat];
            const then = first?.value === row.value && first.seq < until ? refereeAt(record, first.seq) : referee;
            return isProposer(seat) && canProve(knowledgeOf(then, seat), row, game.quorum);
          };
          expect(row.provers, id).toEqual(seatsOf(record.header.armies).filter(proves));
          expect(row.verdict, id).toBe(row.value === referee.chosen[0].value ? 'chosen' : 'clash');
        }
      }
    }
  });

  test('collapses one more row at each request, but never the pinned round or the first chosen one', () => {
    for (const { id, game, account } of GAMES) {
      const table = wholeGameTable(game, account.mistakes);
      if (new Set(table.map(({ n }) => n)).size < table.length) continue;
      const shown = (more) => foldRows(table, Infinity, () => false, more, table[0]?.n).flatMap(({ row }) => row ?? []);
      const choice = table.find(({ verdict }) => verdict === 'chosen');
      const kept = table.filter((row) => row === table[0] || row === choice);
      for (let more = 0; more <= table.length - kept.length; more += 1)
        expect(shown(more), id).toHaveLength(table.length - more);
      expect(shown(99), id).toEqual(kept);
    }
  });

  test('collapses only unimportant rows, and only while the table is too tall', () => {
    let folds = 0;
    for (const { id, game, account } of GAMES) {
      const table = wholeGameTable(game, account.mistakes);
      const isOwn = ({ officer }) => officer === 'P2';
      const matters = (row) => isOwn(row) || (row.verdict ?? row.broke) || row.cells.some(({ broke }) => broke);
      const [tight, some, roomy] = [0, 4, 1.4 * table.length + 0.01].map((room) => foldRows(table, room, isOwn));
      expect(
        tight.flatMap(({ row }) => row ?? []),
        id,
      ).toEqual(table.filter(matters));
      expect(
        some.flatMap(({ row, folded }) => row ?? folded),
        id,
      ).toEqual(table);
      expect(some.flatMap(({ folded = [] }) => folded).filter(matters), id).toEqual([]);
      expect(roomy, id).toHaveLength(table.length);
      expect(
        roomy.filter(({ folded }) => folded),
        id,
      ).toEqual([]);
      folds += some.filter(({ folded }) => folded).length;
    }
    expect(folds).toBeGreaterThan(20);
  });
});
