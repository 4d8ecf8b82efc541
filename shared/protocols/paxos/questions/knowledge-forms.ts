/** Questions with the options yes, no and "I can't tell": about what a seat knows, and about duelling officers. */
import { agreementHolds } from '../referee.ts';
import { yesNoDraft, type Draft } from './draft.ts';
import { deduceHasAccepted, deduceIsChosen, deduceIsOpen } from './knowledge.ts';
import type { PaxosSeatPosition, Reason } from './question.ts';
import { QuestionGame } from './question-game.ts';
import type { Dice } from '#shared/engine/game/dice.ts';

export function isChosenDraft(position: PaxosSeatPosition): Draft {
  const conclusion = deduceIsChosen(position);
  const { code } = conclusion.reason;
  return yesNoDraft({ form: 'is-chosen' }, position, conclusion, {
    yes: code === 'too-few' ? 'accepted-is-chosen' : 'promises-are-votes',
    no: code === 'proven' ? 'everyone-must-accept' : 'silence-means-no',
    unknown: 'nothing-is-certain',
  });
}

export function isOpenDraft(position: PaxosSeatPosition): Draft {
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
  const variant = dice.pick(['own-vote', 'few-replies', 'no-reports', 'replies', 'replies', 'reports'] as const);
  const setup = new QuestionGame(dice, variant === 'own-vote' ? 'general' : 'officer');
  const { front, back, home } = setup;
  const [value] = setup.times;
  if (variant === 'own-vote') setup.ballot(setup.nextNumber(), value, front, [home]);
  if (variant === 'few-replies') setup.ballot(setup.nextNumber(home), value, front, front.slice(1));
  if (variant === 'replies') setup.ballot(setup.nextNumber(home), value, front, dice.pick([front, back]));
  if (variant === 'reports') setup.ballot(setup.nextNumber(), value, front, back);
  if (variant.endsWith('reports')) setup.exchange(setup.nextNumber(home), null, back);
  return isChosenDraft(setup.position());
}

export function stillOpenForm(dice: Dice): Draft {
  const variant = dice.pick(['no-votes', 'one-vote', 'two-times', 'two-times', 'chosen'] as const);
  const setup = new QuestionGame(dice, 'officer', variant === 'two-times' ? { armies: 3 } : {});
  const { front, back, home } = setup;
  const [first, second] = setup.times;
  if (variant !== 'no-votes') {
    setup.ballot(setup.nextNumber(), first, front, variant === 'chosen' ? front : [setup.general(0)]);
  }
  if (variant === 'two-times') setup.ballot(setup.nextNumber(), second, back, [setup.general(1)]);
  setup.exchange(setup.nextNumber(home), null, dice.shuffled(front));
  return isOpenDraft(setup.position());
}

/** An accept gets no reply from one general. Its promise for a later number may settle what happened. */
export function silentGeneralForm(dice: Dice): Draft {
  const setup = new QuestionGame(dice, 'officer', { armies: 3 });
  const variant = dice.pick(['reported', 'denied', 'silent'] as const);
  const army = setup.general(0);
  const pair = { n: setup.nextNumber(setup.home), value: setup.times[0] };
  setup.ballot(pair.n, pair.value, setup.front, []);
  if (variant === 'reported') setup.answer(pair.n, pair.value, army);
  if (variant === 'silent' && dice.pick([true, false])) setup.exchange(pair.n, pair.value, [setup.general(1)]);
  else setup.exchange(setup.nextNumber(setup.home), null, [variant === 'silent' ? setup.general(1) : army]);
  const position = setup.position();
  return yesNoDraft({ form: 'has-accepted', army, ...pair }, position, deduceHasAccepted(position, army, pair), {
    yes: 'sent-is-received',
    no: 'silence-means-no',
    unknown: 'nothing-is-certain',
  });
}

const DUEL_FORMS = ['duel-two-times', 'duel-forever', 'duel-must-end', 'duel-recovers'] as const;

/** A general watches two officers outbid each other. The game is then played on, and the referee says how it ends. */
export function duelForm(dice: Dice): Draft {
  const setup = new QuestionGame(dice, 'general');
  const { referee, front } = setup;
  const [one, other] = dice.shuffled(setup.generals);
  const officerAt = (turn: number): number | undefined => (turn % 2 === 0 ? one : other);
  const timeAt = (turn: number): string => setup.times[turn % 2 === 0 ? 0 : 1];
  let turn = 0;
  let n = setup.nextNumber(one);
  const outbid = (): void => {
    const next = setup.nextNumber(officerAt(turn + 1));
    setup.exchange(next, null, front);
    setup.exchange(n, timeAt(turn), front);
    n = next;
    turn = turn + 1;
  };
  setup.exchange(n, null, front);
  outbid();
  outbid();
  const position = setup.position();
  const last = n;

  // Two more turns restore the same situation with higher numbers, so they can be repeated for ever.
  outbid();
  outbid();
  const endless = referee.chosen.length === 0;
  setup.exchange(n, timeAt(turn), front);
  const recovers = referee.chosen.length > 0;
  // The rival then learns of that time and has to adopt it.
  setup.ballot(setup.nextNumber(officerAt(turn + 1)), timeAt(turn), setup.back, setup.back);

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
