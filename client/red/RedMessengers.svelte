<script lang="ts">
  import { tick } from 'svelte';
  import type { RedCommand } from '../../shared/game/commands.ts';
  import { m } from '../i18n/generated/messages.js';
  import Badge from '../parts/Badge.svelte';
  import type { Walker } from '../play/red-army-view.ts';
  import { wayWords } from '../words/letters.ts';
  import { castHere } from '../parts/cast.ts';

  interface Props {
    walkers: readonly Walker[];
    now: number;
    command: (command: RedCommand) => void;
  }
  let { walkers, now, command }: Props = $props();

  const cast = castHere();

  const DELAY_MS = 10_000;

  let list = $state<HTMLElement>();
  let heading = $state<HTMLElement>();

  /** When a messenger arrives or is captured, its buttons disappear. The focus then moves to the next row. */
  $effect.pre(() => {
    // Runs on every change of `walkers`.
    void walkers;
    const rows = [...(list?.children ?? [])];
    const at = rows.findIndex((row) => row.contains(document.activeElement));
    const row = rows[at];
    if (row === undefined) return;
    void tick().then(() => {
      if (document.activeElement !== document.body) return;
      const next = row.isConnected ? row : list?.children[Math.min(at, list.children.length - 1)];
      (next?.querySelector('button') ?? heading)?.focus();
    });
  });

  function stateWords({ held, slowed, left, since }: Walker): string {
    const seconds = Math.max(0, Math.floor((now - (held ? since : left)) / 1000));
    if (held) return m.red_held({ seconds });
    return slowed ? m.red_slowed() : m.red_walks({ seconds });
  }

  function label(what: string, walker: Walker): string {
    const way = wayWords(walker, cast);
    return walker.copy > 1 ? m.red_of_copy({ what, way, copy: walker.copy }) : m.red_of({ what, way });
  }
</script>

{#snippet act(walker: Walker, what: string, order: RedCommand)}
  <button class="button" aria-label={label(what, walker)} onclick={() => command(order)}>{what}</button>
{/snippet}

<section class="card" aria-labelledby="valley-heading">
  <h2 class="heading-4" id="valley-heading" tabindex="-1" bind:this={heading}>{m.red_valley()}</h2>
  {#if walkers.length === 0}<p>{m.red_none()}</p>
    <p class="quiet">{m.red_waiting()}</p>{/if}
  <ul bind:this={list}>
    {#each walkers as walker (walker.key)}
      {@const one = { letter: walker.letter, copy: walker.copy }}
      <li class="ruled" class:held={walker.held}>
        <Badge seat={walker.from} />
        <p>
          <b class="item-title">{wayWords(walker, cast)}</b>
          {#if walker.copy > 1}<span class="small">{m.watch_copy({ copy: walker.copy })}</span>{/if}
        </p>
        <span class="state small">{stateWords(walker)}</span>
        <div class="line-1">
          {@render act(walker, m.watch_capture(), { type: 'capture', ...one })}
          <!-- One button for hold and release, so that it keeps the keyboard focus. -->
          {@render act(walker, walker.held ? m.watch_release() : m.watch_hold(), {
            type: walker.held ? 'release' : 'hold',
            ...one,
          })}
          {#if !walker.held}
            {@render act(walker, m.red_slow({ seconds: DELAY_MS / 1000 }), { type: 'delay', ...one, by: DELAY_MS })}
          {/if}
          {@render act(walker, m.watch_copy_it(), { type: 'copy', ...one })}
        </div>
      </li>
    {/each}
  </ul>
</section>

<style>
  section {
    padding: var(--s-3) var(--s-4);
  }
  h2 {
    padding-bottom: var(--s-2);
  }
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    gap: var(--s-2) var(--s-3);
    align-items: center;
  }
  p > * {
    display: block;
  }
  .small {
    color: var(--ink-2);
  }
  .state {
    font-weight: 600;
  }
  .held .state {
    text-decoration: underline dashed;
    text-underline-offset: 0.25em;
  }
  div {
    grid-column: 1 / -1;
  }
  .button {
    flex: 1 1 auto;
    padding: 0 var(--s-2);
  }
</style>
