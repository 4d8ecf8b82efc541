<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import type { DebriefCursor, PictureMode } from '#shared/wire/debrief.ts';
  import { focusContent } from '../../platform/browser/keep-focus.ts';
  import { m } from '#messages';
  import { lineIndexAt } from '../viewer/moves.ts';
  import ReplayScreen, { firstPicture } from '../viewer/ReplayScreen.svelte';
  import type { FullSession } from '../viewer/open-session.ts';
  import type { Viewpoint } from '../viewer/track.ts';
  import { storedNames } from '../library/stored-names.ts';
  import type { Names } from '../../ui/words/named-cast.ts';
  import DebriefBar from './DebriefBar.svelte';
  import type { DebriefFollower } from '../../platform/net/debrief-follow.svelte.ts';
  import { PresentedReplay } from './presented.svelte.ts';

  /** Follows the presenter, until the viewer moves the replay. A button returns to the presenter. */
  interface Props {
    debrief: DebriefFollower;
    session: FullSession;
    name: string;
    onsay: (words: () => string) => void;
    onleave: () => void;
  }
  let { debrief, session, name, onsay, onleave }: Props = $props();

  // svelte-ignore state_referenced_locally (another session is another page)
  const replay = new PresentedReplay(session, firstPicture());
  const { analysis } = replay;
  const game = analysis.played;
  let names = $state.raw<Names>(new Map());
  let wanders = $state(false);
  /** The position that the presenter's cursor set. Any other position means that the viewer moved the replay. */
  let followed = { head: game.head, seq: 0, moment: 0 };
  untrack(() => {
    void storedNames(session.index.header.id).then((stored) => (names = stored));
    moveTo(debrief.cursor);
  });

  const whereOthersAre = $derived.by(() => {
    const { seq = 0, line } = debrief.cursor ?? {};
    return line ? m.debrief_others_line() : m.debrief_others({ move: lineIndexAt(game.lines(replay.as), seq) });
  });

  $effect(() => {
    const { cursor } = debrief;
    if (!wanders) untrack(() => moveTo(cursor));
  });
  $effect(() => {
    const { head } = analysis;
    const { playing, seq, moment } = head;
    if (playing || head !== followed.head || seq !== followed.seq || moment !== followed.moment) untrack(wander);
  });
  $effect(() => {
    const stance = wanders ? 'wanders' : 'follows';
    untrack(() => debrief.follow(stance));
  });
  onDestroy(() => debrief.follow('away'));

  function moveTo(cursor: DebriefCursor | null): void {
    replay.show(cursor);
    const { head } = analysis;
    followed = { head, seq: head.seq, moment: head.moment };
  }

  function wander(): void {
    if (wanders) return;
    wanders = true;
    onsay(m.debrief_broke_away);
  }

  function rejoin(): void {
    if (!wanders) return;
    wanders = false;
    onsay(m.debrief_came_back);
    focusContent();
  }

  function choose(chosen: Viewpoint): void {
    if (chosen === replay.as) return;
    replay.as = chosen;
    wander();
  }

  function choosePicture(chosen: PictureMode): void {
    if (chosen === replay.picture) return;
    replay.picture = chosen;
    wander();
  }
</script>

<DebriefBar
  icon={wanders ? 'fork' : 'eye'}
  words={wanders ? m.debrief_wandering() : m.debrief_following()}
  after={wanders ? whereOthersAre : (game.part.fortName?.(game.setting) ?? '')}
>
  {#snippet acts()}
    {#if wanders}
      <button class="button primary" aria-keyshortcuts="B" onclick={rejoin}>
        {m.debrief_rejoin()} <kbd aria-hidden="true">B</kbd>
      </button>
    {/if}
    <button class="button" onclick={onleave}>{m.debrief_leave()}</button>
  {/snippet}
</DebriefBar>
<div>
  <h1 class="hidden">{m.replay_page({ name })}</h1>
  <ReplayScreen
    {game}
    {analysis}
    {name}
    bind:as={() => replay.as, choose}
    bind:picture={() => replay.picture, choosePicture}
    {names}
    presenter={{ follows: !wanders, onrejoin: rejoin }}
  />
</div>

<style>
  kbd {
    margin-left: var(--s-1);
    font: inherit;
    opacity: 0.75;
  }
  @media (pointer: coarse), (max-width: 36rem) {
    kbd {
      display: none;
    }
  }
</style>
