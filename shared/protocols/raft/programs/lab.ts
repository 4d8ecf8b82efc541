/** Raft's lab: how a failure is scored, and what `check` prints about it. */
import compile from 'icu-minify/compile';
import { formatMessage, type Params } from '#shared/messages/format.ts';
import english from '#shared/messages/protocols/raft/lab/en.json' with { type: 'json' };
import type { Observer } from '#shared/learning/lab/breakdown.ts';
import { explainIgnored } from '#shared/learning/lab/ignored-fields.ts';
import type { Lab, Role } from '#shared/learning/lab/role.ts';
import { probeServerStates } from './examine.ts';
import { isAboutElections, isAboutTimers, mayBeFromLostState, ruleOfFault } from './faults.ts';
import { RANDOM_GAME_COUNT, randomGame, scriptedGames } from './games.ts';
import { OUTPUT_FIELDS, readOutput, type Init, type Input, type Output } from './lines.ts';
import { loadGame, saveGame } from './saved-game.ts';
import { narrateMoves, explainFault, type LabTranslator } from './failure-report.ts';
import { Trial } from './trial.ts';

/** The replay page tells the same story, so its words are among the page's messages. */
const say: LabTranslator = (name, facts) =>
  formatMessage(compile(english[`raft_lab_${name}` as keyof typeof english]), 'en', facts as Params);

const role: Role<Trial, Input, Output> = {
  name: 'raft',
  title: 'Raft server',
  areas: {
    election: 'Election',
    replication: 'Replication',
    network: 'Network',
    crashes: 'Crashes',
    progress: 'Progress',
  },
  readOutput,
  nodeName: ({ id }: Init) => `server ${id}`,
  observer,
  scriptedGames,
  randomGames: RANDOM_GAME_COUNT,
  randomGame,
  play: (setup, subject, steps) => Trial.play(setup, subject, steps),
  brokenRules: ({ fault }) => [fault && ruleOfFault(fault)].filter((rule) => rule !== null),
  isStall: ({ stalledAt }) => stalledAt !== null,
  chargeKeys,
  areaOf,
  leftOutAfter: ({ stalledAt, breakdown }, area) =>
    stalledAt !== null ? ['calm'] : breakdown && area === 'crashes' ? ['crash'] : [],
  pardon: {
    area: 'progress',
    isMinor: true,
    covers: ({ fault }) => fault !== null && isAboutTimers(fault),
    overlook: (setup) => ({ ...setup, timers: false }),
  },
  examine: probeServerStates,
  explainFailure,
  explainBreakdown: (trial) => reportLines(trial).join('\n'),
  explainRemark: (id) =>
    `Harmless (${id}): It resets its election timer on a requestVote, appendEntries or reply from an earlier term. That is safe, but a server that is behind can then delay an election.`,
  save: saveGame,
  load: loadGame,
};

export const raftLab: Lab = { name: 'raft', roles: [role], handout: 'raft-lab' };

/** The keys that tell bugs apart. Forgetting something in a crash is a different bug from losing it while running. */
function chargeKeys({ fault, steps }: Trial): readonly string[] {
  if (fault === null) return [];
  const hasCrashed = steps.some((step) => step.do === 'crash' && step.server === fault.server);
  return [hasCrashed && mayBeFromLostState(fault) ? `${fault.kind} after a crash` : fault.kind];
}

/**
 * The scoring area of a shrunk game. Games with one leader and no faults set their own `area`, because a shrunk game
 * can't tell a lost message from a slow one.
 */
function areaOf({ steps, fault }: Trial): string {
  const has = (kind: string): boolean => steps.some((step) => step.do === kind);
  if (has('crash')) return 'crashes';
  if (has('calm')) return 'progress';
  return fault !== null && isAboutElections(fault) && !has('command') ? 'election' : 'network';
}

function observer(): Observer<Input> {
  const lives = new Map<number, number>();
  const terms = new Map<number, number>();
  const reached = new Map<number, number>();
  return {
    traitsOf(input, node) {
      if (input.type === 'init') lives.set(node, (lives.get(node) ?? 0) + 1);
      const term = terms.get(node) ?? 0;
      const length = reached.get(node) ?? 0;
      const traits = [lives.get(node) === 1 ? 'first life' : 'restarted', term > 1 ? 'a later term' : 'the first term'];
      if (!('from' in input)) return traits;
      terms.set(node, Math.max(term, input.term));
      traits.push(input.term < term ? 'late' : 'current');
      if (input.type === 'appendEntriesReply') traits.push(input.success ? 'success' : 'refusal');
      if (input.type !== 'appendEntries') return traits;
      const { prevLogIndex, entries } = input;
      if (prevLogIndex <= length) reached.set(node, Math.max(length, prevLogIndex + entries.length));
      return [
        ...traits,
        entries.length > 0 ? 'entries' : 'empty',
        prevLogIndex > length ? 'a gap' : prevLogIndex < length ? 'an overlap' : 'the next',
      ];
    },
  };
}

function reportLines(trial: Trial): readonly string[] {
  const { servers, exchanges } = trial;
  return [
    `The shortest game found, with ${servers.length} servers. A message that no move delivers is lost:`,
    ...narrateMoves(trial, say).flatMap(({ event, actions, slip }, i) => [
      `${String(i + 1).padStart(3)}. ${event}`,
      ...[...actions, ...(slip === undefined ? [] : [slip])].map((action) => `       ${action}`),
    ]),
    ...explainIgnored(
      exchanges.flatMap(({ output }) => output.ignored ?? []),
      OUTPUT_FIELDS,
    ),
  ];
}

function explainFailure(trial: Trial): string {
  if (trial.fault === null) return '';
  const rule = ruleOfFault(trial.fault);
  const { fault, notes } = explainFault(trial, trial.fault, say);
  return [
    `${rule === null ? 'No progress' : `Rule ${rule} is broken`}. ${fault}`,
    '',
    ...reportLines(trial),
    '',
    ...notes.map(([heading, text]) => `${heading}: ${text}`),
    '',
  ].join('\n');
}
