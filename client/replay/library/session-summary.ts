/** Builds library entries: the summary that is listed for each session, and the id under which it is stored. */
import type { JudgedExtent } from '#shared/engine/judge/judge.ts';
import { rulesBrokenIn, type Verdict } from '#shared/engine/game/verdict.ts';
import { hasMove, timesIn } from '#shared/engine/game/record.ts';
import type { PlayerLog } from '#shared/engine/replay/perspective.ts';
import { gameLabelIn } from '#shared/engine/room/battle-set.ts';
import type { VerdictFrame } from '#shared/wire/wire.ts';
import type {
  RoomDetails,
  GamePreview,
  SessionSummary,
  StoredBody,
  StoredSession,
  GameSource,
} from './stored-session.ts';

/** The judge's result for a record. The server and this browser's judge use the same shape. */
export interface Judgement {
  readonly verdict: Verdict;
  readonly extent: JudgedExtent;
}

export interface Source extends RoomDetails, Pick<SessionSummary, 'lesson' | 'title' | 'unopened'> {
  readonly origin: GameSource;
  readonly name: string;
  readonly codes: readonly string[];
  readonly savedAt: number;
}

export function recordEntry(id: string, text: string, { verdict, extent }: Judgement, source: Source): StoredSession {
  const { codes, ...from } = source;
  const about = {
    codes,
    times: timesIn(text),
    rules: rulesBrokenIn(verdict),
    size: text.length,
  };
  const { outcome, quadrant } = verdict;
  const body = { kind: 'record', text } as const;
  return { card: { id, ...from, ...previewOfBody(body), seat: null, ...extent, outcome, quadrant, about }, body };
}

/** `mistakes`: the rules that the log itself shows the player to have broken. */
export function ownLogEntry(
  log: PlayerLog,
  verdict: VerdictFrame | null,
  mistakes: readonly string[],
  source: Source,
): StoredSession {
  const { codes, ...from } = source;
  const { header, seat, events } = log;
  const text = JSON.stringify(events);
  const body = { kind: 'own', log, verdict } as const;
  const own = verdict ? rulesBrokenIn(verdict.verdict, seat) : [];
  return {
    card: {
      id: ownLogId(log),
      ...from,
      ...previewOfBody(body),
      seat,
      armies: header.armies,
      events: events.length,
      ended: events.at(-1)?.type === 'ended',
      outcome: verdict?.verdict.outcome ?? null,
      quadrant: verdict?.verdict.quadrant ?? null,
      about: {
        codes,
        times: timesIn(text),
        rules: [...new Set([...mistakes, ...own])],
        size: text.length,
      },
    },
    body,
  };
}

export function ownLogId({ header, seat }: Pick<PlayerLog, 'header' | 'seat'>): string {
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

/** Reads what a stored game's text shows without judging it. Throws if the record's header is damaged. */
export function previewOfBody(body: StoredBody): GamePreview {
  const text = body.kind === 'own' ? JSON.stringify(body.log.events) : body.text;
  const header = body.kind === 'own' ? body.log.header : (JSON.parse(text.trimStart().split('\n', 1).join()) as object);
  return { ...gameLabelIn(header), hasMove: hasMove(text) };
}
