/** Questions with the options yes, no and "I can't tell": about what a seat knows, and about duelling officers. */
import { agreementHolds } from '../referee.ts';
import { yesNoDraft, type Draft } from './draft.ts';
import { deduceHasAccepted, deduceIsChosen, deduceIsOpen } from './knowledge.ts';
import type { Position, Reason } from './question.ts';
import { QuestionGame } from './question-game.ts';
import type { Dice } from '#shared/engine/game/dice.ts';

export function isChosenDraft(position: Position): Draft {
  const conclusion = deduceIsChosen(position);
  const { code } = conclusion.reason;
  return yesNoDraft({ form: 'is-chosen' }, position, conclusion, {
    yes: code === 'too-few' ? 'accepted-is-chosen' : 'promises-are-votes',
    no: code === 'proven' ? 'everyone-must-accept' : 'silence-means-no',
    unknown: 'nothing-is-certain',
  });
}

export function isOpenDraft(position: Position): Draft {
  const conclusion = deduceIsOpen(position);
  const { code } = conclusion.reason;
  const beforeProof = conclusion.verdict === 'no' ? 'open-until-chosen' : 'silence-means-no';
  return yesNoDraft({ form: 'is-open' }, position, conclusion, {
    yes: code === 'proven' || code === 'announced' ? 'chosen-can-change' : beforeProof,
    no: code === 'no-time-named' ? 'promise-binds-value' : 'first-proposal-wins',
    unknown: 'nothing-is-certain',
  });
}

export function chosenYetForm(dice: Dice): Draft {
  const story = dice.pick(['own-vote', 'few-replies', 'no-reports', 'replies', 'replies', 'reports'] as const);
  const scene = new QuestionGame(dice, story === 'own-vote' ? 'general' : 'officer');
  const { front, back, home } = scene;
  const [value] = scene.times;
  if (story === 'own-vote') scene.ballot(scene.nextNumber(), value, front, [home]);
  if (story === 'few-replies') scene.ballot(scene.nextNumber(home), value, front, front.slice(1));
  if (story === 'replies') scene.ballot(scene.nextNumber(home), value, front, dice.pick([front, back]));
  if (story === 'reports') scene.ballot(scene.nextNumber(), value, front, back);
  if (story.endsWith('reports')) scene.exchange(scene.nextNumber(home), null, back);
  return isChosenDraft(scene.position());
}

export function stillOpenForm(dice: Dice): Draft {
  const story = dice.pick(['no-votes', 'one-vote', 'two-times', 'two-times', 'chosen'] as const);
  const scene = new QuestionGame(dice, 'officer', story === 'two-times' ? { armies: 3 } : {});
  const { front, back, home } = scene;
  const [first, second] = scene.times;
  if (story !== 'no-votes') {
    scene.ballot(scene.nextNumber(), first, front, story === 'chosen' ? front : [scene.general(0)]);
  }
  if (story === 'two-times') scene.ballot(scene.nextNumber(), second, back, [scene.general(1)]);
  scene.exchange(scene.nextNumber(home), null, dice.shuffled(front));
  return isOpenDraft(scene.position());
}

/** An accept gets no reply from one general. Its promise for a later number may settle what happened. */
export function silentGeneralForm(dice: Dice): Draft {
  const scene = new QuestionGame(dice, 'officer', { armies: 3 });
  const story = dice.pick(['reported', 'denied', 'silent'] as const);
  const army = scene.general(0);
  const pair = { n: scene.nextNumber(scene.home), value: scene.times[0] };
  scene.ballot(pair.n, pair.value, scene.front, []);
  if (story === 'reported') scene.answer(pair.n, pair.value, army);
  if (story === 'silent' && dice.pick([true, false])) scene.exchange(pair.n, pair.value, [scene.general(1)]);
  else scene.exchange(scene.nextNumber(scene.home), null, [story === 'silent' ? scene.general(1) : army]);
  const position = scene.position();
  return yesNoDraft({ form: 'has-accepted', army, ...pair }, position, deduceHasAccepted(position, army, pair), {
    yes: 'sent-is-received',
    no: 'silence-means-no',
    unknown: 'nothing-is-certain',
  });
}

const DUEL_FORMS = ['duel-two-times', 'duel-forever', 'duel-must-end', 'duel-recovers'] as const;

/** A general watches two officers outbid each other. The game is then played on, and the referee says how it ends. */
export function duelForm(dice: Dice): Draft {
  const scene = new QuestionGame(dice, 'general');
  const { referee, front } = scene;
  const [one, other] = dice.shuffled(scene.generals);
  const officerAt = (turn: number): number | undefined => (turn % 2 === 0 ? one : other);
  const timeAt = (turn: number): string => scene.times[turn % 2 === 0 ? 0 : 1];
  let turn = 0;
  let n = scene.nextNumber(one);
  const outbid = (): void => {
    const next = scene.nextNumber(officerAt(turn + 1));
    scene.exchange(next, null, front);
    scene.exchange(n, timeAt(turn), front);
    n = next;
    turn = turn + 1;
  };
  scene.exchange(n, null, front);
  outbid();
  outbid();
  const position = scene.position();
  const last = n;

  // Two more turns restore the same situation with higher numbers, so they can be repeated for ever.
  outbid();
  outbid();
  const endless = referee.chosen.length === 0;
  scene.exchange(n, timeAt(turn), front);
  const recovers = referee.chosen.length > 0;
  // The rival then learns of that time and has to adopt it.
  scene.ballot(scene.nextNumber(officerAt(turn + 1)), timeAt(turn), scene.back, scene.back);

  const form = dice.pick(DUEL_FORMS);
  const [holds, code, misconception] = (
    {
      'duel-two-times': [!agreementHolds(referee), 'duel-safe', 'duel-is-unsafe'],
      'duel-forever': [endless, 'duel-endless', 'always-terminates'],
      'duel-must-end': [!endless, 'duel-endless', 'always-terminates'],
      'duel-recovers': [recovers, 'duel-recovers', 'duel-is-deadlock'],
    } as const
  )[form];
  const reason: Reason = { code, n: last };
  return yesNoDraft(
    { form },
    position,
    { verdict: holds ? 'yes' : 'no', reason, witnesses: null },
    { yes: misconception, no: misconception, unknown: misconception },
  );
}
