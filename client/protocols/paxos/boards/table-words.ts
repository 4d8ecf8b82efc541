/** What the table of rounds says. Each call reads the current language, so callers redraw. */
import type { Seat } from '#shared/engine/game/seats.ts';
import type { RuleId } from '#shared/protocols/paxos/rules.ts';
import type { RedArmyAction, Cell, CellState, Row, Table, TrickAction } from '#shared/protocols/paxos/table/table.ts';
import { m } from '#messages';
import type { IconName } from '#client/ui/parts/drawings.ts';
import { listed } from '#client/ui/words/text.ts';
import { ballotLabel, kindWords, pairSign } from '../words/letters.ts';

interface CellFace {
  readonly icon: IconName | undefined;
  readonly title: string;
  /** For screen readers, if the title says too little. */
  readonly label?: string;
  readonly detail: string;
  /** The detail for a narrow column. */
  readonly brief: string;
}

const STATES: Readonly<Record<Exclude<CellState, 'unknown' | 'unasked'>, readonly [IconName, () => string]>> = {
  accepted: ['check', m.cell_accepted],
  promised: ['write', m.cell_promised],
  refused: ['close', m.cell_refused],
  passed: ['close', m.cell_passed],
  supposed: ['check', m.cell_supposed],
  walking: ['up', m.cell_walking],
  unread: ['slip', m.cell_unread],
  delayed: ['wait', m.cell_delayed],
  captured: ['attack', m.cell_captured],
  burnt: ['attack', m.cell_burnt],
};

/** `live`: an officer may have to adopt a report, so even its brief form has the time. */
export function cellFace(cell: Cell, showsPromise: boolean, live = false): CellFace {
  const { state, request } = cell;
  const [detail, brief = detail] = detailOf(cell, showsPromise, live);
  if (state === 'unknown') return { icon: undefined, title: '?', label: m.cell_unknown(), detail, brief };
  if (state === 'unasked') return { icon: undefined, title: '–', label: m.cell_unasked(), detail, brief };
  const [icon, title] = STATES[state];
  if (request !== undefined) return { icon, title: '', label: m.cell_waiting(), detail: '', brief: '' };
  if (cell.isOnlyWritten) return { icon: 'write', title: m.cell_only_written(), detail, brief };
  return { icon, title: title(), detail, brief };
}

function detailOf(cell: Cell, showsPromise: boolean, live: boolean): readonly [detail: string, brief?: string] {
  const { state, promise, reply, broke, shutBy, isLink, isCited, blow } = cell;
  const report = promise?.report;
  if (broke !== undefined) return [FAULTS[broke]()];
  if (blow !== undefined) return [state === 'captured' && typeof blow !== 'string' ? '' : redMoveWords(blow)];
  if (reply !== undefined && !(isLink && showsPromise))
    return [reply === 'captured' ? m.cell_reply_captured() : m.cell_reply_delayed()];
  // Gives no number, because the promise that caused a refusal may have been lower than the latest.
  if (shutBy !== undefined && state === 'refused') return [m.cell_shut_brief()];
  if (shutBy !== undefined && state !== 'accepted') return [m.cell_shut({ n: shutBy }), m.cell_shut_brief()];
  const spellsOutReport = state === 'promised' || isCited === true;
  if (spellsOutReport && report)
    return [m.face_report({ pair: pairSign(report) }), live ? pairSign(report) : m.cell_reported(report)];
  if (spellsOutReport) return report === null ? [m.cell_no_report(), m.cell_no_report_brief()] : [''];
  if (promise === undefined || state === 'supposed') return [''];
  if (report) return [m.cell_reported({ n: report.n })];
  return [state === 'unknown' || showsPromise ? m.cell_had_promised() : ''];
}

export function redMoveWords(blow: RedArmyAction): string {
  if (typeof blow === 'string') return BLOWS[blow]();
  const { move, kind } = blow;
  const letter =
    kind === 'announce' ? m.cell_news() : kind === 'prepare' || kind === 'accept' ? kindWords(kind) : m.cell_reply();
  return { capture: m.cell_blow_capture, hold: m.cell_blow_hold, copy: m.cell_blow_copy }[move]({ letter });
}

const BLOWS: Readonly<Record<TrickAction, () => string>> = {
  late: m.cell_late,
  'copied-promise': m.cell_copied_promise,
  'copied-proposal': m.cell_copied_proposal,
  'lost-prepare': () => redMoveWords({ move: 'capture', kind: 'prepare' }),
  'lost-acceptance': m.cell_reply_captured,
  raid: m.cell_raided,
};

/** A general's mistake is named in their cell, and an officer's under the row. */
const FAULTS: Readonly<Record<RuleId, () => string>> = {
  G1: m.fault_promise,
  G2: m.fault_unwritten,
  G3: m.fault_promise,
  G4: m.fault_hid,
  G5: m.fault_report,
  G6: m.fault_report,
  G7: m.fault_entry,
  G8: m.fault_unwritten,
  G9: m.fault_unwritten,
  G10: m.fault_erased,
  G11: m.fault_twice,
  O1: m.fault_early,
  O2: m.fault_early,
  O3: m.fault_ignored,
  O4: m.fault_ignored,
  O5: m.fault_two_times,
  O6: m.fault_number,
  O7: m.fault_unproven,
  O8: m.fault_unproven,
  X1: m.fault_unproven,
  L1: m.fault_needless,
  L2: m.fault_wrong_number,
  D1: m.fault_raised,
  D2: m.fault_silent,
  D3: m.fault_lowered,
  D4: m.fault_ignored,
};

/** The label of a row's mistake. Empty for a row without one, or whose mistake its cell names. */
export function rowFaultWords({ broke, mark }: Row): string {
  if (mark !== undefined) return mark === 'answer' ? m.round_answer() : m.round_sequel();
  return broke === undefined ? '' : FAULTS[broke]();
}

/** Empty for a row without a verdict. */
export function roundVerdictWords(
  { n, verdict, value, provers, guessers = [] }: Row,
  table: Table,
  nameOf: (seat: Seat) => string,
): string {
  switch (verdict) {
    case undefined:
      return '';
    case 'chosen': {
      if (provers === undefined) return m.round_chosen();
      const isAgain = table.some((row) => row.verdict === 'chosen' && row.n < n);
      // Proof that came only after its officer had acted is no credit to them.
      const sure = provers.filter((one) => !guessers.includes(one));
      if (sure.length > 0) return (isAgain ? m.round_again_proved : m.round_proved)({ who: listed(sure.map(nameOf)) });
      if (isAgain) return m.round_again();
      return provers.length === 0 ? m.round_unseen() : m.round_guessed({ who: listed(provers.map(nameOf)) });
    }
    case 'clash':
      return m.round_clash();
    case 'would-be':
      return m.round_would_be({ value: value ?? '' });
    case 'short':
      return m.round_short();
    case 'ruled-out':
      return m.round_ruled_out();
  }
}

/** Names a run of rounds by its numbers, and counts rounds that aren't next to each other. */
export function foldedRoundsWords(rows: Table, table: Table): string {
  const start = table.findIndex((row) => row === rows[0]);
  if (rows.some((row, i) => row !== table[start + i])) return m.rounds_more({ count: rows.length });
  const first = rows[0]?.n ?? 0;
  const last = rows.at(-1)?.n ?? first;
  const numbers = first === last ? ballotLabel(first) : `${ballotLabel(first)}–${ballotLabel(last)}`;
  return m.rounds_folded({ numbers });
}
