/** The forms of question. Each plays a scene and lists choices, and gets its key from the referee or from knowledge.ts. */
import type { Dice } from '#shared/engine/game/dice.ts';
import { quorumOf, type Seat } from '#shared/engine/game/seats.ts';
import { judged, verdicts, type Candidate, type YesNoUnknown } from '#shared/learning/questions/candidates.ts';
import type { Misconception } from '../concepts.ts';
import { STATE_OF, type Decision, type LetterKind, type NotebookState } from '../letters.ts';
import { OFFICER } from '../outline.ts';
import { outcomeOf } from '../referee.ts';
import { conclusionOn } from './knowledge.ts';
import type { Choice, Position, Prompt, Reason, Statement, WitnessPair } from './question.ts';
import { QuestionGame } from './question-game.ts';

export interface Draft {
  readonly prompt: Prompt;
  readonly position: Position;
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
  scene: Pick<QuestionGame, 'allows' | 'position'>,
  reason: Reason,
  beliefs: Beliefs,
): Draft {
  const allowed = DECISIONS.filter((decision) => scene.allows({ state: STATE_OF[decision], sends: null }));
  const sets: readonly (readonly Decision[])[] = [DECISIONS, ['commit'], ['abort'], []];
  const candidates = judged(
    sets.map((decisions, i) => [{ kind: 'decisions', decisions }, beliefs[i] ?? null] as const),
    ({ decisions }) => decisions.join() === allowed.join(),
  );
  return { prompt: { form }, position: scene.position(), candidates, reason };
}

type Move = readonly [state: NotebookState, sends: LetterKind | null, belief: Misconception | null];

function whichMove(
  form: 'answer-prepare' | 'answer-ask' | 'after-raid',
  scene: QuestionGame,
  reason: Reason,
  moves: readonly Move[],
): Draft {
  const candidates = judged(
    moves.map(([state, sends, belief]) => [{ kind: 'move', state, sends }, belief] as const),
    (move) => scene.allows(move),
  );
  return { prompt: { form }, position: scene.position(), candidates, reason };
}

function canTell(
  prompt: Statement,
  scene: QuestionGame,
  reason: Reason,
  beliefs: Record<YesNoUnknown, Misconception>,
): Draft {
  const position = scene.position();
  const { verdict, witnesses } = conclusionOn(prompt, position);
  return { prompt, position, candidates: verdicts(verdict, beliefs), reason, witnesses };
}

/** The officer hears yes from all generals but one, whose vote is a no, is lost, or seems to be made up for by a copy. */
function oneVoteShort(scene: QuestionGame, dice: Dice, how: 'no' | 'silence' | 'copy'): Misconception {
  const [last, ...rest] = scene.others;
  const votes = scene.collect(rest);
  if (how === 'no') scene.deliver(scene.vote(last, 'no'));
  if (how === 'copy') scene.deliver(dice.pick(votes));
  return ({ no: 'majority-commits', silence: 'silence-is-yes', copy: 'copies-are-votes' } as const)[how];
}

/** The officer hears yes from every general, and perhaps gets a copy too. */
function everyVote(scene: QuestionGame, dice: Dice): void {
  const votes = scene.collect(scene.generals);
  if (dice.below(2) === 0) scene.deliver(dice.pick(votes));
}

export const ALL_VOTES_BELIEFS: Beliefs = [null, 'votes-force-commit', 'votes-never-suffice', 'officer-must-wait'];

export const countVotesForm: DraftGenerator = (dice) => {
  const scene = new QuestionGame(dice, 'officer');
  const how = dice.pick(['all', 'all', 'all', 'committed', 'committed', 'no', 'silence', 'copy'] as const);
  if (how === 'all' || how === 'committed') {
    everyVote(scene, dice);
    if (how === 'all') return mayDecide('officer-may', scene, keyReason('all-yes'), ALL_VOTES_BELIEFS);
    scene.write(OFFICER, 'commit');
    const beliefs = ['decision-can-change', null, 'decision-can-change', 'votes-never-suffice'] as const;
    return mayDecide('officer-may', scene, keyReason('committed'), beliefs);
  }
  const belief = oneVoteShort(scene, dice, how);
  const reason = keyReason(how === 'no' ? 'vote-no' : 'votes-missing', scene.others[0]);
  return mayDecide('officer-may', scene, reason, [belief, belief, null, 'officer-must-wait']);
};

