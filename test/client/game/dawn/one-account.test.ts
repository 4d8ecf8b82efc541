/** Every page that tells how a game ended agrees with the others, and with the judge. */
import { createRawSnippet } from 'svelte';
import { afterEach, describe, expect, test } from 'vitest';
import { instructorReviewOf } from '#client/class/meetings/rooms/review.ts';
import GameEnding from '#client/game/dawn/GameEnding.svelte';
import VerdictPanel from '#client/replay/viewer/VerdictPanel.svelte';
import { ReplayedGame } from '#client/replay/viewer/game.svelte.ts';
import { replayPartOf } from '#client/replay/viewer/replay-part.ts';
import { summaryForRedArmy, countMistakes } from '#client/replay/viewer/summary.ts';
import OwnVerdict from '#client/game/room/OwnVerdict.svelte';
import { namedCast } from '#client/ui/words/named-cast.ts';
import { isMistake } from '#shared/engine/game/verdict.ts';
import { readRecord } from '#shared/engine/judge/judge.ts';
import { randomNight } from '../../../support/random-night.ts';
import { seedsFrom, shareOf } from '../../../support/seeds.ts';
import { sloppyGame } from '../../../support/sloppy-game.ts';
import { castOf, cleanup, march, paxos, render, twoPhaseCommit } from '../../support/render.ts';

afterEach(cleanup);

const GAMES = 500;
const lead = createRawSnippet(() => ({ render: () => '<span></span>' }));

/** What each protocol's judge found, read from the verdict without the account. */
const ORACLES = {
  paxos: {
    headline({ chosen, battle }) {
      const [value, ...more] = new Set<string>(chosen.map((pair) => pair.value));
      if (value === undefined) return /^No consensus: no time was chosen$/;
      if (more.length > 0) return new RegExp(`^Agreement broken: ${value}.* ${more.at(-1)} were`);
      const [hour = value, other] = new Set<string>(battle.armies.flatMap((army) => army.value ?? []));
      if (other !== undefined) return /^The armies split between/;
      if (hour !== value) return new RegExp(`^The wrong time: ${value} was chosen, not ${hour}$`);
      return new RegExp(battle.outcome === 'defeat' ? `^${value} was chosen, but` : `^Consensus reached: ${value}`);
    },
    attackers: ({ battle }) => battle.armies.filter(({ value }) => value !== null).map(({ army }) => `A${army}`),
  },
  'two-phase-commit': {
    headline: ({ outcome }) => new RegExp(`^${outcome}`, 'i'),
    attackers: ({ decided }) =>
      Object.keys(decided).filter((seat) => seat[0] === 'A' && decided[seat]?.value === 'commit'),
  },
};

const countIn = (text) => Number(/(\d+) mistakes?/.exec(text)?.[1] ?? (/No mistakes/.test(text) ? 0 : NaN));

