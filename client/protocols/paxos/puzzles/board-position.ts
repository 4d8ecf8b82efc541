import { acceptorOf, armiesOf, armyOf, isAcceptor, proposerOf } from '#shared/engine/game/seats.ts';
import { samePair, type Pair } from '#shared/protocols/paxos/letters.ts';
import { misleadingVotes, misledOfficer } from '#shared/protocols/paxos/puzzles/advice.ts';
import { hasPromises, type Plan } from '#shared/protocols/paxos/puzzles/plan.ts';
import { legalMove, moveId, nextOfficerNumber, canTimeOut } from '#shared/protocols/paxos/puzzles/moves.ts';
import {
  generalIn,
  officerIn,
  opening,
  repliesNeeded,
  type Move,
  type PaxosPosition,
  type Report,
  type Setup,
} from '#shared/protocols/paxos/puzzles/position.ts';
import { m } from '#messages';
import type {
  BoardMove,
  BoardCamp,
  CampLabel,
  AcceptanceMark,
  BoardPosition,
  RoadSpot,
} from '#client/learning/puzzles/board-position.ts';
import { seatLabel } from '#client/ui/words/seats.ts';
import { ballotLabel, kindWords } from '../words/letters.ts';
import { proposalLabel, replyLabel } from './words.ts';

interface Game extends Setup {
  readonly positions: readonly PaxosPosition[];
  readonly position: PaxosPosition;
}

export function boardPositionOf(setup: Setup, positions: readonly PaxosPosition[]): BoardPosition {
  const game = { ...setup, positions, position: positions.at(-1) ?? opening(setup) };
  const { generals, officers, powers: { raid = 0, cut = 0, timeout = 0, restart = 0 } = {} } = setup.cast;
  const { move, request, reply } = game.position.last ?? {};
  const stop = move?.officer && move.general ? stopOf(game, move.officer, move.general) : undefined;
  return {
    turn: positions.length - 1,
    far: armiesOf(generals).map(acceptorOf),
    near: armiesOf(officers).map(proposerOf),
    campOf: (seat) => (isAcceptor(seat) ? generalCamp : officerCamp)(game, armyOf(seat)),
    active: move?.general === undefined ? undefined : acceptorOf(move.general),
    targets: cut + timeout + restart > 0 ? 'all' : raid > 0 ? 'far' : undefined,
    officersOrder: true,
    rows: officers,
    stops: armiesOf(officers).flatMap((officer) => armiesOf(generals).map((general) => stopOf(game, officer, general))),
    used: stop ? [stop] : [],
    delivered: request && stop,
    reply: reply && stop && { from: stop.to, to: stop.from, text: replyLabel(setup.plan, reply) },
  };
}

/** Empty if the move isn't legal. */
function offered(game: Game, move: Move, words: Omit<BoardMove, 'id'>): readonly BoardMove[] {
  const id = moveId(move);
  return legalMove(game, game.position, id) === undefined ? [] : [{ id, ...words }];
}

const isChosen = ({ position }: Game, pair: Pair): boolean => position.chosen.some((one) => samePair(one, pair));

function markOf(game: Game, vote: Pair): AcceptanceMark | undefined {
  if (isChosen(game, vote)) return 'chosen';
  return misleadingVotes(game, game.positions).some((one) => samePair(one, vote)) ? 'unmatched' : undefined;
}

function generalCamp(game: Game, general: number): BoardCamp {
  const { plan, positions, position } = game;
  const { promised, accepted, isCut } = generalIn(position, general);
  const who = seatLabel(acceptorOf(general));
  const votes = positions.map((one) => generalIn(one, general).accepted);
  const earlierAt = votes.findLastIndex((vote) => vote && !samePair(vote, accepted));
  const earlier = votes[earlierAt];
  const lines: CampLabel[] = [];
  if (hasPromises(plan)) lines.push({ label: m.puzzle_promised(), entry: promised ? ballotLabel(promised) : '–' });
  if (isCut) lines.push({ entry: m.puzzle_is_cut(), look: 'alarm' });
  else if (accepted === null) lines.push({ label: earlier ? m.puzzle_no_memory() : m.puzzle_no_vote() });
  else lines.push({ label: m.puzzle_vote(), entry: proposalLabel(plan, accepted), look: markOf(game, accepted) });
  const highestPromise = Math.max(...positions.map((one) => generalIn(one, general).promised));
  if (earlier) {
    // This line shows an earlier acceptance, which the general won't report.
    const mark = markOf(game, earlier);
    lines.push({
      label: votes[earlierAt + 1] === null ? m.puzzle_vote_forgotten() : m.puzzle_vote_earlier(),
      entry: proposalLabel(plan, earlier),
      look: mark === undefined ? 'struck' : `${mark} struck`,
    });
  } else if (hasPromises(plan) && highestPromise > promised) {
    const entry = `${kindWords('promise')} ${ballotLabel(highestPromise)}`;
    lines.push({ label: m.puzzle_vote_forgotten(), entry, look: 'struck' });
  }
  return {
    lines,
    room: hasPromises(plan) ? 3 : 2,
    kept: plan.storage === 'nothing' ? 'memory' : 'notebook',
    powers: [
      ...offered(game, { kind: 'raid', general }, { title: m.puzzle_raid(), label: m.puzzle_raid_label({ who }) }),
      ...offered(game, { kind: 'cut', general }, { title: m.puzzle_cut(), label: m.puzzle_cut_label({ who }) }),
    ],
  };
}

