<script lang="ts">
  import type { Section } from '#shared/class/base/sections.ts';
  import { m } from '#messages';

  interface Props {
    sections: readonly Section[];
    /** Undefined until the user has chosen. */
    value: Section | null | undefined;
    /** The label of the null option. If omitted, that option isn't offered. */
    none?: string | undefined;
    label?: string;
    onchange: (section: Section | null) => void;
  }
  let { sections, value, none, label, onchange }: Props = $props();

  /** No section has this name, because names are trimmed. */
  const UNCHOSEN = ' ';
</script>

<select
  class="select"
  aria-label={label ?? m.roster_role_section()}
  bind:value={() => (value === undefined ? UNCHOSEN : (value ?? '')), (name: string) => onchange(name || null)}
>
  {#if value === undefined}<option value={UNCHOSEN} disabled>{m.section_choose()}</option>{/if}
  {#if none !== undefined}<option value="">{none}</option>{/if}
  {#each sections as section (section)}<option value={section} translate="no">{section}</option>{/each}
</select>

<style>
  select {
    max-width: min(100%, 18rem);
  }
</style>
