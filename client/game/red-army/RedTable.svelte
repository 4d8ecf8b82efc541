<script lang="ts">
  import type { RoomView } from '#shared/wire/room-view.ts';
  import { m } from '#messages';
  import Note from '../../ui/board/Note.svelte';
  import { useCast } from '../../ui/parts/cast.ts';
  import { PolledValue } from '../../ui/parts/ticking.svelte.ts';
  import { fromToWords } from '../../ui/words/named-cast.ts';
  import { estimateProgress, newRedView, stopsBefore, type MessengerUpdate } from '../model/red-army-view.ts';
  import type { RoomModel } from '../model/room-model.svelte.ts';
  import Briefing, { BRIEFING_MS } from '../seat/Briefing.svelte';
  import RedScreen, { type CommandedRoom } from './RedScreen.svelte';

  /** The seat of the red army's commander, who sees the messengers but can't read their letters. */
  let { model, view }: { model: CommandedRoom & Pick<RoomModel, 'red' | 'now'>; view: RoomView } = $props();

  const cast = useCast();
  const clock = new PolledValue(() => model.now());

  const header = $derived(view.game?.header);
  // The view changes in place, so a copy is what tells Svelte of each change.
  const seen = $derived({ ...(model.red?.march ?? newRedView()) });
  const tally = $derived({ captured: seen.captured.size, arrived: seen.arrived });

  const traffic = $derived.by(() => {
    // A hold counts down from the moment of its event, which the polled clock may not have reached.
    const now = Math.max(clock.now, model.now());
    const messengers = [...seen.walkers.values()].map((walker) => {
      const heldFor = Math.floor(Math.max(0, walker.since - now) / 1000);
      return { ...walker, progress: estimateProgress(walker, now), held: walker.held || heldFor > 0, heldFor };
    });
    const wasCaptured = (key: string): boolean => seen.captured.has(key);
    return { messengers, isOpen: false, wasCaptured, raided: new Map(seen.raided), now };
  });

  const SAYS = {
    held: m.red_says_held,
    goes: m.red_says_goes,
    slowed: m.red_says_slowed,
    delivered: m.red_says_delivered,
    captured: m.red_says_captured,
  };
  const newsWords = ({ what, walker }: MessengerUpdate): string => SAYS[what]({ way: fromToWords(walker, cast) });
</script>

{#if view.campaign === null}<h1 class="hidden">{m.red_heading()}</h1>{/if}
<p class="hidden" role="status">{seen.news === null ? '' : newsWords(seen.news)}</p>
<RedScreen {model} {view} {traffic} {tally} spent={seen.spent} stopped={(before) => stopsBefore(seen, before)}>
  {#snippet opening()}
    {#if header?.campaign?.catches === undefined}
      <Note>{header?.redLimits === undefined ? m.red_words() : m.red_versus_words()}</Note>
    {:else if clock.now < BRIEFING_MS}
      <Briefing {header}>{m.red_night_job()}</Briefing>
    {/if}
  {/snippet}
</RedScreen>