function officerCamp(game: Game, officer: number): BoardCamp {
  const who = seatLabel(proposerOf(officer));
  const wish = m.puzzle_wants({ value: officerIn(game.position, officer).wish });
  const n = nextOfficerNumber(game, game.position, officer);
  const isTimeout = canTimeOut(game.position, officer);
  const starts = offered(
    game,
    { kind: 'start', officer },
    officerIn(game.position, officer).n === 0
      ? { title: m.puzzle_start(), detail: wish, label: m.puzzle_start_label({ who, wish }) }
      : { title: m.puzzle_retry({ n }), label: m.puzzle_retry_label({ who, n }) },
  );
  return {
    lines: officerLines(game, officer, starts.length > 0 ? wish : m.puzzle_late()),
    room: Math.max(3, 1 + repliesNeeded(game)),
    // A time-out is possible throughout a round, so it must not hide the officer's lines.
    start: isTimeout ? undefined : starts[0],
    powers: [
      ...(isTimeout ? starts : []),
      ...offered(game, { kind: 'raid', officer }, { title: m.puzzle_raid(), label: m.puzzle_raid_label({ who }) }),
      ...offered(game, { kind: 'cut', officer }, { title: m.puzzle_cut(), label: m.puzzle_cut_label({ who }) }),
    ],
  };
}

/** `idle` describes an officer who hasn't started. */
function officerLines(game: Game, officer: number, idle: string): readonly CampLabel[] {
  const { n, value, heard, isCut } = officerIn(game.position, officer);
  if (isCut) return [{ entry: m.puzzle_is_cut(), look: 'alarm' }];
  if (n === 0) return [{ entry: idle, look: 'note' }];
  const misled = game.plan.mixesNumbers ? misledOfficer(game, game.positions) : null;
  if (misled?.officer === officer) {
    const votes = misleadingVotes(game, game.positions);
    const counted = votes.map((vote): CampLabel => ({
      label: m.puzzle_counts(),
      entry: proposalLabel(game.plan, vote),
    }));
    return [...counted, { entry: m.puzzle_believes(misled), look: 'alarm' }];
  }
  return [
    value === null
      ? { entry: m.puzzle_replies({ n, got: heard.length, count: repliesNeeded(game) }), look: 'note' }
      : { label: m.puzzle_proposes(), entry: proposalLabel(game.plan, { n, value }) },
    ...heard.map((report) => reportLine(game.plan, report)),
  ];
}

/** A reply to a prepare, on the card of the officer who asked. */
export function reportLine(plan: Plan, { general, accepted }: Report): CampLabel {
  const entry = accepted === null ? m.face_no_report() : m.face_report({ pair: proposalLabel(plan, accepted) });
  return { badges: [acceptorOf(general)], entry, look: 'note' };
}

function stragglerOf(game: Game, officer: number, general: number): BoardMove | undefined {
  const letter = officerIn(game.position, officer).stragglers.find((one) => one.general === general);
  if (letter === undefined) return undefined;
  const detail = ballotLabel(letter.n);
  const ends = [seatLabel(proposerOf(officer)), seatLabel(acceptorOf(general))];
  const [from = '', to = ''] = letter.kind === 'prepare' ? ends : ends.toReversed();
  const label = m.puzzle_late_label({ letter: `${kindWords(letter.kind)} ${detail}`, from, to });
  return offered(game, { kind: 'late', officer, general }, { title: m.puzzle_old(), detail, label })[0];
}

/** Whether the officer's round belongs to the prologue of a puzzle in which only one officer acts. Its roads then show nothing. */
function isOffstage({ cast, position }: Game, officer: number): boolean {
  return cast.only !== undefined && officerIn(position, officer).n <= cast.officers;
}

function stopOf(game: Game, officer: number, general: number): RoadSpot {
  const { n, value, held, acceptedBy } = officerIn(game.position, officer);
  const straggler = stragglerOf(game, officer, general);
  const stop = { from: proposerOf(officer), to: acceptorOf(general), row: officer - 1, straggler };
  const seats = { officer: seatLabel(stop.from), general: seatLabel(stop.to) };
  const title = kindWords(value === null ? 'prepare' : 'accept');
  const detail = value === null ? ballotLabel(n) : proposalLabel(game.plan, { n, value });
  const label = m.puzzle_deliver_label({ letter: `${title} ${detail}`, ...seats });
  const [letter] = offered(game, { kind: 'deliver', officer, general }, { title, detail, label });
  if (letter) return { ...stop, letter: { ...letter, look: value === null ? 'ask' : 'tell' } };
  if (n === 0 || held.includes(general) || isOffstage(game, officer)) return stop;
  if (value !== null && acceptedBy.includes(general))
    return { ...stop, trace: { icon: 'check', isChosen: isChosen(game, { n, value }) } };
  const answer = game.positions.findLast(({ last }) => last?.move.officer === officer && last.move.general === general);
  const copy = { title: m.puzzle_copy(), label: m.puzzle_copy_label(seats) };
  return {
    ...stop,
    power: offered(game, { kind: 'copy', officer, general }, copy)[0],
    trace: { icon: answer?.last?.reply?.kind === 'reject' ? 'close' : 'down', isChosen: false },
  };
}
