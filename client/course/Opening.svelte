<script lang="ts">
  import { tick } from 'svelte';
  import { quorumOf } from '../../shared/game/seats.ts';
  import { m } from '../i18n/generated/messages.js';
  import { progress } from '../lessons/progress.svelte.ts';
  import Icon from '../parts/Icon.svelte';
  import PuzzleBoard from '../puzzles/PuzzleBoard.svelte';
  import NetworkPicture from './NetworkPicture.svelte';
  import NextInCourse from '../lessons/NextInCourse.svelte';
  import { broadcast, inValley, REPLICAS, type Fate } from './opening-messages.ts';

  /**
   * The course's first page. The student makes three replicas disagree, the picture turns into the valley, and the
   * student gets a time chosen there.
   */
  const CAPTIONS = {
    write: { heading: m.replicas_write_heading, words: m.replicas_write },
    lose: { heading: m.replicas_lose_heading, words: m.replicas_lose },
    disagree: { heading: m.replicas_disagree_heading, words: m.replicas_disagree },
    cast: { heading: m.replicas_cast_heading, words: m.replicas_cast },
    choose: { heading: m.replicas_choose_heading, words: m.replicas_choose },
    chosen: { heading: m.replicas_chosen_heading, words: m.replicas_chosen },
  };
  type Step = keyof typeof CAPTIONS;

  const FIRST = '06:00';
  const SECOND = '07:00';

  let step = $state<Step>('write');
  /** The replica that missed the second write. */
  let missed = $state<number | null>(null);
  /** The generals who have accepted the proposal. */
  let accepted = $state.raw<readonly number[]>([]);
  let caption = $state<HTMLElement>();

  const valley = $derived(step === 'cast' || step === 'choose' || step === 'chosen');

  const messages = $derived.by(() => {
    if (valley) {
      const letters = broadcast(1, FIRST, (to) => (accepted.includes(to) ? 'delivered' : 'travelling'));
      return letters.toSorted((a, b) => accepted.indexOf(a.to) - accepted.indexOf(b.to));
    }
    if (step === 'write') return [...broadcast(1, FIRST, () => 'unsent'), ...broadcast(2, SECOND, () => 'unsent')];
    const fate = (to: number): Fate => (missed === null ? 'travelling' : to === missed ? 'lost' : 'delivered');
    return [...broadcast(1, FIRST, () => 'delivered'), ...broadcast(2, SECOND, fate)];
  });

  const words = $derived.by(() => {
    if (step === 'choose' && accepted.length > 0) return m.replicas_choose_more({ value: FIRST });
    return CAPTIONS[step].words({ value: FIRST, first: FIRST, second: SECOND });
  });

  /** The control that was pressed disappears, so the focus moves to the new caption. */
  async function show(next: Step): Promise<void> {
    step = next;
    if (next === 'chosen') progress.finish('replicas');
    await tick();
    caption?.focus({ preventScroll: true });
  }

  function lose(replica: number): void {
    missed = replica;
    void show('disagree');
  }

  function deliver(general: string): void {
    accepted = [...accepted, Number(general)];
    void show(accepted.length >= quorumOf(REPLICAS.length) ? 'chosen' : 'choose');
  }
</script>

{#snippet onward(label: string, next: Step)}
  <button class="button primary main-button" onclick={() => void show(next)}>{label}<Icon name="forward" /></button>
{/snippet}

<article>
  {#key `${step} ${accepted.length}`}
    <div class="caption stack-1 no-outline" tabindex="-1" bind:this={caption}>
      <h1 class="heading-5">{CAPTIONS[step].heading({ value: FIRST })}</h1>
      <p>{words}</p>
    </div>
  {/key}
  <div class="picture">
    {#if valley}
      <PuzzleBoard scene={inValley(messages, m.replicas_red())} onmove={step === 'choose' ? deliver : undefined} />
    {:else}<NetworkPicture {messages} onlose={lose} />{/if}
  </div>
  <div class="action">
    {#if step === 'write'}{@render onward(m.replicas_write_button({ value: FIRST }), 'lose')}
    {:else if step === 'disagree'}{@render onward(m.replicas_disagree_button(), 'cast')}
    {:else if step === 'cast'}{@render onward(m.replicas_cast_button(), 'choose')}
    {:else if step === 'chosen'}<NextInCourse after="replicas" />{/if}
  </div>
</article>

<style>
  article {
    display: grid;
    gap: var(--s-3);
    max-width: 28rem;
    margin: 0 auto;
    padding: var(--s-3) var(--s-4) 0;
  }
  /* Room for the longest caption, so that the picture stays in place. */
  .caption {
    align-content: start;
    min-height: 8.25rem;
  }
  p {
    font-size: 1rem;
    line-height: 1.45;
  }
  .picture {
    --board-size: 0.8125rem;
    display: grid;
    aspect-ratio: 9 / 8;
  }
  .action {
    display: grid;
    align-content: start;
  }
  @media (min-width: 900px) {
    article {
      grid-template: 1fr 1fr / minmax(0, 3fr) minmax(0, 2fr);
      gap: var(--s-5) var(--s-7);
      max-width: 68rem;
      padding: var(--s-7) var(--s-5) 0;
    }
    .picture {
      --board-size: 1.125rem;
      grid-area: 1 / 1 / 3;
    }
    .caption {
      align-content: end;
      gap: var(--s-3);
    }
    h1 {
      font-size: var(--text-6);
    }
    p {
      font-size: var(--text-4);
    }
  }
</style>
