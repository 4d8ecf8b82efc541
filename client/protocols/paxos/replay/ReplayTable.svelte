<script lang="ts">
  import { letterSentBy, type GameEvent } from '#shared/engine/game/events.ts';
  import { acceptorsOf, type Acceptor } from '#shared/engine/game/seats.ts';
  import { valueAt } from '#shared/engine/replay/value-timeline.ts';
  import type { Account } from '#shared/protocols/paxos/account/account.ts';
  import { analyseGame } from '#shared/protocols/paxos/account/ballots.ts';
  import type { Verdict } from '#shared/protocols/paxos/judge/verdict.ts';
  import type { SessionIndex } from '#shared/protocols/paxos/replay/session-index.ts';
  import type { Cell, Row } from '#shared/protocols/paxos/table/table.ts';
  import { wholeGameTable } from '#shared/protocols/paxos/account/whole-table.ts';
  import { m } from '#messages';
  import type { ReplayTableProps } from '#client/replay/viewer/replay-panels.ts';
  import { useCast } from '#client/ui/parts/cast.ts';
  import type { CellAction } from '../boards/RoundCell.svelte';
  import RoundTable from '../boards/RoundTable.svelte';
  import { notebookAt, paxosStandingOf } from '../boards/standing.ts';
  import { cellFace } from '../boards/table-words.ts';
  import DenseTable, { type ShownNotebook } from './DenseTable.svelte';

  /** The table of rounds at a replay's playhead. A cell leads to the move that filled it. */
  let { index, verdict, account, seq, events, valley, onpick }: ReplayTableProps<SessionIndex, Verdict, Account> =
    $props();

  /** A longer game shows this many of its latest rounds, and those that decided it. */
  const ROUNDS = 16;

  const cast = useCast();
  const generals = $derived(acceptorsOf(index.header.armies));
  const game = $derived(analyseGame(index, verdict));
  const pointed = $derived(events[0] ? roundIn(events[0]) : null);
  const table = $derived.by(() => {
    const begun = game.ballots.filter((ballot) => ballot.seq <= seq);
    const decisive = account.points.flatMap((point) => (point.type === 'chosen' ? point.pair : []));
    const numbers = [...begun.slice(-ROUNDS), ...verdict.chosen.slice(0, 1), ...decisive].map(({ n }) => n);
    return wholeGameTable(game, account.mistakes, seq, new Set([...numbers, pointed ?? 0]));
  });

  function roundIn(event: GameEvent): number | null {
    const id = 'letter' in event && typeof event.letter === 'string' ? event.letter : '';
    const letter = letterSentBy(event) ?? index.drawing.posted.get(id)?.letter;
    return letter && 'n' in letter ? Number(letter.n) : null;
  }

  function roundAt(at: number): number | null {
    const event = index.events.find((one) => one.seq === at);
    return event?.type === 'sent' || event?.type === 'answered' ? roundIn(event) : null;
  }

  /** Where a cell leads: to its mistake if it shows one, or else to the move that filled it. */
  function momentOf({ n }: Row, { general, state, broke }: Cell): number {
    const mistake = account.mistakes.find(
      (one) => one.seq <= seq && one.by === general && one.rule === broke && roundAt(one.seq) === n,
    );
    if (mistake !== undefined) return mistake.seq;
    const own = game.trails.filter(
      ({ letter, sent }) =>
        sent <= seq && 'n' in letter && letter.n === n && [letter.from, letter.to].includes(general),
    );
    const kind = { accepted: 'accepted', promised: 'promise', refused: 'reject' }[state as string];
    const trail = own.find(({ letter }) => letter.kind === kind) ?? own.findLast(({ letter }) => letter.to === general);
    return (state === 'captured' ? trail?.captured : trail?.sent) ?? seq;
  }

  function press(row: Row, cell: Cell): CellAction | undefined {
    if (onpick === undefined || cell.state === 'unasked') return undefined;
    const label = m.replay_cell({ who: cast.label(cell.general), n: row.n, state: cellFace(cell, false).title });
    return { label, onpress: () => onpick(momentOf(row, cell)) };
  }

  function notebookOf(general: Acceptor): ShownNotebook {
    const { look, note } = paxosStandingOf(index, general, seq) ?? {};
    const isWrong = note?.look === 'fault' && account.mistakes.length + account.rain.length > 0;
    return { ...notebookAt(index, general, seq), look: isWrong ? 'fault' : look === 'blank' ? undefined : look };
  }
</script>

{#if valley}
  <RoundTable {table} {generals} room={valley.room} slack={valley.slack} {pointed} {press} low />
{:else}
  <DenseTable {table} {generals} {notebookOf} down={valueAt(index.down, seq)} {pointed} {press} />
{/if}
