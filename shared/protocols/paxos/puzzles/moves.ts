/**
 * The turn-based game behind puzzles and the workshop. Bots follow a plan, and the red army decides which letter arrives
 * next. A reply returns at once. When an officer sends new letters, its older ones are captured, unless the plan could
 * be fooled by one. Each road therefore holds one letter, and at most one straggler.
 */
import { samePair, type Pair } from '../letters.ts';
import { armiesOf } from '#shared/engine/game/seats.ts';
import { gameOf } from '#shared/learning/puzzles/part.ts';
import { hasPhaseOne, heedsLatePrepares, type Plan } from './plan.ts';
import {
  generalIn,
  IDLE_OFFICER,
  officerIn,
  opening,
  repliesNeeded,
  storedOf,
  votesNeeded,
  initialWish,
  type General,
  type Move,
  type Officer,
  type PaxosPosition,
  type Power,
  type Report,
  type Setup,
  type LateLetter,
  type MoveResult,
} from './position.ts';

const LEAP = 100;
const WISH_AFTER_RAID = '09:00';
const INITIALS = { start: 's', deliver: 'd', copy: 'c', late: 'l', raid: 'r', cut: 'x' } as const;

/** A short name for a move, as links spell it: `d12` delivers the letter of officer 1 to general 2. */
export function moveId({ kind, officer = 0, general = 0 }: Move): string {
  return `${INITIALS[kind]}${officer}${general}`;
}

/** The moves are listed officer by officer, so the first of several shortest solutions is the easiest to follow. */
export function legalMoves(setup: Setup, position: PaxosPosition): readonly Move[] {
  const { raid = 0, copy = 0, cut = 0, restart: restarts = 0 } = position.powers;
  const isReachable = (general: number): boolean => !generalIn(position, general).isCut;
  const moves: Move[] = [];
  for (const officer of armiesOf(setup.cast.officers)) {
    const { n, held, stragglers, heard, value, isCut } = officerIn(position, officer);
    if (isCut || officer !== (setup.cast.only ?? officer)) continue;
    if (mayStart(setup, position, officer)) moves.push({ kind: 'start', officer });
    for (const general of held) if (isReachable(general)) moves.push({ kind: 'deliver', officer, general });
    for (const { general } of stragglers) if (isReachable(general)) moves.push({ kind: 'late', officer, general });
    if (restarts > 0 && n > 0) moves.push({ kind: 'raid', officer });
    if (copy > 0 && value === null) {
      // Skip generals for whom this round's prepare is still held. They were heard only through a straggler from the last round.
      const senders = heard.map((one) => one.general).filter((general) => !held.includes(general));
      for (const general of new Set(senders)) moves.push({ kind: 'copy', officer, general });
    }
    if (cut > 0) moves.push({ kind: 'cut', officer });
  }
  for (const general of armiesOf(setup.cast.generals)) {
    if (raid > 0) moves.push({ kind: 'raid', general });
    if (cut > 0 && isReachable(general)) moves.push({ kind: 'cut', general });
  }
  return moves;
}

export const GAME = gameOf({ opening, legalMoves, play, moveId });
export const { positionsOf, legalMove, movesNamed } = GAME;

function mayStart({ plan, cast }: Setup, position: PaxosPosition, officer: number): boolean {
  const { n, refused } = officerIn(position, officer);
  if (n === 0) return cast.late !== true || officer === 1 || position.chosen.length > 0;
  if (canTimeOut(position, officer)) return true;
  if (refused === null) return false;
  if (plan.refused === 'leader-retries') return officer === 1;
  return plan.refused !== undefined;
}

export function canTimeOut(position: PaxosPosition, officer: number): boolean {
  return (position.powers.timeout ?? 0) > 0 && officerIn(position, officer).n > 0;
}

export function play(setup: Setup, before: PaxosPosition, move: Move): PaxosPosition {
  const position: PaxosPosition = { ...before, last: { move } };
  switch (move.kind) {
    case 'start':
      if (canTimeOut(position, move.officer)) return startAgain(setup, used(position, 'timeout'), move.officer);
      return startRound(setup, position, move.officer);
    case 'late':
      return straggle(setup, position, move.officer, move.general);
    case 'deliver':
      return deliver(setup, position, move.officer, move.general);
    case 'copy': {
      const { accepted = null } =
        officerIn(position, move.officer).heard.find((one) => one.general === move.general) ?? {};
      const copied = noted(used(position, 'copy'), { reply: { kind: 'promise', accepted } });
      return hear(setup, copied, move.officer, { general: move.general, accepted });
    }
    case 'raid':
      if (move.general === undefined) return restart(setup, used(position, 'restart'), move.officer);
      return withGeneral(used(position, 'raid'), move.general, storedOf(setup.plan, generalIn(position, move.general)));
    case 'cut':
      return move.general === undefined
        ? withOfficer(used(position, 'cut'), move.officer, { isCut: true })
        : withGeneral(used(position, 'cut'), move.general, { isCut: true });
  }
}

