<script lang="ts">
  import { acceptorsOf } from '#shared/engine/game/seats.ts';
  import type { Cell, Row } from '#shared/protocols/paxos/table/table.ts';
  import { m } from '#messages';
  import { useCast } from '#client/ui/parts/cast.ts';
  import type { CellAction } from '../boards/RoundCell.svelte';
  import RoundTable from '../boards/RoundTable.svelte';
  import { letterWords } from '../words/letters.ts';
  import type { DeskModel } from './desk-model.svelte.ts';
  import { roundWarnedOf } from './letters.ts';
  import { rowOfWrongMove, withWrongMove } from './marked-table.ts';

  /** A player's own table of rounds. It points at the round that the desk is about, and its cells open letters. */
  interface Props {
    model: DeskModel;
    isHinting: boolean;
    /** The room for the table in the valley, and by how much it may exceed that. In pixels. */
    height: number;
    slack: number;
  }
  let { model, isHinting, height, slack }: Props = $props();

  const cast = useCast();

  const { play, asides, inbox, letter, isReplay } = $derived(model);
  const { objection } = $derived(model.submission);
  const { marked } = $derived(model.props);
  const hinted = $derived(isHinting ? play.view.notebook.promised || play.view.proposer.highest : 0);
  const pointed = $derived(objection === null ? hinted || (letter?.n ?? null) : roundWarnedOf(objection));

  function press(row: Row, cell: Cell): CellAction | undefined {
    const { request } = cell;
    if (play.view.ended || isReplay) return undefined;
    if (request === undefined) return asides.supposing(row, cell);
    const onpress = request === letter ? undefined : inbox.opener(request);
    const label = m.board_letter_from({ who: cast.label(request.from), letter: letterWords(request) });
    return onpress && { label, onpress };
  }

  function matters(row: Row): boolean {
    const { proposer, notebook } = play.view;
    return [proposer.highest, notebook.promised, notebook.accepted?.n].includes(row.n) || asides.isReported(row);
  }
</script>

<RoundTable
  table={marked ? withWrongMove(asides.table, play.seat, marked) : asides.table}
  generals={acceptorsOf(play.header.armies)}
  you={play.seat}
  room={height}
  {slack}
  scrolls={!isReplay}
  {matters}
  pointed={(marked && rowOfWrongMove(asides.table, marked)?.n) ?? pointed}
  live
  {press}
/>
