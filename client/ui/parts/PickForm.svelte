<script lang="ts" generics="Value">
  import type { Snippet } from 'svelte';
  import { m } from '#messages';

  /** Picks one of many options, and acts on it when the button is pressed. Shows nothing if there are none. */
  interface Props {
    label: string;
    button: string;
    groups: readonly {
      readonly label: string;
      readonly options: readonly { readonly label: string; readonly value: Value }[];
    }[];
    onpick: (value: Value) => void;
    /** Says what the button would do with the selected option. */
    effect?: Snippet<[Value]>;
  }
  let { label, button, groups, onpick, effect }: Props = $props();

  const uid = $props.id();

  /** The selection is kept as a string, because the option objects are rebuilt whenever the class changes. */
  let chosen = $state('');

  const filled = $derived(groups.filter(({ options }) => options.length > 0));
  const option = $derived(
    filled.flatMap(({ options }) => options).find(({ value }) => JSON.stringify(value) === chosen),
  );

  function pick(event: SubmitEvent): void {
    event.preventDefault();
    if (option !== undefined) onpick(option.value);
  }
</script>

{#if filled.length > 0}
  <form class="stack-1" onsubmit={pick}>
    <label class="muted small" for={uid}>{label}</label>
    <div class="row-2">
      <select
        class="select"
        id={uid}
        value={option === undefined ? '' : chosen}
        onchange={({ currentTarget }) => (chosen = currentTarget.value)}
      >
        <option value="">{m.dashboard_choose()}</option>
        {#each filled as group (group.label)}
          <optgroup label={group.label}>
            {#each group.options as one (JSON.stringify(one.value))}
              <option value={JSON.stringify(one.value)}>{one.label}</option>
            {/each}
          </optgroup>
        {/each}
      </select>
      <button class="button" aria-disabled={option === undefined} aria-describedby={effect && `${uid}-effect`}>
        {button}
      </button>
    </div>
    {#if effect}
      <div id="{uid}-effect" aria-live="polite">
        {#if option}{@render effect(option.value)}{/if}
      </div>
    {/if}
  </form>
{/if}

<style>
  select {
    flex: 1;
    width: 0;
  }
</style>
