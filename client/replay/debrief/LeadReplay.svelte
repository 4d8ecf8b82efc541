<script lang="ts">
  import { untrack } from 'svelte';
  import { m } from '#messages';
  import ReplayScreen, { firstPicture } from '../viewer/ReplayScreen.svelte';
  import type { FullSession } from '../viewer/open-session.ts';
  import { storedNames } from '../library/stored-names.ts';
  import type { Names } from '../../ui/words/named-cast.ts';
  import { isSameCursor, type DebriefFollower } from '../../platform/net/debrief-follow.svelte.ts';
  import { PresentedReplay } from './presented.svelte.ts';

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
  const replay = new PresentedReplay(session, firstPicture());
  const { analysis } = replay;
  let names = $state.raw<Names>(new Map());
  untrack(() => {
    void storedNames(session.index.header.id).then((stored) => (names = stored));
    replay.reportHalts(debrief);
    // After a reload, the presenter continues at the shared position.
    replay.show(debrief.cursor);
  });
  /** What another page made this one show, such as the wall with a clicker. Moving from there takes the lead back. */
  let adopted = replay.cursor;

  $effect(() => {
    if (debrief.leading || debrief.cursor === null) return;
    untrack(() => {
      replay.show(debrief.cursor);
      adopted = replay.cursor;
    });
  });
  $effect(() => {
    const { cursor } = replay;
    untrack(() => {
      if (debrief.leading) debrief.move(cursor);
      else if (!isSameCursor(cursor, adopted)) debrief.begin(cursor);
    });
  });
  $effect(() => {
    if (replay.isLineTooLong) analysis.error ??= m.debrief_line_too_long;
  });
</script>

<ReplayScreen
  game={analysis.played}
  {analysis}
  {name}
  bind:as={replay.as}
  bind:picture={replay.picture}
  names={isNameless ? new Map() : names}
/>
