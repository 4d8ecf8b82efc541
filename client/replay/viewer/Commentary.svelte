<script lang="ts">
  import { tick } from 'svelte';
  import { causesIn } from '../../../shared/engine/replay/account.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { castHere } from '../../ui/parts/cast.ts';
  import EventLink from '../../ui/parts/EventLink.svelte';
  import Icon from '../../ui/parts/Icon.svelte';
  import { viewerProtocol } from '../../protocol.ts';
  import Caption from './Caption.svelte';
  import type { ReplayedGame } from './game.svelte.ts';
  import { lineIndexAt, moverIn, seqOfLine, type MoveLine } from './moves.ts';
  import type { Position } from './position.svelte.ts';

  /** The caption. At a mistake, it adds what followed, and offers to correct the move or to play it again. */
  interface Props {
    position: Position;
    led: boolean;
    /** Shows a corrected game, or the game as played again. */
    onshow: (game: ReplayedGame) => void;
  }
  let { position, led, onshow }: Props = $props();

  const cast = castHere();
  const PlayOn = viewerProtocol().replay?.PlayOn;
  const { game, head, as, lines, line, story } = $derived(position);
  const { correction } = $derived(game);
  const { session } = $derived(correction?.played ?? game);

  const wrong = $derived(led ? null : (correction?.line ?? (line?.fault ? line : null)));
  const fault = $derived(correction === null && position.track.log === null ? wrong?.fault : undefined);
  const isBlamed = $derived(game.account !== null && causesIn(game.account).some(({ seq }) => seq === fault?.seq));
  const followed = $derived.by(() => {
    const found = fault ? game.consequences(fault).flatMap((seq) => lines[lineIndexAt(lines, seq)] ?? []) : [];
    return [...new Set(found)].filter((one) => one !== wrong && one.events.length > 0);
  });

  const playedLines = $derived(correction?.played.lines(as) ?? []);
  const replaced = $derived(line?.change && playedLines[lineIndexAt(playedLines, line.last)]);

  /** At the end, where the next step is to look back. */
  const isOver = $derived(!led && position.seq === position.last);
  const firstWrong = $derived(lines.find((one) => one.fault));

  /** A phone has room for the whole explanation only at the cost of the board. */
  let expanded = $state(false);
  let root: HTMLElement;

  function toggle(mistake: MoveLine): void {
    const next = correction?.played ?? game.corrected(mistake);
    head.go(next.correction?.from ?? seqOfLine(mistake));
    onshow(next);
  }

  /** The button that was pressed goes away, so the caption takes the focus. */
  async function go(seq: number): Promise<void> {
    head.go(seq);
    await tick();
    root.focus({ preventScroll: true });
  }
</script>

<div
  class={['commentary no-outline', { wrong, corrected: correction, expanded: expanded && wrong }]}
  tabindex="-1"
  bind:this={root}
>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (a long explanation scrolls) -->
  <div class="text" role="group" aria-label={m.why_comment()} tabindex="0">
    <Caption {position} {led} />
    {#if fault}
      <div class="aside">
        <b>{m.why_followed()}</b>
        <ol aria-label={m.why_followed()}>
          {#each followed as one (one)}
            <li><EventLink seq={seqOfLine(one)} words={game.words(one, as, cast)} /></li>
          {/each}
          <li>
            {isBlamed ? story?.headline.words : story?.upset === 'broken' ? m.why_not_blamed() : m.why_harmless()}
          </li>
        </ol>
      </div>
    {:else if correction && line && replaced}
      <dl class="aside">
        <dt class="bold">{m.why_as_played()}</dt>
        <dd><s>{correction.played.words(replaced, as, cast)}</s></dd>
        {#if line.change === 'changed' && position.here.length > 0}
          <dt class="bold">{m.why_instead()}</dt>
          <dd>{game.words(line, as, cast)}</dd>
        {/if}
      </dl>
    {/if}
  </div>
  {#if wrong && session.kind === 'record'}
    <div class="choices">
      {#if game.part.correct !== undefined}
        <button class="button primary" onclick={() => toggle(wrong)}>
          <Icon name={correction ? 'back' : 'check'} />{correction ? m.why_mended_hide() : m.why_mended_show()}
        </button>
      {/if}
      {#if PlayOn}<PlayOn {session} seq={wrong.first - 1} seat={moverIn(wrong)} />{/if}
      <button class="button plain why" aria-expanded={expanded} onclick={() => (expanded = !expanded)}>
        {expanded ? m.why_less() : m.why_more()}
      </button>
    </div>
  {:else if isOver}
    <div class="choices">
      <button class="button" onclick={() => void go(0)}><Icon name="first" />{m.replay_to_start()}</button>
      {#if firstWrong}
        <button class="button" onclick={() => void go(seqOfLine(firstWrong))}>
          <Icon name="warn" />{m.replay_to_mistake()}
        </button>
      {/if}
    </div>
  {/if}
</div>

<style>
  .commentary {
    display: flex;
    flex-direction: column;
    gap: var(--s-1);
    height: var(--comment, auto);
    padding: 0.4rem var(--s-3) 0.4rem var(--s-2);
    border-left: 4px solid transparent;
  }
  .wrong {
    border-left-color: var(--violation);
  }
  .corrected {
    border-left-color: var(--army-3);
  }
  .text {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    align-content: start;
    gap: var(--s-1) var(--s-5);
    min-height: 0;
    overflow-y: auto;
  }
  .text > :global(.caption) {
    flex: 4 1 21rem;
    min-width: 0;
  }
  .aside {
    flex: 1 1 14rem;
    font-size: var(--text-1);
    line-height: 1.3;
  }
  li {
    display: flex;
    align-items: baseline;
    gap: var(--s-1);
  }
  li::before {
    content: '→';
    color: var(--ink-3);
  }
  li :global(button) {
    min-height: 1.5rem;
  }
  dd {
    margin-bottom: var(--s-1);
  }
  .choices {
    display: flex;
    align-items: center;
    gap: var(--s-2);
  }
  .why {
    display: none;
  }
  @media (max-width: 760px) and (min-height: 501px) {
    .choices .button.why {
      display: block;
      flex: none;
      text-decoration: underline;
    }
    .wrong:not(.expanded) .aside,
    .wrong:not(.expanded) :global(.reason) {
      display: none;
    }
    .wrong {
      height: auto;
      min-height: var(--comment);
      max-height: 50vh;
    }
  }
  @media (max-width: 600px), (max-height: 500px) {
    .choices .button.primary {
      flex: 1.3;
    }
    .choices :global(.icon) {
      display: none;
    }
    .choices :global(.button) {
      flex: 1;
      padding: 0 var(--s-2);
      font-size: var(--text-1);
      line-height: 1.15;
    }
  }
</style>
