<script lang="ts">
  import type { Seat } from '#shared/engine/game/seats.ts';
  import { endOfMove } from '#shared/engine/replay/steps.ts';
  import { valueAt } from '#shared/engine/replay/value-timeline.ts';
  import { m } from '#messages';
  import { viewerProtocol } from '../../protocol.ts';
  import { useCast, provideCast } from '../../ui/parts/cast.ts';
  import Dialog from '../../ui/parts/Dialog.svelte';
  import WithProtocol from '../../ui/parts/WithProtocol.svelte';
  import type { GameAnalysis } from './analysis.svelte.ts';
  import GameBoard from './GameBoard.svelte';
  import LetterList from './LetterList.svelte';
  import { roadLetterKey, lettersOnRoads, type RoadLetter } from './letters-on-roads.ts';
  import { lineIndexAt } from './moves.ts';
  import { useOccasion } from './occasion.ts';
  import type { ReplayPosition } from './position.svelte.ts';
  import SeatList from './SeatList.svelte';
  import SeatTable from './SeatTable.svelte';

  /** The board at the playhead: without fog, or as one player's table. With `analysis`, its pieces can be moved. */
  interface Props {
    position: ReplayPosition;
    analysis?: GameAnalysis | undefined;
    still?: boolean;
    /** A small screen shows the table with the generals' notebooks, and the letters with the officers in a list. */
    only?: 'table' | 'letters' | undefined;
  }
  let { position, analysis, still = false, only }: Props = $props();

  const { game, head, track, lines, seq, last, summary } = $derived(position);
  const occasion = useOccasion(() => game.setting);
  const index = $derived(game.session.kind === 'record' ? game.session.index : null);
  const standings = $derived(index && game.part.standings(index));
  const letters = $derived(index && lettersOnRoads(index));
  const battle = $derived(seq === last && !game.isOpen ? (summary?.battle ?? null) : null);
  const down = $derived(index === null ? [] : valueAt(index.down, seq));
  /** Advances to the end of the move, because a player sends its letters together and never sees only some of them sent. */
  const shown = $derived(Math.max(seq, position.line?.last ?? 0));
  const moment = $derived(index === null ? seq : endOfMove(index, shown));

  const nextMove = $derived(lines[lineIndexAt(lines, shown) + 1]);
  const answersNext = $derived(nextMove?.events.find((event) => event.type === 'answered')?.re);

  const underWay = $derived(battle === null ? (letters?.(moment, lines[position.move]?.first ?? seq) ?? []) : []);

  const players = useCast();
  const { Table, seatRounds } = viewerProtocol().replay ?? {};
  const names = $derived(new Map([...players.names, ...(game.part.standIns?.(game.setting, track, shown) ?? [])]));
  provideCast(
    () => game.setting,
    () => names,
  );

  const hasTable = $derived(Table !== undefined && !game.isPlain(players));
  let listsLetters = $state(false);

  function onletter(one: RoadLetter): void {
    listsLetters = false;
    if (analysis === undefined) return;
    head.pause();
    analysis.letter = analysis.letter && roadLetterKey(analysis.letter) === roadLetterKey(one) ? null : one;
  }

  function ask(seat: Seat): void {
    if (analysis === undefined) return;
    head.pause();
    analysis.isAsking = true;
    analysis.seat = analysis.seat === seat ? null : seat;
  }
</script>

{#snippet table(room?: number, slack = 0)}
  {#if Table && index && game.verdict && game.account}
    <Table
      {index}
      verdict={game.verdict}
      account={game.account}
      seq={moment}
      events={position.line?.events ?? []}
      valley={room === undefined ? undefined : { room, slack }}
      onpick={still ? undefined : (to: number) => head.go(position.seqOfMoveAt(to))}
    />
  {/if}
{/snippet}

{#if track.log !== null}
  {#key track.log}
    <WithProtocol of={game.setting}>
      <SeatTable
        log={track.log}
        seq={shown}
        {answersNext}
        occasion={occasion()}
        rounds={only === 'table' ? seatRounds : undefined}
      />
    </WithProtocol>
  {/key}
{:else if only === 'table'}
  {@render table()}
{:else if only === 'letters'}
  <div class="letters stack-2">
    <LetterList letters={underWay} onpick={analysis && onletter} />
    <SeatList setting={game.setting} standing={(seat) => standings?.(seat, seq) ?? null} />
  </div>
{:else if index !== null}
  <GameBoard
    setting={game.setting}
    standing={(seat) => standings?.(seat, seq) ?? null}
    letters={underWay}
    onmore={still ? undefined : () => (listsLetters = true)}
    {down}
    {battle}
    lit={analysis?.isAsking && analysis.seat ? [analysis.seat] : []}
    table={hasTable ? table : undefined}
    hand={analysis && { picked: analysis.letter ? roadLetterKey(analysis.letter) : undefined, onseat: ask, onletter }}
  />
{/if}
{#if listsLetters}
  <Dialog title={m.replay_show_letters()} onclose={() => (listsLetters = false)} low>
    <LetterList letters={underWay} onpick={analysis && onletter} />
  </Dialog>
{/if}

<style>
  .letters {
    padding: var(--s-1) var(--s-2);
  }
</style>
