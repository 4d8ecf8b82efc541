/** Two-phase commit in the replay. */
import type { SessionRecord } from '../../../shared/game/record.ts';
import { indexRecord } from '../../../shared/replay/session-index.ts';
import { notation, type Mark } from '../../../shared/two-phase-commit/notation.ts';
import { m } from '../../i18n/generated/messages.js';
import type { ReplayPart } from '../../replay/replay-part.ts';
import diagram from '../diagram.ts';
import Boards from './Boards.svelte';
import { takeaways, tour } from './tour.ts';

export default {
  index: (record: SessionRecord) => indexRecord(record, notation),
  markWords: (mark) => diagram.title({ ...mark, type: mark.type === 'chosen' ? 'decision' : 'entry' } as Mark),
  decisionWords: m.tpc_jump_decision,
  tour,
  takeaways,
  Boards,
  why: () => import('../../replay/VerdictPanel.svelte'),
} satisfies ReplayPart;
