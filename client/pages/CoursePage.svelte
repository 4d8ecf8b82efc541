<script lang="ts">
  import type { Component } from 'svelte';
  import { itemWith, type PageId } from '../../shared/course/course.ts';
  import { route } from '../browser/navigation.ts';
  import CourseBar from '../course/CourseBar.svelte';
  import Opening from '../course/Opening.svelte';
  import Later from '../parts/Later.svelte';
  import Page from '../parts/Page.svelte';
  import WithAnyProtocol from '../parts/WithAnyProtocol.svelte';
  import { offeredProtocols } from '../protocol.ts';
  import { itemTitle } from '../words/course.ts';
  import NotFoundPage from './NotFoundPage.svelte';

  /** The body of each page. It takes no props, and has its own heading and its own link to the next item. */
  const BODIES: Readonly<Record<Exclude<PageId, 'replicas'>, () => Promise<{ readonly default: Component }>>> = {
    'who-knows': () => import('../paxos/course/WhoKnows.svelte'),
    'why-highest': () => import('../paxos/course/WhyHighest.svelte'),
    'replicated-log': () => import('../paxos/course/ReplicatedLog.svelte'),
    exam: () => import('../paxos/course/PaxosExam.svelte'),
    'quiet-term': () => import('../raft/course/QuietTerm.svelte'),
    'raft-and-paxos': () => import('../raft/course/RaftAndPaxos.svelte'),
    'side-by-side': () => import('../course/OneRaid.svelte'),
  };

  const protocols = offeredProtocols();
  const item = $derived(itemWith(route.params.id ?? ''));
</script>

{#if item?.kind === 'workshop'}
  {@const owner = protocols.find(({ outline }) => outline.workshops?.includes(item.id))}
  {#key item}
    <WithAnyProtocol of={owner ? { protocol: owner.outline.id } : {}}>
      {#snippet children({ workshopScreen })}
        {#if workshopScreen}
          <Later part={workshopScreen}>{#snippet children(Workshop)}<Workshop id={item.id} />{/snippet}</Later>
        {/if}
      {/snippet}
    </WithAnyProtocol>
  {/key}
{:else if item?.kind !== 'page'}
  <NotFoundPage />
{:else}
  <Page title={itemTitle(item)} footer={false}>
    {#snippet bar()}<CourseBar {item} />{/snippet}
    <!-- The opening comes with this page, so that the course starts without another round trip. -->
    {#if item.id === 'replicas'}<Opening />
    {:else}
      {#key item}<Later part={BODIES[item.id]}>{#snippet children(Body)}<Body />{/snippet}</Later>{/key}
    {/if}
  </Page>
{/if}
