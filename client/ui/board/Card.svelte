<script lang="ts">
  import Icon from '../parts/Icon.svelte';
  import type { CardProps } from './pieces.ts';
  import { labelInName } from '../words/label-in-name.ts';

  /** A letter, pinned under its sender or on its way. With `onpress` it is a button. */
  let {
    title,
    detail = '',
    label,
    look = 'letter',
    icon,
    isOpen = false,
    caption = '',
    picked,
    hinted = false,
    move,
    onpress,
  }: CardProps = $props();
</script>

<!-- A label stands in for the face. It leaves out the caption, which may tick, and would then be read out again and again. -->
{#snippet face(name: string | undefined)}
  {const isNamed = $derived(name !== undefined)}
  {#if isNamed}<span class="hidden">{name}</span>{/if}
  {#if caption !== ''}<small class="muted" aria-hidden={isNamed}>{caption}</small>{/if}
  <b aria-hidden={isNamed}>
    {#if icon}<Icon name={icon} />{/if}{title}
  </b>
  {#if detail !== ''}<small aria-hidden={isNamed}>{detail}</small>{/if}
{/snippet}

{#if onpress}
  <button
    class={['face', look, { hinted, open: isOpen }]}
    type="button"
    data-move={move}
    aria-pressed={picked}
    aria-current={hinted ? 'step' : undefined}
    onclick={onpress}
  >
    {@render face(label && labelInName([title, detail], label))}{#if picked !== undefined}
      <span class="tick"><Icon name="check" /></span>
    {/if}
  </button>
{:else}
  <p class={['face', look, { hinted }]}>{@render face(label)}</p>
{/if}

<style>
  .face {
    position: relative;
    display: grid;
    align-content: center;
    min-height: var(--touch);
    padding: 2px var(--s-1);
    border: 1px solid var(--edge);
    border-radius: var(--r-paper);
    background: var(--slip);
    box-shadow: var(--lift-1);
    color: var(--ink);
    text-align: center;
  }
  b,
  small {
    display: block;
    font: 700 var(--text-2) / 1.15 var(--font-display);
    font-variant-numeric: lining-nums;
  }
  small {
    font: 400 var(--text-1) / 1.2 var(--font-body);
  }
  /* A large letter has its sender's colour along the top, and their wax seal. */
  :global(.grand) .face {
    min-height: calc(var(--touch) + var(--card-growth, 2) * var(--grow));
  }
  :global(.grand) :is(.letter, .old, .rival) {
    border-top: 4px solid var(--sender);
  }
  :global(.grand) .letter:not(.open) {
    background: linear-gradient(to top left, var(--edge) 50%, transparent 50%) 100% 100% / 0.875rem 0.875rem no-repeat
      var(--slip);
  }
  :global(.grand) .letter::before {
    content: '';
    position: absolute;
    top: -0.5rem;
    left: var(--s-2);
    width: 1.125rem;
    height: 1.125rem;
    border: 4px double var(--slip);
    border-radius: 50%;
    background: var(--sender);
  }
  :global(.grand:not(.narrow)) .face:not(.blank) b {
    font-size: var(--text-4);
  }
  :global(.crowded) .face {
    padding-inline: 0;
  }
  :global(.crowded) small {
    letter-spacing: -0.04em;
  }
  :global(.crowded) b {
    font-size: var(--text-1);
  }
  :global(.packed) .face :is(b, small) {
    font-family: var(--font-body);
    font-size: min(var(--text-1), 22vw / var(--camps));
    font-weight: 400;
    letter-spacing: -0.06em;
    overflow-wrap: anywhere;
  }
  .blank {
    border: 1px dashed var(--line);
    background: none;
    box-shadow: none;
    color: var(--ink-2);
  }
  .blank b {
    font: inherit;
    font-size: var(--text-1);
  }
  button.blank:not([aria-pressed]) b {
    color: var(--ink);
    font-weight: 700;
    text-decoration: underline;
  }
  b > :global(.icon) {
    display: inline-block;
    width: 0.9em;
    height: 0.9em;
    margin-right: 2px;
    vertical-align: -0.1em;
  }
  .old {
    border-style: dashed;
    background: var(--sunk);
    color: var(--ink-2);
  }
  .open {
    border: 1px dashed var(--on-valley);
    background: var(--valley-deep);
    color: var(--on-valley);
  }
  .rival {
    box-shadow:
      0 0 0 1px var(--valley-deep),
      0 0 0 3px var(--on-valley);
  }
  .burnt {
    border: 1px dashed var(--violation);
    background: var(--sunk);
  }
  .burnt b {
    text-decoration: line-through;
  }
  /* A card that has just arrived ignores a tap that was meant for the card before it. */
  button {
    border-color: var(--line);
    cursor: pointer;
    animation: ignore-taps 0s var(--t-settle) backwards;
  }
  [aria-pressed='true'] {
    border-color: var(--action);
    box-shadow: inset 0 0 0 2px var(--action);
  }
  .tick {
    position: absolute;
    top: -0.4rem;
    right: -3px;
    display: grid;
    border-radius: 50%;
    background: var(--action);
    color: var(--on-action);
  }
  /* An empty ring shows that the card can be selected. */
  [aria-pressed='false'] .tick {
    background: var(--raised);
    box-shadow: inset 0 0 0 1.5px var(--action);
  }
  [aria-pressed='false'] .tick > :global(.icon) {
    visibility: hidden;
  }
  .tick > :global(.icon) {
    width: 1rem;
    height: 1rem;
    padding: 2px;
  }
</style>
