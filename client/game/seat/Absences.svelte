<script lang="ts">
  import { isNamesake, withoutNumber } from '#shared/engine/room/names.ts';
  import { useAbsence } from '../../ui/board/absence.ts';
  import { m } from '#messages';
  import { useCast } from '../../ui/parts/cast.ts';
  import { PolledValue } from '../../ui/parts/ticking.svelte.ts';
  import { listed } from '../../ui/words/text.ts';
  import type { DeskProps } from './desk-props.ts';

  /** Says for a while which friends are away or played by a bot, and tells a player who returns that a bot has played for them. */
  let { desk }: { desk: Pick<DeskProps, 'room' | 'now'> } = $props();

  const TOLD_MS = 12_000;

  const cast = useCast();
  const absenceOf = useAbsence();
  const clock = new PolledValue(() => desk.now());

  const you = $derived(desk.room?.view?.you);
  /** A student who has changed devices may have left a seat under their own name. */
  const others = $derived(
    [...cast.names].filter(([seat, name]) => seat !== you?.seat && !isNamesake(name, withoutNumber(you?.name ?? ''))),
  );
  const namesOf = (absence: 'away' | 'bot'): readonly string[] =>
    others.flatMap(([seat, name]) => (absenceOf(seat) === absence ? name : []));
  const covered = $derived(namesOf('bot'));
  /** A connection that drops again soon afterwards gives the seat back to the bot. */
  const isCovered = $derived(you?.seat ? absenceOf(you.seat) === 'bot' : false);
  const wasCovered = $derived(!isCovered && clock.now < (you?.coveredUntil ?? -Infinity) + TOLD_MS);
  const news = $derived(
    [
      ...namesOf('away').map((name) => m.board_away({ name })),
      ...(covered.length > 0 ? [m.board_covered({ names: listed(covered) })] : []),
    ].join('\n'),
  );

  let isFresh = $state(false);
  $effect(() => {
    isFresh = news !== '';
    const timer = setTimeout(() => (isFresh = false), TOLD_MS);
    return () => clearTimeout(timer);
  });
</script>

<div role="status">
  {#if wasCovered}<p data-notice>{m.board_was_covered()}</p>{/if}
  {#if isFresh}<p class="breaks" data-notice>{news}</p>{/if}
</div>

<style>
  p {
    padding: var(--s-1) var(--notice-inset);
    border-bottom: 1px solid var(--edge);
    background: var(--away-soft);
    white-space: pre-line;
  }
</style>
