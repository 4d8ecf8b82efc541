<script lang="ts">
  import type { Named } from '../../../shared/engine/game/protocol-id.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import Fold from '../parts/Fold.svelte';
  import WithViewer from '../parts/WithViewer.svelte';
  import { diagramOf, type DiagramPart } from './diagram-part.ts';
  import './diagram.css';

  /** The legend for the marks in a room's thumbnail. */
  let { setting }: { setting: Named } = $props();

  const marksOf = ({ key }: DiagramPart) =>
    [
      ['letter', m.key_letter],
      ['captured', m.key_captured],
      ...key,
      ['down', m.key_down],
      ['violation', m.key_broken],
    ] as const;
</script>

<Fold heading={m.key_title()}>
  <p>{m.key_lines()}</p>
  <WithViewer of={setting}>
    {#snippet children(protocol)}
      <ul>
        {#each marksOf(diagramOf(protocol)) as [mark, words] (mark)}
          <li>
            <svg class="in-small" viewBox="0 0 20 16" aria-hidden="true">
              {#if mark === 'letter'}<path class="thin" d="M3 2L15 12" /><path
                  class="head"
                  d="M17 14l-5 -1.5l3 -3.5z"
                />
              {:else if mark === 'captured'}<path class="cross" d="M6 4l8 8M14 4l-8 8" />
              {:else if mark === 'bracket'}<path class="promise" d="M12 3h-4v10h4" />
              {:else if mark === 'stamp'}<rect class="vote" x="6" y="4" width="8" height="8" />
              {:else if mark === 'diamond'}<path class="diamond" d="M10 2l5 6l-5 6l-5 -6z" />
              {:else if mark === 'page'}<path class="page" d="M6 4h8v8h-8z" />
              {:else if mark === 'doubt' || mark === 'down'}<path class={mark} d="M2 8h16" />
              {:else if mark === 'eye'}<path class="knows" d="M2 6h16M2 10h16" />
              {:else}<path class="violation" d="M10 2l6 11h-12z" />{/if}
            </svg>{words()}
          </li>
        {/each}
      </ul>
    {/snippet}
  </WithViewer>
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
