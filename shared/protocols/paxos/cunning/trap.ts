/**
 * The red army's plan against correct play. It gets a time chosen without anyone knowing, while another time survives in a
 * minority's notebooks. From then on, agreement depends on every refusal, every report and every officer's choice.
 *
 *  the few, the many  a minority of the generals, and the others
 *  the decoy          the lowest round that can still get the few's votes
 *  the winner         the next round, by another officer, that can get the many's. In a set, that officer is the hero
 *  the follower       the later round whose turn it is to weigh the reports
 *
 * In a comeback, the winner falls one vote short and nobody hears of it in time, so the decoy's time is chosen.
 *
 * People may use any numbers and give up a round at any time, so the rounds are cast afresh from each state.
 */
import type { Acceptor, Proposer } from '#shared/engine/game/seats.ts';
import type { AcceptLetter, Letter, PrepareLetter, PromiseLetter } from '../letters.ts';
import { OPENINGS, type Twists } from './deal.ts';
import type { Situation, RedArmyIntent } from './field.ts';
import { contradictsProposal, type Round } from './rounds.ts';

interface Parts {
  readonly decoy: Round | undefined;
  readonly winner: Round | undefined;
  readonly follower?: Round | undefined;
  readonly cue?: Proposer | undefined;
}

/** With several people playing, those who are officers get this long (ms) to open the battle before a bot does. */
const FIRST_MOVE = 15_000;
/** How long (ms) a person is left one promise short of a quorum, and the longest that they wait for a slow general's report. */
const TEMPTATION = { least: 9000, most: 11_000 };
const LAST_REPORT = 25_000;
/** The longest that a person who has had their turn goes without a letter while the others have theirs. */
const OTHERS_TURNS = 45_000;
/** How long an outbid officer gets to ask again: a little longer than their screen advises them to wait. */
const RETRY = 18_000;

const twistsOf = ({ state }: Situation): Twists => OPENINGS[state.header.ambush.opening];

/** The plan for the current state: which letters to hold, and which bot to cue. Null once everyone has had their turn. */
export function trapPlan(field: Situation): RedArmyIntent | null {
  const { won } = field;
  const parts = won === undefined ? castOpening(field) : castFollower(field, won);
  return parts && { cue: parts.cue, holdsBack: (letter) => holdsBack(field, parts, letter) };
}

function decoysIn(field: Situation): readonly Round[] {
  const { survey, state } = field;
  return survey.rounds.filter(
    (round) => field.canPropose(round) && state.header.ambush.few.every((general) => survey.canVote(round, general)),
  );
}

/** The people among these officers, or the bots. If there are none of that sort, any will do. */
function preferring(field: Situation, people: boolean, officers: readonly Proposer[]): readonly Proposer[] {
  const preferred = officers.filter((officer) => field.isPerson(officer) === people);
  return preferred.length > 0 ? preferred : officers;
}

/**
 * Assigns the roles until a round has won. Several people are made each other's rivals, so that all are busy from the
 * start. A lone person's role depends on the opening.
 */
function castOpening(field: Situation): Parts | null {
  const { survey, state, activeOfficers } = field;
  const { few, many } = state.header.ambush;
  const isLone = activeOfficers.filter((officer) => field.isPerson(officer)).length === 1;
  const hero = activeOfficers.find((officer) => officer === state.header.ambush.hero);
  const lonePart = isLone && hero === undefined ? twistsOf(field).lonePart : undefined;
  const rest = activeOfficers.filter((officer) => officer !== hero);
  if (hero !== undefined && rest.length === 0) return null;
  const openers = preferring(field, lonePart === undefined, rest);
  const decoy = decoysIn(field).find(({ officer }) => (lonePart ? openers.includes(officer) : officer !== hero));
  if (decoy === undefined) {
    const isLate = state.memory.people.size > 1 && survey.rounds.length === 0 && field.hasCome(FIRST_MOVE);
    return { decoy, winner: undefined, cue: field.botFor(isLate ? rest : openers) };
  }
  const others = activeOfficers.filter((officer) => officer !== decoy.officer);
  if (others.length === 0) return null;
  const rivals = hero ? [hero] : preferring(field, !isLone || lonePart === 'winner', others);
  const canWin = (round: Round): boolean =>
    field.canPropose(round) &&
    many.every((one) => survey.canVote(round, one) && (round.value !== null || survey.canPromise(round, one)));
  const winner = survey.rounds.find((round) => round.n > decoy.n && rivals.includes(round.officer) && canWin(round));
  const hasArrived = few.some((general) => survey.barOf(general) >= decoy.n);
  if (winner === undefined) return { decoy, winner, cue: hasArrived ? field.botFor(rivals) : undefined };
  return { decoy, winner, follower: nextFollower(field, winner, activeOfficers) };
}

