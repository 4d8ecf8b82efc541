/** The forms of question. Each plays a scene and lists choices, and gets its key from the referee or from knowledge.ts. */
import type { Dice } from '#shared/engine/game/dice.ts';
import { quorumOf, type Seat } from '#shared/engine/game/seats.ts';
import { judged, verdicts, type Candidate, type YesNoUnknown } from '#shared/learning/questions/candidates.ts';
import type { Misconception } from '../concepts.ts';
import { STATE_OF, type Decision, type LetterKind, type NotebookState } from '../letters.ts';
import { OFFICER } from '../outline.ts';
import { outcomeOf } from '../referee.ts';
import { conclusionOn } from './knowledge.ts';
import type { Choice, TwoPhaseSeatPosition, Prompt, Reason, Statement, WitnessPair } from './question.ts';
import { QuestionGame } from './question-game.ts';

export interface Draft {
  readonly prompt: Prompt;
  readonly position: TwoPhaseSeatPosition;
  readonly candidates: readonly Candidate<Choice, Misconception>[];
  readonly reason: Reason;
  readonly witnesses?: WitnessPair | null;
}

export type DraftGenerator = (dice: Dice) => Draft;

const DECISIONS = ['commit', 'abort'] as const;

export const keyReason = (code: Reason['code'], ...seats: readonly Seat[]): Reason => ({
  code,
  seats: seats.toSorted(),
});

/** The misconceptions behind "either", "only commit", "only abort" and "neither". Null where the answer may be right. */
type Beliefs = readonly [Misconception | null, Misconception | null, Misconception | null, Misconception | null];

export function mayDecide(
  form: Prompt['form'] & `${string}-may`,
  setup: Pick<QuestionGame, 'allows' | 'position'>,
  reason: Reason,
  beliefs: Beliefs,
): Draft {
  const allowed = DECISIONS.filter((decision) => setup.allows({ state: STATE_OF[decision], sends: null }));
  const sets: readonly (readonly Decision[])[] = [DECISIONS, ['commit'], ['abort'], []];
  const candidates = judged(
    sets.map((decisions, i) => [{ kind: 'decisions', decisions }, beliefs[i] ?? null] as const),
    ({ decisions }) => decisions.join() === allowed.join(),
  );
  return { prompt: { form }, position: setup.position(), candidates, reason };
}

type Move = readonly [state: NotebookState, sends: LetterKind | null, belief: Misconception | null];

function whichMove(
  form: 'answer-prepare' | 'answer-ask' | 'after-raid',
  setup: QuestionGame,
  reason: Reason,
  moves: readonly Move[],
): Draft {
  const candidates = judged(
    moves.map(([state, sends, belief]) => [{ kind: 'move', state, sends }, belief] as const),
    (move) => setup.allows(move),
  );
  return { prompt: { form }, position: setup.position(), candidates, reason };
}

function canTell(
  prompt: Statement,
  setup: QuestionGame,
  reason: Reason,
  beliefs: Record<YesNoUnknown, Misconception>,
): Draft {
  const position = setup.position();
  const { verdict, witnesses } = conclusionOn(prompt, position);
  return { prompt, position, candidates: verdicts(verdict, beliefs), reason, witnesses };
}

/** The officer hears yes from all generals but one, whose vote is a no, is lost, or seems to be made up for by a copy. */
function oneVoteShort(setup: QuestionGame, dice: Dice, how: 'no' | 'silence' | 'copy'): Misconception {
  const [last, ...rest] = setup.others;
  const votes = setup.collect(rest);
  if (how === 'no') setup.deliver(setup.vote(last, 'no'));
  if (how === 'copy') setup.deliver(dice.pick(votes));
  return ({ no: 'majority-commits', silence: 'silence-is-yes', copy: 'copies-are-votes' } as const)[how];
}

/** The officer hears yes from every general, and perhaps gets a copy too. */
function everyVote(setup: QuestionGame, dice: Dice): void {
  const votes = setup.collect(setup.generals);
  if (dice.below(2) === 0) setup.deliver(dice.pick(votes));
}

export const ALL_VOTES_BELIEFS: Beliefs = [null, 'votes-force-commit', 'votes-never-suffice', 'officer-must-wait'];

