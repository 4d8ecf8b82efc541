/**
 * Works out the answers to questions about two-phase commit without the referee or the generator's search. It plays every
 * game of the textbook protocol step by step, and keeps the states that fit what the seat still knows.
 */
import { Dice } from '#shared/engine/game/dice.ts';
import { acceptorsOf, armiesOf } from '#shared/engine/game/seats.ts';
import { QuestionGame } from '#shared/protocols/paxos/questions/question-game.ts';
import type {
  Option,
  TwoPhaseSeatPosition,
  Question,
  Statement,
} from '#shared/protocols/two-phase-commit/questions/question.ts';

/** Each camp's notebook, and every kind of letter that it may have sent on the way there. */
type Game = Readonly<Record<string, { readonly state: string; readonly sent: readonly string[] }>>;

const SENDS = { prepared: ['yes', 'unsure'], committed: ['commit'], aborted: ['no', 'abort'] };

function stepsFrom(game: Game): readonly Game[] {
  const { P1: officer, ...generals } = game;
  const isOut = (kind: string): boolean => Object.values(game).some(({ sent }) => sent.includes(kind));
  const step = (seat: string, state: keyof typeof SENDS, isEnabled: boolean): readonly Game[] =>
    isEnabled ? [{ ...game, [seat]: { state, sent: [...(game[seat]?.sent ?? []), ...SENDS[state]] } }] : [];
  const isUndecided = officer?.state === 'working';
  return [
    ...step('P1', 'aborted', isUndecided),
    ...step('P1', 'committed', isUndecided && Object.values(generals).every(({ sent }) => sent.includes('yes'))),
    ...Object.entries(generals).flatMap(([seat, { state }]) => [
      ...step(seat, 'prepared', state === 'working'),
      ...step(seat, 'aborted', state === 'working' || (state === 'prepared' && isOut('abort'))),
      ...step(seat, 'committed', state === 'prepared' && isOut('commit')),
    ]),
  ];
}

function everyGame(armies: number): readonly Game[] {
  const start: Game = {
    P1: { state: 'working', sent: ['prepare'] },
    ...Object.fromEntries(acceptorsOf(armies).map((seat) => [seat, { state: 'working', sent: [] }])),
  };
  const games = new Map([[JSON.stringify(start), start]]);
  for (const game of games.values()) for (const next of stepsFrom(game)) games.set(JSON.stringify(next), next);
  return [...games.values()];
}

const GAMES = new Map([3, 4, 5].map((armies) => [armies, everyGame(armies)]));

/** Burnt letters are forgotten. A question shows only that its sender was in doubt, so it has promised. */
export function gamesThatFit({ armies, seat, history, notebook }: TwoPhaseSeatPosition): readonly Game[] {
  const held = history.slice(history.findLastIndex(({ type }) => type === 'raid') + 1);
  const hasPromised = history.some((entry) => entry.type === 'sent' && entry.kind === 'yes');
  return (GAMES.get(armies) ?? []).filter(
    (game) =>
      game[seat]?.state === notebook &&
      game[seat].sent.includes('yes') === hasPromised &&
      held.every((one) => one.type !== 'received' || game[one.from]?.sent.includes(one.kind.replace('ask', 'yes'))),
  );
}

export function isTrueIn(statement: Statement, game: Game): boolean {
  const { P1: officer, ...generals } = game;
  if (statement.form === 'all-agreed') return Object.values(generals).every(({ sent }) => sent.includes('yes'));
  return (statement.form === 'general-committed' ? game[statement.general] : officer)?.state === 'committed';
}

/** Whether the protocol takes the seat to this state, or has it there already, in every game that fits. */
function mayWrite(position: TwoPhaseSeatPosition, state: string): boolean {
  const reaches = (game: Game): boolean => game[position.seat]?.state === state;
  return gamesThatFit(position).every((game) => reaches(game) || stepsFrom(game).some(reaches));
}

/** The notebook that has to stand behind each letter. */
const WRITTEN_FIRST = {
  yes: 'prepared',
  unsure: 'prepared',
  ask: 'prepared',
  no: 'aborted',
  abort: 'aborted',
  commit: 'committed',
  prepare: 'working',
};

/** Whether a new officer gets a time chosen by the generals who are up, before Paxos's own referee. */
function paxosGoesOn({ armies, down }: TwoPhaseSeatPosition): boolean {
  const scene = new QuestionGame(new Dice('paxos'), 'officer', { armies });
  const up = armiesOf(armies).filter((army) => !down.includes(`A${army}`));
  try {
    scene.ballot(scene.nextNumber(), '06:00', up, up);
  } catch (error) {
    if (!String(error).endsWith('O1')) throw error;
  }
  return scene.referee.chosen.length > 0;
}

function isRight({ prompt, position }: Question, option: Option): boolean {
  const allowed = [
    ...(mayWrite(position, 'committed') ? ['commit'] : []),
    ...(mayWrite(position, 'aborted') ? ['abort'] : []),
  ];
  switch (option.kind) {
    case 'decisions':
      return option.decisions.join() === allowed.join();
    case 'move':
      return (
        mayWrite(position, option.state) && (option.sends === null || WRITTEN_FIRST[option.sends] === option.state)
      );
    case 'protocols':
      return option.commit === allowed.length > 0 && option.paxos === paxosGoesOn(position);
    case 'verdict': {
      const truths = new Set(gamesThatFit(position).map((game) => isTrueIn(prompt as Statement, game)));
      return option.verdict === (truths.size > 1 ? 'unknown' : truths.has(true) ? 'yes' : 'no');
    }
  }
}

export const rightOptions = (question: Question): readonly string[] =>
  question.options.filter((option) => isRight(question, option)).map(({ id }) => id);
