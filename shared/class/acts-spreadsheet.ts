/** The acts of a game as rows for a spreadsheet, one for each act of each player. Players are named by pseudonym. */
import { isProtocolEvent, type SessionRecord } from '../paxos/play/record.ts';
import type { RecordEvent } from '../game/record.ts';
import type { ProtocolEvent } from '../paxos/events.ts';
import type { Violation } from '../paxos/finding.ts';
import type { Letter } from '../paxos/letters.ts';
import type { Notebook } from '../paxos/notebook.ts';
import type { RuleId } from '../paxos/rules.ts';
import type { Seat } from '../game/seats.ts';

export interface Broken {
  readonly rule: RuleId;
  /** False if it only follows from an earlier mistake. */
  readonly root: boolean;
}

export interface ActRow {
  readonly seq: number;
  /** Game time, in milliseconds. */
  readonly at: number;
  readonly seat: Seat;
  /** The room pseudonym of the seat's player. Null if the seat has no player. */
  readonly player: string | null;
  /** A bot or a student's program acted. */
  readonly bot: boolean;
  readonly act: 'sent' | 'answered' | 'wrote' | 'claimed' | 'ordered';
  /** The letter sent with this act, or null. A general may answer without a letter. */
  readonly letter: Letter | null;
  /** The letter that it answers. */
  readonly re: string | null;
  /** The ballot number of a letter or a claim. */
  readonly n: number | null;
  /** The value of a letter, a claim or an order. */
  readonly value: string | null;
  /** The general's notebook after the act. */
  readonly notebook: Notebook | null;
  readonly broken: readonly Broken[];
}

/** `violations`: the judge's findings for this record. */
export function actRows({ header, events }: SessionRecord, violations: readonly Violation[]): readonly ActRow[] {
  const said = new Map<number, Broken[]>();
  // What the world did is nobody's move, and what follows from it is nobody's mistake.
  for (const { seq, rule, root, world } of violations) {
    if (world === true) continue;
    const one = { rule, root };
    const others = said.get(seq);
    if (others) others.push(one);
    else said.set(seq, [one]);
  }
  const seated = new Map<string, { readonly player: string | null; readonly bot: boolean }>();
  // Bots play the prologue of a scene, before anybody is seated.
  const unseated = { player: null, bot: header['scene'] !== undefined };
  const rows: ActRow[] = [];
  for (const event of events) {
    if (isSeating(event)) seated.set(event.seat, { player: event.player, bot: event.bot || event.program === true });
    if (!isProtocolEvent(event)) continue;
    const act = actOf(event);
    if (act === null) continue;
    const { player, bot } = seated.get(act.seat) ?? unseated;
    rows.push({ seq: event.seq, at: event.at, player, bot, ...act, broken: said.get(event.seq) ?? [] });
  }
  return rows;
}

type Act = Omit<ActRow, 'seq' | 'at' | 'player' | 'bot' | 'broken'>;

const NOTHING = { letter: null, re: null, n: null, value: null, notebook: null } as const;

function actOf(event: ProtocolEvent): Act | null {
  switch (event.type) {
    case 'sent':
      return { ...NOTHING, seat: event.letter.from, act: 'sent', letter: event.letter, ...contentOf(event.letter) };
    case 'answered': {
      const { by, re, notebook, reply } = event;
      return { ...NOTHING, seat: by, act: 'answered', letter: reply, re, ...contentOf(reply), notebook };
    }
    case 'wrote':
      return event.world === true ? null : { ...NOTHING, seat: event.by, act: 'wrote', notebook: event.notebook };
    case 'claimed':
      return { ...NOTHING, seat: event.by, act: 'claimed', n: event.n, value: event.value };
    case 'ordered':
      return { ...NOTHING, seat: event.by, act: 'ordered', value: event.value };
    case 'delivered':
    case 'captured':
    case 'ended':
      return null;
  }
}

function contentOf(letter: Letter | null): { readonly n: number | null; readonly value: string | null } {
  if (letter === null) return { n: null, value: null };
  return { n: 'n' in letter ? letter.n : null, value: 'value' in letter ? letter.value : null };
}

interface Seating extends RecordEvent {
  readonly seat: Seat;
  readonly player: string | null;
  readonly bot: boolean;
  readonly program?: unknown;
}

/** The record reader validates only protocol events, so other events may have any shape. */
export function isSeating(event: RecordEvent): event is Seating {
  const { type, seat, player, bot } = event as Partial<Record<keyof Seating, unknown>>;
  return (
    type === 'seated' &&
    typeof seat === 'string' &&
    (player === null || typeof player === 'string') &&
    typeof bot === 'boolean'
  );
}
