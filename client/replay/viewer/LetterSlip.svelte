<script lang="ts">
  import { m } from '../../platform/i18n/generated/messages.js';
  import { viewerProtocol } from '../../protocol.ts';
  import { castHere } from '../../ui/parts/cast.ts';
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

  const WAYS = { walking: m.slip_to, held: m.slip_held, captured: m.slip_captured };

  const cast = castHere();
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
  <small data-cuts><span aria-hidden="true">{isUp ? '↑' : '↓'}&nbsp;</span>{WAYS[fate]({ to })}</small>
</svelte:element>

<style>
  .slip {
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
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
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
  :is(.held, .captured) small {
    color: var(--violation);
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
