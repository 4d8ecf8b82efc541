/** Picks a reason, and plays random games of Raft until a position has a question for it. A seed always gives the same question. */
import { Dice } from '#shared/engine/game/dice.ts';
import { judged, buildOptions } from '#shared/learning/questions/candidates.ts';
import type { QuestionGenerator } from '#shared/learning/questions/part.ts';
import type { Concept } from '../concepts.ts';
import { game } from '../moves.ts';
import { GENERALS, moveId, type Id, type Move, type RaftPosition } from '../position.ts';
import { FORMS, type Draft } from './forms.ts';
import { REASONS, UNLIMITED_RAFT, positionAfter, type Choice, type PosedQuestion, type Question } from './question.ts';

const ELECTIONS = 6;
/** The longest log that fits on a phone. */
const MAX_ENTRIES = 4;
const FEWEST_OPTIONS = 3;

/** The position after each move of a game in which leaders change often and most appends are lost, so that logs differ. */
function randomGame(dice: Dice): readonly RaftPosition[] {
  const positions: RaftPosition[] = [];
  let now = game.opening(UNLIMITED_RAFT);
  const play = (move: Move): void => void positions.push((now = game.play(UNLIMITED_RAFT, now, move)));
  const leads = (id: Id): boolean => now.generals[id].role === 'leader';

  for (let election = 0; election < ELECTIONS; election += 1) {
    const from = dice.pick(GENERALS.filter((id) => !leads(id)));
    const others = GENERALS.filter((id) => id !== from);
    play({ kind: 'timeout', at: from });
    const { term, log } = now.generals[from];
    for (const to of dice.pick([others, others.toReversed()]))
      if (!leads(from)) play({ kind: 'request', from, to, term, step: 0 });
    if (!leads(from)) continue;
    const length = Math.min(MAX_ENTRIES, log.length + dice.pick([1, 1, 2, 3]));
    for (let step = log.length; step < length; step += 1) play({ kind: 'order', at: from });
    for (const to of others) {
      const delivered = dice.below(3 * length) + 1 - 2 * length;
      for (let step = 1; step <= delivered; step += 1) play({ kind: 'append', from, to, term, step });
    }
  }
  return positions;
}

const idOf = (choice: Choice): string => Object.values(choice).flat().join('-');

const choicesIn = ({ answer, guesses }: Draft) => [[answer, null] as const, ...guesses];
const hasOptions = (draft: Draft): boolean =>
  new Set(choicesIn(draft).map(([one]) => idOf(one))).size >= FEWEST_OPTIONS;

function questionAbout(concept: Concept, seed: string): Question {
  const dice = new Dice(`${concept} ${seed}`);
  const code = dice.pick(REASONS[concept]);
  for (;;) {
    const positions = randomGame(dice);
    const found = positions.flatMap((position, at) =>
      FORMS[concept](position)
        .filter((draft) => draft.reason.code === code && hasOptions(draft))
        .map((draft) => ({ draft, at })),
    );
    if (found.length === 0) continue;
    const { draft, at } = dice.pick(found);
    const { prompt, reason, answer } = draft;
    const moves = positions.slice(0, at + 1).flatMap(({ last }) => (last === null ? [] : moveId(last)));
    const candidates = judged(choicesIn(draft), (choice) => idOf(choice) === idOf(answer));
    const { options, key, misconceptions } = buildOptions(candidates, idOf, dice);
    return {
      concept,
      prompt,
      position: { moves },
      options,
      key,
      explanation: { reason, misconceptions, witnesses: null },
    };
  }
}

function solve({ concept, prompt, position }: PosedQuestion): string | undefined {
  const drafts = FORMS[concept](positionAfter(position.moves));
  const draft = drafts.find((one) => JSON.stringify(one.prompt) === JSON.stringify(prompt));
  return draft && idOf(draft.answer);
}

export const questions: QuestionGenerator = {
  generate: (topic, seed) => questionAbout(topic as Concept, seed),
  solve: (question) => solve(question as PosedQuestion),
};