/** Mounts a component once, and then shows each game in it. */
function surface(Component, protocol) {
  let mounted;
  return async (props) => {
    if (mounted === undefined) mounted = render(Component, props, protocol);
    else await mounted.rerender(props);
    expect(mounted.container.textContent).not.toMatch(/undefined|null|NaN|\{/);
    return mounted.container;
  };
}

describe.each([
  ['paxos', paxos],
  ['two-phase-commit', twoPhaseCommit],
])(`${GAMES} random games of %s`, (id, protocol) => {
  const oracle = ORACLES[id];
  const replay = replayPartOf(protocol);
  const games = Array.from({ length: GAMES }, (_, i) => {
    const record = sloppyGame(id, i + 1);
    const verdict = protocol.judge(record);
    const index = replay.index(record);
    const replayed = new ReplayedGame({ kind: 'record', protocol, record, index }, verdict);
    const seats = protocol.outline.seats(record.header.armies);
    const cast = namedCast(castOf(record.header), new Map(seats.map((seat) => [seat, `Person-${seat}`])));
    return { seed: `seed ${i + 1}`, record, verdict, index, replayed, account: replayed.account, seats, cast };
  });
  const isByBot = ({ events }, seat, seq) => events.some((one) => one.bot && one.seat === seat && one.seq < seq);

  test('cover every outcome, as well as mistakes, safe unconventional moves, raids and bots taking over seats', () => {
    const count = (holds) => games.filter(holds).length;
    expect(new Set(games.map(({ verdict }) => verdict.quadrant)).size).toBe(4);
    expect(count(({ account }) => account.outcome === 'broken')).toBeGreaterThan(20);
    expect(count(({ account }) => account.failure?.causes.length > 1)).toBeGreaterThan(0);
    expect(count(({ account }) => account.stars.clean && account.safeMoves.length > 0)).toBeGreaterThan(2);
    expect(count(({ record }) => record.events.some(({ type }) => type === 'crashed'))).toBeGreaterThan(50);
    expect(
      count(({ record, account }) => account.deeds.some(({ seat, seq }) => isByBot(record, seat, seq))),
    ).toBeGreaterThan(20);
  });

  test('show the same result on the end screen, to the red army, in both verdict panels, on the dashboard and in replay', async () => {
    const [dawn, sheet, own] = [GameEnding, VerdictPanel, OwnVerdict].map((one) => surface(one, protocol));
    // Rendering is slow, so only the long run shows every game. Other runs show a share of each kind.
    const kindOf = ({ verdict }) => `${verdict.outcome} ${verdict.quadrant}`;
    const shown = [...new Set(games.map(kindOf))].flatMap((kind) => {
      const alike = games.filter((game) => kindOf(game) === kind);
      return alike.slice(0, shareOf(alike.length));
    });
    for (const { seed, record, verdict, index, replayed, account, seats, cast } of shown) {
      const summary = replay.summary(account, { cast });
      const outcome = oracle.headline(verdict);
      const count = account.mistakes.length;
      const props = { summary, headline: summary.headline, cause: summary.cause, isScored: true, onjudge() {}, lead };
      const ending = await dawn({ ...props, setting: record.header, index });
      const headline = ending.querySelector('h2').textContent;
      expect(headline, seed).toMatch(outcome);
      const stars = [...ending.querySelector('ul').children];
      const earned = stars.map((star) => star.querySelector('.earned') !== null);
      expect(earned, seed).toEqual(Object.values(protocol.stars(verdict)));
      const won = earned[0] || summary.battle === null;
      expect([summary.won, summary.headline.won], seed).toEqual([
        won,
        id === 'paxos' ? headline.startsWith('Consensus reached') : won,
      ]);
      if (summary.battle === null)
        expect(
          record.events.filter(({ type }) => /ordered|dawn/.test(type)),
          seed,
        ).toEqual([]);
      expect(countIn(stars[2].textContent), seed).toBe(count);
      expect(summary.credits.length > 0 && !won, seed).toBe(false);
      expect(summary.cause, seed).not.toEqual([]);
      const attackers = (summary.battle?.orders ?? []).filter(({ fate }) => fate !== 'stays').map(({ seat }) => seat);
      expect(summary.battle?.won === true && !earned[0], seed).toBe(false);
      expect(attackers, seed).toEqual(oracle.attackers(verdict));

      const red = summaryForRedArmy(summary);
      expect([red.headline.won, red.cause[0]], seed).toEqual([!won, `${headline}.`]);

      const nameless = namedCast(castOf(record.header));
      const told = replay.summary(account, { cast: nameless });
      const seen = await sheet({ game: replayed });
      // Outside a replay, the panel has the default cast.
      const { cause } = replayed.summary(namedCast(castOf({})));
      expect(seen.querySelector('p').textContent, seed).toBe(cause.map(nameless.sentence).join(' '));
      expect(countIn(seen.querySelector('h3').textContent), seed).toBe(count);
      const blind = replay.summary(replay.account(verdict, null), { cast: nameless });
      expect(blind.headline.words, seed).toMatch(outcome);
      // Only the record says whether an army's guesses were about one time.
      const guessers = account.mistakes.flatMap(({ by, severity }) => (severity === 'belief' ? by.slice(1) : []));
      if (new Set(guessers).size === guessers.length) expect(countMistakes(blind.charges), seed).toBe(count);

      let owned = account.mistakes.filter(({ by, seq }) => isByBot(record, by, seq)).length;
      for (const seat of new Set([seats[0], ...account.mistakes.map(({ by }) => by)])) {
        const fold = (await own({ seat, summary: replay.summary(account, { cast, seat }) })).querySelector('summary');
        if (fold !== null) owned += countIn(fold.textContent);
      }
      expect(owned, seed).toBe(count);

      const review = instructorReviewOf({ ...protocol, cast: castOf(record.header) }, record, verdict, []).summary();
      expect([review.headline, review.cause, countMistakes(review.charges)], seed).toEqual([
        told.headline,
        told.cause,
        count,
      ]);

      const stops = replayed.stops('all');
      expect(stops.at(-1).words(cast), seed).toBe(`${headline}.`);
      expect(
        stops.slice(1, -1).map(({ seq, words }) => [seq, words(cast)]),
        seed,
      ).toEqual(summary.beats.map(({ seq, words }) => [seq, words]));
      const warned = stops.filter(({ words }) => /breaks a rule/.test(words(cast))).map(({ seq }) => seq);
      expect(
        account.mistakes.map(({ seq }) => seq),
        seed,
      ).toEqual(expect.arrayContaining(warned));
    }
  });

  test('count each of the judge’s unsafe or unproven moves in exactly one mistake, and no safe move', () => {
    for (const { seed, verdict, account } of games) {
      const name = ({ seq, rule }) => `${seq} ${rule}`;
      const wrong = verdict.violations.filter(({ severity, world }) => !world && /unsafe|belief/.test(severity));
      const counted = account.mistakes.flatMap((one) => [one, ...one.sequels.filter(isMistake)]);
      expect(counted.map(name).sort(), seed).toEqual(wrong.map(name).sort());
      expect(new Set(account.mistakes.map(({ seq }) => seq)).size, seed).toBe(account.mistakes.length);
    }
  });

  test('name the failure’s causes, and no other move, in the explanation and among the charges', () => {
    for (const { seed, record, verdict, account, cast } of games) {
      const causes = account.failure?.causes ?? [];
      if (verdict.outcome === 'broken') expect(causes, seed).not.toEqual([]);
      const { cause, charges } = replay.summary(account, { cast });
      const blamed = charges.filter(({ isBlamed }) => isBlamed).flatMap(({ seqs }) => seqs);
      expect(new Set(blamed), seed).toEqual(new Set(causes.map(({ seq }) => seq)));
      for (const { by, seq } of causes)
        expect(cause.join(' '), seed).toContain(isByBot(record, by, seq) ? `${cast.seat(by)} (bot)` : `Person-${by}`);
    }
  });

  test('credit a person only with their own moves, and show a raid among the turning points', () => {
    for (const { seed, record, account, cast } of games) {
      const { credits, beats } = replay.summary(account, { cast });
      const people = account.deeds
        .filter(({ seat, seq }) => !isByBot(record, seat, seq))
        .map(({ seat }) => `Person-${seat}`);
      expect(new Set(credits.map(({ who }) => who).filter((who) => who.startsWith('Person'))), seed).toEqual(
        new Set(people),
      );
      const isRaided = record.events.some(({ type }) => type === 'crashed');
      if (isRaided && account.outcome !== 'broken')
        expect(beats.map(({ words }) => words).join(), seed).toContain('raided');
    }
  });
});

describe.each([false, true])('random games of the march, with player mistakes: %s', (slips) => {
  const replay = replayPartOf(march);
  const single = replayPartOf(paxos);

  test.each(seedsFrom(1, 120))(
    'seed %i: every page shows the judge’s score, and explains the first fort that wasn’t taken',
    async (seed) => {
      const { record } = readRecord([march], randomNight(seed, slips).text);
      const verdict = march.judge(record);
      const index = replay.index(record);
      const cast = namedCast(castOf(record.header));
      const { taken, forts } = verdict;
      const name = ({ seq, rule }) => `${seq} ${rule}`;
      const wrong = verdict.violations.filter(({ severity }) => /unsafe|belief/.test(severity));
      const dawn = surface(march.road.Ending, march);
      const account = replay.account(verdict, index);
      const gap = march.instances(record)[taken];

      for (const given of [index, null]) {
        const told = replay.account(verdict, given);
        const summary = replay.summary(told, { cast });
        expect(
          told.mistakes
            .flatMap((one) => [one, ...one.sequels.filter(isMistake)])
            .map(name)
            .sort(),
        ).toEqual(wrong.map(name).sort());
        const page = await dawn({ summary });
        const own = gap && single.summary(single.account(paxos.judge(gap), given && single.index(gap)), { cast });
        const blamed = own?.charges.flatMap(({ isBlamed, words }) => (isBlamed ? words : []));
        const cause = own?.upset === 'broken' ? blamed.slice(0, 2) : own && [`${own.headline.words}.`, ...own.cause];
        for (const textContent of [
          page.textContent,
          [summary.headline.words, ...summary.cause.map(cast.sentence)].join(' '),
        ]) {
          expect(textContent).toContain(`${taken} of ${forts.length} forts`);
          expect(textContent).toContain(own ? cause.map(cast.sentence).join(' ') : 'Nothing could stop');
          expect(textContent.includes('fell for nothing')).toBe(
            forts.slice(taken).some(({ status }) => status === 'taken'),
          );
        }
        const stars = [...page.querySelector('ul').children];
        expect(stars.map((star) => star.querySelector('.earned') !== null)).toEqual(
          Object.values(march.stars(verdict)),
        );
        // A missed star gives only its reason, which needn't be a mistake.
        expect(countIn(stars[2].textContent) || 0).toBe(account.mistakes.length);
        expect(countMistakes(summary.charges)).toBe(account.mistakes.length);
        expect(page.textContent.includes('The turncoat wins')).toBe(
          verdict.turncoat !== null && taken < verdict.goals[1] && verdict.accusation?.seat !== verdict.turncoat.seat,
        );
      }

      const seated = record.events.find(({ type }) => type === 'seated').seq;
      for (const { seat, seq } of account.deeds) {
        const event = record.events[seq - 1];
        expect([event.by ?? event.seat ?? event.letter.from, seq >= seated, event.standing]).toEqual([
          seat,
          true,
          undefined,
        ]);
      }
      const conquests = account.deeds.flatMap(({ type, fort, seat }) => (type === 'took' ? [[fort, seat]] : []));
      const takers = forts.flatMap(({ status, order }, i) => (status === 'taken' ? [[i + 1, order.by]] : []));
      expect(takers).toEqual(conquests);
      for (const { by: seat } of account.mistakes.slice(-1)) {
        expect(replay.summary(account, { cast, seat }).charges.find(({ kind }) => kind === 'mistake').isOwn).toBe(true);
      }
    },
  );
});
