/** Paxos's side lines. They need the engine, so a replay loads this file only after it has first rendered. */
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import type { SessionRecord } from '#shared/protocols/paxos/play/record.ts';
import { applyReaderAction } from '#shared/protocols/paxos/replay/play-on.ts';
import type { SideLineAnalyser } from '#client/replay/viewer/analysis.svelte.ts';
import { refusalWords } from '#client/ui/words/refusals.ts';
import { alternativesTo } from './rows.ts';

const analyser: SideLineAnalyser = {
  playOn(record, seq, action) {
    const events = applyReaderAction(record as SessionRecord, seq, action);
    return 'code' in events ? () => refusalWords({ ok: false, ...events }) : events;
  },
  alternatives: (record, move) => alternativesTo(record as SessionRecord, move as readonly GameEvent[]),
  gist(record) {
    const { outcome, chosen, battle } = judgeRecord(record as SessionRecord);
    const attacks = battle.armies.flatMap(({ value }) => value ?? []);
    return [outcome, ...new Set([...chosen.map(({ value }) => value), ...attacks])].join();
  },
  moves: () => import('./WhatIf.svelte'),
};

export default analyser;
