/**
 * A bounded search over whole phases for the ways in which a game can go on to a second chosen value. Every general acts on
 * their notebook, so a plan exists only after a mistake.
 */
import { acceptorsOf, type Acceptor, type Proposer } from '#shared/engine/game/seats.ts';
import { arrivedBy, type Trail } from '#shared/engine/replay/letter-trails.ts';
import { toReply, type ReplyDraft } from '../answer.ts';
import type { ProtocolAct } from '../events.ts';
import { review } from '../judge/review.ts';
import { samePair, type Letter, type Pair, type PromiseLetter, type Request } from '../letters.ts';
import { EMPTY_NOTEBOOK, type Notebook } from '../notebook.ts';
import { isProtocolEvent, type SessionRecord } from '../play/record.ts';
import { generalIn } from '../referee.ts';
import { highestReported } from '../safe-values.ts';
import { subsets } from '../tally.ts';
import { votesFor, type IndexedGame } from './ballots.ts';
import { wantedTimeOf } from '../play/header.ts';

export interface Proposal extends Pair {
  readonly officer: Proposer;
  readonly voters: readonly Acceptor[];
  /** If its officer sends nothing more, like the vanguard's: the only letters that can still be answered. */
  readonly stragglers?: readonly Request[];
}

export type Phase = { readonly proposal: Proposal; readonly generals: readonly Acceptor[] } &
  /** `reported`: the values with the highest number. `outdated`: those whose promises leave out their latest vote. */
  (
    | { readonly type: 'promised'; readonly reported: readonly string[]; readonly outdated: readonly Acceptor[] }
    /** `forgetful`: those who have promised a higher number, which their notebooks don't show. */
    | { readonly type: 'accepted'; readonly isChosen: boolean; readonly forgetful: readonly Acceptor[] }
  );

/** A number under which nothing is proposed yet. Its promises have arrived, or still can. */
export interface Round {
  readonly officer: Proposer;
  readonly n: number;
  readonly promises: readonly PromiseLetter[];
  /** The generals whose promises have arrived. */
  readonly held: readonly Acceptor[];
}

/** A search state. Each general acts on their notebook, even if the mistake has corrupted it. */
export interface SearchState {
  readonly notebooks: Readonly<Record<Acceptor, Notebook>>;
  readonly rounds: readonly Round[];
  readonly proposals: readonly Proposal[];
  readonly chosen: readonly string[];
  readonly steps: readonly Phase[];
}

export interface Search {
  readonly generals: readonly Acceptor[];
  readonly quorum: number;
  /** The highest number that a general had really promised at the mistake. */
  readonly owed: (general: Acceptor) => number;
  /** What an officer with a free choice may propose, in order of preference. */
  readonly wishes: (officer: Proposer) => readonly string[];
  /** Whether an officer may pick either of two values that are reported under the same highest number. */
  readonly allowsTies: boolean;
  phasesLeft: number;
}

/** Search limits: the starting positions, and the phases tried from each. */
const MAX_STARTS = 16;
const MAX_PHASES = 600;

export const eventsUpTo = ({ index }: IndexedGame, seq: number): SessionRecord['events'] =>
  (index.events as SessionRecord['events']).filter((event) => event.seq <= seq);

/** The game after the event `seq`, and the first proposal that was chosen by then. `times` are the values that an officer can propose. */
export function searchAfter(
  game: IndexedGame,
  seq: number,
  times: readonly string[],
): { readonly search: Search; readonly start: SearchState; readonly chosen: Proposal | null } {
  const { header } = game.index;
  const { referee } = review(header, eventsUpTo(game, seq).filter(isProtocolEvent));
  const generals = acceptorsOf(header.armies);
  const search: Search = {
    generals,
    quorum: game.quorum,
    owed: (general) => generalIn(referee, general).acceptor.promised,
    wishes: (officer) => [...times.filter((time) => time === wantedTimeOf(header, officer)), ...times],
    allowsTies: true,
    phasesLeft: MAX_PHASES,
  };
  const start: SearchState = {
    notebooks: Object.fromEntries(generals.map((general) => [general, generalIn(referee, general).notebook])),
    rounds: openRounds(game, seq),
    proposals: proposalsBy(game, seq),
    chosen: [...referee.chosenValues],
    steps: [],
  };
  const chosen = start.proposals.find((one) => samePair(one, referee.chosen[0] ?? null)) ?? null;
  return { search, start, chosen };
}

