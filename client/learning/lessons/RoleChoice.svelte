<script lang="ts">
  import type { LessonRole } from '#shared/learning/lessons/goals.ts';
  import { protocolIn, type Named } from '#shared/engine/game/protocol-id.ts';
  import { m } from '#messages';
  import Term from '../../ui/parts/Term.svelte';
  import { offeredProtocols } from '../../protocol.ts';
  import { roleWords } from '../../ui/words/lessons.ts';

  let {
    seats,
    of,
    role = $bindable(),
  }: { seats: readonly LessonRole[]; of: Named; role: LessonRole | null } = $props();

  const protocols = offeredProtocols();
  const { cast } = $derived(protocolIn(protocols, of));
</script>

<div class="line-2">
  <label class="line-2">
    <span class="muted">{m.lesson_as()}</span>
    {#if seats.length > 1}
      <select class="select" bind:value={role}>
        {#each seats as seat (seat)}<option value={seat}>{roleWords(seat, cast)}</option>{/each}
      </select>
    {:else if role !== null}
      <b>{roleWords(role, cast)}</b>
    {/if}
  </label>
  {#if role !== null}
    <span class="muted">
      <Term of={role === 'red' ? m.terms_adversary() : cast.term(role)} below />
    </span>
  {/if}
</div>
