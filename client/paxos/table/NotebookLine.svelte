<script lang="ts">
  import type { Snippet } from 'svelte';
  import { m } from '../../i18n/generated/messages.js';
  import Icon from '../../parts/Icon.svelte';
  import Term from '../../parts/Term.svelte';
  import type { Column } from '../boards/past-notebook-entries.ts';
  import type { TermId } from '../../words/terms.ts';
  import { YES, type Copy } from './answer-sheet.ts';

  /** One line of the notebook: the current entry, earlier entries, and fields for a new entry. */
  interface Props {
    label: string;
    term: TermId;
    column: Column;
    /** The label of the button that opens the fields. */
    change: string;
    open: boolean;
    writes: boolean;
    copy: Copy | null;
    /** This command strikes out the current entry. */
    struck?: boolean;
    disabled?: boolean;
    onstrike?: (strike: string) => void;
    /** The input fields. */
    children: Snippet;
  }
  let {
    label,
    term,
    column,
    change,
    open,
    writes,
    copy,
    struck = false,
    disabled = false,
    onstrike,
    children,
  }: Props = $props();

  let asked = $state(false);
  const writing = $derived(writes && (open || asked));
</script>

<div class="line" role="group" aria-label={label}>
  <span class="label muted">{label}<Term of={term} below /></span>
  <span class="written hand">
    {#each column.struck as entry, i (i)}
      <s class="struck">
        <span class="hidden">{m.general_struck({ entry })}</span><span aria-hidden="true">{entry}</span>
      </s>
    {/each}
    {#if column.standing !== ''}<span class:struck>{column.standing}</span>
    {:else if !writing && copy === null}<span class="none">{m.general_empty()}</span>{/if}
  </span>
  {#if writes}
    <span class="fields">
      {#if writing && onstrike && column.standing !== ''}
        <label class="strike tap-line">
          <input
            class="small-tick-box"
            type="checkbox"
            checked={struck}
            {disabled}
            aria-label={m.general_strike_label()}
            onchange={({ currentTarget }) => onstrike(currentTarget.checked ? YES : '')}
          />{m.general_strike()}
        </label>
      {/if}
      {#if copy !== null}
        <button class="button copy" type="button" aria-pressed={copy.copied} {disabled} onclick={copy.toggle}>
          {m.general_copy({ entry: copy.entry })}
        </button>
      {/if}
      {#if writing}
        {@render children()}
      {:else}
        <button class="bare-button edit" type="button" aria-label={change} onclick={() => (asked = true)}>
          <Icon name="write" />
        </button>
      {/if}
    </span>
  {/if}
</div>

<style>
  .line {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 0.5rem;
    min-height: 3rem;
    border-top: 1px solid var(--ruling);
  }
  .label {
    flex: 1 1 auto;
    padding: 0.25rem 0;
    line-height: 1.25;
  }
  .written {
    display: inline-flex;
    flex-wrap: wrap;
    gap: 0 0.6rem;
    font-size: var(--text-5);
    line-height: 1.2;
    white-space: nowrap;
  }
  .none {
    font-weight: 400;
    font-size: var(--text-3);
    color: var(--ink-3);
  }
  .fields {
    display: inline-flex;
    flex-wrap: wrap;
    align-items: start;
    justify-content: end;
    gap: 0.4rem;
    margin-left: auto;
    padding: 2px 0;
  }
  .strike {
    gap: 0.35rem;
  }
  .copy {
    padding: 0 0.5rem;
    font-size: var(--text-2);
    white-space: nowrap;
  }
  .copy[aria-pressed='true'] {
    border-color: var(--action);
    box-shadow: inset 0 0 0 1px var(--action);
  }
  .edit {
    display: grid;
    place-items: center;
    width: var(--touch);
    height: var(--touch);
    margin-right: -0.5rem;
    color: var(--ink-2);
  }
</style>
