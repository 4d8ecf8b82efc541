/** Builds library entries: the summary that is listed for each session, and the id under which it is stored. */
import type { Extent } from '../../shared/paxos/judge/judge.ts';
import type { Verdict } from '../../shared/paxos/judge/verdict.ts';
import { ownViolations } from '../../shared/lessons/goals.ts';
import type { Violation } from '../../shared/paxos/finding.ts';
import type { RuleId } from '../../shared/paxos/rules.ts';
import type { PlayerLog } from '../../shared/replay/perspective.ts';
import { mistakesIn } from '../../shared/paxos/replay/retry.ts';
import type { VerdictFrame } from '../../shared/wire/wire.ts';
import { timesIn } from './mentioned-times.ts';
import type { SessionSummary, StoredSession, Origin } from './stored-session.ts';

/** The judge's result for a record. The server and this browser's judge use the same shape. */
export interface Judgement {
  readonly verdict: Verdict;
  readonly extent: Extent;
}

/** Where a session comes from, and when. */
export interface Source extends Pick<SessionSummary, 'lesson'> {
  readonly origin: Origin;
  readonly name: string;
  readonly codes: readonly string[];
  readonly savedAt: number;
}

export function keptRecord(id: string, text: string, { verdict, extent }: Judgement, source: Source): StoredSession {
  const { codes, ...from } = source;
  const about = { codes, times: timesIn(text), rules: rulesOf(verdict.violations), size: text.length };
  const { outcome, quadrant } = verdict;
  return {
    card: { id, ...from, seat: null, ...extent, outcome, quadrant, about },
    body: { kind: 'record', text },
  };
}

export function keptOwn(log: PlayerLog, verdict: VerdictFrame | null, source: Source): StoredSession {
  const { codes, ...from } = source;
  const { header, seat, events } = log;
  const text = JSON.stringify(events);
  const own = verdict === null ? [] : ownViolations(seat, verdict.verdict);
  return {
    card: {
      id: ownId(log),
      ...from,
      seat,
      armies: header.armies,
      events: events.length,
      ended: events.at(-1)?.type === 'ended',
      outcome: verdict?.verdict.outcome ?? null,
      quadrant: verdict?.verdict.quadrant ?? null,
      about: {
        codes,
        times: timesIn(text),
        rules: rulesOf([...mistakesIn(log).flatMap(({ remarks }) => remarks), ...own]),
        size: text.length,
      },
    },
    body: { kind: 'own', log, verdict },
  };
}

export function ownId({ header, seat }: Pick<PlayerLog, 'header' | 'seat'>): string {
  return `${nameFor(header.id)}.${seat}`;
}

/** A record's id can be any text. Returns a name that is safe in a URL and differs from any seat view's id. */
export function nameFor(id: string): string {
  const name = id.replaceAll(/[^A-Za-z0-9_-]+/g, '_').slice(0, 64) || '_';
  // The name "shared" is reserved for the URL of shared replays.
  return /^shared$/i.test(name) ? `_${name}` : name;
}

/** The server's id for a game that the server stores too. */
export function sessionOf({ id, seat }: Pick<SessionSummary, 'id' | 'seat'>): string {
  const name = seat === null ? id : id.slice(0, -`.${seat}`.length);
  return name.replace(/~\d+$/, '');
}

function rulesOf(broken: readonly Pick<Violation, 'rule'>[]): readonly RuleId[] {
  return [...new Set(broken.map(({ rule }) => rule))];
}