export const countVotesForm: DraftGenerator = (dice) => {
  const setup = new QuestionGame(dice, 'officer');
  const how = dice.pick(['all', 'all', 'all', 'committed', 'committed', 'no', 'silence', 'copy'] as const);
  if (how === 'all' || how === 'committed') {
    everyVote(setup, dice);
    if (how === 'all') return mayDecide('officer-may', setup, keyReason('all-yes'), ALL_VOTES_BELIEFS);
    setup.write(OFFICER, 'commit');
    const beliefs = ['decision-can-change', null, 'decision-can-change', 'votes-never-suffice'] as const;
    return mayDecide('officer-may', setup, keyReason('committed'), beliefs);
  }
  const belief = oneVoteShort(setup, dice, how);
  const reason = keyReason(how === 'no' ? 'vote-no' : 'votes-missing', setup.others[0]);
  return mayDecide('officer-may', setup, reason, [belief, belief, null, 'officer-must-wait']);
};

export const allAgreedForm: DraftGenerator = (dice) => {
  const setup = new QuestionGame(dice, 'officer');
  const prompt = { form: 'all-agreed' } as const;
  const unknown = 'letters-prove-nothing';
  const how = dice.pick(['all', 'all', 'no', 'no', 'silence', 'copy'] as const);
  if (how === 'all') {
    everyVote(setup, dice);
    const beliefs = { yes: 'silence-is-yes', no: 'votes-never-suffice', unknown } as const;
    return canTell(prompt, setup, keyReason('know-all-yes'), beliefs);
  }
  const yes = oneVoteShort(setup, dice, how);
  const reason = keyReason(how === 'no' ? 'know-no' : 'know-silent', setup.others[0]);
  return canTell(prompt, setup, reason, { yes, no: 'silence-is-no', unknown });
};

/** Every general votes yes, and the officer decides. The seat's letter is not delivered yet. */
function decided(setup: QuestionGame, decision: Decision, told: readonly Seat[] = []): void {
  setup.collect(setup.generals);
  setup.decide(decision, told);
}

export const IN_DOUBT_BELIEFS: Beliefs = ['general-chooses', 'yes-means-commit', 'time-out-frees', null];

function told(form: 'general-may' | 'survivors-may', setup: QuestionGame, decision: Decision, by: Seat): Draft {
  const stuck =
    by === OFFICER ? 'letters-prove-nothing' : form === 'general-may' ? 'only-officer-tells' : 'always-blocks';
  const beliefs = ['general-chooses', 'yes-means-commit', 'time-out-frees', stuck] as const;
  return mayDecide(form, setup, keyReason(`told-${decision}`, by), beliefs);
}

export const timeOutForm: DraftGenerator = (dice) => {
  const setup = new QuestionGame(dice, 'general');
  const how = dice.pick(['unvoted', 'abort', 'commit', 'commit', 'silence', 'silence'] as const);
  if (how === 'unvoted') {
    if (dice.below(2) === 0) setup.arrive(setup.seat);
    const beliefs = ['general-chooses', 'silence-is-yes', null, 'unvoted-must-wait'] as const;
    return mayDecide('general-may', setup, keyReason('unvoted'), beliefs);
  }
  if (how === 'silence') {
    setup.vote(setup.seat);
    if (dice.below(2) === 0) setup.askAround([]);
    return mayDecide('general-may', setup, keyReason('in-doubt'), IN_DOUBT_BELIEFS);
  }
  decided(setup, how);
  setup.arrive(setup.seat);
  return told('general-may', setup, how, OFFICER);
};

export const answerPrepareForm: DraftGenerator = (dice) => {
  const setup = new QuestionGame(dice, 'general');
  const how = dice.pick(['first', 'again', 'late', 'late'] as const);
  if (how === 'again') setup.vote(setup.seat);
  if (how === 'late') setup.write(setup.seat, 'abort');
  setup.arrive(setup.seat);
  const isLate = how === 'late';
  return whichMove('answer-prepare', setup, keyReason(`vote-${how}`), [
    ['prepared', 'yes', 'decision-can-change'],
    ['committed', 'yes', 'yes-means-commit'],
    [isLate ? 'aborted' : 'working', 'yes', isLate ? 'decision-can-change' : 'sending-is-enough'],
    // A first vote may rightly be no, so offer no only with the notebook entry missing, which makes it wrong.
    how === 'first' ? ['working', 'no', 'sending-is-enough'] : ['aborted', 'no', 'time-out-frees'],
  ]);
};

