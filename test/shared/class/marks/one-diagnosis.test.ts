/** A class's timeline, discussion and evidence all tell the game's one diagnosis. */
import { describe, expect, test } from 'vitest';
import { evidenceInMeeting } from '#shared/class/marks/games/game-evidence.ts';
import { openMistakeIn } from '#shared/class/meetings/open-mistake.ts';
import { candidateMomentsIn } from '#shared/class/meetings/discussion/candidate-moments.ts';
import { hasQuestion, subjectOfMove } from '#shared/class/meetings/discussion/instructive-moments.ts';
import { digestOfGame } from '#shared/class/recap/game-digest.ts';
import { accountOf } from '#shared/protocols/paxos/account/account.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { sessionIndexOf } from '#shared/protocols/paxos/replay/session-index.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { classScene } from '../../../support/class-scenes.ts';
import { headerFor } from '../../../support/play.ts';
import { seedsFrom } from '../../../support/seeds.ts';
import { sloppyGame } from '../../../support/sloppy-game.ts';

const digestOf = (game) => digestOfGame(paxos, paxos, game, [game]);
const marksOf = (game) => digestOf(game).marks.map(({ seat, rule, kind }) => `${seat} ${rule} ${kind}`);
const evidenceOf = (game, seat) => evidenceInMeeting(PROTOCOLS, game, game.verdict, [], null).get(seat);

function notableMomentsOf(game) {
  return candidateMomentsIn(paxos, game)
    .filter(({ what, upset }) => what !== 'correct' || upset)
    .map(({ seat, rule, what, upset }) => [seat, rule, what, upset].filter(Boolean).join(' '));
}

describe('a mistake after the split', () => {
  test('is not said to have lost the game', () => {
    const game = classScene('lateMistake');
    expect(marksOf(game)).toEqual(['P2 O3 decisive', 'P3 O1 made']);
    expect(notableMomentsOf(game)).toEqual(['P2 O3 broken split', 'P3 O1 broken']);
  });

  test('is not harmful, although the same player broke agreement in the same way', () => {
    const wrong = evidenceOf(classScene('sameMistakeTwice'), 'P2').filter(({ right }) => !right);
    expect(wrong.map(({ source, harmful }) => [source.rule, harmful])).toEqual([
      ['O3', true],
      ['O3', undefined],
    ]);
  });
});

describe('a needless refusal', () => {
  const game = classScene('needlessRefusal');

  test('is discussed as a slow move, and never as a correct one', () => {
    expect(notableMomentsOf(game)).toEqual(['A1 L1 slow']);
  });

  test('is on the timeline, with the letter that it answered', () => {
    expect(digestOf(game).marks).toMatchObject([{ rule: 'L1', kind: 'made', student: 'A1', answered: 'accept' }]);
  });

  test('is a slow move on the help list', () => {
    expect(openMistakeIn(PROTOCOLS, evidenceOf(game, 'A1'), {})).toMatchObject({ rule: 'L1', slow: true });
  });
});

describe('a claim on one acceptance, with its announcement and its order', () => {
  const game = classScene('guessBelieved');

  test('is one mistake, which lost the game', () => {
    expect(game.verdict.violations.map(({ rule }) => rule)).toEqual(['O7', 'O8', 'X1']);
    expect([digestOf(game).result, marksOf(game)]).toEqual(['failed', ['P1 O7 decisive']]);
  });

  test('led the armies astray together, so none is said to have attacked alone', () => {
    expect(notableMomentsOf(game)).toEqual(['P1 O7 broken astray']);
  });
});

test('an army that attacks at another time loses a battle, but not a game that only needs a majority', () => {
  const games = [{ battle: true }, {}].map((settings) => classScene('oneArmyAstray', settings));
  expect(games.map((game) => digestOf(game).result)).toEqual(['failed', 'agreed']);
  expect(games.map(marksOf)).toEqual([['P3 X1 decisive'], ['P3 X1 decisive']]);
});

test('an officer’s prepare gets no question, and a proposal gets one about that move', () => {
  const moves = candidateMomentsIn(paxos, classScene('lateMistake')).filter(({ seat }) => seat === 'P2');
  expect(moves.map((move) => [move.move.type, subjectOfMove(paxos, move, String)?.question.concept])).toEqual([
    ['prepare', undefined],
    ['accept', 'choosing'],
  ]);
});

test('a wrong answer to a long letter is one mark, however many forts it was about', () => {
  const march = protocolIn(PROTOCOLS, { protocol: 'march' });
  const forts = [1, 2].map((fort) => ({ ...classScene('needlessRefusal'), session: `night.${fort}` }));
  const { marks } = digestOfGame(paxos, march, forts[0], forts);
  expect(marks).toMatchObject([{ instance: 1, rule: 'L1' }]);
});

test('on the march, only the causes of the night’s first failure are decisive, and a split outranks a lost army', () => {
  const march = protocolIn(PROTOCOLS, { protocol: 'march' });
  const decisiveIn = (...names) => {
    const forts = names.map((name, i) => ({ ...classScene(name), session: `night.${i + 1}` }));
    const { marks } = digestOfGame(paxos, march, forts[0], forts);
    return marks.filter(({ kind }) => kind === 'decisive').map(({ instance, rule }) => [instance, rule]);
  };
  expect(decisiveIn('needlessRefusal', 'guessBelieved')).toEqual([[2, 'O7']]);
  expect(decisiveIn('guessBelieved', 'lateMistake')).toEqual([[2, 'O3']]);
});

describe.each(seedsFrom(0, 600))('in the random game %i', (seed) => {
  test('the class tells the diagnosis of the whole record, and can ask about the moves that it offers', () => {
    const record = sloppyGame('paxos', seed);
    const header = { ...headerFor('seed'), ...record.header };
    const verdict = paxos.judge(record);
    const game = { ...record, header, session: 'game', room: 'room', verdict, students: new Map(), stopped: [] };
    const account = accountOf(verdict, sessionIndexOf(record));
    const gist = ({ mistakes, slowMoves, failure }) => [
      ...[mistakes, slowMoves, failure?.causes ?? []].map((moves) => moves.map(({ seq, by, rule }) => [seq, by, rule])),
      failure?.kind,
    ];
    expect(gist(paxos.teaching.discussing.diagnosisOf(record, verdict))).toEqual(gist(account));

    const causes = account.failure?.causes.flatMap(({ seq, world }) => (world ? [] : seq)) ?? [];
    const candidates = candidateMomentsIn(paxos, game);
    expect(digestOf(game).marks.map(({ seq }) => seq)).toEqual(causes);
    expect(candidates.filter(({ upset, rule }) => upset && rule).map(({ seq }) => seq + 1)).toEqual(causes);

    const broken = new Set(verdict.violations.map(({ seq }) => seq));
    expect(candidates.filter(({ what, upset, seq }) => what === 'correct' && !upset && broken.has(seq + 1))).toEqual(
      [],
    );
    const subjects = candidates.map((one) => subjectOfMove(paxos, one, (name) => `v2:${name}`));
    expect(candidates.map((one) => hasQuestion(paxos, one))).toEqual(subjects.map((subject) => subject !== null));
  });
});
