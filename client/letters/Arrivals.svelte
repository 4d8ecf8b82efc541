<script lang="ts">
  import { untrack } from 'svelte';
  import type { Letter } from '../../shared/game/message-log.ts';
  import { m } from '../i18n/generated/messages.js';
  import type { PlayerGame } from '../play/player-game.ts';
  import { unopenedWords } from '../words/letters.ts';
  import { castHere } from '../parts/cast.ts';

  /** Announces each arriving messenger to screen readers. */
  let { play, unopened }: { play: Pick<PlayerGame, 'view'>; unopened: number } = $props();

  const cast = castHere();

  /** Each letter's arrival count at the last check. Only later arrivals are announced. */
  let known = untrack(arrivals);
  let news = $state.raw<{ readonly letter: Letter; readonly again: boolean }[]>([]);

  function arrivals(): ReadonlyMap<string, number> {
    return new Map([...play.view.received].map(([id, received]) => [id, received.arrivals]));
  }

  $effect(() => {
    const now = arrivals();
    const before = known;
    known = now;
    const came = [...play.view.received.values()].filter(
      ({ letter, arrivals }) => arrivals > (before.get(letter.id) ?? 0),
    );
    if (came.length > 0) news = came.map(({ letter }) => ({ letter, again: before.has(letter.id) }));
  });

  // Opening a letter makes the announced count wrong.
  let sealed = untrack(() => unopened);
  $effect.pre(() => {
    if (unopened < sealed) news = [];
    sealed = unopened;
  });

  const words = $derived.by(() => {
    const [first] = news;
    if (first === undefined) return '';
    const count = untrack(() => unopenedWords(unopened));
    if (news.length > 1) return m.letter_arrived_many({ messengers: news.length, unopened: count });
    const who = cast.label(first.letter.from);
    return first.again ? m.letter_arrived_again({ who, unopened: count }) : m.letter_arrived({ who, unopened: count });
  });
</script>

<!-- A new element each time, so that screen readers also announce repeated text. -->
<div class="hidden" role="status" aria-live="polite">
  {#key news}<p>{words}</p>{/key}
</div>