/** Picks the follower: the officer who must adopt the chosen time. Each person gets a turn, and a bot is the fallback. */
function castFollower(field: Situation, winner: Round): Parts | null {
  const { survey, state, activeOfficers } = field;
  const decoy = decoysIn(field).find(({ n }) => n < winner.n);
  const later = survey.rounds.filter(({ n }) => n > winner.n);
  const misled = later.find(
    (round) => round.value === null && field.isCurrent(round) && isMisled(field, round, winner),
  );
  if (misled !== undefined) return { decoy, winner, follower: misled };

  const done = later.filter(({ value }) => value !== null).map(({ officer }) => officer);
  const isBored = (officer: Proposer): boolean =>
    field.isPerson(officer) && field.hasCome((state.memory.heardAt.get(officer) ?? 0) + OTHERS_TURNS * field.slowness);
  if (done.some(isBored)) return null;
  const left = activeOfficers.filter(
    (one) => !done.includes(one) && (one !== winner.officer || followsToo(field, winner)),
  );
  const people = left.filter((officer) => field.isPerson(officer));
  const isWinnerAlone =
    state.memory.people.size === 1 && field.isPerson(winner.officer) && state.header.ambush.trick === undefined;
  if (left.length === 0 || (people.length === 0 && (done.length > 0 || isWinnerAlone))) return null;
  const officers = preferring(field, true, left);
  const follower = nextFollower(field, winner, officers);
  return { decoy, winner, follower, cue: follower === undefined ? field.botFor(officers) : undefined };
}

/** Whether the winner's own officer gets a turn as follower. They have to send a new prepare soon after they are outbid. */
function followsToo(field: Situation, winner: Round): boolean {
  const { header, memory } = field.state;
  const { officer } = winner;
  // In a set's copy and capture battles, the one other person who adopts the winner's time gets to finish instead.
  const hasOneRival = field.activeOfficers.filter((one) => one !== officer && field.isPerson(one)).length === 1;
  if (hasOneRival && (header.ambush.trick === 'copy' || header.ambush.trick === 'capture')) return false;
  if (memory.raided.has(officer)) return field.isPerson(officer);
  // Someone who plays a set alone keeps nobody waiting, so their turn comes once a bot has had one.
  const isAlone = header.ambush.trick !== undefined && memory.people.size === 1 && field.isPerson(officer);
  if (isAlone && field.survey.rounds.some(({ n, value }) => n > winner.n && value !== null)) return true;
  const isOutbid = field.dueSince(officer) !== null;
  const mayRetry = isOutbid && !field.hasCome((memory.heardAt.get(officer) ?? 0) + RETRY * field.slowness);
  return !field.isCurrent(winner) || (mayRetry && field.isPerson(officer));
}

/** The lowest round after the winner that can still receive reports of both times. */
function nextFollower(field: Situation, winner: Round, officers: readonly Proposer[]): Round | undefined {
  const { survey, state } = field;
  return survey.rounds.find(
    (round) =>
      round.n > winner.n &&
      round.value === null &&
      officers.includes(round.officer) &&
      field.canPropose(round) &&
      survey.canBeChosen(round) &&
      state.header.ambush.few.some((general) => survey.canPromise(round, general)),
  );
}