/** Unjudged plans that get a second value chosen, shortest first. */
export function splitPlans(search: Search, start: SearchState): readonly (readonly Phase[])[] {
  const budget = search.phasesLeft;
  return [start, ...preludes({ ...search }, start)]
    .slice(0, MAX_STARTS)
    .flatMap((position) => splits({ ...search, phasesLeft: budget }, position))
    .map(({ steps }) => steps)
    .sort((a, b) => a.length - b.length);
}

function survives(trail: Trail<Letter>, seq: number): boolean {
  const { sent, captured = Infinity, raided = Infinity } = trail;
  return sent <= seq && raided > seq && (captured > seq || arrivedBy(trail, seq));
}

function openRounds({ tonight }: IndexedGame, seq: number): readonly Round[] {
  return tonight
    .filter((ballot) => ballot.seq <= seq && (ballot.proposal?.seq ?? Infinity) > seq)
    .map(({ officer, n, trails }) => {
      const promises = trails.filter(
        (trail): trail is Trail<PromiseLetter> => trail.letter.kind === 'promise' && survives(trail, seq),
      );
      const held = promises.filter((trail) => arrivedBy(trail, seq)).map(({ letter }) => letter.from);
      return { officer, n, held, promises: promises.map(({ letter }) => letter) };
    });
}

function proposalsBy(game: IndexedGame, seq: number): readonly Proposal[] {
  const accepts = game.trails.flatMap(({ letter, ...trail }) =>
    letter.kind === 'accept' && trail.sent <= seq ? [{ ...trail, letter }] : [],
  );
  return accepts.flatMap((last) => {
    const { n, value, from: officer } = last.letter;
    const copies = accepts.filter(({ letter }) => samePair(letter, last.letter));
    if (copies.at(-1) !== last) return [];
    const voters = votesFor(game, last.letter).flatMap((vote) => (vote.seq <= seq ? [vote.by] : []));
    const waiting = copies.filter((trail) => survives(trail, seq) && (trail.answered ?? Infinity) > seq);
    const stragglers = waiting.map(({ letter }) => letter);
    return [{ n, value, officer, voters, ...(last.sent <= game.vanguard && { stragglers }) }];
  });
}

const notebookOf = ({ notebooks }: Pick<SearchState, 'notebooks'>, general: Acceptor): Notebook =>
  notebooks[general] ?? EMPTY_NOTEBOOK;

/** Phase 1, up to the proposal. It has several outcomes only if two reports share the highest number. */
function ask(
  search: Search,
  position: SearchState,
  round: Round,
  majority: readonly Acceptor[],
): readonly SearchState[] {
  if ((search.phasesLeft -= 1) < 0) return [];
  const { officer, n, promises, held } = round;
  const generals = search.generals.filter((one) => majority.includes(one) || held.includes(one));
  const notebooks = { ...position.notebooks };
  const reports = new Map<number, Pair | null>();
  for (const [i, general] of generals.entries()) {
    const { promised, accepted } = notebookOf(position, general);
    const given = promises.findLast(({ from }) => from === general);
    if (given === undefined && promised > n) return [];
    if (given === undefined) notebooks[general] = { promised: n, accepted };
    reports.set(i, given === undefined ? accepted : given.accepted);
  }
  const reported = highestReported(reports);
  if (reported.length > 1 && !search.allowsTies) return [];
  const outdated = generals.filter((one, i) => !samePair(reports.get(i) ?? null, notebookOf(position, one).accepted));
  const fresh = search.wishes(officer).filter((time) => position.proposals.every(({ value }) => value !== time));
  return (reported.length > 0 ? reported : fresh.slice(0, 1)).map((value) => {
    const proposal = { officer, n, value, voters: [] };
    return {
      notebooks,
      chosen: position.chosen,
      rounds: position.rounds.filter((one) => one !== round),
      proposals: [...position.proposals, proposal],
      steps: [...position.steps, { type: 'promised', proposal, generals, reported, outdated }],
    };
  });
}

/** Phase 2: each way in which `count` more generals can accept the proposal. */
function vote(search: Search, position: SearchState, proposal: Proposal, count: number): readonly SearchState[] {
  const { n, value, voters, stragglers } = proposal;
  if (position.chosen.includes(value) || (search.phasesLeft -= 1) < 0) return [];
  const willing = search.generals.filter((general) => {
    const { promised, accepted } = notebookOf(position, general);
    const isReached = stragglers?.some(({ to }) => to === general) ?? true;
    return isReached && promised <= n && accepted?.n !== n && !voters.includes(general);
  });
  const isChosen = voters.length + count >= search.quorum;
  return groupsOf(search, position, willing, count).map((generals) => {
    const notebooks = { ...position.notebooks };
    for (const general of generals) notebooks[general] = { promised: n, accepted: { n, value } };
    const forgetful = generals.filter((general) => search.owed(general) > n);
    return {
      notebooks,
      rounds: position.rounds,
      chosen: isChosen ? [...position.chosen, value] : position.chosen,
      proposals: position.proposals.map((one) =>
        one === proposal ? { ...one, voters: [...voters, ...generals] } : one,
      ),
      steps: [...position.steps, { type: 'accepted', proposal, generals, isChosen, forgetful }],
    };
  });
}

