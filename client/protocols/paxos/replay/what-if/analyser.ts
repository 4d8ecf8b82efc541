/** Paxos's side lines. A replay loads this file when its reader first asks "What if?". */
import type { SessionRecord } from '../../../../../shared/protocols/paxos/play/record.ts';
import { playOn } from '../../../../../shared/protocols/paxos/replay/play-on.ts';
import type { Analyser } from '../../../../replay/viewer/analysis.svelte.ts';
import { refusalWords } from '../../../../ui/words/refusals.ts';
import WhatIf from './WhatIf.svelte';

const analyser: Analyser = {
  playOn(record, seq, action) {
    const events = playOn(record as SessionRecord, seq, action);
    return 'code' in events ? () => refusalWords({ ok: false, ...events }) : events;
  },
  WhatIf,
};

export default analyser;
