/** A seeded student who makes any rule-abiding move at any speed, and in the end does what the table asks. */
import { correctAnswerTo, unansweredRequests } from '#shared/protocols/paxos/play/bots/general-bot.ts';
import { claimOf, nextNumber } from '#shared/protocols/paxos/play/bots/officer-bot.ts';
import { commandFor } from '#shared/protocols/paxos/lessons/scripts/script-bot.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import { adviceForOfficer, hintsOn } from '#shared/protocols/paxos/play/help.ts';
import { promptedMove } from '#shared/protocols/paxos/play/scene/moves.ts';
import { answerCue, dueCue, isScriptOver, type Part } from '#shared/protocols/paxos/lessons/scripts/script-progress.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import { isRequest } from '#shared/protocols/paxos/letters.ts';
import { ownNumbers } from '#shared/protocols/paxos/own-numbers.ts';
import { acceptorsOf, isAcceptor, proposersOf, seatsOf } from '#shared/engine/game/seats.ts';
import type { Severity } from '#shared/engine/game/verdict.ts';
import type { Prng } from './prng.ts';

const TIMES = ['06:00', '07:00', '08:00', '23:15'] as const;

/** The move that the table asks for. `part` is the seat's script in a version-1 lesson. */
export function promptOf(view: PlayerView, part: Part | undefined, now: number): PlayerCommand | null {
  if (view.header.officers !== undefined) return promptedMove(view);
  const [request] = unansweredRequests(view);
  const scripted = request === undefined || part === undefined ? null : answerCue(part, request)?.action;
  if (request !== undefined) {
    return scripted
      ? { type: 'answer', re: request.id, entry: scripted.entry, reply: scripted.reply }
      : correctAnswerTo(view, request);
  }
  const action = part === undefined ? undefined : dueCue(part)?.do;
  if (action !== undefined && action.type !== 'answer') return commandFor(view, action);
  const isFree = part === undefined || (isScriptOver(part) && part.plan.then !== 'rest');
  return isFree && !isAcceptor(view.seat) ? adviceForOfficer(view, now) : null;
}

/** A move that the referee has nothing to say against, whether or not it is the player's turn. */
export function anyRightMove(view: PlayerView, chance: Prng): PlayerCommand | null {
  const right = candidates(view, chance).filter((move) => hintsOn(view, move).length === 0);
  const kind = chance.pickFrom([...new Set(right.map(({ type }) => type))]);
  return chance.pickFrom(right.filter(({ type }) => type === kind)) ?? null;
}

/** A move that breaks a rule. `odd`: it breaks only rules of that severity. */
export function anyMistake(view: PlayerView, chance: Prng, odd = false): PlayerCommand | null {
  const further = isAcceptor(view.seat) ? [raisedPromise(view)] : foreignPrepares(view);
  const moves = [...candidates(view, chance), ...further];
  return chance.pickFrom(moves.filter((move) => isMistake(hintsOn(view, move), odd))) ?? null;
}

export const isMistake = (hints: readonly { severity: Severity }[], odd: boolean): boolean =>
  hints.length > 0 && (!odd || hints.every(({ severity }) => severity === 'odd'));

const raisedPromise = ({ notebook }: PlayerView): PlayerCommand => ({
  type: 'write',
  entry: { promised: notebook.promised + 5 },
});

function candidates(view: PlayerView, chance: Prng): readonly PlayerCommand[] {
  const { seat, header } = view;
  const some = <T>(all: readonly T[]): readonly T[] => {
    const picked = all.filter(() => chance.chance(0.7));
    return picked.length === 0 || chance.chance(0.4) ? all : picked;
  };
  const others = (header.letters === 'announcements' ? proposersOf : seatsOf)(header.armies).filter(
    (one) => one !== seat,
  );
  const anybody: readonly PlayerCommand[] = [
    { type: 'order', value: null },
    ...TIMES.flatMap((value) => [
      { type: 'order', value } as const,
      { type: 'announce', to: some(others), value } as const,
    ]),
  ];
  if (header.letters === 'announcements') return anybody;
  if (isAcceptor(seat)) return [...anybody, ...generalMoves(view)];

  const used = [...view.proposer.prepared];
  const { step } = ownNumbers(seat, header);
  const numbers = [...used, ...[0, 0, 1, 9].map((skip) => nextNumber(view) + skip * step)];
  const generals = acceptorsOf(header.armies);
  return [
    ...anybody,
    ...numbers.map((n) => ({ type: 'prepare', to: some(generals), n }) as const),
    ...numbers.flatMap((n) => TIMES.map((value) => ({ type: 'accept', to: some(generals), n, value }) as const)),
    ...[...new Set([...used, ...view.knowledge.evidence.keys()])].flatMap((n) =>
      TIMES.map((time) => claimOf(view, n, time)),
    ),
  ];
}

/** Any answer to any request, also to one that was answered before. */
function generalMoves(view: PlayerView): readonly PlayerCommand[] {
  const { promised, accepted } = view.notebook;
  const requests = [...view.received.values()].map(({ letter }) => letter).filter(isRequest);
  return [
    { type: 'write', entry: view.notebook },
    { type: 'write', entry: { promised: 0, accepted: null } },
    ...requests.flatMap((letter): readonly PlayerCommand[] => {
      const answer = { type: 'answer', re: letter.id } as const;
      const entry = letter.kind === 'prepare' ? { promised: letter.n } : { promised: letter.n, accepted: letter };
      const grants =
        letter.kind === 'prepare'
          ? ([{ kind: 'promise', accepted } as const, { kind: 'promise', accepted: null }] as const)
          : ([{ kind: 'accepted' }] as const);
      return [
        correctAnswerTo(view, letter),
        { ...answer, entry: {}, reply: null },
        { ...answer, entry, reply: null },
        { ...answer, entry: {}, reply: { kind: 'reject', promised } },
        ...grants.flatMap((reply) => [
          { ...answer, entry, reply },
          { ...answer, entry: {}, reply },
        ]),
      ];
    }),
  ];
}

const foreignPrepares = (view: PlayerView): readonly PlayerCommand[] =>
  view.header.letters === 'announcements'
    ? []
    : [1, 2, 3, 4].map((n) => ({ type: 'prepare', to: acceptorsOf(view.header.armies), n }));
