/**
 * One seat's state, and the rules T1 to T11 (docs/reference/two-phase-commit.md, "Duty" and "Rules"). Every rule depends only on
 * the seat's own past, so the referee and a player's view keep the same state and call the same functions.
 */
import { isProposer, type Seat } from '../../engine/game/seats.ts';
import {
  decisionIn,
  EMPTY_NOTEBOOK,
  isDecision,
  STATE_OF,
  type Decision,
  type Letter,
  type LetterKind,
  type Notebook,
  type NotebookState,
} from './letters.ts';
import { RULES, type Finding, type RuleId } from './outline.ts';

/** What a seat is bound by, whatever its notebook says. */
export interface Duty {
  /** It has sent `yes`. */
  readonly promised: boolean;
  /** Its first decision. */
  readonly decision: Decision | null;
}

export interface LetterEvidence {
  readonly yes: Set<Seat>;
  readonly decisions: Set<Decision>;
}

export interface SeatState {
  readonly seat: Seat;
  notebook: Notebook;
  duty: Duty;
  /** From every letter that it has received. */
  heard: LetterEvidence;
  /** From the letters that no raid has burnt. */
  held: LetterEvidence;
}

/** A move as the rules read it: the notebook afterwards, and the kind of letter that leaves, if any. */
export interface Effect {
  readonly state: NotebookState;
  readonly sends: LetterKind | null;
}

type Moved =
  | { readonly type: 'sent'; readonly letter: Letter }
  | { readonly type: 'answered'; readonly notebook: Notebook; readonly reply: Letter | null }
  | { readonly type: 'wrote'; readonly notebook: Notebook };

/** Accepts a move from the game's log or from the player's own. */
export function effectOf({ notebook }: SeatState, move: Moved): Effect {
  if (move.type === 'sent') return { state: notebook.state, sends: move.letter.kind };
  return { state: move.notebook.state, sends: move.type === 'answered' ? (move.reply?.kind ?? null) : null };
}

const noEvidence = (): LetterEvidence => ({ yes: new Set(), decisions: new Set() });

export function newSeatState(seat: Seat): SeatState {
  const duty = { promised: false, decision: null };
  return { seat, notebook: EMPTY_NOTEBOOK, duty, heard: noEvidence(), held: noEvidence() };
}

export function noteLetter({ heard, held }: SeatState, { kind, from }: Letter): void {
  for (const evidence of [heard, held]) {
    if (kind === 'yes') evidence.yes.add(from);
    if (isDecision(kind)) evidence.decisions.add(kind);
  }
}

export function noteRaid(player: SeatState): void {
  player.held = noEvidence();
}

export function noteEffect(player: SeatState, effect: Effect): void {
  player.duty = dutyAfter(player.duty, effect, decisionsOf(player, effect));
  player.notebook = { state: effect.state };
}

export function isInDoubt({ promised, decision }: Duty): boolean {
  return promised && decision === null;
}

/** The decisions that a move makes: the written one first, then the one sent. A careless move can decide both ways. */
export function decisionsOf({ notebook }: SeatState, { state, sends }: Effect): readonly Decision[] {
  const written = state === notebook.state ? null : decisionIn(state);
  return [written, decisionSent(sends)].filter((decision) => decision !== null);
}

function decisionSent(kind: LetterKind | null): Decision | null {
  return kind === 'commit' ? 'commit' : kind === 'abort' || kind === 'no' ? 'abort' : null;
}

function dutyAfter({ promised, decision }: Duty, { sends }: Effect, decisions: readonly Decision[]): Duty {
  return { promised: promised || sends === 'yes', decision: decision ?? decisions[0] ?? null };
}

/** What the notebook must say once this letter has left. */
export function requiredState({ duty }: SeatState, sends: LetterKind | null): NotebookState {
  const decision = duty.decision ?? decisionSent(sends);
  if (decision !== null) return STATE_OF[decision];
  return duty.promised || sends === 'yes' ? 'prepared' : 'working';
}

/** The duty of a seat that believes its notebook. A decided notebook doesn't say whether the seat promised. */
export function dutyByNotebook({ notebook: { state }, duty }: SeatState): Duty {
  const decision = decisionIn(state);
  return { promised: decision === null ? state === 'prepared' : duty.promised, decision };
}

/** The rules that a move breaks for a seat with this duty, in the order of the table. */
function brokenRules(player: SeatState, duty: Duty, effect: Effect, armies: number): readonly (typeof RULES)[number][] {
  const { state, sends } = effect;
  const isOfficer = isProposer(player.seat);
  const decisions = decisionsOf(player, effect);
  const after = dutyAfter(duty, effect, decisions);
  const undecided = duty.decision === null;
  const commits = undecided && decisions.includes('commit');
  const aborts = undecided && decisions.includes('abort');
  const firstYes = sends === 'yes' && !duty.promised;
  const sent = decisionSent(sends);
  const changesTo = state === player.notebook.state ? null : state;

  const t1 = (letters: LetterEvidence): boolean => isOfficer && commits && letters.yes.size < armies;
  const t2 = (letters: LetterEvidence): boolean => !isOfficer && commits && !letters.decisions.has('commit');
  const t3 = (letters: LetterEvidence): boolean => duty.promised && aborts && !letters.decisions.has('abort');

  const isBroken: Readonly<Record<RuleId, boolean>> = {
    T1: t1(player.heard),
    T2: t2(player.heard),
    T3: t3(player.heard),
    T4: !undecided && decisions.some((decision) => decision !== duty.decision),
    T5: firstYes && duty.decision === 'abort',
    T6: firstYes && (state === 'working' || state === 'aborted'),
    T7: undecided && sent !== null && decisionIn(state) !== sent,
    T8:
      (changesTo === 'working' && (after.promised || after.decision !== null)) ||
      (changesTo === 'prepared' && after.decision !== null),
    T9: t1(player.held) || t2(player.held) || t3(player.held),
    T10: sends === 'unsure' && (after.decision !== null || (!isOfficer && !duty.promised)),
    T11: !undecided && (sends === 'prepare' || sends === 'ask'),
  };
  return RULES.filter(({ id }) => isBroken[id]);
}

/** The one rule charged: the first that is also broken going by the notebook (a root), or else the first. */
export function findingOn(player: SeatState, effect: Effect, armies: number): Finding | null {
  const broken = brokenRules(player, player.duty, effect, armies);
  const [first] = broken;
  if (first === undefined) return null;
  const byNotebook = brokenRules(player, dutyByNotebook(player), effect, armies);
  const root = broken.find((rule) => byNotebook.includes(rule));
  const { id, severity } = root ?? first;
  return { rule: id, severity, root: root !== undefined };
}
