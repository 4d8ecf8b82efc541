<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { acceptorsOf, proposersOf } from '../../../../shared/engine/game/seats.ts';
  import { isInstance } from '../../../../shared/engine/replay/session-index.ts';
  import { accountOf } from '../../../../shared/protocols/paxos/account/account.ts';
  import { analyseGame } from '../../../../shared/protocols/paxos/account/ballots.ts';
  import { judgeRecord } from '../../../../shared/protocols/paxos/judge/judge.ts';
  import type { Header } from '../../../../shared/protocols/paxos/play/header.ts';
  import type { SessionRecord } from '../../../../shared/protocols/paxos/play/record.ts';
  import { sessionIndexOf } from '../../../../shared/protocols/paxos/replay/session-index.ts';
  import type { Round } from '../../../../shared/protocols/paxos/table/table.ts';
  import { wholeGameTable } from '../../../../shared/protocols/paxos/table/whole.ts';
  import type { WatchProps } from '../../../game/room/protocol-parts.ts';
  import Board from '../../../ui/board/Board.svelte';
  import RoundTable from './RoundTable.svelte';

  let { watch, pinned }: WatchProps = $props();

  const laptop = new MediaQuery('(min-width: 62rem)');

  const { armies } = $derived(watch.header);
  const generals = $derived(acceptorsOf(armies));
  const rows = $derived.by(() => {
    const { seen, setting } = watch.game;
    const record = { header: setting as Header, events: seen.map(({ event }) => event) } as SessionRecord;
    const index = sessionIndexOf(record);
    // A fort and a game of announcements keep their boards.
    if (isInstance(index) || index.header.letters === 'announcements') return null;
    const game = analyseGame(index, judgeRecord(record));
    return wholeGameTable(game, accountOf(game.verdict, index).mistakes, index.seqs.at(-1));
  });
</script>

{#if rows !== null}
  <div class="table">
    <Board far={generals} near={proposersOf(armies)} camp={pinned} grand={laptop.current}>
      {#snippet table(room, slack)}
        <RoundTable table={rows} {generals} {room} {slack} matters={({ n }: Round) => n === rows.at(-1)?.n} />
      {/snippet}
    </Board>
  </div>
{/if}

<style>
  .table {
    height: clamp(26rem, 100dvh - 11rem, 40rem);
  }
</style>
