<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { pressedKey } from '../../platform/browser/keyboard.ts';
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';
  import type { PlanLine, PlanSection } from '../../ui/parts/plan-sections.ts';
  import PlanCard from '../../ui/parts/PlanCard.svelte';
  import { textDifferences } from './differences.ts';

  interface Props {
    plan: readonly PlanSection[];
    /** The choices for each unlocked line, or for its gap if it has one. The choice that matches the present text is selected. */
    choices: Partial<Record<string, readonly { id: string; text: string; note?: string | undefined }[]>>;
    onpick: (line: string, choice: string) => void;
    faulty?: readonly string[];
  }
  let { plan, choices, onpick, faulty = [] }: Props = $props();

  const uid = $props.id();
  const wide = new MediaQuery('min-width: 62rem');
  const unlocked = $derived(plan.flatMap(({ lines }) => lines.flatMap(({ id }) => (choices[id]?.length ? [id] : []))));
  /** A single unlocked line is always open. A phone folds the locked lines, which would push its choices off the screen. */
  const isSingle = $derived(unlocked.length === 1);
  const canFold = $derived(isSingle && !wide.current);
  let isWhole = $state(false);
  let open = $state<string | null>(null);

  const shown = $derived(
    canFold && !isWhole
      ? plan
          .map((section) => ({ ...section, lines: section.lines.filter(({ id }) => unlocked.includes(id)) }))
          .filter(({ lines }) => lines.length > 0)
      : plan,
  );

  const elementOf = (line: string): HTMLElement | null => document.getElementById(`${uid}-${line}`);

  export const openLine = (): string | null => open;

  /** Moves the focus to a line and brings it into view, with or without its choices. */
  export async function show(line: string, isOpen: boolean): Promise<void> {
    open = isOpen ? line : null;
    await tick();
    elementOf(line)?.focus({ preventScroll: true });
    elementOf(line)?.parentElement?.scrollIntoView({ block: 'nearest' });
  }

  function close(): void {
    if (open !== null) elementOf(open)?.focus();
    open = null;
  }

  /** Ignores the second half of a double tap, which would land on a choice of the next line if that has just opened. */
  function pick({ detail }: MouseEvent, line: string, choice: string): void {
    if (detail > 1) return;
    close();
    onpick(line, choice);
  }

  function closeOnEscape(event: KeyboardEvent): void {
    if (pressedKey(event) === 'Escape') close();
  }
</script>

{#snippet control(line: PlanLine, words: Snippet<[PlanLine]>)}
  {const id = $derived(`${uid}-${line.id}`)}
  <div class="control">
    {#if isSingle}
      <p {id} class="line row-2">{@render words(line)}</p>
    {:else}
      <button
        {id}
        class="line row-2 bare-button"
        aria-expanded={open === line.id}
        onclick={() => void show(line.id, open !== line.id)}
        onkeydown={closeOnEscape}
      >
        {#if line.gap === undefined}
          {@render words(line)}
        {:else}
          <span>
            {line.gap.before}{#if line.gap.words === null}
              <span class="blank">
                <span class="hidden">{m.design_blank()}</span>
              </span>
            {:else}
              <b>{line.gap.words}</b>
            {/if}{line.gap.after}
          </span>
          {#if line.term !== ''}<i class="chip">{line.term}</i>{/if}
        {/if}
        <Icon name={open === line.id ? 'up' : 'down'} />
      </button>
    {/if}
    {#if isSingle || open === line.id}
      {const differences = $derived(textDifferences(choices[line.id]?.map(({ text }) => text) ?? []))}
      <div class="choices stack-1" role="group" aria-labelledby={id}>
        {#each choices[line.id] ?? [] as choice, index (choice.id)}
          {const own = $derived(differences[index])}
          {const isCurrent = $derived(choice.text === (line.gap === undefined ? line.text : line.gap.words))}
          <button
            class="choice button"
            aria-current={isCurrent || undefined}
            data-choice={choice.id}
            onclick={(event) => pick(event, line.id, choice.id)}
            onkeydown={closeOnEscape}
          >
            <span>
              {#if own}{own.before}<b>{own.words}</b>{own.after}{:else}{choice.text}{/if}
              {#if choice.note}<i class="note muted small bold">{choice.note}</i>{/if}
            </span>
            {#if isCurrent}<Icon name="check" />{/if}
          </button>
        {/each}
      </div>
    {/if}
  </div>
{/snippet}

<div class={['editor', { many: !isSingle }]}>
  <PlanCard plan={shown} {faulty} {unlocked} {control} />
  {#if canFold}
    <button class="button plain small" aria-expanded={isWhole} onclick={() => (isWhole = !isWhole)}>
      {m.pseudocode_whole()}<Icon name={isWhole ? 'up' : 'down'} />
    </button>
  {/if}
</div>

<style>
  .editor {
    display: grid;
  }
  /* The margins keep an opened line clear of a sticky header and a sticky row of buttons. */
  .control {
    scroll-margin-block: var(--s-2) 4rem;
  }
  .many :global(li) {
    border-top: 1px solid var(--edge);
  }
  .many :global(:is(li.locked, .role)) {
    padding-block: var(--s-1);
  }
  .many .line {
    min-height: 2.75rem;
    padding-block: 2px;
  }
  /* The officer's lines stand beside the general's, so that the whole plan is in view. */
  @media (min-width: 62rem) {
    .many :global(.whole) {
      display: grid;
      grid-template: auto auto auto 1fr / 1fr 1fr;
      grid-auto-flow: column;
      column-gap: var(--s-4);
    }
    .many :global(ol:first-of-type) {
      grid-row: span 3;
    }
  }
  .line {
    width: 100%;
    min-height: var(--touch);
    padding: var(--s-1) var(--s-2) var(--s-1) var(--s-4);
    color: inherit;
    font: inherit;
    text-align: start;
  }
  .line > :global(:first-child) {
    flex: 1;
  }
  .line b {
    color: var(--action);
    font-weight: 600;
  }
  .blank {
    position: relative;
    display: inline-block;
    width: 4.5em;
    margin-inline: 0.15em;
    border-bottom: 2px dashed var(--action);
  }
  .chip {
    flex: none;
  }
  button.line:hover {
    background: color-mix(in srgb, var(--ink) 6%, transparent);
  }
  button.line:focus-visible {
    outline-offset: -3px;
  }
  .choices {
    padding: var(--s-2) var(--s-2) var(--s-2) var(--s-4);
    background: var(--raised);
  }
  .choice {
    justify-content: space-between;
    padding: var(--s-1) var(--s-2);
    font-size: var(--text-2);
    font-weight: 400;
    line-height: 1.25;
    text-align: start;
  }
  .choice b {
    text-decoration: underline var(--line);
    text-underline-offset: 0.2em;
  }
  .choice[aria-current='true'] {
    border-color: var(--action);
    box-shadow: inset 0 0 0 1px var(--action);
  }
  .note {
    display: block;
  }
</style>
