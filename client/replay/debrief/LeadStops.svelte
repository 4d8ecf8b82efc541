<script lang="ts">
  import type { Verdict } from '../../../shared/game/verdict.ts';
  import type { SessionIndex } from '../../../shared/replay/session-index.ts';
  import { haltsOf } from '../../../shared/replay/talking-point.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Icon from '../../parts/Icon.svelte';
  import { pagePartOf } from '../../protocols.ts';
  import type { Playhead } from '../playhead.svelte.ts';
  import { showThere } from '../show-event.ts';

  /** The turning points for the presenter: a button for each, and one button that steps through them. */
  interface Props {
    index: SessionIndex;
    verdict: Verdict;
    head: Playhead;
  }
  let { index, verdict, head }: Props = $props();

  const stops = $derived(pagePartOf(index.header, 'replay').tour(index, verdict));
  const halts = $derived(haltsOf(stops));
  const before = $derived(halts.findLast((seq) => seq < head.seq));
  const next = $derived(halts.find((seq) => seq > head.seq));
  /** One moment may have two stops. */
  const moments = $derived(halts.map((seq) => ({ seq, stops: stops.filter((stop) => stop.seq === seq) })));

  function go(seq: number | undefined): void {
    if (seq !== undefined) void showThere(head, seq);
  }
</script>

<div class="screen-only">
  <button class="button" aria-disabled={before === undefined} onclick={() => go(before)}>{m.tour_back()}</button>
  <button class="button" class:primary={next !== undefined} aria-disabled={next === undefined} onclick={() => go(next)}>
    {next === undefined ? m.talk_end() : m.talk_show()}
  </button>
  <ol aria-label={m.talk_stops()}>
    {#each moments as { seq, stops: here }, i (seq)}
      {@const words = here.map((stop) => stop.words()).join(' ')}
      {@const icon = here.map((stop) => stop.icon).find((one) => one === 'eye' || one === 'warn')}
      <li>
        <button
          class="button plain"
          class:grave={icon === 'warn'}
          title={words}
          aria-label={words}
          aria-current={seq === head.seq ? 'step' : undefined}
          onclick={() => go(seq)}
        >
          {#if here.some((stop) => stop.icon === 'diamond')}<svg class="icon" aria-hidden="true">
              <use href="#lozenge" />
            </svg>{:else if icon !== undefined}<Icon name={icon} />{:else}{i + 1}{/if}
        </button>
      </li>
    {/each}
  </ol>
</div>

<style>
  div,
  ol {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s-1);
  }
  ol .button {
    min-width: var(--touch);
    padding: 0;
  }
  .grave {
    color: var(--violation);
  }
  [aria-current] {
    outline: 2px solid var(--action);
    outline-offset: -4px;
  }
</style>
