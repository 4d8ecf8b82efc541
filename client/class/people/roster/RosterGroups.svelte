<script lang="ts">
  import { grouped } from '#shared/class/base/collections.ts';
  import type { Section } from '#shared/class/base/sections.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { withIdentifier } from '#client/ui/words/identities.ts';
  import { listed } from '#client/ui/words/text.ts';
  import type { RosterGroup, GroupChoices, Grouping, GroupMember } from './roster-groups.ts';
  import SectionSelect from '../sections/SectionSelect.svelte';
  import TickBox from '#client/ui/parts/TickBox.svelte';

  /** Asks which of a roster's groups meet as sections, and where to put students who are in several of them. */
  let { grouping, choices = $bindable() }: { grouping: Grouping; choices: GroupChoices } = $props();

  /** Longer names get a line each. */
  const SHORT_NAME = 14;

  const uid = $props.id();

  const { groups, members } = $derived(grouping);
  const compound = $derived(groups.filter(({ isCompound }) => isCompound));
  const overlaps = $derived(grouped(members, ({ options }) => (options.length > 1 ? [JSON.stringify(options)] : [])));
  /** Compound names are hidden at first, because most are really lists of groups and there may be thousands. */
  let showsCompound = $state(false);
  $effect.pre(() => {
    if (compound.some(({ isTicked }) => isTicked)) showsCompound = true;
  });

  function tick(some: readonly RosterGroup[], on: boolean): void {
    choices = { ...choices, ticks: new Map([...choices.ticks, ...some.map(({ name }) => [name, on] as const)]) };
  }

  function pick(some: readonly GroupMember[], section: Section | null): void {
    choices = { ...choices, picks: new Map([...choices.picks, ...some.map(({ key }) => [key, section] as const)]) };
  }
</script>

{#snippet boxes(some: readonly RosterGroup[])}
  <div class={['short-list tick-columns', { 'one-column': some.some(({ name }) => name.length > SHORT_NAME) }]}>
    {#each some as group (group.name)}
      <TickBox checked={group.isTicked} onchange={() => tick([group], !group.isTicked)}>
        <span><bdi translate="no">{group.name}</bdi> <span class="quiet">({group.students})</span></span>
      </TickBox>
    {/each}
  </div>
{/snippet}

{#snippet picker(label: string, some: readonly GroupMember[])}
  {const [first] = $derived(some)}
  <div class="picker row-2">
    <bdi class={{ bold: some.length > 1 }} aria-hidden="true">{label}</bdi>
    <SectionSelect
      {label}
      sections={first?.options ?? []}
      none={m.section_none()}
      value={some.every(({ section }) => section === first?.section) ? first?.section : undefined}
      onchange={(section) => pick(some, section)}
    />
  </div>
{/snippet}

<fieldset class="breaks" aria-describedby={uid}>
  <legend class="heading-4">{m.roster_groups()}</legend>
  <p class="small muted" id={uid}>{m.roster_groups_words()}</p>
  {@render boxes(groups.filter(({ isCompound }) => !isCompound))}
  <button type="button" class="button" onclick={() => tick(groups, false)}>
    {m.roster_groups_none()}
  </button>
  {#if compound.length > 0}
    <details bind:open={showsCompound}>
      <summary class="unfolds small">{m.roster_groups_compound()}</summary>
      {#if showsCompound}{@render boxes(compound)}{/if}
    </details>
  {/if}
</fieldset>
{#each overlaps as [key, some] (key)}
  <fieldset class="breaks">
    <legend class="legend">
      {#if some.some(({ section }) => section === undefined)}<Icon name="warn" />{/if}
      {m.roster_groups_overlap({ count: some.length, groups: listed(some[0]?.options ?? []) })}
    </legend>
    <div class="short-list stack-1">
      {#if some.length > 1}{@render picker(m.roster_groups_everyone(), some)}{/if}
      {#each some as one, i (i)}{@render picker(withIdentifier(one.entry.name, one.entry), [one])}{/each}
    </div>
  </fieldset>
{/each}

<style>
  .short-list {
    padding: var(--s-1);
  }
  .picker > :global(*) {
    flex: 1 1 0;
    min-width: 0;
  }
</style>
