<script lang="ts">
  import { keyOf } from '../../../platform/browser/keyboard.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import Icon from '../../../ui/parts/Icon.svelte';
  import { fitLetters, foldLetters, slotsIn } from './layout.ts';
  import Letter from './Letter.svelte';
  import type { LetterView } from './view.ts';

  /** The road to one server, with the letters that wait on it. Its pile opens over the valley, beside the logs. */
  interface Props {
    name: string;
    names: readonly string[];
    letters: readonly LetterView[];
    isBarred: boolean;
    /** The pixels in an em. */
    em: number;
    hinted: string | undefined;
    isOpen: boolean;
    /** Another gate's pile lies over this one. */
    isCovered: boolean;
    ontoggle: () => void;
    onpress: ((id: string) => void) | undefined;
  }
  let { name, names, letters, isBarred, em, hinted, isOpen, isCovered, ontoggle, onpress }: Props = $props();

  let width = $state(0);
  let height = $state(0);
  let pile = $state<HTMLElement>();
  /** In ems. A gate that hasn't been measured yet is taken for a phone's. */
  const [wide, high] = $derived([width / em || 17, height / em || 8]);
  /** Someone who only watches has no use for idle letters. */
  const waiting = $derived(
    letters.filter(({ id, state }) => onpress !== undefined || state !== 'idle' || id === hinted),
  );
  const { shown, piled } = $derived(foldLetters(waiting, slotsIn(wide, high), hinted));
  const live = $derived(piled.filter(({ state }) => state !== 'idle').length);
  const { columns, scale, isLow, isPileBelow } = $derived(
    isOpen ? fitLetters(wide, Infinity, waiting.length, false) : fitLetters(wide, high, shown.length, piled.length > 0),
  );
  const heading = $derived(m.raft_board_letters_to({ name }));

  function onkeydown(event: KeyboardEvent): void {
    if (!isOpen || keyOf(event) !== 'Escape') return;
    ontoggle();
    pile?.focus();
  }
</script>

<svelte:window {onkeydown} />

{#snippet some(list: readonly LetterView[])}
  {#each list as letter (letter.id)}
    <Letter {letter} sender={names[letter.from] ?? ''} isHinted={letter.id === hinted} {isLow} {onpress} />
  {/each}
{/snippet}

<div class="gate" class:covered={isCovered} bind:clientWidth={width} bind:clientHeight={height}>
  {#if shown.length === 0}<div class="road" class:barred={isBarred}>
      <Icon name={isBarred ? 'close' : 'leave'} />
    </div>{/if}
  <div
    class="letters"
    class:open={isOpen}
    class:pile-below={isPileBelow}
    style:--scale={scale}
    style:--columns={columns}
    role="group"
    aria-label={heading}
  >
    {#if !isOpen}{@render some(shown)}{/if}
    {#if isOpen || piled.length > 0}
      <button class="pile" class:live={live > 0 && !isOpen} aria-expanded={isOpen} onclick={ontoggle} bind:this={pile}>
        <Icon name={isOpen ? 'close' : 'letters'} />
        {#if isOpen}{heading}
        {:else if live > 0}{m.raft_board_more({ count: live })}
        {:else}{m.raft_board_pile({ count: piled.length })}{/if}
      </button>
    {/if}
    {#if isOpen}
      {@const idle = waiting.filter(({ state }) => state === 'idle')}
      {@render some(waiting.filter((letter) => !idle.includes(letter)))}
      {#if idle.length > 0}<p>{m.raft_board_piled()}</p>{/if}
      {@render some(idle)}
    {/if}
  </div>
</div>

<style>
  /* Letters never change a row's height, so none moves away from a finger. */
  .gate {
    --focus: var(--on-valley);
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    height: 0;
    min-height: 100%;
    color: var(--on-valley-2);
    forced-color-adjust: none;
  }
  .covered {
    visibility: hidden;
  }
  .road,
  .letters:not(.open) {
    grid-area: 1 / 1;
  }
  .road {
    display: flex;
    align-items: center;
    padding-left: 0.4em;
    background: radial-gradient(circle, currentColor 1px, transparent 1.3px) 0 50% / 7px 4px repeat-x content-box;
    color: var(--valley-line);
  }
  :global(li + li) > .gate {
    box-shadow: 0 -1px var(--valley-line);
  }
  .barred {
    color: var(--red-on-valley);
  }
  .letters {
    display: grid;
    grid-auto-rows: minmax(0, 4.7em);
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    align-content: center;
    gap: 2px;
    padding: 2px;
    font-size: calc(var(--scale) * 1em);
  }
  .pile-below {
    grid-template-rows: minmax(0, 4.7em) 1.5rem;
    row-gap: 0;
  }
  .pile-below .pile {
    flex-direction: row;
    gap: 0.3em;
  }
  .open {
    --t-sent: 0s;
    position: absolute;
    z-index: 2;
    inset: 0 0 0 auto;
    grid-auto-rows: 4.7em;
    align-content: start;
    width: var(--gate);
    row-gap: 0.3em;
    overflow-y: auto;
    background: var(--valley-deep);
  }
  .pile {
    display: flex;
    flex-direction: column;
    grid-column-end: -1;
    align-items: center;
    justify-content: center;
    padding: 0;
    border: 0;
    border-radius: var(--r-control);
    background: var(--valley);
    font-size: var(--size);
    cursor: pointer;
  }
  .pile:hover {
    color: var(--on-valley);
  }
  .pile.live {
    margin: 4px 4px 0 0;
    border-radius: var(--r-paper);
    background: var(--bright);
    box-shadow:
      1px -1px var(--valley),
      4px -4px #e3d6b8;
    color: var(--on-bright);
  }
  p {
    grid-column: 1 / -1;
    align-self: center;
    padding-inline: 0.6em;
    font-size: var(--size);
  }
  .open .pile {
    flex-direction: row-reverse;
    grid-column-start: 1;
    justify-content: space-between;
    padding: 0 0.6em;
  }
</style>
