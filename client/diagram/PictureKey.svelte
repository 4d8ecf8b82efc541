<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import Fold from '../parts/Fold.svelte';
  import './diagram.css';

  /** The legend for the marks in a room's thumbnail. */
  const MARKS = [
    { mark: 'letter', words: m.key_letter },
    { mark: 'captured', words: m.key_captured },
    { mark: 'promise', words: m.key_promise },
    { mark: 'vote', words: m.key_accepted },
    { mark: 'chosen', words: m.key_chosen },
    { mark: 'knows', words: m.key_knows },
    { mark: 'violation', words: m.key_broken },
  ] as const;
</script>

<Fold heading={m.key_title()}>
  <p>{m.key_lines()}</p>
  <ul>
    {#each MARKS as { mark, words } (mark)}
      <li>
        <svg class="in-small" viewBox="0 0 20 16" aria-hidden="true">
          {#if mark === 'letter'}<path class="thin" d="M3 2L15 12" /><path class="head" d="M17 14l-5 -1.5l3 -3.5z" />
          {:else if mark === 'captured'}<path class="cross" d="M6 4l8 8M14 4l-8 8" />
          {:else if mark === 'promise'}<path class="promise" d="M12 3h-4v10h4" />
          {:else if mark === 'vote'}<rect class="vote" x="6" y="4" width="8" height="8" />
          {:else if mark === 'chosen'}<path class="diamond" d="M10 2l5 6l-5 6l-5 -6z" />
          {:else if mark === 'knows'}<path class="knows" d="M2 6h16M2 10h16" />
          {:else}<path class="violation" d="M10 2l6 11h-12z" />{/if}
        </svg>{words()}
      </li>
    {/each}
  </ul>
</Fold>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 15rem), 1fr));
    gap: var(--s-1) var(--s-4);
    padding-top: var(--s-2);
  }
  li {
    display: flex;
    align-items: center;
    gap: var(--s-2);
  }
  svg {
    flex: none;
    width: 1.75rem;
    height: 1.4rem;
  }
  .knows {
    stroke: var(--known);
  }
</style>
