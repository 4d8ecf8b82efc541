<script lang="ts">
  import { m } from '../../i18n/generated/messages.js';
  import Icon from '../../parts/Icon.svelte';
  import type { Person } from './people.ts';

  /** Counts the students who have something to do, and those who are correctly waiting. */
  let { people }: { people: readonly Person[] } = $props();

  const busy = $derived(people.filter(({ doing }) => doing === 'reads' || doing === 'writes').length);
  const waiting = $derived(people.filter(({ doing }) => doing === 'waits').length);
</script>

{#if busy > 0}
  <span class="muted"><Icon name="write" />{m.people_busy({ count: busy })}</span>
{/if}
{#if waiting > 0}
  <span class="muted">
    <Icon name="wait" />{m.people_wait({ count: waiting })}
  </span>
{/if}

<style>
  span {
    display: inline-flex;
    align-items: center;
    gap: var(--s-1);
  }
</style>
