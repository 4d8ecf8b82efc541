<script lang="ts">
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { fitLetters, foldLetters, letterCapacity } from './layout.ts';
  import Letter from './Letter.svelte';
  import type { LetterView } from './view.ts';

  /** The road to one server, with the letters that wait on it. Letters stay in their lane, so an overflowing pile is paginated. */
  interface Props {
    name: string;
    names: readonly string[];
    letters: readonly LetterView[];
    isBarred: boolean;
    /** The pixels in an em. */
    em: number;
    hinted: string | undefined;
    /** The page of the pile that is shown, from 1. At 0, the pile is closed. */
    page: number;
    onturn: (page: number) => void;
    onpress: ((id: string) => void) | undefined;
  }
  let { name, names, letters, isBarred, em, hinted, page, onturn, onpress }: Props = $props();

  let width = $state(0);
  let height = $state(0);
  // The gate's size in ems. Until it has been measured, a phone's size is assumed.
  const wide = $derived(width / em || 17);
  const high = $derived(height / em || 8);
  /** Idle letters, which would change nothing, are hidden from someone who only watches. */
  const waiting = $derived(
    letters.filter(({ id, state }) => onpress !== undefined || state !== 'idle' || id === hinted),
  );
  const slots = $derived(letterCapacity(wide, high));
  const { shown, piled } = $derived(foldLetters(waiting, slots, hinted));
  const rest = $derived(piled.slice(page * (slots - 1)));
  const drawn = $derived(page === 0 ? shown : piled.slice((page - 1) * (slots - 1), page * (slots - 1)));
  const live = $derived(rest.filter(({ state }) => state !== 'idle').length);
  const hasPile = $derived(page > 0 || piled.length > 0);
  const { columns, scale, isLow, isPileBelow } = $derived(fitLetters(wide, high, drawn.length, hasPile));
  /** Appends that lie side by side keep one layout, so that they can be compared. */
  const isSqueezed = $derived(isLow && drawn.some((one) => one.kind === 'append' && one.previousTerm !== undefined));
</script>

<div class="gate" bind:clientWidth={width} bind:clientHeight={height}>
  {#if drawn.length === 0}
    <div class={['road', { barred: isBarred }]}>
      <Icon name={isBarred ? 'close' : 'leave'} />
    </div>
  {/if}
  <div
    class={['letters', { open: page > 0, 'pile-below': isPileBelow }]}
    style:--scale={scale}
    style:--columns={columns}
    role="group"
    aria-label={m.raft_board_letters_to({ name })}
  >
    {#each drawn as letter (letter.id)}
      <Letter {letter} sender={names[letter.from] ?? ''} isHinted={letter.id === hinted} {isSqueezed} {onpress} />
    {/each}
    {#if hasPile}
      <button class={['pile', { live: live > 0 }]} onclick={() => onturn(rest.length > 0 ? page + 1 : 0)}>
        <Icon name={rest.length > 0 ? 'letters' : 'close'} />
        {#if live > 0}
          {m.raft_board_more({ count: live })}
        {:else}
          {m.raft_board_pile({ count: rest.length })}
        {/if}
      </button>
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
  .road,
  .letters {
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
</style>
