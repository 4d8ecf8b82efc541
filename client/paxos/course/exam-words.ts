/** Shows a question as the core path would: in the puzzles' words, and with only the letters that bear on it. */
import { isAcceptor } from '../../../shared/game/seats.ts';
import type { Letter } from '../../../shared/paxos/letters.ts';
import type { Question } from '../../../shared/paxos/questions/question.ts';
import { m } from '../../i18n/generated/messages.js';
import type { Picture } from '../../questions/presenter.ts';
import { seatLabel } from '../../words/judge.ts';
import type { Face } from '../../words/protocol-words.ts';
import { termWords } from '../../words/terms.ts';
import { pictureOf } from '../questions/picture.ts';
import { explanationWords, misconceptionWords } from '../questions/words.ts';
import { faceOf, pairSign } from '../words/letters.ts';

/** Only a desk calls a promise "ok", and the core path has no desk. */
function cardOf(letter: Letter): Face {
  if (letter.kind !== 'promise') return faceOf(letter);
  const { n, accepted } = letter;
  const detail = accepted === null ? m.exam_no_report() : m.exam_report({ pair: pairSign(accepted) });
  return { title: m.exam_promise({ n }), detail };
}

/** Within one round, a promise implies its prepare, and an acceptance settles more than the promises before it. */
function tellingLetters({ prompt, position: { letters, seat } }: Question): readonly Letter[] {
  if (new Set(letters.map((letter) => 'n' in letter && letter.n)).size > 1) return letters;
  const isAccepted = prompt.form === 'is-chosen' && letters.some(({ kind }) => kind === 'accepted');
  return letters.filter(({ kind, from }) =>
    isAccepted ? kind === 'accept' || kind === 'accepted' : kind !== 'prepare' || from !== seat,
  );
}

export function examPicture(question: Question): Picture | null {
  const { prompt, position } = question;
  const picture = pictureOf({ ...question, position: { ...position, letters: tellingLetters(question) } }, cardOf);
  const who = seatLabel(position.seat);
  const term = termWords(isAcceptor(position.seat) ? 'acceptor' : 'proposer');
  const you = term === '' ? m.question_you({ who, armies: position.armies }) : m.exam_you({ who, term });
  return picture && { ...picture, setting: prompt.form === 'allowed-times' ? [you, m.question_wish(prompt)] : [you] };
}

/** Why the key is right, after what a wrong answer suggests that the student believes. */
export function feedbackWords(question: Question, answer: string): string {
  const misconception = question.explanation.misconceptions[answer];
  const why = explanationWords(question);
  if (misconception === undefined) return why;
  return m.puzzle_sentences({ first: m.question_belief({ belief: misconceptionWords(misconception) }), second: why });
}
