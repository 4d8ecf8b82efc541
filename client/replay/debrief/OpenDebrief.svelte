<script lang="ts">
  import type { Snippet } from 'svelte';
  import { m } from '#messages';
  import FlawNote from '../judge/FlawNote.svelte';
  import { refusalWords } from '../../ui/words/refusals.ts';
  import { provideOccasion } from '../viewer/occasion.ts';
  import { openRecord, type FullSession } from '../viewer/open-session.ts';
  import type { DebriefFollower } from '../../platform/net/debrief-follow.svelte.ts';
  import WithProtocol from '../../ui/parts/WithProtocol.svelte';
  import { playableProtocols } from '../../protocol.ts';

  /** Fetches the presented game. A different game creates a new component. */
  interface Props {
    debrief: DebriefFollower;
    /** A night shows its road until the presenter picks a fort with this. */
    onfort?: (fort: number) => void;
    /** Shown above a night's row of forts. */
    above?: Snippet;
    children: Snippet<[FullSession]>;
  }
  let { debrief, onfort, above, children: present }: Props = $props();

  const protocols = playableProtocols();
  provideOccasion(() => ({ isLesson: false, isInClass: debrief.isOfClass }));
  let found = $state.raw(open());

  async function open() {
    const reply = await debrief.fetch();
    if (!reply.ok) return { state: 'refused', refusal: reply } as const;
    const opened = await openRecord(protocols, reply.text);
    if (!opened.ok) return { state: 'flawed', flaw: opened.flaw } as const;
    if (opened.session.protocol.road !== undefined) debrief.halts = { session: reply.session, positions: [] };
    return { state: 'open', session: opened.session } as const;
  }
</script>

{#await found}
  <p class="note stack-3 waiting-note" role="status">{m.replay_opening()}</p>
{:then it}
  {#if it.state === 'open'}
    {const {
      protocol: { road },
      record,
    } = $derived(it.session)}
    <WithProtocol of={record.header} full>
      {#if road === undefined}
        {@render present(it.session)}
      {:else}
        {@render above?.()}
        <div class="night page-body medium"><road.Result night={it.session} onopen={onfort} /></div>
      {/if}
    </WithProtocol>
  {:else}
    <div class="note stack-3 waiting-note" role="alert">
      {#if it.state === 'flawed'}
        <FlawNote flaw={it.flaw} />
      {:else}
        <p>{refusalWords(it.refusal)}</p>
        <button class="button" onclick={() => (found = open())}>{m.keep_again()}</button>
      {/if}
    </div>
  {/if}
{/await}

<style>
  .night {
    background: var(--paper);
    color: var(--ink);
  }
  .note {
    justify-items: center;
  }
</style>
