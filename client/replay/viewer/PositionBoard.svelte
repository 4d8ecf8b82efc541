<script lang="ts">
  import { seatsOf, type Seat } from '../../../shared/engine/game/seats.ts';
  import { countUpTo, valueAt } from '../../../shared/engine/replay/value-timeline.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { castHere, provideCast } from '../../ui/parts/cast.ts';
  import WithProtocol from '../../ui/parts/WithProtocol.svelte';
  import type { Analysis } from './analysis.svelte.ts';
  import GameBoard from './GameBoard.svelte';
  import LetterButtons from './LetterButtons.svelte';
  import { lettersOnRoads, type RoadLetter } from './letters-on-roads.ts';
  import type { Position } from './position.svelte.ts';
  import SeatTable from './SeatTable.svelte';

  /** The board at the playhead: without fog, or as one player's table. With `analysis`, its pieces can be moved. */
  interface Props {
    position: Position;
    analysis?: Analysis | undefined;
    /** A tap delivers a letter, as in a puzzle, instead of offering its fates. */
    tapDelivers?: boolean;
  }
  let { position, analysis, tapDelivers = false }: Props = $props();

  const { game, head, track, halts, seq, last, story } = $derived(position);
  const index = $derived(game.session.kind === 'record' ? game.session.index : null);
  const standings = $derived(index && game.part.standings(index));
  const battle = $derived(seq === last && !game.isOpen ? (story?.battle ?? null) : null);
  const since = $derived(game.side && seq > game.side.line.from ? seq : (halts[countUpTo(halts, seq - 1) - 1] ?? 0));
  const down = $derived(index === null ? [] : valueAt(index.down, seq));
  /** A player sends the letters of one move together, and never sees only the first of them gone. */
  const shown = $derived(Math.max(seq, position.line?.last ?? 0));

  /** On a player's table, a seat is the vanguard's for as long as the letter in hand from it is. */
  function isVanguards(seat: Seat): boolean {
    if (position.isYesterday) return true;
    if (track.log === null) return false;
    const letter = track.events
      .filter((event) => event.seq <= shown)
      .map((event) => track.find(event.type === 'delivered' ? event.letter : event.type === 'answered' ? event.re : ''))
      .findLast((one) => one?.from === seat);
    return !!letter && game.session.protocol.words.vanguard?.wrote(letter) === true;
  }
  const players = castHere();
  const names = $derived.by(() => {
    if (!('fort' in game.setting)) return players.names;
    const yesterdays = seatsOf(game.setting.armies).filter(isVanguards);
    return new Map([...players.names, ...yesterdays.map((seat) => [seat, m.fort_vanguard_name()] as const)]);
  });
  provideCast(
    () => game.setting,
    () => names,
  );

  function onletter({ letter, captured }: RoadLetter): void {
    head.pause();
    if (tapDelivers && !captured) void analysis?.play({ type: 'deliver', letter: letter.id });
  }

  function ask(seat: Seat): void {
    if (analysis === undefined) return;
    head.pause();
    [analysis.isAsking, analysis.seat] = [true, analysis.seat === seat ? null : seat];
  }
</script>

{#snippet fates({ letter, captured }: RoadLetter)}
  {#if analysis}<LetterButtons {analysis} letter={letter.id} except={captured ? 'capture' : undefined} />{/if}
{/snippet}

{#if track.log !== null}
  {#key track.log}<WithProtocol of={game.setting}><SeatTable log={track.log} seq={shown} /></WithProtocol>{/key}
{:else if index !== null}
  <GameBoard
    setting={game.setting}
    standing={(seat) => standings?.(seat, seq) ?? null}
    letters={battle === null ? lettersOnRoads(index, seq, head.moment, since) : []}
    {down}
    {battle}
    lit={analysis?.isAsking && analysis.seat ? [analysis.seat] : []}
    hand={analysis && { fates: tapDelivers ? undefined : fates, onseat: ask, onletter }}
  />
{/if}
