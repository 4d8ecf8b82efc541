<script lang="ts">
  import type { Seat } from '../../../shared/engine/game/seats.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import type { PreparedLine } from '../../replay/viewer/prepared-lines.ts';
  import type { Recap } from '../../replay/viewer/story.ts';
  import Badge from '../../ui/parts/Badge.svelte';
  import { castHere } from '../../ui/parts/cast.ts';
  import { sentenceGap } from '../../ui/words/text.ts';

  /** One of the reader's own moves, what hung on it, and the reason for its rule. */
  interface Props {
    seat: Seat;
    own: NonNullable<Recap['own']>;
    /** Opens the replay on a side line. */
    onshow: ((line: PreparedLine) => void) | null;
  }
  let { seat, own, onshow }: Props = $props();

  const cast = castHere();
</script>

<section class="stack-1 breaks" class:mistake={own.isMistake} aria-label={m.dawn_own_move()}>
  <p class="row-2">
    <Badge {seat} />
    <span class:bold={own.claim === null}>{cast.sentence(own.move)}</span>
  </p>
  {#if own.claim !== null}{@const { line } = own}
    <p>
      <span class="claim">{own.claim}</span>
      {#if line && onshow}<button class="bare-button bold screen-only" onclick={() => onshow(line)}>
          {m.dawn_own_show()}
        </button>{/if}
    </p>{/if}
  {#if own.reason !== null}<p class="muted"><b>{m.dawn_own_why()}</b>{sentenceGap()}{own.reason}</p>{/if}
</section>

<style>
  section {
    padding: var(--s-2) var(--s-3);
    border: 1px solid var(--edge);
    border-left: 4px solid var(--action);
    border-radius: var(--r-paper);
    background: var(--slip);
    line-height: 1.3;
  }
  /* It is as easy to tap as any button, without making its line taller. */
  button {
    min-height: var(--touch);
    margin-block: calc(0.6em - var(--touch) / 2);
    padding: 0 var(--s-1);
    color: var(--action);
    text-decoration: underline;
  }
  .mistake {
    border-left-color: var(--violation);
  }
  .claim {
    font: 700 var(--text-3) / 1.25 var(--font-display);
    font-variant-numeric: lining-nums;
  }
  @media (min-width: 901px) {
    section {
      gap: var(--s-2);
      padding: var(--s-3) var(--s-4);
    }
    .claim {
      font-size: var(--text-5);
    }
  }
</style>
