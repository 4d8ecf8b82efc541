/** The games that `check raft` plays: scenes that are the same for every seed, and then random games. */
import { Dice } from '#shared/engine/game/dice.ts';
import { withTests, type TestGame as LabGame } from '#shared/learning/lab/role.ts';
import type { ProgressTest } from './calm.ts';
import { command, crash, deliveryMove, heartbeat, isAppendRefusal, isUnderWay, timeout } from './cluster.ts';
import { Director, type MoveScript, type AppendStyle } from './director.ts';
import { SERVERS, type Server } from './lines.ts';
import {
  COMMIT_CASES,
  divergeLogs,
  ELECTION_CASES,
  LOG_CASES,
  LONG_LOG_CASES,
  replicateLongLog,
  slowFollowers,
  slowReply,
  type TestCase,
} from './test-cases.ts';
import type { Setup, TrialStep, Trial } from './trial.ts';

type Game = LabGame<Trial>;
type Script = (d: Director) => Iterable<TrialStep>;

const SIZES = [3, 5, 4];
const STYLES: readonly AppendStyle[] = [{}, { lossy: true }, { lossy: true, echoes: 2 }, { echoes: 3 }];
const CRASHES: AppendStyle = { crashes: 'before' };
/** The maximum number of late replies that are delivered before one calm. */
const MAX_LATE = 24;

const calm = (goal: ProgressTest['goal'], down: readonly Server[] = [], seed = ''): ProgressTest => ({
  do: 'calm',
  goal,
  down,
  seed,
});
const elect: Script = (d) => d.elect('A', ...d.cluster.servers.slice(1));
const reveal: Script = (d) => d.reveal();
const revealStorage: Script = ({ cluster }) => new Director(cluster, CRASHES).reveal();

function gameOf(size: number, style: AppendStyle, ...scripts: readonly (Script | ProgressTest)[]): Game {
  return {
    setup: { servers: SERVERS.slice(0, size), timers: true },
    *steps(cluster) {
      for (const script of scripts)
        yield* typeof script === 'function' ? script(new Director(cluster, style)) : [script];
    },
  };
}

const staged = (
  testCases: readonly TestCase[],
  style: AppendStyle,
  ...ending: readonly (Script | ProgressTest)[]
): readonly Game[] => testCases.map(([size, play]) => gameOf(size, style, play, ...ending));

const withSetup = (game: Game, setup: Partial<Setup>): Game => ({ ...game, setup: { ...game.setup, ...setup } });

const stage = (area: string, essential: readonly Game[], others: readonly Game[]): readonly Game[] =>
  [...essential, ...others].map((game) => ({ ...game, area, isEssential: essential.includes(game) }));

export function scriptedGames(): readonly Game[] {
  const scrambles = Array.from({ length: 36 }, (_, i) =>
    gameOf(3 + (i % 3), {}, (d) => events(d, new Dice(`election ${i}`), 0, 0)),
  );
  return [
    ...stage(
      'election',
      SIZES.map((size) => gameOf(size, {}, elect, calm('leader'))),
      [...staged(ELECTION_CASES, {}), ...scrambles],
    ).map((game) => withSetup(game, { elections: true })),
    ...stage(
      'replication',
      SIZES.map((size) => gameOf(size, {}, elect, calm('command'), calm('command'))),
      [gameOf(3, {}, slowReply), ...SIZES.map((size) => gameOf(size, {}, slowFollowers))],
    ),
    ...withTests(['network'], networkGames()),
    ...withTests(['progress'], progressGames()),
    ...withTests(['crashes'], crashGames()),
  ];
}

/** Games of single random events alternate with games of longer scripted runs. Each kind gets about 10,000 input lines. */
export const RANDOM_GAME_COUNT = 160;

export function randomGame(seed: string, index: number): Game {
  const dice = new Dice(seed);
  const size = dice.pick([3, ...SIZES]);
  const play: Script = (d) => (index % 2 === 0 ? events(d, dice, 10, dice.pick([0, 2, 6])) : episodes(d, dice));
  const style = dice.pick(STYLES);
  const ending = endingOf(dice, size);
  const tests = ending === reveal ? [] : [ending === revealStorage ? 'crashes' : 'progress'];
  const game = { ...gameOf(size, style, play, ending), tests };
  return withSetup(game, { servers: dice.shuffled(game.setup.servers) });
}

function networkGames(): readonly Game[] {
  return [
    // The election scenes are played again, now also judging the terms of appends and their replies.
    ...staged(ELECTION_CASES, {}),
    { ...gameOf(3, {}, elect, (d) => d.commands('A'), calm('quiet')), tests: ['progress'] },
    ...STYLES.flatMap((style) => staged(LOG_CASES, style, reveal)),
    ...staged(LONG_LOG_CASES, {}, reveal),
  ];
}

function crashGames(): readonly Game[] {
  return [
    ...staged([...ELECTION_CASES, ...LOG_CASES], CRASHES, reveal),
    ...staged(LOG_CASES, {}, revealStorage, calm('command')),
    ...staged([...ELECTION_CASES, ...LOG_CASES, ...LONG_LOG_CASES], { crashes: 'after' }, reveal),
    ...staged(COMMIT_CASES, {}),
    ...restartGames(),
  ];
}

