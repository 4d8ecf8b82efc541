<script lang="ts" module>
  export interface ComparedGame {
    readonly heading: string;
    readonly caption: string;
    /** A whole record of any protocol, as JSON Lines. */
    readonly text: string;
  }
</script>

<script lang="ts">
  import { m } from '#messages';
  import FlawNote from '../judge/FlawNote.svelte';
  import WithProtocol from '../../ui/parts/WithProtocol.svelte';
  import { playableProtocols } from '../../protocol.ts';
  import { openRecord } from './open-session.ts';
  import ShortReplay from './ShortReplay.svelte';

  /** Short games beside each other, or stacked on a phone. Each can be stepped through, and opened in the full replay. */
  let { sides }: { sides: readonly ComparedGame[] } = $props();

  const protocols = playableProtocols();
  const id = $props.id();
</script>

<div class="side-by-side" style:--side="22rem">
  {#each sides as { heading, caption, text }, i (i)}
    <section class="card pad-4 stack-2" aria-labelledby="{id}-{i}">
      <div class="stack-2">
        <h2 class="heading-4" id="{id}-{i}">{heading}</h2>
        <p>{caption}</p>
      </div>
      <div class="stack-2">
        {#await openRecord(protocols, text)}
          <p class="muted" role="status">{m.replay_opening()}</p>
        {:then opened}
          {#if !opened.ok}
            <FlawNote flaw={opened.flaw} />
          {:else}
            {#key opened}
              <WithProtocol of={opened.session.record.header} full>
                <ShortReplay session={opened.session} name={heading} />
              </WithProtocol>
            {/key}
          {/if}
        {:catch}
          <p role="alert">{m.replay_failed()}</p>
        {/await}
      </div>
    </section>
  {/each}
</div>

<style>
  /* The diagrams start at the same height, whatever the length of their captions. */
  section {
    grid-row: span 2;
    grid-template-rows: subgrid;
    align-self: stretch;
  }
  section > div {
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
  }
</style>
