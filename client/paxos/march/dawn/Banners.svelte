<script lang="ts">
  import { m } from '../../../i18n/generated/messages.js';
  import type { NightStory } from './story.ts';

  /** The race between the armies, after the first `run` forts. */
  let { story, run = story.taken }: { story: NightStory; run?: number } = $props();
</script>

<ul aria-label={m.march_dawn_banners()}>
  {#each story.armies as who, i (i)}
    {@const count = story.forts.slice(0, run).filter(({ tile }) => tile.army === i + 1).length}
    <li class:leads={run === story.taken && story.leaders.includes(i + 1)}>
      <span class="hidden">{m.march_banners({ who, count })}</span>
      {#key count}<b class="a{i + 1}" aria-hidden="true"><svg><use href="#emblem-{i + 1}" /></svg>{count}</b>{/key}
      <span class="who small" aria-hidden="true" title={who} data-cuts>{who}</span>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    gap: var(--s-1);
  }
  li {
    padding: 2px;
    border-radius: var(--r-control);
    text-align: center;
  }
  .leads {
    background: var(--raised);
    outline: 2px solid var(--line);
    outline-offset: -2px;
  }
  b {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: var(--s-1);
    font: 700 var(--text-5) / 1.2 var(--font-display);
    font-variant-numeric: lining-nums;
    animation: pop var(--t-mark) var(--ease);
  }
  svg {
    width: 0.8em;
    height: 0.8em;
  }
  .who {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  @keyframes pop {
    from {
      transform: scale(0.3);
    }
  }
</style>