const reportsWinner = ({ accepted }: PromiseLetter, winner: Round): boolean =>
  accepted !== null && accepted.n >= winner.n && accepted.value === winner.value;

/** Whether a quorum has promised without reporting the chosen time. That takes a general's mistake. */
function isMisled({ survey }: Situation, { promises }: Round, winner: Round): boolean {
  return survey.isQuorum((general) => {
    const promise = promises.get(general);
    return promise !== undefined && !reportsWinner(promise, winner);
  });
}

function holdsBack(field: Situation, parts: Parts, letter: Letter): boolean {
  switch (letter.kind) {
    case 'prepare':
      return holdsPrepare(field, parts, letter);
    case 'accept':
      return holdsAccept(field, parts, letter);
    case 'promise':
      return field.survey.completesProof(letter) || holdsPromise(field, parts, letter);
    case 'accepted':
      return (
        field.survey.completesProof(letter) || (isRaidAhead(field) && field.survey.roundOf(letter) === parts.winner)
      );
    case 'reject':
      return false;
    case 'announce':
      return true;
  }
}

const isRaidAhead = ({ state, won }: Situation): boolean => state.header.ambush.trick === 'raid' && won === undefined;

/** Whether this general is kept free to complete a raided officer's proposal, should a follower propose another time. */
function isInReserve({ state }: Situation, general: Acceptor): boolean {
  const { trick, many, comeback } = state.header.ambush;
  return trick === 'raid' && !comeback && general === many[0];
}

/** Whether to hold a prepare. Lower prepares arrive first, and a higher one waits until the general has voted. */
function holdsPrepare(field: Situation, { decoy, winner, follower }: Parts, letter: PrepareLetter): boolean {
  const { survey, state } = field;
  const { few, many, trick } = state.header.ambush;
  const { to, n } = letter;
  const round = survey.roundOf(letter);
  // A promise up to the decoy's number stands in the way of no round that the plan needs.
  if (decoy !== undefined && n <= decoy.n && field.isStarved(to)) return false;
  const getsLatePrepare = twistsOf(field).latePrepare === true && to === many.at(-1);
  if (round === decoy) return getsLatePrepare && survey.promisedBy(to) <= n;
  if (round !== winner && round !== follower) return field.holdsUntilLate(letter);
  if (few.includes(to) && field.owesVote(decoy, to)) return true;
  const isNeeded = field.voters.includes(to) || isInReserve(field, to) || (many.includes(to) && !field.won);
  if (round === follower) return isNeeded && field.owesVote(winner, to);
  // The winner needs no promise from the few, so its prepare can wait until a person has nothing else to do.
  if (few.includes(to)) return trick === 'capture' || (field.mayStarve(to) && !field.isStarved(to));
  // Until this general has promised, the decoy can still win, so proposing without it is a real mistake.
  const tempts = trick === undefined ? twistsOf(field).lonePart === 'winner' : trick === 'copy';
  if (tempts && to === many[0] && winner && decoy && isTempted(field, winner, decoy)) return true;
  return decoy?.value === null && !getsLatePrepare && survey.canPromise(decoy, to) && !decoy.promises.has(to);
}

/** Whether to hold an accept. The decoy's proposal reaches the few in time, and the winner's reaches its own voters. */
function holdsAccept(field: Situation, { decoy, winner }: Parts, letter: AcceptLetter): boolean {
  const { survey, state } = field;
  const { few, many } = state.header.ambush;
  const { to } = letter;
  const round = survey.roundOf(letter);
  if (round === decoy && few.includes(to)) return false;
  if (round === winner && field.voters.includes(to)) return few.includes(to) && field.owesVote(decoy, to);
  // A starved reserve completes the raided officer's proposal at once. Its reply is held like any other proof.
  if (round === winner && isInReserve(field, to) && state.memory.raided.size > 0 && field.isStarved(to)) return false;
  if (round !== decoy || winner === undefined) return field.holdsUntilLate(letter);
  // Hold this late proposal until it is too late for the winner to get a report of it, in case the general accepts it.
  const isReady =
    twistsOf(field).lateAfterVote && field.voters.includes(to)
      ? survey.hasVoted(winner, to)
      : many.every((general) => survey.promisedBy(general) >= winner.n);
  return !isReady || field.holdsUntilLate(letter);
}

