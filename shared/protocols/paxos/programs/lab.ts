import type { Observer } from '#shared/learning/lab/breakdown.ts';
import type { Lab, Role } from '#shared/learning/lab/role.ts';
import { isProtocolEvent } from '../play/record.ts';
import { brokenRules } from './broken-rules.ts';
import { explainBreakdown, explainFailure, explainRemark } from './explain.ts';
import { plainGames, randomGame, testCaseGames, type PaxosLabRole } from './games.ts';
import { explainHarm } from './harm.ts';
import { readOutput, type Input, type Output } from './lines.ts';
import { playUntilHarm } from './play-on.ts';
import { loadGame, saveGame } from './saved-game.ts';
import { Trial } from './trial.ts';

const AREAS = {
  basic: 'Basic play',
  rivals: 'Rivals',
  network: 'An unreliable network',
  crashes: 'Crashes',
  progress: 'Progress',
};

const isStall = ({ stalledAt }: Trial): boolean => stalledAt !== null;

const roleOf = (name: PaxosLabRole): Role<Trial, Input, Output> => ({
  name,
  areas: AREAS,
  readOutput,
  observer,
  scriptedGames: () => [
    ...plainGames(name).map((game) => ({ ...game, area: 'basic', isEssential: true })),
    ...testCaseGames(name),
  ],
  randomGames: 400,
  randomGame: (seed) => randomGame(name, seed),
  play: (setup, subject, steps) => Trial.play(setup, subject, steps),
  brokenRules,
  isStall,
  chargeKeys: (trial) => (isStall(trial) ? [] : brokenRules(trial)),
  areaOf,
  leftOutAfter(shrunk, area) {
    if (isStall(shrunk)) return ['settle'];
    return area === 'crashes' && shrunk.breakdown !== null ? ['crash'] : [];
  },
  // Not storing matters only in a crash, so the other areas are judged on the acceptor's replies.
  pardon: {
    area: 'crashes',
    covers: repliedWithoutStoring,
    overlook: (setup) => ({ ...setup, forgivesStorage: true }),
  },
  playOn: playUntilHarm,
  explainFailure: (failed, longer) => `${explainFailure(failed)}\n${explainHarm(failed, longer)}`,
  explainBreakdown,
  explainRemark,
  save: saveGame,
  load: (text) => loadGame(name, text),
});

export const paxosLab: Lab = { name: 'paxos', roles: [roleOf('acceptor'), roleOf('proposer')], handout: 'lab' };

function repliedWithoutStoring(trial: Trial): boolean {
  const isUnstored = trial.exchanges.at(-1)?.output.notebook === null;
  return isUnstored && brokenRules(trial).some((rule) => rule === 'G2' || rule === 'G8');
}

/** The scoring area of a shrunk game: the hardest fault that it needs. Without rivals, that can only be lost or late letters. */
function areaOf(trial: Trial): keyof typeof AREAS {
  const { steps, stalledAt, setup } = trial;
  if (steps.some((step) => step.do === 'crash')) return 'crashes';
  if (stalledAt !== null) return 'progress';
  const events = trial.record('').events.filter(isProtocolEvent);
  const delivered = events.flatMap((event) => (event.type === 'delivered' ? [event.letter] : []));
  const own = trial.messages.filter(({ to }) => to === setup.seat).map(({ letter }) => letter.id);
  if (own.some((id) => delivered.indexOf(id) !== delivered.lastIndexOf(id))) return 'network';
  const proposers = new Set(events.flatMap((event) => (event.type === 'sent' ? [event.letter.from] : [])));
  return proposers.size > 1 ? 'rivals' : 'network';
}

function observer(): Observer<Input> {
  const seen = new Set<string>();
  let lives = 0;
  let armies = 0;
  let highest = 0;
  const traitsOf = (input: Input): readonly string[] => {
    if (input.type === 'init') {
      lives = lives + 1;
      armies = input.acceptors.length;
    }
    const { n = highest, from = '' } = 'n' in input ? input : {};
    const message = `${input.type} ${from} ${n}`;
    const traits = [
      armies === 3 ? 'three acceptors' : armies % 2 === 0 ? 'an even number' : 'an odd number',
      lives > 1 ? 'restarted' : 'first life',
      seen.has(message) ? 'repeated' : 'new',
      n < highest ? 'late' : n > highest ? 'higher' : 'current',
      input.type === 'promise' && input.accepted !== null ? 'a report' : 'no report',
    ];
    seen.add(message);
    highest = Math.max(highest, n);
    return traits;
  };
  return { traitsOf };
}
