<script lang="ts">
  import { untrack } from 'svelte';
  import type { Rung } from '#shared/engine/room/match.ts';
  import { m } from '#messages';
  import { pageProtocol } from '../../protocol.ts';
  import { namesByPseudonym } from '../../replay/library/players-of.ts';
  import { sessionFrom, type FullSession } from '../../replay/viewer/open-session.ts';
  import { provideCast, useCast } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import type { RoomProps } from '../model/room-model.svelte.ts';
  import { openEarlierGame } from '../room/open-replay.ts';
  import { nameIn } from '../model/match-words.ts';
  import { sentenceGap } from '../../ui/words/text.ts';

  /** The winner's most effective move, and its replay. Somebody who joined after that turn may not open it, and sees neither. */
  let { model, view, turn }: RoomProps & { turn: Rung } = $props();

  const protocol = pageProtocol();
  // Uses no player names for the seats, because people have changed seats since.
  provideCast(() => view);
  const cast = useCast();

  let index = $state.raw<FullSession['index'] | null>(null);
  void untrack(() => model.record(turn.session)).then((reply) => {
    const opened = reply.ok ? sessionFrom([protocol], reply.text) : null;
    if (opened?.ok === true) index = opened.session.index;
  });
  const reader = $derived({ cast, people: namesByPseudonym(view), red: nameIn(view, turn.member) });
  const moment = $derived(index && protocol.dawn?.bestMoment(index, reader));

  let error = $state<string | null>(null);
  async function replay(seq: number): Promise<void> {
    error = await openEarlierGame(model, turn.session, seq);
  }
</script>

{#if moment}
  <div class="moment row-2">
    <p class="small breaks"><b>{m.match_moment()}</b>{sentenceGap()}{moment.words}</p>
    <button class="button screen-only" onclick={() => void replay(moment.seq)}>
      <Icon name="play" />{m.match_watch()}
    </button>
  </div>
  {#if error !== null}<p class="fault-text" role="alert">{error}</p>{/if}
{/if}

<style>
  .moment p {
    flex: 1;
    min-width: 0;
  }
  .moment button {
    flex: none;
  }
</style>