/** An officer's first number is its army's. */
export function nextOfficerNumber(setup: Setup, position: PaxosPosition, officer: number): number {
  if (officerIn(position, officer).n > 0) return higherNumber(setup, position, officer);
  return setup.plan.numbers === 'shared' ? 1 : officer;
}

export function higherNumber({ plan, cast }: Setup, position: PaxosPosition, officer: number): number {
  const above = Math.max(cast.officers, ...position.officers.map(({ n }) => n)) + (plan.refused === 'leap' ? LEAP : 0);
  return officer + Math.ceil((above + 1 - officer) / cast.officers) * cast.officers;
}

export function startRound(
  setup: Setup,
  position: PaxosPosition,
  officer: number,
  n = nextOfficerNumber(setup, position, officer),
): PaxosPosition {
  const { wish } = officerIn(position, officer);
  const started = withOfficer(position, officer, { ...IDLE_OFFICER, wish, n, held: armiesOf(setup.cast.generals) });
  return hasPhaseOne(setup.plan) ? started : propose(setup, started, officer, undefined);
}

/** Starts a round in which the promises of the officer's last round can arrive once more. */
function startAgain(setup: Setup, position: PaxosPosition, officer: number, number?: number): PaxosPosition {
  const { n, heard } = officerIn(position, officer);
  const stragglers = armiesOf(setup.cast.generals)
    .flatMap((army) => heard.find(({ general }) => general === army) ?? [])
    .map((report): LateLetter => ({ ...report, kind: 'promise', n }));
  return withOfficer(startRound(setup, position, officer, number), officer, { stragglers });
}

/** A raided officer starts again with a new wish. If it has forgotten its number, it takes its first one. */
function restart(setup: Setup, position: PaxosPosition, officer: number): PaxosPosition {
  const { n, value, acceptedBy: by } = officerIn(position, officer);
  const raided = withOfficer(position, officer, { wish: WISH_AFTER_RAID });
  const started = startAgain(setup, raided, officer, setup.plan.numbers === 'forgotten' ? officer : undefined);
  return withOfficer(started, officer, { forgotten: value === null ? null : { n, value, by } });
}

function propose(
  { plan, cast }: Setup,
  position: PaxosPosition,
  officer: number,
  adopted: Report | undefined,
): PaxosPosition {
  const { n, wish, held } = officerIn(position, officer);
  const value = adopted?.accepted?.value ?? wish;
  const unasked = hasPhaseOne(plan) && heedsLatePrepares(plan) ? held : [];
  const stragglers = unasked.map((general): LateLetter => ({ kind: 'prepare', n, general }));
  const proposing = withOfficer(position, officer, { value, held: armiesOf(cast.generals), stragglers });
  return noted(proposing, { proposed: { value, from: adopted?.general ?? null } });
}

/** Whether a general refuses this letter. A prepare has no value. */
export function generalRefuses(plan: Plan, general: General, n: number, value: string | null): boolean {
  const { promised, accepted } = general;
  if (value === null) return plan.promise === 'higher' && n < promised;
  switch (plan.accept) {
    case 'all':
      return false;
    case 'first':
      return accepted !== null;
    case 'later-time':
      return accepted !== null && value < accepted.value;
    case 'earlier-time':
      return accepted !== null && value > accepted.value;
    case 'same-time':
      return accepted !== null && value !== accepted.value;
    case 'once':
      return n < promised || general.hasSwitched;
    case 'promised':
      return n !== promised;
    case 'higher':
      return n < promised;
  }
}

function deliver(setup: Setup, before: PaxosPosition, officer: number, general: number): PaxosPosition {
  const { plan } = setup;
  const { n, value, held } = officerIn(before, officer);
  const memory = generalIn(before, general);
  const isRefused = generalRefuses(plan, memory, n, value);
  const arrived = noted(before, { request: { n, value } });
  const position = withOfficer(arrived, officer, { held: held.filter((one) => one !== general) });
  if (isRefused) return refuse(position, officer, memory.promised);
  if (value !== null) return accept(setup, position, officer, general, { n, value });
  return hear(setup, promise(plan, position, general, n), officer, { general, accepted: reportOf(plan, memory) });
}

function straggle(setup: Setup, before: PaxosPosition, officer: number, general: number): PaxosPosition {
  const { stragglers } = officerIn(before, officer);
  const letter = stragglers.find((one) => one.general === general);
  if (letter === undefined) return before;
  const position = withOfficer(before, officer, { stragglers: stragglers.filter((one) => one !== letter) });
  if (letter.kind === 'promise') {
    const { n, accepted } = letter;
    const arrived = noted(position, { reply: { kind: 'promise', accepted } });
    const counts = setup.plan.count === 'any-round' || n === officerIn(position, officer).n;
    return counts ? hear(setup, arrived, officer, { general, accepted }) : arrived;
  }
  // The officer has proposed, and takes no notice of the answer.
  const arrived = noted(position, { request: { n: letter.n, value: null } });
  const memory = generalIn(position, general);
  if (!generalRefuses(setup.plan, memory, letter.n, null)) return promise(setup.plan, arrived, general, letter.n);
  return noted(arrived, { reply: { kind: 'reject', promised: memory.promised } });
}

