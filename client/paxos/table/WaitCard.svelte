<script lang="ts">
  import type { PlayerView } from '../../../shared/paxos/play/view.ts';
  import { firstKnownAt } from '../../../shared/paxos/knowledge.ts';
  import { isAcceptor, type Seat } from '../../../shared/game/seats.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { seatLabel } from '../../words/judge.ts';
  import type { Round } from './rounds.ts';
  import { listed } from '../../words/text.ts';
  import Knowledge from '../../table/Knowledge.svelte';

  /** Shown while letters are in transit: what this player knows, and what the player cannot know. */
  let { view, round }: { view: PlayerView; round: Round | null } = $props();

  const list = (seats: readonly Seat[]): string => listed(seats.map(seatLabel));

  const known = $derived.by(() => {
    const proven = firstKnownAt(view.knowledge.known);
    if (proven !== null) return m.wait_chosen({ value: proven.value });
    if (isAcceptor(view.seat)) {
      const { accepted, promised } = view.notebook;
      if (accepted !== null) return m.wait_accepted({ value: accepted.value });
      return promised > 0 ? m.wait_promised({ n: promised }) : '';
    }
    const answered = (round?.places ?? []).filter(({ reply }) => reply !== null && reply.kind !== 'reject');
    if (round === null || answered.length === 0) return '';
    const who = list(answered.map(({ general }) => general));
    return round.letter.kind === 'accept'
      ? m.wait_have_accepted({ who, value: round.letter.value })
      : m.wait_have_promised({ who, n: round.letter.n });
  });

  const unknown = $derived.by(() => {
    if (isAcceptor(view.seat)) return view.sent.length === 0 ? '' : m.wait_general();
    const silent = (round?.places ?? []).filter(({ asked, reply }) => asked && reply === null);
    return silent.length === 0 ? '' : m.wait_silent({ who: list(silent.map(({ general }) => general)) });
  });
</script>

<Knowledge {known} {unknown} />