function progressGames(): readonly Game[] {
  const splitVote: Script = (d) => d.stand(...d.cluster.servers);
  const lateRefusals: Script = (d) => d.rewind('B', 'C');
  const lateAcks: Script = (d) =>
    d.deliver(
      d
        .sent('appendEntriesReply', 'C', 'B')
        .filter((one) => !isAppendRefusal(one))
        .slice(0, 4)
        .toReversed(),
    );
  return [
    gameOf(3, {}, elect, calm('steady')),
    gameOf(
      3,
      {},
      (d) => d.stand('A', 'B'),
      (d) => d.canvass('A', 'C'),
      calm('steady'),
    ),
    gameOf(3, {}, splitVote, calm('command')),
    ...SIZES.flatMap((size) =>
      SERVERS.slice(0, size).map((_, i, all) =>
        gameOf(size, {}, elect, calm('command', all.slice(i, i + (size - 1) / 2))),
      ),
    ),
    // Only the shorter log, which ends in the later term, can win.
    gameOf(3, {}, (d) => divergeLogs(d, 1, 3, 1), calm('command', ['B'])),
    gameOf(3, {}, (d) => divergeLogs(d, 0, 12, 12), calm('command', ['B']), calm('steady')),
    ...staged(LOG_CASES, { echoes: 3 }, calm('command'), stragglers),
    ...[4, 16, 128].flatMap((length) =>
      [lateRefusals, lateAcks].map((late) =>
        gameOf(3, {}, function* (d) {
          if (!(yield* replicateLongLog(d, length))) return;
          yield* late(d);
          yield calm('command');
        }),
      ),
    ),
  ];
}

/**
 * Redelivers old replies to the leader once the logs are repaired. Refusals and other replies each get their own calm,
 * since one kind may undo the other's harm.
 */
function* stragglers(d: Director): Iterable<TrialStep> {
  const replies = d.repliesToLeaders();
  const refusals = replies.filter(isAppendRefusal).slice(-MAX_LATE / 3);
  const others = replies.filter((one) => !isAppendRefusal(one)).slice(0, MAX_LATE);
  for (const late of [[...refusals, ...refusals, ...refusals], others.toReversed()]) {
    yield* d.deliver(late);
    if (late.length > 0) yield calm('command');
  }
}

/** Games that really restart the process. That is slow, so these few cover all that a server has to remember. */
function restartGames(): readonly Game[] {
  const rivals = gameOf(3, {}, function* (d) {
    yield* d.stand('A', 'A', 'B', 'B');
    yield* d.canvass('A', 'C');
    yield crash('C');
    yield* d.canvass('B', 'C');
  });
  return [rivals, gameOf(3, {}, slowFollowers, revealStorage, calm('command'))].map((game) =>
    withSetup(game, { restarts: true }),
  );
}

function endingOf(dice: Dice, size: number): Script {
  const down = dice.shuffled(SERVERS.slice(0, size)).slice(0, dice.below(Math.ceil(size / 2)));
  const peace = calm('command', down.toSorted(), String(dice.below(1000)));
  function* recover(d: Director): Iterable<TrialStep> {
    // Do it twice: the first calm repairs the logs, so the same replies are even more out of date before the second.
    for (let left = 2; left > 0; left -= 1) {
      const replies = d.repliesToLeaders();
      yield* d.deliver(dice.shuffled([...replies, ...replies]).slice(0, dice.below(MAX_LATE)));
      yield peace;
    }
  }
  return dice.pick([reveal, revealStorage, recover]);
}

/** Random single events, at rates in percent. Each game draws its own rates, because different bugs need different ones. */
function* events({ cluster }: Director, dice: Dice, commands: number, crashes: number): MoveScript {
  const { servers, messages, referee } = cluster;
  const timeouts = dice.pick([3, 8, 15]);
  const copies = dice.pick([0, 8, 20]);
  const window = dice.pick([1, 3, 20]) * servers.length;
  for (let left = (commands === 0 ? 12 : 25) * servers.length; left > 0; left -= 1) {
    const underWay = messages.filter(isUnderWay).slice(-window);
    const leaders = servers.filter((server) => referee.reignOf(server) !== undefined);
    const mostlyLeader = (): Server => dice.pick([dice.pick(servers), ...leaders, ...leaders]);
    let roll = dice.below(100);
    const happens = (rate: number): boolean => (roll -= rate) < 0;
    if (happens(timeouts) || underWay.length + leaders.length === 0) yield timeout(dice.pick(servers));
    else if (happens(crashes)) yield crash(dice.pick(servers));
    else if (happens(commands)) yield command(mostlyLeader());
    else if (happens(15) || underWay.length === 0) yield heartbeat(mostlyLeader());
    else yield deliveryMove(dice.pick(happens(copies) ? messages : underWay));
  }
}

/** Random episodes in which leaders with bare majorities replicate part of their logs, which makes logs diverge. */
function* episodes(d: Director, dice: Dice): MoveScript {
  const { servers, messages, referee } = d.cluster;
  const crashes = dice.pick([0, 1]);
  for (let left = 3 + dice.below(4); left > 0; left -= 1) {
    const [leader = 'A', ...others] = dice.shuffled(servers);
    yield* d.elect(leader, ...others.slice(0, referee.quorum - 1));
    for (let turns = referee.reignOf(leader) === undefined ? 0 : 1 + dice.below(6); turns > 0; turns -= 1) {
      const follower = dice.pick(others);
      const roll = dice.below(8 + crashes);
      if (roll < 3) yield* d.commands(leader, 1 + dice.below(2));
      else if (roll < 5) yield* d.round(leader, follower);
      else if (roll < 7) yield* d.sync(leader, follower);
      else if (roll < 8) yield* d.call([dice.pick(messages), dice.pick(messages)]);
      else yield crash(follower);
    }
  }
}
