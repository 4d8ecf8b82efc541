<script lang="ts">
  import type { AssignmentCard } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import { formatCode } from '#client/platform/net/credentials.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { deadlineWords } from '#client/ui/words/dates.ts';
  import { homeworkTitle, homeworkWords } from '#client/ui/words/homework.ts';
  import type { LiveTerms, Terms } from './live-terms.svelte.ts';

  let { code, card, live }: { code: string; card: AssignmentCard; live: LiveTerms } = $props();

  const { until = null, yours, deadlines = [] }: Partial<Terms> = $derived(live.terms ?? {});
</script>

<div class="stack-1">
  <p class="eyebrow">{m.assignment_of({ code: formatCode(code) })}</p>
  <h1 class="heading-6 breaks"><bdi>{homeworkTitle(card)}</bdi></h1>
  {#if card.title !== null}
    <p class="line-2"><Icon name="slip" />{homeworkWords(card)}</p>
  {/if}
  {#if card.leftOut}<p>{m.homework_left_out()}</p>{/if}
  {#if until !== null}
    {const time = $derived(deadlineWords(until))}
    <p>
      <b>{!live.isClosed && 'lesson' in card ? m.assignment_until({ time }) : m.assignment_deadline({ time })}</b>
    </p>
  {/if}
  {#each yours ? [] : deadlines as { section, until } (section)}
    <p class="breaks"><b>{m.section_due({ section, time: deadlineWords(until) })}</b></p>
  {/each}
</div>
