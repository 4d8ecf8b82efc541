<script lang="ts">
  import { untrack } from 'svelte';
  import ScrollingDiagram from '../../ui/diagram/ScrollingDiagram.svelte';
  import { m } from '../../platform/i18n/generated/messages.js';
  import type { DebriefFollower } from '../../platform/net/debrief-follow.svelte.ts';
  import type { FullSession } from '../../replay/viewer/open-session.ts';
  import Player from '../../replay/viewer/Player.svelte';
  import { useCast, provideCast } from '../../ui/parts/cast.ts';
  import type { Viewpoint } from '../../replay/viewer/track.ts';
  import { ReplayedGame } from '../../replay/viewer/game.svelte.ts';
  import { movePlayhead, setDebriefPauses } from '../../replay/debrief/presented.svelte.ts';

  /** Shows the presented game up to the moment under discussion. The class sees its mistakes, so it names no one. */
  let { debrief, session, name }: { debrief: DebriefFollower; session: FullSession; name: string } = $props();

  // svelte-ignore state_referenced_locally (another game makes another component)
  const game = new ReplayedGame(session);
  // svelte-ignore state_referenced_locally
  setDebriefPauses(debrief, game);
  provideCast(() => game.setting);
  const cast = useCast();

  let as = $state<Viewpoint>('all');
  $effect(() => {
    const { cursor } = debrief;
    untrack(() => (as = movePlayhead(game, cursor)));
  });
</script>

<div class="paper">
  <h1>
    <span>{as === 'all' ? name : m.wall_eyes({ name, who: cast.label(as) })}</span>
    {#if debrief.cursor !== null && !debrief.goesOn}<span>{m.talk_end()}</span>{/if}
  </h1>
  <div class="stage" class:one={as !== 'all'}>
    <Player {game} {as} led controls={false} />
    {#if as === 'all'}<ScrollingDiagram index={session.index} seq={game.head.seq} veiled />{/if}
  </div>
</div>

<style>
  .paper {
    display: flex;
    flex-direction: column;
    gap: 1vh;
    min-height: 0;
    padding: 2vh 2vw;
  }
  h1 {
    display: flex;
    gap: 1em;
    color: var(--ink-2);
    font: 400 3.6vh / 1.2 var(--font-body);
  }
  /* The board's words are read from the back of the room. */
  .stage {
    --caption: min(3.8vh, 2.2vw);
    --text-1: min(2.4vh, 1.35vw);
    --text-2: min(2.8vh, 1.6vw);
    display: grid;
    flex: 1;
    grid-template: minmax(0, 1fr) / minmax(0, 3fr) minmax(0, 2fr);
    gap: 2vw;
    min-height: 0;
  }
  .one {
    grid-template-columns: minmax(0, 1fr);
  }
</style>
