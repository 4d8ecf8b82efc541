<script lang="ts">
  import { tick } from 'svelte';
  import { m } from '#messages';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import { ROSTER_QUERY, type DashboardAddress } from '#client/class/base/dashboard-address.ts';
  import { hidden } from '#client/class/base/hidden.svelte.ts';
  import MoreMenu from '#client/class/base/parts/MoreMenu.svelte';
  import NamesSwitch from '#client/class/base/parts/NamesSwitch.svelte';
  import TermStudents from './TermStudents.svelte';
  import OutcomesSwitch from '#client/class/meetings/rooms/OutcomesSwitch.svelte';
  import Enrolment, { type EnrolmentPage } from './Enrolment.svelte';

  let { model, view, address }: DashboardProps & { address: DashboardAddress } = $props();

  const uid = $props.id();
  const mayEdit = $derived(model.may('co-instructor'));
  // A notice above the tab may ask for some students while another page covers the table.
  let page = $derived<EnrolmentPage | null>(mayEdit && address.filter === ROSTER_QUERY.show ? 'roster' : null);

  async function showTable(): Promise<void> {
    if (address.filter === ROSTER_QUERY.show) address.showStudents();
    page = null;
    await tick();
    document.getElementById(uid)?.focus();
  }
</script>

{#snippet add(isFirstStep: boolean)}
  {#if mayEdit}
    <button class={['button', { primary: isFirstStep }]} id={uid} onclick={() => (page = 'roster')}>
      {m.students_add()}
    </button>
  {/if}
{/snippet}

{#snippet tools(isEmpty: boolean)}
  {#if hidden.names}<NamesSwitch />{/if}
  {#if hidden.outcomes}<OutcomesSwitch />{/if}
  {#if !isEmpty}{@render add(false)}{/if}
  <MoreMenu label={m.students_more()}>
    {#if mayEdit}
      <button class="button" onclick={() => (page = 'sections')}>{m.section_heading()}</button>
      <button class="button" onclick={() => (page = 'links')}>{m.links_heading()}</button>
    {/if}
    {#if !hidden.names}<NamesSwitch />{/if}
    {#if !hidden.outcomes}<OutcomesSwitch />{/if}
  </MoreMenu>
{/snippet}

<div hidden={page !== null}>
  <h2 class="hidden">{m.dashboard_tab_students()}</h2>
  <TermStudents {model} {view} {address} {tools}>
    {#snippet firstStep()}{@render add(true)}{/snippet}
  </TermStudents>
</div>
{#if mayEdit}<Enrolment {model} {view} {page} onback={() => void showTable()} />{/if}
