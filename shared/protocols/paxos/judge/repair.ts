/**
 * Repair (SPEC.md, "Blame"): replays a game with the same deliveries and captures, but replaces some acts by right
 * ones. Later acts stay if they are right, or wrong in the same way as before. Otherwise they are repaired, too.
 */
import { nearestRightAnswer, toReply } from '../answer.ts';
import type { Answered, ProtocolEvent, Sent } from '../events.ts';
import type { Finding } from '../finding.ts';
import { voteOf } from '../general-rules.ts';
import { MISREPORTS, type RuleId } from '../rules.ts';
import { valueSent } from '../proposer-state.ts';
import { isRequest } from '../letters.ts';
import type { Notebook } from '../notebook.ts';
import { paxosImpossibility } from '../possible.ts';
import { advance, findingsOnAct, generalActOf, generalIn, newReferee, officerIn, type Referee } from '../referee.ts';
import { valuesAllowedBy, allowsValue, highestReported } from '../safe-values.ts';
import type { Acceptor } from '#shared/engine/game/seats.ts';
import type { RuleSettings } from '../settings.ts';
import { isDelivered, letterOf } from '#shared/engine/game/message-log.ts';

export interface PlayedFindings {
  /** The referee's findings for each act, by seq. */
  readonly said: ReadonlyMap<number, readonly Finding[]>;
  /** The answers that cast a vote, by seq. */
  readonly votes: ReadonlySet<number>;
}

export function findingsAsPlayed(settings: RuleSettings, events: readonly ProtocolEvent[]): PlayedFindings {
  const referee = newReferee(settings);
  const said = new Map<number, readonly Finding[]>();
  const votes = new Set<number>();
  for (const event of events) {
    const found = findingsOnAct(referee, event);
    if (found.length > 0) said.set(event.seq, found);
    if (event.type === 'answered' && voteOf(generalActOf(referee, event)) !== null) votes.add(event.seq);
    advance(referee, event);
  }
  return { said, votes };
}

export interface Repaired {
  /** The game as it would have gone; acts that could not happen any more are left out. Events keep their seq. */
  readonly events: readonly ProtocolEvent[];
  readonly referee: Referee;
}

/** `named` holds the seqs of the acts to repair. */
export function repairGame(
  settings: RuleSettings,
  events: readonly ProtocolEvent[],
  played: PlayedFindings,
  named: ReadonlySet<number>,
): Repaired {
  const referee = newReferee(settings);
  const result: ProtocolEvent[] = [];
  for (const event of events) {
    const stands = !named.has(event.seq) && staysRight(referee, event, played.said.get(event.seq) ?? []);
    const again = stands ? event : mend(referee, event, played.votes.has(event.seq));
    if (again === null) continue;
    advance(referee, again);
    result.push(again);
  }
  return { events: result, referee };
}

/** Whether a repair corrects each D rule (unusual acts). Those that it doesn't are allowed by the tables of correct acts. */
const MENDED: Readonly<Record<Extract<RuleId, `D${string}`>, boolean>> = { D1: true, D2: false, D3: false, D4: false };
export const UNREPAIRED_RULES: ReadonlySet<string> = new Set(
  Object.entries(MENDED).flatMap(([rule, mended]) => (mended ? [] : [rule])),
);

/** Rules whose ids tell apart only what the player held. Other letters change the id, but it is still the same mistake. */
const ALIKE: readonly (readonly RuleId[])[] = [['O1', 'O2', 'O3', 'O4'], MISREPORTS];

const kindOf = ({ rule }: Finding): RuleId => ALIKE.find((rules) => rules.includes(rule))?.[0] ?? rule;

/** Whether the act is still possible, and has no violation that it didn't have in the recorded game. */
function staysRight(referee: Referee, event: ProtocolEvent, before: readonly Finding[]): boolean {
  if (paxosImpossibility(referee.messages, event) !== null) return false;
  // A consequence that has become a root counts as new, because the wrong notebook that explained it is gone.
  const isAsBefore = (now: Finding) =>
    before.some((then) => kindOf(then) === kindOf(now) && then.root === now.root && then.severity === now.severity);
  return findingsOnAct(referee, event).every((now) => UNREPAIRED_RULES.has(now.rule) || isAsBefore(now));
}

/** `voted` says whether the act cast a vote in the recorded game. */
function mend(referee: Referee, event: ProtocolEvent, voted: boolean): ProtocolEvent | null {
  switch (event.type) {
    case 'sent':
      return repairedLetter(referee, event);
    case 'answered':
      return repairedAnswer(referee, event, voted);
    case 'wrote':
      return { ...event, notebook: notebookOfDuty(referee, event.by) };
    case 'claimed': // Silence, where the proof is gone.
    case 'delivered': // The letter never left.
    case 'captured':
    case 'ordered':
    case 'ended':
      return null;
  }
}

/** The request, with a value that the officer's promises allow. Null if the officer should send nothing. */
function repairedLetter(referee: Referee, event: Sent): Sent | null {
  const { letter } = event;
  if (letter.kind === 'announce') return null;
  const { n, from } = letter;
  const owner = referee.owners.get(n);
  if (owner !== undefined && owner !== from) return null;
  if (letter.kind === 'prepare') return event;
  const { proposer } = officerIn(referee, from);
  const reports = proposer.promises.get(n);
  if (!proposer.prepared.has(n) || !reports || reports.size < referee.quorum) return null;
  const kept = allowsValue(valuesAllowedBy(reports, referee.quorum), letter.value) ? letter.value : null;
  const value = valueSent(proposer, n) ?? kept ?? highestReported(reports)[0];
  return value === undefined ? null : { ...event, letter: { ...letter, value } };
}

/** The right answer. A letter that no longer arrives gets none. */
function repairedAnswer(referee: Referee, event: Answered, voted: boolean): Answered | null {
  const letter = letterOf(referee.messages, event.re);
  if (letter === null || !isDelivered(referee.messages, letter.id)) return null;
  if (!isRequest(letter)) return { ...event, notebook: notebookOfDuty(referee, event.by), reply: null };
  const { acceptor } = generalIn(referee, event.by);
  const given = { reply: event.reply?.kind ?? null, voted };
  const { notebook, reply } = nearestRightAnswer(acceptor, letter, given, referee.settings.acceptRule);
  return { ...event, notebook, reply: reply && event.reply && toReply(reply, letter, event.reply.id) };
}

function notebookOfDuty(referee: Referee, by: Acceptor): Notebook {
  const { promised, accepted } = generalIn(referee, by).acceptor;
  return { promised, accepted };
}