export const allAgreedForm: DraftGenerator = (dice) => {
  const scene = new QuestionGame(dice, 'officer');
  const prompt = { form: 'all-agreed' } as const;
  const unknown = 'letters-prove-nothing';
  const how = dice.pick(['all', 'all', 'no', 'no', 'silence', 'copy'] as const);
  if (how === 'all') {
    everyVote(scene, dice);
    const beliefs = { yes: 'silence-is-yes', no: 'votes-never-suffice', unknown } as const;
    return canTell(prompt, scene, keyReason('know-all-yes'), beliefs);
  }
  const yes = oneVoteShort(scene, dice, how);
  const reason = keyReason(how === 'no' ? 'know-no' : 'know-silent', scene.others[0]);
  return canTell(prompt, scene, reason, { yes, no: 'silence-is-no', unknown });
};

/** Every general votes yes, and the officer decides. The seat's letter is not delivered yet. */
function decided(scene: QuestionGame, decision: Decision, told: readonly Seat[] = []): void {
  scene.collect(scene.generals);
  scene.decide(decision, told);
}

export const IN_DOUBT_BELIEFS: Beliefs = ['general-chooses', 'yes-means-commit', 'time-out-frees', null];

function told(form: 'general-may' | 'survivors-may', scene: QuestionGame, decision: Decision, by: Seat): Draft {
  const stuck =
    by === OFFICER ? 'letters-prove-nothing' : form === 'general-may' ? 'only-officer-tells' : 'always-blocks';
  const beliefs = ['general-chooses', 'yes-means-commit', 'time-out-frees', stuck] as const;
  return mayDecide(form, scene, keyReason(`told-${decision}`, by), beliefs);
}

export const timeOutForm: DraftGenerator = (dice) => {
  const scene = new QuestionGame(dice, 'general');
  const how = dice.pick(['unvoted', 'abort', 'commit', 'commit', 'silence', 'silence'] as const);
  if (how === 'unvoted') {
    if (dice.below(2) === 0) scene.arrive(scene.seat);
    const beliefs = ['general-chooses', 'silence-is-yes', null, 'unvoted-must-wait'] as const;
    return mayDecide('general-may', scene, keyReason('unvoted'), beliefs);
  }
  if (how === 'silence') {
    scene.vote(scene.seat);
    if (dice.below(2) === 0) scene.askAround([]);
    return mayDecide('general-may', scene, keyReason('in-doubt'), IN_DOUBT_BELIEFS);
  }
  decided(scene, how);
  scene.arrive(scene.seat);
  return told('general-may', scene, how, OFFICER);
};

export const answerPrepareForm: DraftGenerator = (dice) => {
  const scene = new QuestionGame(dice, 'general');
  const how = dice.pick(['first', 'again', 'late', 'late'] as const);
  if (how === 'again') scene.vote(scene.seat);
  if (how === 'late') scene.write(scene.seat, 'abort');
  scene.arrive(scene.seat);
  const isLate = how === 'late';
  return whichMove('answer-prepare', scene, keyReason(`vote-${how}`), [
    ['prepared', 'yes', 'decision-can-change'],
    ['committed', 'yes', 'yes-means-commit'],
    [isLate ? 'aborted' : 'working', 'yes', isLate ? 'decision-can-change' : 'sending-is-enough'],
    // A first vote may rightly be no, so offer no only with the notebook entry missing, which makes it wrong.
    how === 'first' ? ['working', 'no', 'sending-is-enough'] : ['aborted', 'no', 'time-out-frees'],
  ]);
};

