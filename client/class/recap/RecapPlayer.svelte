<script lang="ts">
  import { untrack } from 'svelte';
  import { candidateMomentsIn } from '#shared/class/meetings/discussion/candidate-moments.ts';
  import { hasQuestion } from '#shared/class/meetings/discussion/instructive-moments.ts';
  import type { GameEvent } from '#shared/engine/game/events.ts';
  import type { GameHeader } from '#shared/engine/game/header.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { splitInstanceId } from '#shared/engine/judge/instances.ts';
  import { DEBRIEF_START, type DebriefPosition } from '#shared/wire/debrief.ts';
  import { m } from '#messages';
  import type { ReplayedGame } from '../../replay/viewer/game.svelte.ts';
  import type { FullSession } from '../../replay/viewer/open-session.ts';
  import Player from '../../replay/viewer/Player.svelte';
  import { ReplayPosition } from '../../replay/viewer/position.svelte.ts';
  import OverviewDiagram from '../../ui/diagram/OverviewDiagram.svelte';
  import { provideCast, useCast } from '../../ui/parts/cast.ts';
  import { ruleExplanation } from '../../ui/words/explanations.ts';
  import type { Names } from '../../ui/words/named-cast.ts';
  import { dashboardProtocols } from '../base/class-protocols.ts';
  import { hidden } from '../base/hidden.svelte.ts';
  import type { Debrief } from './model/debrief.svelte.ts';
  import IncludeBox from './IncludeBox.svelte';
  import { targetAfter, type RecapTarget } from './model/target.ts';
  import type { RecapState } from './model/recap-state.svelte.ts';
  import type { WrongMoveWords } from './model/wrong-moves.svelte.ts';
  import { sentences } from '../../ui/words/text.ts';

  /** Plays one game of a recap, with nothing drawn beyond the playhead. Another game creates a new component. */
  interface Props {
    shown: RecapState;
    debrief: Debrief;
    target: RecapTarget;
    game: ReplayedGame<FullSession>;
    names: Names;
    wordsOf: WrongMoveWords;
  }
  let { shown, debrief, target, game, names, wordsOf }: Props = $props();

  /** How long a game's ending stays on screen before the next game plays, in milliseconds. */
  const LINGER_MS = 3000;

  const { head, session } = untrack(() => game);
  const { header, events } = session.record as unknown as { header: GameHeader; events: readonly GameEvent[] };
  provideCast(
    () => header,
    () => names,
  );
  const cast = useCast();
  const position = new ReplayPosition(() => ({ game, as: 'all', cast }));

  const protocols = dashboardProtocols();
  const isInstance = splitInstanceId(header.id).instance !== null;
  const protocol = protocolIn(protocols, header);
  const { teaching } =
    protocols.find(({ outline }) => isInstance && outline.campaignOf === protocol.outline.id) ?? protocol;
  const candidates = $derived.by(() => {
    const { verdict } = game;
    const played = { session: header.id, room: '', header, events, students: new Map(), stopped: [] };
    return verdict === null ? [] : candidateMomentsIn({ teaching }, { ...played, verdict });
  });

  const stopped = $derived(head.seq === target.seq && !hidden.outcomes ? target.stopped : undefined);
  const turn = $derived.by(() => {
    const { first = 0, last = 0 } = position.line ?? {};
    return candidates.find(({ seq }) => seq + 1 >= first && seq < last);
  });
  /** The move on screen. */
  const moment = $derived.by(() => {
    const move = stopped ? { ...stopped, seq: head.seq } : turn;
    return move && { session: header.id, seq: move.seq, seat: move.seat };
  });
  /** Finding a move's question replays the game, so it waits until the playhead stops. */
  const canInclude = $derived.by(() => {
    if (head.playing) return false;
    return stopped
      ? teaching.discussing.isMistake(stopped.rule)
      : turn !== undefined && hasQuestion({ ...protocol, teaching }, turn);
  });

  /** A mistake, or a move that the reader has picked from a list, stands out from the other letters. */
  const focus = $derived.by(() => {
    const isPicked = target.seq !== undefined && moment?.seq === target.seq - 1;
    const standsOut = !head.playing && !hidden.outcomes && (isPicked || position.line?.fault !== undefined);
    if (stopped) return { seat: stopped.seat, seq: head.seq + 1 };
    return moment && standsOut ? { seat: moment.seat, seq: moment.seq + 1 } : undefined;
  });

  const positionAt = (seq: number): DebriefPosition =>
    seq > 0 ? { seq, at: events[seq - 1]?.at ?? 0 } : DEBRIEF_START;

  /** The playhead, and the moment before the move on screen, at which a debrief begins. */
  export function here(): Record<'at' | 'before', DebriefPosition> {
    return { at: positionAt(head.seq), before: positionAt(moment?.seq ?? 0) };
  }

  function seqOf({ seq, at, stopped: isStopped }: RecapTarget): number {
    if (seq !== undefined) return isStopped ? seq : position.seqOfMoveAt(seq);
    return events.findLast((event) => event.at <= (at ?? Infinity))?.seq ?? 0;
  }

  /** A target that was picked by its outcome would give that away. */
  const start = $derived(hidden.outcomes && !target.isVeiled ? { session: target.session, seq: 0 } : target);
  let startSeq = $state(0);
  $effect.pre(() => {
    void start;
    untrack(() => {
      head.go(seqOf(start));
      startSeq = head.seq;
      if (target.plays) head.play(position.halts);
    });
  });

  $effect(() => {
    shown.moment = head.moment;
  });
  $effect(() => {
    const isAtStart = head.seq === startSeq && start.seq !== undefined;
    const here = isAtStart ? start : { session: target.session, seq: head.seq };
    shown.moved = { ...here, ...(hidden.outcomes && { isVeiled: true }) };
  });

  let wasPlaying = false;
  $effect(() => {
    const hasPlayedOut = wasPlaying && !head.playing && head.seq >= head.last;
    wasPlaying = head.playing;
    const next = hasPlayedOut ? untrack(() => targetAfter(shown.recap, header.id)) : null;
    if (next === null) return undefined;
    const timer = setTimeout(() => (shown.target = next), LINGER_MS);
    return () => clearTimeout(timer);
  });
</script>

{#snippet stop()}
  {#if stopped}
    <p class="heading-3-tight">{m.recap_stopped_here({ who: cast.label(stopped.seat) })}</p>
    <p class="small muted">
      {sentences([
        wordsOf({ session: header.id, seq: head.seq, seat: stopped.seat }) ?? ruleExplanation(stopped.rule, 'done'),
        ruleExplanation(stopped.rule, 'right'),
      ])}
    </p>
  {/if}
{/snippet}

{#snippet diagram()}
  <OverviewDiagram
    index={session.index}
    seq={head.seq}
    moment={head.moment}
    veiled
    {focus}
    onpick={(seq: number) => head.go(seq)}
  />
{/snippet}

<Player
  {game}
  led={hidden.outcomes}
  caption={stopped && stop}
  picture={shown.picture === 'diagram' ? diagram : undefined}
>
  {#if debrief.isOffered}
    <div class="include" style:visibility={canInclude ? null : 'hidden'}>
      <IncludeBox {debrief} moment={moment ?? { session: header.id, seq: 0, seat: 'A1' }} name={m.recap_this_move()} />
    </div>
  {/if}
</Player>

<style>
  .include {
    margin-left: auto;
    padding-right: var(--s-1);
  }
</style>
