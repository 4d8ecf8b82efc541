<script lang="ts">
  import { onMount } from 'svelte';
  import { HAS_SERVER, withBase } from '../../platform/browser/base.ts';
  import { m } from '#messages';
  import { isSoloCode } from '../../platform/net/solo-room-code.ts';
  import { ownClasses } from '../../accounts/instructor-credentials.ts';
  import { lookUpCode } from '../../accounts/join-requests.ts';
  import { visitPath, forgetVisit, recentVisits, type RecentVisit } from '../../accounts/recent-visits.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import { backLinkWords } from '../../ui/words/back-link.ts';

  /** Links back to this browser's latest rooms, its unfinished solo campaign and the classes that it leads. */
  const MAX_ROOMS = 2;
  const ICONS = { room: 'back', class: 'back', desk: 'host' } as const;

  const led = HAS_SERVER ? ownClasses() : [];
  let recent = $state.raw(recentVisits());

  const solo = $derived(recent.find(({ code }) => isSoloCode(code)));
  const rooms = $derived(
    recent
      .filter((visit) => (isSoloCode(visit.code) ? visit === solo : HAS_SERVER && visit.kind !== 'desk'))
      .slice(0, MAX_ROOMS),
  );
  /** A single link covers all classes that this browser leads, however old they are. */
  const dashboards = $derived(
    led.slice(0, 1).map((code): RecentVisit => {
      return { kind: 'desk', code, at: recent.find(({ kind }) => kind === 'desk')?.at ?? 0 };
    }),
  );
  const visits = $derived([...rooms, ...dashboards].sort((a, b) => b.at - a.at));

  onMount(() => {
    for (const { code } of rooms) if (!isSoloCode(code)) void dropIfGone(code);
  });

  async function dropIfGone(code: string): Promise<void> {
    const reply = await lookUpCode(code, true);
    if (reply.ok || reply.code !== 'unknown-room') return;
    forgetVisit(code);
    recent = recent.filter((visit) => visit.code !== code);
  }
</script>

{#if visits.length > 0}
  <div class={['back-links', { several: visits.length > 1 }]}>
    {#each visits as visit (visitPath(visit))}
      {const all = $derived(visit.kind === 'desk' && led.length > 1)}
      <a class="row-2" href={withBase(all ? '/desk' : visitPath(visit))}>
        <Icon name={ICONS[visit.kind]} />{all ? m.dashboard_back_mine() : backLinkWords(visit)}
      </a>
    {/each}
  </div>
{/if}

<style>
  /* Always one row, because the prerendered page reserves that much. */
  .back-links {
    display: flex;
    gap: 1px;
    color: #241d14;
    font: 700 var(--text-4) / 1.25 var(--font-display);
  }
  a {
    flex: 1;
    justify-content: center;
    min-width: 0;
    min-height: 3.25rem;
    padding: var(--s-1) var(--s-2);
    background: var(--lantern);
    color: inherit;
    text-align: center;
    text-decoration: underline;
    text-underline-offset: 4px;
  }
  a:focus-visible {
    outline-color: currentColor;
    outline-offset: -5px;
  }
  @media not all and (min-width: 62rem) {
    .several {
      font-size: var(--text-2);
    }
    .several :global(.icon) {
      display: none;
    }
  }
</style>
