<script lang="ts">
  import { untrack } from 'svelte';
  import { m } from '#messages';
  import { useCast } from '../../ui/parts/cast.ts';
  import type { PlayerGame } from '../../ui/board/player-game.ts';
  import type { Words } from '../../ui/words/protocol-words.ts';

  let { play, words }: { play: Pick<PlayerGame, 'view'>; words: Words } = $props();

  const cast = useCast();

  const arrivals = (): ReadonlyMap<string, number> =>
    new Map([...play.view.received].map(([id, received]) => [id, received.arrivals]));

  /** Each letter's arrival count at the last check. */
  let known = untrack(arrivals);
  let news = $state.raw<readonly string[]>([]);

  $effect(() => {
    const before = known;
    known = arrivals();
    const lines = [...play.view.received.values()]
      .filter(({ letter, arrivals: count }) => count > (before.get(letter.id) ?? 0))
      .map(({ letter }) =>
        (before.has(letter.id) ? m.letter_arrived_again : m.letter_arrived)({
          who: cast.label(letter.from),
          letter: words.letter(letter),
        }),
      );
    if (lines.length > 0) news = [...untrack(() => news), ...lines];
  });
</script>

<div class="hidden" role="log" aria-live="polite" aria-label={m.letter_arrivals()}>
  {#each news as line, i (i)}<p>{line}</p>{/each}
</div>
