<script lang="ts">
  import { isAcceptor } from '../../../shared/game/seats.ts';
  import type { Letter } from '../../../shared/two-phase-commit/letters.ts';
  import type { PlayerView } from '../../../shared/two-phase-commit/view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import type { InLetter } from '../../table/inbox.ts';
  import Replies from '../../table/Replies.svelte';
  import { cast } from '../parts.ts';
  import { addressable } from './turn.ts';
  import { replyHint } from './voice.ts';

  /** The officer's votes, or the replies to a general's questions. A seat has one place, however often it has replied. */
  let { view, letters }: { view: PlayerView; letters: readonly InLetter<Letter>[] } = $props();

  const id = $props.id();

  const question = $derived(isAcceptor(view.seat) ? 'ask' : 'prepare');
  const places = $derived(
    addressable(view).map((seat) => {
      const own = letters.filter(({ letter }) => letter.from === seat && 're' in letter);
      const [latest] = own;
      const same = own.filter(({ letter }) => letter.kind === latest?.letter.kind);
      const asked = view.sent.findLastIndex(({ kind, to }) => kind === question && to === seat);
      return { seat, latest, asked, arrivals: same.reduce((sum, one) => sum + one.arrivals, 0) };
    }),
  );
  const replies = $derived(
    places.flatMap(({ latest, arrivals }) => (latest?.opened === true ? [{ letter: latest.letter, arrivals }] : [])),
  );
  const without = $derived.by(() => {
    const empty = places.filter(({ latest, asked }) => latest === undefined && asked !== -1);
    const isOld = ({ asked }: { asked: number }): boolean => asked < (view.sentBeforeRaid ?? 0);
    return [
      { of: places.filter(({ latest }) => latest?.opened === false), words: m.table_sealed() },
      { of: empty.filter(isOld), words: m.tpc_replies_burnt() },
      { of: empty.filter((place) => !isOld(place)), words: m.table_no_answer() },
    ].map(({ of, words }) => ({ seats: of.map(({ seat }) => seat), words }));
  });
</script>

{#if places.some(({ asked }) => asked !== -1)}
  <div class="stack-1">
    <p class="eyebrow" id="{id}-replies">{question === 'ask' ? m.tpc_replies() : m.tpc_votes()}</p>
    <Replies {replies} {without} labelledby="{id}-replies" many={places.length > 3}>
      {#snippet spoken({ from, kind }: Letter)}<span class="hidden">{cast.label(from)}: {kind}</span>{/snippet}
      {#snippet says(letter: Letter)}
        <b>{letter.kind}</b>{#if 're' in letter}<small>{replyHint(letter.kind)}</small>{/if}
      {/snippet}
    </Replies>
  </div>
{/if}