export const officerCommittedForm: DraftGenerator = (dice) => {
  const scene = new QuestionGame(dice, 'general');
  const prompt = { form: 'officer-committed' } as const;
  const beliefs = { yes: 'yes-means-commit', no: 'no-news-means-abort', unknown: 'letters-prove-nothing' } as const;
  const how = dice.pick(['unvoted', 'abort', 'commit', 'commit', 'silence', 'unsure'] as const);
  if (how === 'unvoted') {
    if (dice.below(2) === 0) scene.vote(scene.seat, 'no');
    else scene.arrive(scene.seat);
    return canTell(prompt, scene, keyReason('know-needs-you'), { ...beliefs, yes: 'majority-commits' });
  }
  if (how === 'silence' || how === 'unsure') {
    scene.collect(scene.generals);
    if (how === 'unsure') scene.askAround(scene.others);
    return canTell(prompt, scene, keyReason('know-in-doubt'), beliefs);
  }
  const [neighbour] = scene.others;
  decided(scene, how, [neighbour]);
  scene.askAround([neighbour]);
  return canTell(prompt, scene, keyReason(`know-${how}`, neighbour), { ...beliefs, no: 'only-officer-tells' });
};

export const answerAskForm: DraftGenerator = (dice) => {
  const scene = new QuestionGame(dice, 'general');
  const [asker] = scene.others;
  const how = dice.pick(['unvoted', 'abort', 'commit', 'commit', 'in-doubt', 'in-doubt'] as const);
  if (how === 'unvoted') scene.vote(asker);
  else if (how === 'in-doubt') scene.collect(scene.generals);
  else decided(scene, how, [scene.seat]);
  scene.askedBy(asker);
  const { notebook } = scene.position();
  const isDecided = how === 'commit' || how === 'abort';
  const unwritten: Move = ['working', 'abort', 'sending-is-enough'];
  return whichMove('answer-ask', scene, keyReason(isDecided ? 'ask-decided' : `ask-${how}`), [
    [notebook, 'unsure', isDecided ? 'only-officer-tells' : 'unsure-is-always-safe'],
    ['committed', 'commit', isDecided ? 'decision-can-change' : 'yes-means-commit'],
    ['aborted', 'abort', isDecided ? 'decision-can-change' : 'no-news-means-abort'],
    ...(how === 'unvoted' ? [unwritten] : []),
  ]);
};

export const hearAnswersForm: DraftGenerator = (dice) => {
  const scene = new QuestionGame(dice, 'general');
  const how = dice.pick(['commit', 'abort', 'unsure'] as const);
  const [neighbour] = scene.others;
  if (how === 'unsure') scene.collect(scene.generals);
  else decided(scene, how, [neighbour]);
  scene.askAround(scene.others.slice(0, 1 + dice.below(scene.others.length)));
  if (how === 'unsure') return mayDecide('general-may', scene, keyReason('in-doubt'), IN_DOUBT_BELIEFS);
  return told('general-may', scene, how, neighbour);
};

export const generalCommittedForm: DraftGenerator = (dice) => {
  const scene = new QuestionGame(dice, 'general');
  const [general, neighbour] = scene.others;
  const prompt = { form: 'general-committed', general } as const;
  const beliefs = { yes: 'decided-is-known', no: 'no-news-means-abort', unknown: 'letters-prove-nothing' } as const;
  const how = dice.pick(['own-word', 'abort', 'maybe-told'] as const);
  if (how === 'abort') {
    decided(scene, 'abort', [neighbour]);
    scene.askAround(dice.pick([[neighbour], [general, neighbour]]));
    return canTell(prompt, scene, keyReason('know-abort', neighbour), { ...beliefs, yes: 'general-chooses' });
  }
  decided(scene, 'commit', [how === 'own-word' ? general : neighbour]);
  scene.askAround(how === 'own-word' ? [general, neighbour] : dice.pick([[neighbour], [general, neighbour]]));
  const no = how === 'own-word' ? 'decision-can-change' : beliefs.no;
  return canTell(prompt, scene, keyReason(`know-${how}`, general), { ...beliefs, no });
};

