<script lang="ts">
  import type { Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { measureTop } from '../browser/page-top.ts';
  import MomentDiagram from '../diagram/MomentDiagram.svelte';
  import { m } from '../i18n/generated/messages.js';
  import type { Names } from '../words/named-cast.ts';
  import { castHere, provideCast } from '../parts/cast.ts';
  import Soon from '../parts/Soon.svelte';
  import { viewerProtocol } from '../protocol.ts';
  import DiagramPanel from './DiagramPanel.svelte';
  import Findings from './Findings.svelte';
  import type { ReplayedGame } from './game.svelte.ts';
  import KeyList from './KeyList.svelte';
  import { runShortcut, shortcutOf } from './keys.ts';
  import { seatsIn } from './open-session.ts';
  import Player from './Player.svelte';
  import { SPEEDS, type Playhead } from './playhead.svelte.ts';
  import type { Viewpoint } from './track.ts';

  /** A page for studying one game: the player and the diagram on the first screen, and the findings below them. */
  interface Props {
    game: ReplayedGame;
    head: Playhead;
    as?: Viewpoint;
    /** The players' names, if the viewer may know them. */
    names?: Names;
    /** The name of an exported picture. */
    name?: string;
    /** For a viewer who can follow a presenter. A follower sees the events up to this moment, and no later ones. */
    presenter?: { readonly follows: boolean; readonly onrejoin: () => void };
    /** The diagram starts zoomed out to the entire game. */
    entire?: boolean;
    /** Things to do with this game. */
    actions?: Snippet;
    /** Above the findings. */
    children?: Snippet;
  }
  let {
    game,
    head,
    as = $bindable('all'),
    names = new Map(),
    name = '',
    presenter,
    entire = false,
    actions,
    children,
  }: Props = $props();

  provideCast(
    () => game.setting,
    () => names,
  );
  const Facts = viewerProtocol().replay?.Facts;
  const cast = castHere();
  /** The diagram has room beside the board. */
  const wide = new MediaQuery('print, (min-width: 1000px) and (min-height: 501px)');

  const { log } = $derived(game.track(as));
  const whole = $derived(game.session.kind === 'record' && log === null ? game.session : null);
  const absent = $derived(game.followsPlan ? cast.offstage(game.setting) : []);
  const follows = $derived(presenter?.follows === true);

  let diagramAsked = $state(false);
  let listing = $state(false);

  function press(event: KeyboardEvent): void {
    const shortcut = shortcutOf(event);
    if (shortcut === null) return;
    event.preventDefault();
    if (shortcut.type === 'keys') listing = true;
    else if (shortcut.type === 'rejoin') presenter?.onrejoin();
    else runShortcut(shortcut, head, game, as);
  }
</script>

<svelte:window onkeydown={press} />

{#snippet bar()}
  {#if game.session.kind === 'record'}
    <label class="row-2">
      <span class="eyebrow">{m.replay_as()}</span>
      <select class="select" bind:value={as}>
        <option value="all">{m.replay_as_all()}</option>
        {#each seatsIn(game.session).filter((seat) => !absent.includes(seat)) as seat (seat)}
          <option value={seat}>
            {cast.player(seat) === null ? cast.seat(seat) : cast.titled(seat, cast.label(seat))}
          </option>
        {/each}
      </select>
    </label>
  {:else if log !== null}<p class="small quiet">{m.replay_only_own({ who: cast.label(log.seat) })}</p>{/if}
  {#if whole !== null && !wide.current}
    <button class="button" onclick={() => (diagramAsked = !diagramAsked)}>
      {diagramAsked ? m.replay_show_board() : m.replay_show_diagram()}
    </button>
  {/if}
{/snippet}

{#snippet diagram()}
  {#if whole !== null && follows}
    <div class="moment"><MomentDiagram index={whole.index} seq={head.seq} moment={head.moment} /></div>
  {:else if whole !== null}
    <DiagramPanel session={whole} {head} {name} entire={entire && wide.current} />
  {/if}
{/snippet}

<div class="stage" class:one={whole === null} {@attach measureTop}>
  <Player
    {game}
    {head}
    {as}
    {bar}
    led={follows}
    picture={whole !== null && diagramAsked && !wide.current ? diagram : undefined}
  />
  {#if whole !== null && wide.current}<div class="side"><Soon>{@render diagram()}</Soon></div>{/if}
</div>
<Soon>
  <div class="page-body below stack-4">
    <div class="wrap-2 screen-only">
      {@render actions?.()}
      <select class="select speed" aria-label={m.replay_speed()} bind:value={head.speed}>
        {#each SPEEDS as speed (speed)}<option value={speed}>{m.replay_times({ speed })}</option>{/each}
      </select>
      <button class="button plain keys" onclick={() => (listing = true)}>{m.replay_keys()}</button>
    </div>
    {@render children?.()}
    {#if whole !== null}
      {#if Facts !== undefined && !game.followsPlan}<Facts index={whole.index} seq={head.seq} />{/if}
      {#if !follows || head.seq === head.last}
        <Findings {game} session={whole} {head} />
      {/if}
    {/if}
  </div>
  <KeyList bind:open={listing} hasPresenter={presenter !== undefined} />
</Soon>

<style>
  .stage {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    /* Below this height, the board no longer fits and the page scrolls. */
    height: clamp(var(--least, 32rem), 100svh - var(--top, 0px) - var(--below, var(--foot, 0px)), 60rem);
    border-bottom: 1px solid var(--edge);
  }
  label {
    flex: 1;
    min-width: 0;
    white-space: nowrap;
  }
  label select {
    min-width: 0;
    text-overflow: ellipsis;
  }
  .side {
    border-left: 1px solid var(--edge);
  }
  .moment {
    display: flex;
    height: 100%;
  }
  .below {
    grid-template-columns: minmax(0, 1fr);
  }
  .speed {
    margin-left: auto;
  }
  @media (min-width: 1000px) and (min-height: 501px) {
    .stage {
      /* The buttons below show, as a sign that the page goes on. */
      --below: calc(4.5rem + var(--foot, 0px));
      grid-template-columns: clamp(28rem, 36%, 37rem) minmax(0, 1fr);
    }
    .stage.one {
      grid-template-columns: minmax(0, 70rem);
      justify-content: center;
    }
  }
  @media (max-height: 500px) and (min-width: 38rem) {
    .stage {
      --least: 18rem;
    }
  }
  /* A phone has no keyboard. */
  @media (pointer: coarse) {
    .keys {
      display: none;
    }
  }
  @media print {
    .stage {
      display: block;
      height: auto;
    }
    .side {
      border: 0;
    }
  }
</style>
