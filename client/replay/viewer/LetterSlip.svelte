<script lang="ts">
  import { m } from '#messages';
  import { viewerProtocol } from '../../protocol.ts';
  import Badge from '../../ui/parts/Badge.svelte';
  import { useCast } from '../../ui/parts/cast.ts';
  import { partiesTo } from '../../ui/words/vanguard.ts';
  import type { RoadLetter } from './letters-on-roads.ts';

  /** A letter in the valley: what it says, whom it is for, and whether the red army has it. */
  interface Props extends RoadLetter {
    /** It is going to the far edge. */
    isUp: boolean;
    picked: boolean;
    onpress: (() => void) | undefined;
  }
  let { letter, fate, copies = 1, isUp, picked, onpress }: Props = $props();

  const cast = useCast();
  const { words } = viewerProtocol();
  const { from, to } = $derived(partiesTo(letter, words, cast));
</script>

<svelte:element
  this={onpress ? 'button' : 'p'}
  role={onpress && 'button'}
  class={['slip', `a${cast.army(letter.from)}`, fate, { up: isUp }]}
  aria-pressed={onpress && picked}
  data-letter={letter.id}
  onclick={onpress}
>
  <b>{words.letter(letter)}{copies > 1 ? ` ×${copies}` : ''}</b>
  <span class="hidden">{m.slip_from({ from })}</span>
  <small>
    <span aria-hidden="true">{isUp ? '↑' : '↓'}</span><Badge seat={letter.to} />
    <span class="to" data-cuts>{m.slip_to({ to })}</span>
    {#if fate !== 'walking'}<i>{fate === 'held' ? m.slip_held() : m.slip_captured()}</i>{/if}
  </small>
</svelte:element>

<style>
  .slip {
    position: relative;
    display: grid;
    min-width: 0;
    padding: 2px;
    border: 0;
    border-left: 4px solid;
    font-size: var(--text-1);
    text-align: center;
  }
  b,
  small {
    color: var(--ink);
    font-size: inherit;
    line-height: 1.15;
  }
  b {
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  small {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 3px;
    overflow: hidden;
    white-space: nowrap;
  }
  small > * {
    line-height: inherit;
  }
  small :global(.badge) {
    width: 1.15em;
    height: 1.15em;
  }
  .to {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  :global(.whole-names) .to {
    white-space: normal;
  }
  /* Hide the addressee visually where space is short, because the badge shows it too. */
  :global(.packed) .to,
  :global(.whole-names .narrow) .to,
  :global(.narrow) :not(.walking) > small .to {
    position: absolute;
    width: 1px;
    clip-path: inset(50%);
  }
  button {
    --focus: var(--on-valley);
    cursor: pointer;
  }
  button:hover,
  [aria-pressed='true'] {
    outline: 2px solid var(--on-valley);
    outline-offset: 1px;
  }
  .held,
  .captured {
    background: var(--violation-soft);
  }
  i {
    color: var(--violation);
    font-style: normal;
    font-weight: 600;
  }
  .captured b {
    text-decoration: line-through;
  }
  @media (prefers-reduced-motion: no-preference) {
    .walking {
      animation: walk var(--t-walk, 0s) ease-in-out;
    }
  }
  .up {
    --behind: 3rem;
  }
  @keyframes walk {
    from {
      opacity: 0;
      transform: translateY(var(--behind, -3rem));
    }
  }
  @media (min-width: 62rem) {
    b {
      font-size: var(--text-2);
    }
  }
</style>