export const burntVotesForm: DraftGenerator = (dice) => {
  const scene = new QuestionGame(dice, 'officer', 3);
  const how = dice.pick(['burnt', 'again', 'committed'] as const);
  const [first, ...rest] = scene.generals as readonly [Seat, ...Seat[]];
  const early = how === 'committed' ? scene.generals : dice.pick([[first], rest]);
  scene.collect(early);
  if (how === 'committed') scene.write(OFFICER, 'commit');
  scene.raid();
  if (how === 'committed') {
    const beliefs = ['decision-can-change', null, 'raid-resets', 'raid-resets'] as const;
    return mayDecide('officer-may', scene, keyReason('committed'), beliefs);
  }
  if (how === 'again') {
    scene.broadcast('prepare');
    scene.collect(scene.generals);
    return mayDecide('officer-may', scene, keyReason('all-yes'), ALL_VOTES_BELIEFS);
  }
  scene.collect(scene.generals.filter((general) => !early.includes(general)));
  const beliefs = ['burnt-letters-count', 'burnt-letters-count', null, 'officer-must-wait'] as const;
  return mayDecide('officer-may', scene, keyReason('votes-burnt', ...early), beliefs);
};

export const raidedOfficerForm: DraftGenerator = (dice) => {
  const scene = new QuestionGame(dice, 'officer', 3);
  const decision = dice.pick(['commit', 'commit', 'abort', null] as const);
  scene.collect(scene.generals);
  if (decision !== null) scene.write(OFFICER, decision);
  scene.raid();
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
  return whichMove('after-raid', scene, keyReason(decision === null ? 'raid-undecided' : 'raid-resend'), [
    ['committed', 'commit', decision === null ? 'burnt-letters-count' : 'decision-can-change'],
    ['aborted', 'abort', 'decision-can-change'],
    ...moves,
  ]);
};

export const raidedGeneralForm: DraftGenerator = (dice) => {
  const scene = new QuestionGame(dice, 'general');
  const how = dice.pick(['silence', 'burnt', 'commit', 'commit', 'abort', 'abort'] as const);
  const isSettled = how === 'commit' || how === 'abort';
  decided(scene, isSettled ? how : 'commit', isSettled ? [scene.seat] : []);
  if (how === 'burnt') scene.arrive(scene.seat);
  scene.raid();
  const trusting = how === 'burnt' ? 'burnt-letters-count' : 'yes-means-commit';
  return whichMove('after-raid', scene, keyReason(isSettled ? 'raid-settled' : 'raid-in-doubt'), [
    ['prepared', 'ask', 'raid-resets'],
    ['committed', null, isSettled ? 'decision-can-change' : trusting],
    ['aborted', null, isSettled ? 'decision-can-change' : 'time-out-frees'],
    ['working', null, 'raid-resets'],
  ]);
};

/** The officer and some generals fall, and the seat asks those who are left. `news` is what one of them can tell it. */
function survivors(scene: QuestionGame, fallen: number, news: Decision | null): Seat {
  const [neighbour, ...rest] = scene.others;
  const down = rest.slice(0, fallen);
  if (news === 'abort') scene.collect(scene.generals.filter((general) => general !== neighbour));
  else decided(scene, 'commit', news === null ? down : [neighbour]);
  scene.fall([OFFICER, ...down]);
  scene.askAround(scene.others.filter((general) => !down.includes(general)));
  return neighbour;
}

export const isBlockedForm: DraftGenerator = (dice) => {
  const scene = new QuestionGame(dice, 'general');
  const news = dice.pick(['commit', 'abort', null] as const);
  const neighbour = survivors(scene, dice.pick([0, 1, 1]), news);
  if (news !== null) return told('survivors-may', scene, news, neighbour);
  const beliefs = ['survivors-decide', 'yes-means-commit', 'survivors-decide', null] as const;
  return mayDecide('survivors-may', scene, keyReason('blocked'), beliefs);
};

/** Paxos goes on exactly while a majority of the generals are up. */
export const whichProtocolForm: DraftGenerator = (dice) => {
  const fallen = dice.pick([1, 2, 3, 3]);
  const scene = new QuestionGame(dice, 'general', fallen === 1 ? 3 : 5);
  survivors(scene, fallen, dice.pick(['commit', 'abort', null, null] as const));
  const canCommit = outcomeOf(scene.referee) !== 'blocked';
  const canChoose = scene.armies - fallen >= quorumOf(scene.armies);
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
  return { prompt: { form: 'which-protocol' }, position: scene.position(), candidates, reason };
};