export const officerCommittedForm: DraftGenerator = (dice) => {
  const setup = new QuestionGame(dice, 'general');
  const prompt = { form: 'officer-committed' } as const;
  const beliefs = { yes: 'yes-means-commit', no: 'no-news-means-abort', unknown: 'letters-prove-nothing' } as const;
  const how = dice.pick(['unvoted', 'abort', 'commit', 'commit', 'silence', 'unsure'] as const);
  if (how === 'unvoted') {
    if (dice.below(2) === 0) setup.vote(setup.seat, 'no');
    else setup.arrive(setup.seat);
    return canTell(prompt, setup, keyReason('know-needs-you'), { ...beliefs, yes: 'majority-commits' });
  }
  if (how === 'silence' || how === 'unsure') {
    setup.collect(setup.generals);
    if (how === 'unsure') setup.askAround(setup.others);
    return canTell(prompt, setup, keyReason('know-in-doubt'), beliefs);
  }
  const [neighbour] = setup.others;
  decided(setup, how, [neighbour]);
  setup.askAround([neighbour]);
  return canTell(prompt, setup, keyReason(`know-${how}`, neighbour), { ...beliefs, no: 'only-officer-tells' });
};

export const answerAskForm: DraftGenerator = (dice) => {
  const setup = new QuestionGame(dice, 'general');
  const [asker] = setup.others;
  const how = dice.pick(['unvoted', 'abort', 'commit', 'commit', 'in-doubt', 'in-doubt'] as const);
  if (how === 'unvoted') setup.vote(asker);
  else if (how === 'in-doubt') setup.collect(setup.generals);
  else decided(setup, how, [setup.seat]);
  setup.askedBy(asker);
  const { notebook } = setup.position();
  const isDecided = how === 'commit' || how === 'abort';
  const unwritten: Move = ['working', 'abort', 'sending-is-enough'];
  return whichMove('answer-ask', setup, keyReason(isDecided ? 'ask-decided' : `ask-${how}`), [
    [notebook, 'unsure', isDecided ? 'only-officer-tells' : 'unsure-is-always-safe'],
    ['committed', 'commit', isDecided ? 'decision-can-change' : 'yes-means-commit'],
    ['aborted', 'abort', isDecided ? 'decision-can-change' : 'no-news-means-abort'],
    ...(how === 'unvoted' ? [unwritten] : []),
  ]);
};

export const hearAnswersForm: DraftGenerator = (dice) => {
  const setup = new QuestionGame(dice, 'general');
  const how = dice.pick(['commit', 'abort', 'unsure'] as const);
  const [neighbour] = setup.others;
  if (how === 'unsure') setup.collect(setup.generals);
  else decided(setup, how, [neighbour]);
  setup.askAround(setup.others.slice(0, 1 + dice.below(setup.others.length)));
  if (how === 'unsure') return mayDecide('general-may', setup, keyReason('in-doubt'), IN_DOUBT_BELIEFS);
  return told('general-may', setup, how, neighbour);
};

export const generalCommittedForm: DraftGenerator = (dice) => {
  const setup = new QuestionGame(dice, 'general');
  const [general, neighbour] = setup.others;
  const prompt = { form: 'general-committed', general } as const;
  const beliefs = { yes: 'decided-is-known', no: 'no-news-means-abort', unknown: 'letters-prove-nothing' } as const;
  const how = dice.pick(['own-word', 'abort', 'maybe-told'] as const);
  if (how === 'abort') {
    decided(setup, 'abort', [neighbour]);
    setup.askAround(dice.pick([[neighbour], [general, neighbour]]));
    return canTell(prompt, setup, keyReason('know-abort', neighbour), { ...beliefs, yes: 'general-chooses' });
  }
  decided(setup, 'commit', [how === 'own-word' ? general : neighbour]);
  setup.askAround(how === 'own-word' ? [general, neighbour] : dice.pick([[neighbour], [general, neighbour]]));
  const no = how === 'own-word' ? 'decision-can-change' : beliefs.no;
  return canTell(prompt, setup, keyReason(`know-${how}`, general), { ...beliefs, no });
};

export const burntVotesForm: DraftGenerator = (dice) => {
  const setup = new QuestionGame(dice, 'officer', 3);
  const how = dice.pick(['burnt', 'again', 'committed'] as const);
  const [first, ...rest] = setup.generals as readonly [Seat, ...Seat[]];
  const early = how === 'committed' ? setup.generals : dice.pick([[first], rest]);
  setup.collect(early);
  if (how === 'committed') setup.write(OFFICER, 'commit');
  setup.raid();
  if (how === 'committed') {
    const beliefs = ['decision-can-change', null, 'raid-resets', 'raid-resets'] as const;
    return mayDecide('officer-may', setup, keyReason('committed'), beliefs);
  }
  if (how === 'again') {
    setup.broadcast('prepare');
    setup.collect(setup.generals);
    return mayDecide('officer-may', setup, keyReason('all-yes'), ALL_VOTES_BELIEFS);
  }
  setup.collect(setup.generals.filter((general) => !early.includes(general)));
  const beliefs = ['burnt-letters-count', 'burnt-letters-count', null, 'officer-must-wait'] as const;
  return mayDecide('officer-may', setup, keyReason('votes-burnt', ...early), beliefs);
};

