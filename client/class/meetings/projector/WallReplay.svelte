<script lang="ts">
  import { untrack } from 'svelte';
  import { EMPTY_FILTER } from '#shared/engine/diagram/filter.ts';
  import OverviewDiagram from '#client/ui/diagram/OverviewDiagram.svelte';
  import ScrollingDiagram from '#client/ui/diagram/ScrollingDiagram.svelte';
  import { m } from '#messages';
  import type { DebriefFollower } from '#client/platform/net/debrief-follow.svelte.ts';
  import type { FullSession } from '#client/replay/viewer/open-session.ts';
  import Player from '#client/replay/viewer/Player.svelte';
  import { useCast, provideCast } from '#client/ui/parts/cast.ts';
  import { ReplayPosition } from '#client/replay/viewer/position.svelte.ts';
  import { sideLineQuestion } from '#client/replay/viewer/questions.ts';
  import ResultLine from '#client/replay/viewer/ResultLine.svelte';
  import { PresentedReplay } from '#client/replay/debrief/presented.svelte.ts';

  /** Shows the presented game or side line up to the moment under discussion. The class sees its mistakes, so it names no one. */
  let { debrief, session, name }: { debrief: DebriefFollower; session: FullSession; name: string } = $props();

  /** The diagram is laid out this many pixels wide and then enlarged, so that its labels grow with the screen. */
  const OVERVIEW_WIDTH = 860;

  // svelte-ignore state_referenced_locally (another game makes another component)
  const replay = new PresentedReplay(session, 'both');
  const { analysis } = replay;
  // svelte-ignore state_referenced_locally
  replay.reportHalts(debrief);
  provideCast(() => analysis.played.setting);
  const cast = useCast();

  const { game, head } = $derived(analysis);
  const { as, picture } = $derived(replay);
  const position = new ReplayPosition(() => ({ game, as, cast }));
  /** What the diagram draws. One seat's view has only its board. */
  const index = $derived(as === 'all' && game.session.kind === 'record' ? game.session.index : null);
  const isBeside = $derived(index !== null && picture === 'both');

  let width = $state(0);

  $effect(() => {
    const { cursor } = debrief;
    untrack(() => replay.show(cursor));
  });
</script>

{#snippet overview()}
  <div class="overview" bind:clientWidth={width} style:--zoom={width / OVERVIEW_WIDTH || 1}>
    <div>
      {#if index !== null}
        <OverviewDiagram
          {index}
          seq={head.seq}
          moment={head.moment}
          veiled
          filter={EMPTY_FILTER}
          onpick={() => undefined}
        />
      {/if}
    </div>
  </div>
{/snippet}

<div class="paper">
  <h1>
    <span>{as === 'all' ? name : m.wall_eyes({ name, who: cast.label(as) })}</span>
    {#if debrief.cursor !== null && !debrief.goesOn}<span>{m.talk_end()}</span>{/if}
  </h1>
  {#if game.side !== null}
    <div class="question">
      {#if as === 'all'}
        <ResultLine {position} withheld={position.move < position.moves} tellsAnswer={!analysis.hidesFuture} />
      {:else}
        <h2 class="heading-4">{sideLineQuestion(game.side, cast)}</h2>
      {/if}
    </div>
  {/if}
  <div class={['stage', { one: !isBeside }]}>
    {#key game}
      <Player
        {game}
        {as}
        led
        controls={false}
        picture={index !== null && picture === 'diagram' ? overview : undefined}
      />
      {#if isBeside && index !== null}<ScrollingDiagram {index} seq={head.seq} veiled />{/if}
    {/key}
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
  .question {
    --text-2: min(3vh, 1.8vw);
    --text-4: min(4.2vh, 2.4vw);
    padding: 0.6vh 1vw;
    background: var(--sunk);
    box-shadow: inset 0.4vw 0 var(--action);
  }
  .overview {
    height: 100%;
    overflow: hidden;
  }
  .overview > div {
    width: calc(100% / var(--zoom));
    height: calc(100% / var(--zoom));
    transform: scale(var(--zoom));
    transform-origin: 0 0;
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
    --caption-height: 2.8em;
    grid-template-columns: minmax(0, 1fr);
  }
</style>