function promise(plan: Plan, position: PaxosPosition, general: number, n: number): PaxosPosition {
  const reply = { kind: 'promise', accepted: reportOf(plan, generalIn(position, general)) } as const;
  return noted(plan.promise === 'none' ? position : withGeneral(position, general, { promised: n }), { reply });
}

function reportOf({ report }: Plan, { promised, accepted }: General): Pair | null {
  if (accepted === null || report === 'nothing') return null;
  return report === 'promised' ? { n: promised, value: accepted.value } : accepted;
}

function refuse(position: PaxosPosition, officer: number, promised: number): PaxosPosition {
  const { value, refused } = officerIn(position, officer);
  const spoiled = position.spoiled + (value !== null && refused !== 'accept' ? 1 : 0);
  return withOfficer(noted({ ...position, spoiled }, { reply: { kind: 'reject', promised } }), officer, {
    refused: value === null ? 'prepare' : 'accept',
  });
}

function accept(setup: Setup, before: PaxosPosition, officer: number, general: number, pair: Pair): PaxosPosition {
  const { plan } = setup;
  const memory = generalIn(before, general);
  const voted = withGeneral(noted(before, { reply: { kind: 'accepted' } }), general, {
    promised: plan.raise === false ? memory.promised : Math.max(memory.promised, pair.n),
    accepted: pair,
    hasSwitched: plan.accept === 'once' && memory.accepted !== null,
  });
  const position = withOfficer(voted, officer, { acceptedBy: [...officerIn(voted, officer).acceptedBy, general] });
  // A number that is used twice may carry the same time twice, and then the votes add up.
  const votes = position.officers.flatMap(({ n, value, acceptedBy, forgotten }) => [
    ...(n === pair.n && value === pair.value ? acceptedBy : []),
    ...(forgotten !== null && samePair(forgotten, pair) ? forgotten.by : []),
  ]);
  const by = armiesOf(setup.cast.generals).filter((one) => votes.includes(one));
  if (by.length < votesNeeded(setup) || position.chosen.some((choice) => samePair(choice, pair))) return position;
  const chose = { ...pair, by };
  return noted({ ...position, chosen: [...position.chosen, chose] }, { chose });
}

function hear(setup: Setup, before: PaxosPosition, officer: number, report: Report): PaxosPosition {
  const { plan } = setup;
  const earlier = officerIn(before, officer).heard;
  const isRepeat = plan.count !== 'letters' && earlier.some(({ general }) => general === report.general);
  if (isRepeat || (plan.wait === 'first-general' && report.general !== 1)) return before;
  const heard = [...earlier, report];
  const position = withOfficer(before, officer, { heard });
  return heard.length < repliesNeeded(setup)
    ? position
    : propose(setup, position, officer, pick(plan, position, officer));
}

function pick(plan: Plan, position: PaxosPosition, officer: number): Report | undefined {
  const { heard } = officerIn(position, officer);
  const reports = heard.filter(({ accepted }) => accepted !== null);
  const backing = (report: Report): number =>
    reports.filter(({ accepted }) => accepted?.value === report.accepted?.value).length;
  switch (plan.pick) {
    case 'own':
      return undefined;
    case 'first':
      return reports[0];
    case 'last':
      return reports.at(-1);
    case 'commonest':
      return reports.find((one) =>
        reports.every((other) => other.accepted?.value === one.accepted?.value || backing(other) < backing(one)),
      );
    case 'latest': {
      const times = [initialWish(officer), ...reports.map(({ accepted }) => accepted?.value ?? '')];
      return reports.find(({ accepted }) => times.every((time) => time <= (accepted?.value ?? '')));
    }
    case 'highest':
      return reports.sort((a, b) => (b.accepted?.n ?? 0) - (a.accepted?.n ?? 0))[0];
  }
}

export function withOfficer(position: PaxosPosition, officer: number, change: Partial<Officer>): PaxosPosition {
  return {
    ...position,
    officers: position.officers.map((one, i) => (i === officer - 1 ? { ...one, ...change } : one)),
  };
}

export function withGeneral(position: PaxosPosition, general: number, change: Partial<General>): PaxosPosition {
  return {
    ...position,
    generals: position.generals.map((one, i) => (i === general - 1 ? { ...one, ...change } : one)),
  };
}

function used(position: PaxosPosition, power: Power): PaxosPosition {
  return { ...position, powers: { ...position.powers, [power]: (position.powers[power] ?? 0) - 1 } };
}

function noted(position: PaxosPosition, outcome: Omit<MoveResult, 'move'>): PaxosPosition {
  return { ...position, last: position.last && { ...position.last, ...outcome } };
}
