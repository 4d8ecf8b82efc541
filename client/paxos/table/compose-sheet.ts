/** Converts between the text fields of an officer's form and the command that they describe. */
import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
import { acceptorsOf, type Acceptor } from '../../../shared/game/seats.ts';
import { numberIn, timeIn } from '../../letters/field-text.ts';
import { hasFailed, type Round } from './rounds.ts';
import { listIn } from '../../letters/field-text.ts';

export const KINDS = ['prepare', 'accept', 'claim', 'announce'] as const;
export type Kind = (typeof KINDS)[number];

export interface ComposeTexts {
  /** Blank until the player has chosen. */
  readonly kind: string;
  readonly n: string;
  readonly time: string;
  /** Seats, separated by spaces. */
  readonly to: string;
  /** Ids of the letters attached to a claim, separated by spaces. */
  readonly evidence: string;
}

/** The kinds that may follow a round, likeliest first. After an accept round, the officer must choose. */
export function likelyKinds(round: Round | null): readonly Kind[] {
  if (round === null) return ['prepare'];
  if (round.letter.kind === 'accept') return ['claim', 'prepare'];
  return hasFailed(round) ? ['prepare', 'accept'] : ['accept', 'prepare'];
}

export function kindIn({ kind }: Pick<ComposeTexts, 'kind'>, round: Round | null): Kind | null {
  const first = round?.letter.kind === 'accept' ? null : (likelyKinds(round)[0] ?? null);
  return KINDS.find((known) => known === kind) ?? first;
}

/** Null for a command that uses another form. */
export function kindOf(command: PlayerCommand | null): Kind | null {
  return KINDS.find((kind) => kind === command?.type) ?? null;
}

/** The defaults for a new form, taken from the round and its replies. */
export function blankFor(kind: Kind | null, round: Round | null, armies: number): ComposeTexts {
  const blank = { kind: '', n: '', time: '', to: acceptorsOf(armies).join(' '), evidence: '' };
  if (kind === 'accept' && round !== null) return { ...blank, n: String(round.letter.n) };
  if (kind !== 'claim' || round?.letter.kind !== 'accept') return blank;
  const accepted = round.places.flatMap(({ reply }) => (reply?.kind === 'accepted' ? [reply.id] : []));
  return { ...blank, n: String(round.letter.n), time: round.letter.value, evidence: accepted.join(' ') };
}

/** Null if a field is missing or invalid. Announcements have their own form. */
export function commandIn(kind: Kind, texts: ComposeTexts): PlayerCommand | null {
  const n = numberIn(texts.n);
  const value = timeIn(texts.time);
  const to = listIn(texts.to) as Acceptor[];
  switch (kind) {
    case 'prepare':
      return n === null || to.length === 0 ? null : { type: 'prepare', to, n };
    case 'accept':
      return n === null || value === null || to.length === 0 ? null : { type: 'accept', to, n, value };
    case 'claim':
      return n === null || value === null ? null : { type: 'claim', n, value, evidence: listIn(texts.evidence) };
    case 'announce':
      return null;
  }
}

/** Converts a command to form fields. */
export function sheetFor(command: Extract<PlayerCommand, { type: 'prepare' | 'accept' | 'claim' }>): ComposeTexts {
  const to = command.type === 'claim' ? '' : command.to.join(' ');
  const time = command.type === 'prepare' ? '' : command.value;
  const evidence = command.type === 'claim' ? command.evidence.join(' ') : '';
  return { kind: command.type, n: String(command.n), time, to, evidence };
}
