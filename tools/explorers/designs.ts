/** `explore --design`: puts a workshop's design through both of its tests. */
import { writeFileSync } from 'node:fs';
import { getHeapStatistics } from 'node:v8';
import { writeRecord } from '#shared/engine/game/record.ts';
import { MAX_ATTACK_ROUNDS } from '#shared/protocols/paxos/puzzles/design.ts';
import { timesChosen, type PaxosPosition } from '#shared/protocols/paxos/puzzles/position.ts';
import { workshop as paxos } from '#shared/protocols/paxos/puzzles/workshop.ts';
import type { Types } from '#shared/learning/puzzles/part.ts';
import { runSearch, searchForWin } from '#shared/learning/puzzles/search.ts';
import { readDesign, writeDesign, type Design, type Workshop } from '#shared/learning/puzzles/workshop.ts';
import { ATTACK_LIMITS } from '#shared/protocols/raft/attacks.ts';
import { GENERALS, moveId, NAMES, type Log, type RaftPosition } from '#shared/protocols/raft/position.ts';
import { workshop as raft } from '#shared/protocols/raft/workshop.ts';

const BYTES_PER_POSITION = 400;
/** As many as fit in the heap, and in a Set. */
const MAX_POSITIONS = Math.min(getHeapStatistics().heap_size_limit / BYTES_PER_POSITION, 16_000_000);

interface Subject<T extends Types, D extends Design> {
  readonly name: string;
  readonly workshop: Workshop<T, D>;
  readonly bound: string;
  /** Tells the move that led to a position. */
  readonly moveText: (position: T['position']) => string;
}

export const SUBJECTS = {
  paxos: {
    name: 'Paxos',
    workshop: paxos,
    bound: `3 acceptors, up to ${MAX_ATTACK_ROUNDS} ballots`,
    moveText: paxosMove,
  },
  raft: {
    name: 'Raft',
    workshop: raft,
    bound: `3 servers, up to ${ATTACK_LIMITS.terms} terms and ${ATTACK_LIMITS.entries} entries a log`,
    moveText: raftMove,
  },
};

/** Returns the exit code. An unsafe design is an answer, not a failure. A search that reaches its limit gives null. */
export function checkDesign<T extends Types, D extends Design>(
  { name, workshop, bound, moveText }: Subject<T, D>,
  text: string,
  file?: string,
  limit = MAX_POSITIONS,
): number {
  const { model } = workshop;
  const { design } = readDesign(workshop, text);
  const attack = workshop.attackOn(design);
  const split = runSearch(searchForWin(model, attack, undefined, limit));
  const outage = runSearch(searchForWin(model, workshop.outageOf(attack, 1)));
  const moves = split.kind === 'win' ? split.moves : workshop.storedAttack?.(attack);
  console.log(`${writeDesign(workshop, design) || name}: ${bound}, ${split.searched.toLocaleString('en')} positions`);
  if (split.kind === 'limit')
    console.log(
      `The search reached its limit. ${moves ? 'This stored attack may not be the shortest:' : 'The design is undecided.'}`,
    );
  if (moves !== undefined) {
    const positions = model.positionsOf(attack, moves);
    for (const [i, position] of positions.slice(1).entries())
      console.log(`${String(i + 1).padStart(4)}  ${moveText(position)}`);
    try {
      if (file !== undefined && model.recordOf)
        writeFileSync(file, writeRecord(model.recordOf(attack, positions, 'design')));
    } catch (error) {
      console.error(`Cannot write the record: ${(error as Error).message}`);
      return 2;
    }
  } else if (file !== undefined) console.error('No attack was found, so no record was written.');
  const holds = { win: false, none: true, limit: null };
  console.log(JSON.stringify({ safe: moves ? false : holds[split.kind], survivesOneDown: holds[outage.kind] }));
  return 0;
}

function paxosMove(position: PaxosPosition): string {
  if (position.last === null) return '';
  const { move, request, reply, proposed, chose } = position.last;
  const officer = `P${move.officer ?? ''}`;
  const general = `A${move.general ?? ''}`;
  if (move.kind === 'raid') return `${move.general === undefined ? officer : general} crashes and restarts`;
  if (move.kind === 'start') return `${officer} starts a round`;
  const report = reply?.kind === 'promise' && reply.accepted ? `(${reply.accepted.n}, ${reply.accepted.value})` : '';
  const asked =
    request?.value === null ? `prepare(${request.n})` : `accept(${request?.n ?? ''}, ${request?.value ?? ''})`;
  return [
    request === undefined
      ? `${officer} gets an earlier promise${report} of ${general} again`
      : `${general} answers ${asked} from ${officer} with ${reply?.kind ?? ''}${report}`,
    ...(proposed === undefined ? [] : [`${officer} proposes ${proposed.value}`]),
    ...(chose === undefined ? [] : [`chosen: ${timesChosen(position).join(' and ')}`]),
  ].join('; ');
}

/** The move, and then each server's role, term, log and route. An entry is its term and a letter for its place. */
function raftMove({ last, generals }: RaftPosition): string {
  if (last === null) return '';
  const entries = (log: Log): string => log.map(({ term, place }) => `${term}${(10 + place).toString(36)}`).join(' ');
  const states = GENERALS.map((id) => {
    const { role, term, log, route } = generals[id];
    return `${NAMES[id]} ${role} ${term} [${entries(log)}]${route.length > 0 ? ` route ${entries(route)}` : ''}`.padEnd(
      34,
    );
  });
  return `${moveId(last).replace('-', '.').padEnd(8)}${states.join('')}`.trimEnd();
}