export const raidedOfficerForm: DraftGenerator = (dice) => {
  const setup = new QuestionGame(dice, 'officer', 3);
  const decision = dice.pick(['commit', 'commit', 'abort', null] as const);
  setup.collect(setup.generals);
  if (decision !== null) setup.write(OFFICER, decision);
  setup.raid();
  const moves: readonly Move[] =
    decision === null
      ? [
          ['working', 'abort', 'sending-is-enough'],
          ['working', 'commit', 'burnt-letters-count'],
        ]
      : [
          ['working', 'prepare', 'raid-resets'],
          [STATE_OF[decision], 'prepare', 'raid-resets'],
        ];
  return whichMove('after-raid', setup, keyReason(decision === null ? 'raid-undecided' : 'raid-resend'), [
    ['committed', 'commit', decision === null ? 'burnt-letters-count' : 'decision-can-change'],
    ['aborted', 'abort', 'decision-can-change'],
    ...moves,
  ]);
};

export const raidedGeneralForm: DraftGenerator = (dice) => {
  const setup = new QuestionGame(dice, 'general');
  const how = dice.pick(['silence', 'burnt', 'commit', 'commit', 'abort', 'abort'] as const);
  const isSettled = how === 'commit' || how === 'abort';
  decided(setup, isSettled ? how : 'commit', isSettled ? [setup.seat] : []);
  if (how === 'burnt') setup.arrive(setup.seat);
  setup.raid();
  const trusting = how === 'burnt' ? 'burnt-letters-count' : 'yes-means-commit';
  return whichMove('after-raid', setup, keyReason(isSettled ? 'raid-settled' : 'raid-in-doubt'), [
    ['prepared', 'ask', 'raid-resets'],
    ['committed', null, isSettled ? 'decision-can-change' : trusting],
    ['aborted', null, isSettled ? 'decision-can-change' : 'time-out-frees'],
    ['working', null, 'raid-resets'],
  ]);
};

/** The officer and some generals fall, and the seat asks those who are left. `news` is what one of them can tell it. */
function survivors(setup: QuestionGame, fallen: number, news: Decision | null): Seat {
  const [neighbour, ...rest] = setup.others;
  const down = rest.slice(0, fallen);
  if (news === 'abort') setup.collect(setup.generals.filter((general) => general !== neighbour));
  else decided(setup, 'commit', news === null ? down : [neighbour]);
  setup.fall([OFFICER, ...down]);
  setup.askAround(setup.others.filter((general) => !down.includes(general)));
  return neighbour;
}

export const isBlockedForm: DraftGenerator = (dice) => {
  const setup = new QuestionGame(dice, 'general');
  const news = dice.pick(['commit', 'abort', null] as const);
  const neighbour = survivors(setup, dice.pick([0, 1, 1]), news);
  if (news !== null) return told('survivors-may', setup, news, neighbour);
  const beliefs = ['survivors-decide', 'yes-means-commit', 'survivors-decide', null] as const;
  return mayDecide('survivors-may', setup, keyReason('blocked'), beliefs);
};

/** Paxos goes on exactly while a majority of the generals are up. */
export const whichProtocolForm: DraftGenerator = (dice) => {
  const fallen = dice.pick([1, 2, 3, 3]);
  const setup = new QuestionGame(dice, 'general', fallen === 1 ? 3 : 5);
  survivors(setup, fallen, dice.pick(['commit', 'abort', null, null] as const));
  const canCommit = outcomeOf(setup.referee) !== 'blocked';
  const canChoose = setup.armies - fallen >= quorumOf(setup.armies);
  const beliefOf = (commit: boolean, paxos: boolean): Misconception => {
    if (commit !== canCommit) return commit ? 'survivors-decide' : 'always-blocks';
    return paxos ? 'paxos-never-blocks' : 'paxos-blocks-too';
  };
  const candidates = judged(
    [true, false].flatMap((commit) =>
      [true, false].map((paxos) => [{ kind: 'protocols', commit, paxos }, beliefOf(commit, paxos)] as const),
    ),
    ({ commit, paxos }) => commit === canCommit && paxos === canChoose,
  );
  const reason = keyReason(`${canCommit ? 'free' : 'blocked'}-${canChoose ? 'majority' : 'minority'}`);
  return { prompt: { form: 'which-protocol' }, position: setup.position(), candidates, reason };
};
