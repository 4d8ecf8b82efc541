<script lang="ts">
  import type { Section } from '#shared/class/base/sections.ts';
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import { ownSections } from './sections.ts';
  import SectionSelect from './SectionSelect.svelte';

  /** Limits a list or a file to one section. It appears only if there are several. */
  let { view, section = $bindable() }: { view: DashboardView; section: Section | null } = $props();

  const sections = $derived(ownSections(view));

  // A colleague may rename or remove the chosen section.
  $effect(() => {
    if (section !== null && (sections.length < 2 || !sections.includes(section))) section = null;
  });
</script>

{#if sections.length > 1}
  <SectionSelect {sections} none={m.section_all()} value={section} onchange={(one) => (section = one)} />
{/if}
