<script lang="ts">
  import type { Component } from 'svelte';
  import { findItem, type PageId } from '#shared/learning/course/course.ts';
  import { trackInQuery } from '../platform/browser/asked-track.ts';
  import { route } from '../platform/browser/navigation.ts';
  import CourseBar from '../learning/course/CourseBar.svelte';
  import Opening from '../learning/course/Opening.svelte';
  import Later from '../ui/parts/Later.svelte';
  import Page from '../ui/parts/Page.svelte';
  import WithAnyProtocol from '../ui/parts/WithAnyProtocol.svelte';
  import { offeredProtocols } from '../protocol.ts';
  import { itemTitle } from '../ui/words/course.ts';
  import NotFoundPage from './NotFoundPage.svelte';

  /** The body of each page. It takes no props, and has its own heading and its own link to the next item. */
  const BODIES: Readonly<
    Record<Exclude<PageId, 'replicas' | 'last-seat'>, () => Promise<{ readonly default: Component }>>
  > = {
    'who-knows': () => import('../protocols/paxos/course/WhoKnows.svelte'),
    argument: () => import('../protocols/paxos/course/Argument.svelte'),
    'one-round': () => import('../protocols/paxos/course/OneRound.svelte'),
    summary: () => import('../protocols/paxos/course/Summary.svelte'),
    'why-highest': () => import('../protocols/paxos/course/WhyHighest.svelte'),
    'one-seat': () => import('../protocols/paxos/course/OneSeat.svelte'),
    'replicated-log': () => import('../protocols/paxos/course/ReplicatedLog.svelte'),
    exam: () => import('../protocols/paxos/course/PaxosExam.svelte'),
    'quiet-term': () => import('../protocols/raft/course/QuietTerm.svelte'),
    'two-endings': () => import('../protocols/raft/course/TwoEndings.svelte'),
    'log-repair': () => import('../protocols/raft/course/LogRepair.svelte'),
    'split-vote': () => import('../protocols/raft/course/SplitVote.svelte'),
    'raft-paper': () => import('../protocols/raft/course/RaftAndPaxos.svelte'),
    'side-by-side': () => import('../learning/course/OneRaid.svelte'),
  };

  const protocols = offeredProtocols();
  const item = $derived(findItem(route.params.id ?? '', trackInQuery()));
</script>

{#if item?.kind === 'workshop'}
  {const owner = $derived(protocols.find(({ outline }) => outline.workshops?.includes(item.id)))}
  {#key item}
    <WithAnyProtocol of={owner ? { protocol: owner.outline.id } : {}}>
      {#snippet children({ workshopScreen })}
        {#if workshopScreen}
          <Later part={workshopScreen}>
            {#snippet children(Workshop)}<Workshop id={item.id} />{/snippet}
          </Later>
        {/if}
      {/snippet}
    </WithAnyProtocol>
  {/key}
{:else if item?.kind !== 'page'}
  <NotFoundPage />
{:else}
  <Page title={itemTitle(item)} footer={false}>
    {#snippet bar()}<CourseBar {item} />{/snippet}
    <!-- `Opening` is bundled with this page, so that the course starts without another round trip. -->
    {#if item.id === 'replicas' || item.id === 'last-seat'}
      {#key item}<Opening id={item.id} />{/key}
    {:else}
      {#key item}
        <Later part={BODIES[item.id]}>
          {#snippet children(Body)}<Body />{/snippet}
        </Later>
      {/key}
    {/if}
  </Page>
{/if}
