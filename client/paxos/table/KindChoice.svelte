<script lang="ts">
  import { m } from '../../i18n/generated/messages.js';
  import Choice from '../../table/Choice.svelte';
  import { KINDS, type Kind } from './compose-sheet.ts';

  /** Selects the kind of command. It shows the likely kinds first, and a button shows all kinds. */
  interface Props {
    kind: Kind | null;
    likely: readonly Kind[];
    onchange: (kind: Kind) => void;
  }
  let { kind, likely, onchange }: Props = $props();

  const uid = $props.id();

  const WORDS: Readonly<Record<Kind, () => string>> = {
    prepare: m.compose_prepare,
    accept: m.compose_accept,
    claim: m.compose_claim,
    announce: m.compose_announce,
  };

  const HINTS: Readonly<Partial<Record<Kind, () => string>>> = {
    prepare: m.compose_prepare_hint,
    claim: m.compose_claim_hint,
  };

  let all = $state(false);
  const shown = $derived(all || (kind !== null && !likely.includes(kind)) ? KINDS : likely);
</script>

<fieldset class:undecided={kind === null}>
  <legend class="hidden">{m.compose_kind()}</legend>
  {#if kind === null}
    {#each shown as choice (choice)}
      <Choice
        group="{uid}-kind"
        checked={false}
        words={WORDS[choice]()}
        hint={HINTS[choice]?.() ?? ''}
        onchoose={() => onchange(choice)}
      />
    {/each}
  {:else if shown.length > 1}
    {#each shown as choice (choice)}
      <label class="tap-line" class:checked={choice === kind}>
        <input
          class="choice-cover"
          type="radio"
          name="{uid}-kind"
          value={choice}
          checked={choice === kind}
          onchange={() => onchange(choice)}
        />{WORDS[choice]()}
      </label>
    {/each}
  {/if}
  {#if shown.length < KINDS.length}
    <button class="bare-button" type="button" onclick={() => (all = true)}>{m.compose_other()}</button>
  {/if}
</fieldset>

<style>
  fieldset {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.2rem;
    margin: -0.35rem 0;
  }
  .undecided {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 0.5rem;
    margin: 0;
  }
  .tap-line {
    position: relative;
    padding: 0 0.45rem;
    color: var(--ink-2);
  }
  .tap-line:has(:focus-visible) {
    outline: 3px solid var(--focus);
    outline-offset: -2px;
  }
  .undecided button {
    grid-column: 1 / -1;
  }
  .checked {
    border-bottom: 3px solid var(--action);
    color: var(--ink);
    font-weight: 700;
  }
  button {
    min-height: var(--touch);
    margin-left: auto;
    padding: 0 0.3rem;
    color: var(--ink-2);
    text-decoration: underline;
    text-underline-offset: 3px;
  }
</style>
