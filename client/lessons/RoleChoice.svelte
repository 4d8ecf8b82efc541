<script lang="ts">
  import type { Role } from '../../shared/lessons/goals.ts';
  import type { Named } from '../../shared/game/protocol-id.ts';
  import { m } from '../i18n/generated/messages.js';
  import Term from '../parts/Term.svelte';
  import { castOf } from '../protocols.ts';
  import { roleWords } from '../words/lessons.ts';

  /** Selects a solo player's role. The recommended role is first. */
  let { seats, of, role = $bindable() }: { seats: readonly Role[]; of: Named; role: Role | null } = $props();
</script>

<div class="line-2">
  <label class="line-2">
    <span class="muted">{m.lesson_as()}</span>
    {#if seats.length > 1}
      <select class="select" bind:value={role}>
        {#each seats as seat (seat)}<option value={seat}>{roleWords(seat, of)}</option>{/each}
      </select>
    {:else if role !== null}
      <b>{roleWords(role, of)}</b>
    {/if}
  </label>
  {#if role !== null}<span class="muted">
      <Term of={role === 'red' ? 'adversary' : castOf(of).term(role)} below />
    </span>{/if}
</div>
