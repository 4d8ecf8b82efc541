import type { SpaceTime } from '#shared/engine/diagram/space-time.ts';
import { notation, type Mark } from '#shared/protocols/two-phase-commit/notation.ts';
import type { DiagramPart } from '../../ui/diagram/diagram-part.ts';
import { m } from '#messages';
import type { Cast } from '../../ui/words/protocol-words.ts';
import { listed, sentences } from '../../ui/words/text.ts';
import words from './words.ts';

const DECISIONS = { commit: m.tpc_diagram_commit, abort: m.tpc_diagram_abort };

function label(mark: Mark): string {
  return mark.type === 'entry' ? words.notebook({ state: mark.value }) : DECISIONS[mark.value]();
}

function title(mark: Mark, cast: Cast): string {
  if (mark.type === 'decision') return label(mark);
  return m.watch_wrote({ who: cast.label(mark.seat), notebook: label(mark) });
}

function outcome({ chosen, periods }: SpaceTime, cast: Cast): string {
  const [decision] = chosen as Mark[];
  const decided = decision === undefined ? m.tpc_diagram_open() : m.tpc_diagram_decided({ decision: label(decision) });
  const waiting = [...periods.open].filter(({ kind }) => kind === 'doubt').map(({ seat }) => cast.label(seat));
  return waiting.length === 0 ? decided : sentences([decided, m.tpc_diagram_waiting({ who: listed(waiting) })]);
}

export default {
  notation,
  label,
  title,
  outcome,
} satisfies DiagramPart;
