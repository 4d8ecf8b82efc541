<script lang="ts">
  import type { Section } from '../../../shared/class/model/sections.ts';
  import { m } from '../../i18n/generated/messages.js';

  interface Props {
    sections: readonly Section[];
    value: Section | null;
    /** What null is called. Without it, null is not offered. */
    none?: string | undefined;
    label?: string;
  }
  let { sections, value = $bindable(), none, label }: Props = $props();
</script>

<select
  class="select"
  aria-label={label ?? m.roster_role_section()}
  bind:value={() => value ?? '', (name: string) => (value = name || null)}
>
  {#if none !== undefined}<option value="">{none}</option>{/if}
  {#each sections as section (section)}<option value={section} translate="no">{section}</option>{/each}
</select>

<style>
  select {
    max-width: min(100%, 18rem);
  }
</style>
