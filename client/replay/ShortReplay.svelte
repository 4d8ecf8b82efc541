<script lang="ts">
  import { onDestroy } from 'svelte';
  import { judge } from '../../shared/judge/judge.ts';
  import { goToReplay } from '../browser/navigation.ts';
  import RecordDiagram from '../diagram/RecordDiagram.svelte';
  import { m } from '../i18n/generated/messages.js';
  import { library } from '../library/library.ts';
  import { keepRecord } from '../library/store-session.ts';
  import type { Order } from './keys.ts';
  import type { FullSession } from './open-session.ts';
  import { Playhead } from './playhead.svelte.ts';
  import { trackOfAll } from './track.ts';
  import Transport from './Transport.svelte';

  /** A short game's diagram, with buttons to step through it. It starts at the end, so that the whole game shows. */
  let { session, name }: { session: FullSession; name: string } = $props();

  // svelte-ignore state_referenced_locally (another session makes another component)
  const { index, record, text } = session;
  const track = trackOfAll(index);
  const head = new Playhead(index.events);
  const steps = [0, ...track.steps.acts, head.last];
  head.seek(head.last);
  onDestroy(() => head.pause());

  let failed = $state(false);

  function carryOut(order: Order): void {
    if (order.type === 'toggle') return head.toggle();
    if (order.type === 'step') return head.step(steps, order.by);
    head.pause();
    head.seek(order.type === 'first' ? 0 : head.last);
  }

  /** The full replay opens games from the library, so the game is stored there first. */
  async function open(): Promise<void> {
    const judged = judge({ ok: true, record });
    if (judged.ok) await goToReplay(await keepRecord(library, text, judged, { origin: 'example', name, codes: [] }));
  }
</script>

<RecordDiagram {record} seq={head.seq} />
<div class="helm screen-only">
  <Transport {head} at={head.seq} of={head.last} finely={false} onorder={carryOut} />
  <p class="small" aria-live={head.playing ? 'off' : 'polite'}>
    {head.seq === 0 ? m.replay_before() : track.words(head.seq)}
  </p>
</div>
<p class="screen-only">
  <button class="button" onclick={() => void open().catch(() => (failed = true))}>
    {m.replay_open_full()}<span class="hidden">: {name}</span>
  </button>
</p>
{#if failed}<p class="fault-text" role="alert">{m.replay_failed()}</p>{/if}

<style>
  .helm {
    position: sticky;
    bottom: var(--foot, 0px);
    display: flex;
    align-items: center;
    gap: var(--s-2);
    min-height: 4rem;
    border-top: 1px solid var(--edge);
    background: var(--raised);
  }
  .helm p {
    min-width: 0;
    font-weight: 600;
  }
  @media (max-height: 500px) {
    .helm {
      position: static;
    }
  }
</style>