function askings(search: Search, position: SearchState, rounds: readonly Round[]): readonly SearchState[] {
  const majorities = groupsOf(search, position, search.generals, search.quorum);
  return rounds.flatMap((round) => majorities.flatMap((majority) => ask(search, position, round, majority)));
}

/** The groups of this size. Generals with the same past are interchangeable, so a group has only the first few of each kind. */
function groupsOf(
  search: Search,
  position: SearchState,
  generals: readonly Acceptor[],
  size: number,
): readonly (readonly Acceptor[])[] {
  const pastOf = (general: Acceptor): string =>
    JSON.stringify([
      notebookOf(position, general),
      search.owed(general),
      position.rounds.map(({ promises, held }) => [
        promises.findLast(({ from }) => from === general)?.accepted ?? promises.some(({ from }) => from === general),
        held.includes(general),
      ]),
      position.proposals.map(({ voters, stragglers }) => [
        voters.includes(general),
        stragglers?.some(({ to }) => to === general),
      ]),
    ]);
  const pasts = generals.map(pastOf);
  const twinsBefore = new Map(
    generals.map((one, i) => [one, generals.filter((_, k) => k < i && pasts[k] === pasts[i])]),
  );
  return subsets(generals, size).filter((group) =>
    group.every((general) => twinsBefore.get(general)?.every((twin) => group.includes(twin))),
  );
}

/** What may have to happen before the first choice: a proposal that is then delayed, or a single vote. */
function preludes(search: Search, start: SearchState): readonly SearchState[] {
  const begun = start.rounds.filter(({ promises }) => promises.length > 0);
  return [...askings(search, start, begun), ...start.proposals.flatMap((one) => vote(search, start, one, 1))];
}

/** Gets one more value chosen, until there are two. It returns the first plan that it finds, if any. */
function splits(search: Search, position: SearchState): readonly SearchState[] {
  if (position.chosen.length > 1) return [position];
  if (search.phasesLeft <= 0) return [];
  for (const asked of [position, ...askings(search, position, position.rounds)]) {
    for (const proposal of asked === position ? asked.proposals : asked.proposals.slice(-1)) {
      for (const next of vote(search, asked, proposal, search.quorum - proposal.voters.length)) {
        const found = splits(search, next);
        if (found.length > 0) return found;
      }
    }
  }
  return [];
}

export function actsOf(start: SearchState, steps: readonly Phase[]): readonly ProtocolAct[] {
  const acts: ProtocolAct[] = [];
  const notebooks = { ...start.notebooks };
  const nextId = (): string => `near-miss-${acts.length}`;
  const deliver = ({ id }: Letter) => acts.push({ type: 'delivered', letter: id });
  function send(letter: Request): Request {
    acts.push({ type: 'sent', letter });
    return letter;
  }
  function grant(request: Request, draft: ReplyDraft, accepted: Pair | null): Letter {
    const reply = toReply(draft, request, nextId());
    const notebook = { promised: request.n, accepted };
    deliver(request);
    acts.push({ type: 'answered', by: request.to, re: request.id, notebook, reply });
    notebooks[request.to] = notebook;
    return reply;
  }
  for (const { type, proposal, generals } of steps) {
    const { officer: from, n, value, stragglers } = proposal;
    const round = start.rounds.find((one) => one.n === n && one.officer === from);
    for (const to of generals) {
      if (type === 'accepted') {
        const late = stragglers?.find((one) => one.to === to);
        grant(late ?? send({ id: nextId(), kind: 'accept', from, to, n, value }), { kind: 'accepted' }, { n, value });
        continue;
      }
      const { accepted } = notebookOf({ notebooks }, to);
      deliver(
        round?.promises.findLast((one) => one.from === to) ??
          grant(send({ id: nextId(), kind: 'prepare', from, to, n }), { kind: 'promise', accepted }, accepted),
      );
    }
  }
  return acts;
}
