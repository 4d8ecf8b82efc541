<script lang="ts">
  import { JOINING_RULES, type JoiningRule } from '#shared/class/base/people.ts';
  import { m } from '#messages';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import RadioRow from '../../base/parts/RadioRow.svelte';
  import { joiningName, lacksRoster } from './joining-words.ts';

  /** The class's one setting for who may join under a new name. */
  let { model, view }: DashboardProps = $props();

  const uid = $props.id();

  /** A separate derived value, or every new view would undo a choice that the server has yet to confirm. */
  const stored = $derived(view.joining);
  let chosen = $derived(stored);

  const hints = $derived({
    anybody: m.joining_anybody_words(),
    roster: m.joining_roster_words(),
    nobody: view.course ? m.joining_nobody_course() : m.joining_nobody_words(),
    'no-pin': m.joining_no_pin_words(),
  });

  async function choose(joining: JoiningRule): Promise<void> {
    chosen = joining;
    if ((await model.teach({ type: 'set-joining', joining })) !== null) chosen = stored;
  }
</script>

<fieldset>
  <legend class="legend">{m.joining_legend()}</legend>
  {#each JOINING_RULES as rule (rule)}
    <RadioRow
      name={uid}
      label={joiningName(rule)}
      hint={hints[rule]}
      checked={rule === chosen}
      onchoose={() => void choose(rule)}
    />
  {/each}
</fieldset>
{#if lacksRoster(view)}<p class="callout" role="alert">{m.joining_no_roster()}</p>{/if}
<p class="small muted">{m.joining_signs_nobody_out()}</p>
