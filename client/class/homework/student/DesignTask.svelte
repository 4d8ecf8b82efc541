<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { SubmitDesign } from '#shared/class/homework/homework.ts';
  import type { Item } from '#shared/learning/course/course.ts';
  import { m } from '#messages';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import Later from '#client/ui/parts/Later.svelte';
  import type { BasePageProtocol } from '#client/protocol.ts';
  import { itemTitle } from '#client/ui/words/course.ts';
  import Fault from '#client/ui/parts/Fault.svelte';

  /** A task of the workshop whose winning design goes to the server, which checks it again. */
  interface Props {
    item: Extract<Item, { kind: 'workshop' }>;
    workshopScreen: BasePageProtocol['workshopScreen'];
    owner: string;
    solved: boolean;
    send: (command: SubmitDesign) => Promise<Failure | null>;
    leave: Snippet;
  }
  let { item, workshopScreen, owner, solved, send, leave }: Props = $props();

  let sent = $state.raw<{ readonly design: string; readonly refusal: Failure | null } | null>(null);

  async function handIn(design: string): Promise<void> {
    if (solved) return;
    sent = { design, refusal: null };
    sent = { design, refusal: await send({ type: 'design', item: item.id, design }) };
  }
</script>

<header class="line-2 pad-4">
  {@render leave()}
  <h1 class="heading-3">{itemTitle(item)}</h1>
  {#if sent?.refusal}
    {const { design, refusal } = $derived(sent)}
    <Fault of={refusal} />
    <button class="button primary" onclick={() => void handIn(design)}>{m.keep_again()}</button>
  {:else}
    <p role="status">{solved ? m.quiz_solution_sent() : sent && m.homework_checking()}</p>
  {/if}
</header>
{#if workshopScreen}
  <Later part={workshopScreen}>
    {#snippet children(Workshop)}
      <Workshop id={item.id} homework={{ owner, leave, onsolved: (design: string) => void handIn(design) }} />
    {/snippet}
  </Later>
{/if}
