/** A class's timeline and its shortlist for discussion, in a game in which every person is a student. */
import { isDeepStrictEqual as same } from 'node:util';
import { candidateMomentsIn, type FinishedGame } from '#shared/class/meetings/discussion/candidate-moments.ts';
import { digestOfGame } from '#shared/class/recap/game-digest.ts';
import type { Mistake } from '#shared/protocols/paxos/account/mistakes.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { seqsOf } from './facts.ts';
import { gradedMovesIn, slipsOf } from './grades.ts';
import type { Pages } from './pages.ts';
import type { Statements } from './statement.ts';

export function* classStatements(pages: Pages): Statements {
  const { header, events } = pages.record;
  const seatings = events.filter((event) => event.type === 'seated');
  // Only a live game can be a class's.
  if (header.seed === undefined || seatings.length === 0) return;
  const students = new Map(seatings.flatMap(({ player, bot }) => (bot ? [] : [[player, player]])));
  const game = { session: 'game', room: 'room', header, events, verdict: pages.replay.verdict, students, stopped: [] };
  const isByPerson = ({ by, seq }: Mistake): boolean =>
    seatings.findLast((seating) => seating.seat === by && seating.seq < seq)?.bot === false;
  yield* digestStatements(pages, game, isByPerson);
  yield* discussionStatements(pages, game);
}

function* digestStatements({ account }: Pages, game: FinishedGame, isByPerson: (move: Mistake) => boolean): Statements {
  const { marks } = digestOfGame(paxos, paxos, game, [game]);
  const causes = account.failure?.causes.filter(({ world }) => !world) ?? [];
  const decisive = marks.filter(({ kind }) => kind === 'decisive');
  yield ['The timeline’s decisive marks are the causes', same(seqsOf(decisive), seqsOf(causes))];
  // A class doesn't hold a reused number against anybody.
  const own = [...account.mistakes, ...account.slowMoves].filter((move) => isByPerson(move) && move.rule !== 'O6');
  const charged = marks.filter(({ student }) => student !== null);
  yield ['The timeline marks each wrong move of a student once', same(seqsOf(charged), seqsOf(own))];
}

/** A moment's `seq` is that of the event before its move. */
function* discussionStatements({ account }: Pages, game: FinishedGame): Statements {
  const { failure, mistakes, slowMoves } = account;
  const moments = candidateMomentsIn(paxos, game).map((moment) => ({ ...moment, seq: moment.seq + 1 }));
  const upsets = moments.filter(({ upset }) => upset !== undefined);
  yield ['The discussion names the failure’s kind', upsets.every(({ upset }) => upset === failure?.kind)];
  const blamed = upsets.filter(({ rule }) => rule !== null);
  const causes = failure?.causes.filter(({ world }) => !world) ?? [];
  yield ['The discussion blames the causes', same(seqsOf(blamed), seqsOf(causes))];
  const faulty = seqsOf(gradedMovesIn(account).flatMap(slipsOf));
  for (const { seq, what, rule, rainRule } of moments) {
    const isThis = (move: Mistake): boolean => move.seq === seq && move.rule === rule;
    if (what === 'correct' && rainRule === undefined)
      yield ['A move that is called correct broke no rule', !faulty.includes(seq), seq];
    if (what === 'broken' || what === 'staged')
      yield ['A move that is called a mistake is one', mistakes.some(isThis), seq];
    if (what === 'slow') yield ['A move that is called slow is', slowMoves.some(isThis), seq];
  }
}
