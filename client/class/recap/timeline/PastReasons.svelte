<script lang="ts">
  import type { ClassQuestion } from '#shared/class/base/questions.ts';
  import type { PastReason } from '#shared/class/meetings/discussion/reason.ts';
  import { optionLabel } from '#client/learning/questions/words.ts';
  import { m } from '#messages';
  import { offeredProtocols } from '#client/protocol.ts';
  import { hidden } from '../../base/hidden.svelte.ts';

  /** The reasons that students wrote with a past vote, by option. */
  let { question, reasons }: { question: ClassQuestion; reasons: readonly PastReason[] } = $props();

  const protocols = offeredProtocols();
</script>

<h3 class="heading-4">{m.reasons_heading({ count: reasons.length })}</h3>
{#each question.options as { id } (id)}
  {const lines = $derived(reasons.filter(({ option }) => option === id))}
  {#if lines.length > 0}
    <h4 class="bold">{m.reasons_for({ letter: optionLabel(protocols, question, id) })}</h4>
    <ul class="stack-1">
      {#each lines as { student, name, text } (student)}
        <li class="line-2">
          <bdi>{text}</bdi>
          {#if !hidden.names}<bdi class="small muted">{name ?? m.room_nameless()}</bdi>{/if}
        </li>
      {/each}
    </ul>
  {/if}
{/each}