function holdsPromise(field: Situation, { decoy, winner, follower }: Parts, letter: PromiseLetter): boolean {
  const { survey, state } = field;
  const round = survey.roundOf(letter);
  if (round === undefined) return false;
  if (round === winner) return letter.accepted !== null || (decoy?.value === null && !field.isPerson(decoy.officer));
  if (state.header.ambush.comeback && contradictsProposal(round, letter)) return true;
  if (round === follower && winner !== undefined) return holdsReport(field, round, winner, letter);
  const isStale = round === decoy && twistsOf(field).stalePromise && letter.from === state.header.ambush.many[0];
  return isStale === true && (follower?.officer !== letter.to || firstPromiseAt(field, follower) === Infinity);
}

function firstPromiseAt({ state }: Situation, { promises }: Round): number {
  return Math.min(...[...promises.values()].map(({ id }) => state.memory.arrivedAt.get(id) ?? Infinity));
}

/**
 * Whether to hold a promise to the follower. Reports of the wrong time arrive first. Reports of the chosen time arrive
 * only if there is no quorum of promises without them.
 */
function holdsReport(field: Situation, follower: Round, winner: Round, letter: PromiseLetter): boolean {
  const { survey, state, slowness } = field;
  const { few, many } = state.header.ambush;
  const isRight = reportsWinner(letter, winner);
  if (state.header.ambush.comeback || isMisled(field, follower, winner)) return isRight;
  // If a single report decides the battle, prefer a person's to a bot's, unless it is itself held because it completes a proof.
  const isPersonsReport = (one: PromiseLetter): boolean =>
    field.isPerson(one.from) &&
    reportsWinner(one, winner) &&
    !state.memory.arrivedAt.has(one.id) &&
    !survey.completesProof(one);
  if (isRight && !field.isPerson(letter.from) && [...follower.promises.values()].some(isPersonsReport)) return true;
  const isAwaited = (general: Acceptor): boolean =>
    survey.canPromise(follower, general) && !follower.promises.has(general) && !isInReserve(field, general);
  const hasAllReports = ![...few, ...many].some(isAwaited);
  const first = firstPromiseAt(field, follower);
  const isPerson = field.isPerson(follower.officer);
  if (twistsOf(field).rightReportFirst)
    return isRight ? !hasAllReports : !field.hasCome(first + state.header.valley.walk[1]);
  if (!isRight) return false;
  const askedAt = state.memory.arrivedAt.get(letter.re) ?? 0;
  if (!hasAllReports) return !(isPerson && winner === field.won && field.hasCome(askedAt + LAST_REPORT * slowness));
  if (first === Infinity) return [...follower.promises.values()].some((one) => !reportsWinner(one, winner));
  return isTempted(field, follower, winner);
}

/** Whether to leave a person one promise short for now. Someone who has given up a round over that would only do so again. */
function isTempted(field: Situation, round: Round, after: Round): boolean {
  const { survey, state, slowness } = field;
  const isGivenUp = ({ officer, n, promises }: Round): boolean =>
    officer === round.officer &&
    n > after.n &&
    n < round.n &&
    state.header.ambush.many.some((one) => promises.has(one));
  const until = firstPromiseAt(field, round) + Math.min(TEMPTATION.most, TEMPTATION.least * slowness);
  return (
    field.isPerson(round.officer) && round.value === null && !survey.rounds.some(isGivenUp) && !field.hasCome(until)
  );
}
