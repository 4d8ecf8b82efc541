<script lang="ts">
  import { untrack } from 'svelte';
  import ReplayScreen from '../viewer/ReplayScreen.svelte';
  import type { FullSession } from '../viewer/open-session.ts';
  import type { Viewpoint } from '../viewer/track.ts';
  import { ReplayedGame } from '../viewer/game.svelte.ts';
  import { storedNames } from '../library/stored-names.ts';
  import type { Names } from '../../ui/words/named-cast.ts';
  import type { DebriefFollower } from '../../platform/net/debrief-follow.svelte.ts';
  import { movePlayhead, setDebriefPauses } from './presented.svelte.ts';

  /** The presenter's replay: everyone who follows sees the same. */
  interface Props {
    debrief: DebriefFollower;
    session: FullSession;
    name: string;
    /** Leaves out the players' names, which this browser has if somebody played the game in it. */
    isNameless: boolean;
  }
  let { debrief, session, name, isNameless }: Props = $props();

  // svelte-ignore state_referenced_locally (another session is another page)
  const game = new ReplayedGame(session);
  const { head } = game;
  let names = $state.raw<Names>(new Map());
  void storedNames(game.session.index.header.id).then((stored) => (names = stored));
  // svelte-ignore state_referenced_locally
  setDebriefPauses(debrief, game);
  // After a reload, the presenter continues at the shared position.
  // svelte-ignore state_referenced_locally
  let as = $state<Viewpoint>(movePlayhead(game, debrief.cursor));
  const place = (): string => [head.seq, head.moment, as].join(' ');
  /** The position that another page set, such as the wall with a clicker. Moving from there takes the lead back. */
  let adopted = place();

  $effect(() => {
    if (debrief.leading || debrief.cursor === null) return;
    untrack(() => {
      as = movePlayhead(game, debrief.cursor);
      adopted = place();
    });
  });
  $effect(() => {
    const cursor = { session: session.record.header.id, seq: head.seq, at: Math.round(head.moment), eyes: as };
    untrack(() => {
      if (debrief.leading) debrief.move(cursor);
      else if (place() !== adopted) debrief.begin(cursor);
    });
  });
</script>

<ReplayScreen {game} {name} bind:as names={isNameless ? new Map() : names} presents />
