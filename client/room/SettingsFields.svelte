<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import Choice from '../parts/Choice.svelte';
  import WithProtocol from '../parts/WithProtocol.svelte';
  import ScriptField from './ScriptField.svelte';
  import { armyCounts, chances, dawns, levels, walks } from './settings-choices.ts';
  import type { EditableSettings } from './settings-editor.svelte.ts';

  interface Props {
    draft: EditableSettings;
    /** True if the number of armies can be chosen here. For a room of a class, the class sets it. */
    armies?: boolean;
  }
  let { draft, armies = true }: Props = $props();
</script>

<WithProtocol of={draft.settings} full>
  {#snippet children(protocol)}{@const { outline, settingsFields: OwnFields } = protocol}
    <div class="settings">
      <Choice legend={m.lobby_level()} options={levels(draft)} />
      {#if armies}<Choice legend={m.lobby_armies()} options={armyCounts(outline, draft)} />{/if}
      <Choice legend={m.lobby_walk()} options={walks(draft)} />
      <Choice legend={m.lobby_captured()} options={chances(draft, 'capture')} />
      <Choice legend={m.lobby_delayed()} options={chances(draft, 'delay')} />
      <Choice legend={m.lobby_copied()} options={chances(draft, 'copy')} />
      {#if OwnFields !== undefined}<OwnFields {draft} advanced={false} />{/if}
      <Choice legend={m.lobby_dawn()} options={dawns(draft)} />
      <details class="full-row">
        <summary class="heading-3-tight">{m.lobby_advanced()}</summary>
        <div class="settings">
          {#if OwnFields !== undefined}<OwnFields {draft} advanced />{/if}
          <ScriptField {protocol} {draft} />
        </div>
      </details>
    </div>{/snippet}
</WithProtocol>

<style>
  .settings {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 18rem), 1fr));
    gap: var(--s-4) var(--s-5);
    align-items: start;
    min-width: 0;
  }
  .settings .settings > :global(:last-child) {
    grid-column: 1 / -1;
  }
  summary {
    display: flex;
    align-items: baseline;
    gap: var(--s-3);
    min-height: var(--touch);
    padding-top: var(--s-2);
    cursor: pointer;
  }
  summary::before {
    content: '';
    width: 0.5rem;
    height: 0.5rem;
    border: solid currentColor;
    border-width: 0 2px 2px 0;
    transform: translateY(-0.15rem) rotate(-45deg);
  }
  [open] > summary::before {
    transform: translateY(-0.15rem) rotate(45deg);
  }
</style>
