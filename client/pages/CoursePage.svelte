<script lang="ts">
  import type { Component } from 'svelte';
  import { itemWith, type PageId } from '../../shared/course/course.ts';
  import { route } from '../browser/navigation.ts';
  import CourseBar from '../course/CourseBar.svelte';
  import Later from '../parts/Later.svelte';
  import Page from '../parts/Page.svelte';
  import { itemTitle } from '../words/course.ts';
  import NotFoundPage from './NotFoundPage.svelte';

  /** The body of each page. It takes no props, and has its own heading and its own link to the next item. */
  const BODIES: Readonly<Record<PageId, () => Promise<{ readonly default: Component }>>> = {
    replicas: () => import('../course/Opening.svelte'),
    'who-knows': () => import('../paxos/course/WhoKnows.svelte'),
    'why-highest': () => import('../paxos/course/WhyHighest.svelte'),
    'replicated-log': () => import('../paxos/course/ReplicatedLog.svelte'),
    exam: () => import('../paxos/course/PaxosExam.svelte'),
    'quiet-term': () => import('../raft/course/QuietTerm.svelte'),
    'raft-and-paxos': () => import('../raft/course/RaftAndPaxos.svelte'),
    'side-by-side': () => import('../course/OneRaid.svelte'),
  };

  const workshop = () => import('../paxos/workshop/Workshop.svelte');

  const item = $derived(itemWith(route.params.id ?? ''));
  const body = $derived(item?.kind === 'page' ? BODIES[item.id] : undefined);
</script>

{#if item?.kind === 'workshop'}
  {#key item}
    <Later part={workshop}>{#snippet children(Workshop)}<Workshop id={item.id} />{/snippet}</Later>
  {/key}
{:else if item === null || body === undefined}
  <NotFoundPage />
{:else}
  <Page title={itemTitle(item)} footer={false}>
    {#snippet bar()}<CourseBar {item} />{/snippet}
    {#key body}
      <Later part={body}>{#snippet children(Body)}<Body />{/snippet}</Later>
    {/key}
  </Page>
{/if}
