<script lang="ts">
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import type { PlanChoices, PlannedQuestion } from './roster-plan.ts';
  import { entryDetails } from './roster-words.ts';

  /** Asks whether a student's address has changed, or a namesake has joined. A wrong guess would give one the other's marks. */
  interface Props {
    questions: readonly PlannedQuestion[];
    onanswer: (answers: PlanChoices['answers']) => void;
  }
  let { questions, onanswer }: Props = $props();

  const uid = $props.id();

  /** A school that changes its domain changes every address. */
  const clear = $derived(questions.filter(({ keys }) => keys.length === 1));
</script>

{#snippet option(label: string, name: string, checked: boolean, answers: PlanChoices['answers'])}
  <label class="option">
    <input class="tick-box" type="radio" {name} {checked} onchange={() => onanswer(answers)} />
    <span>{label}</span>
  </label>
{/snippet}

<div class="callout breaks stack-2 one-column">
  {#if clear.length > 1}
    <div>
      <button
        type="button"
        class="button"
        onclick={() => onanswer(new Map(clear.map(({ key, keys }) => [key, keys[0] ?? null])))}
      >
        {m.roster_same_all({ count: clear.length })}
      </button>
    </div>
  {/if}
  <div class={['stack-2 one-column', { 'short-list': questions.length > 2 }]}>
    {#each questions as { key, entry, stored, keys, answer }, i (key)}
      <fieldset>
        <legend class="bold">
          {#if answer === undefined}<Icon name="warn" />{/if}
          {m.roster_same_question({ student: entryDetails(entry) })}
        </legend>
        {#each stored as old, at (keys[at])}
          {const label = $derived(m.roster_same_yes({ student: entryDetails(old) }))}
          {@render option(label, `${uid}-${i}`, answer === old, new Map([[key, keys[at] ?? null]]))}
        {/each}
        {@render option(m.roster_same_no(), `${uid}-${i}`, answer === null, new Map([[key, null]]))}
      </fieldset>
    {/each}
  </div>
</div>

<style>
  label {
    display: flex;
  }
  .short-list {
    padding: var(--s-1);
  }
</style>
