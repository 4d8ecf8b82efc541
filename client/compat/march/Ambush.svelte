<script lang="ts">
  import type { Types } from '../../../shared/compat/march/protocol.ts';
  import type { MarchMove } from '../../../shared/protocols/paxos/march/events.ts';
  import { atFort } from '../../../shared/protocols/paxos/march/header.ts';
  import Stamp from '../../ui/board/Stamp.svelte';
  import { m } from '../../platform/i18n/generated/messages.js';
  import type { MarchDeskState } from '../../protocols/paxos/march/seat/at-desk.svelte.ts';
  import { fortName } from '../../protocols/paxos/words/forts.ts';

  /** The turncoat's desk in the march's first edition. */
  let { at }: { at: MarchDeskState } = $props();

  const { play, submission, fort, now } = $derived(at);
  const { march } = $derived(play.header);
  // The view changes in place, so this is a copy.
  const treason = $derived({ ...(play.view as Types['view']).treason });
  const seconds = $derived(Math.ceil((treason.readyAt - now) / 1000));
  const isBarred = $derived(seconds > 0 || atFort(play.view.pages, fort).order !== null);
  const count = (type: string): number =>
    treason.sightings.filter((one) => one.type === type && one.fort === fort).length;
  const lay = (move: Types['move']): void => submission.submit(move as MarchMove);
</script>

<!-- The button is placed above where the officer's stamps were, so that a tap meant for them does nothing. -->
<Stamp
  title={m.march_ambush({ fort: fortName(march, fort) })}
  detail={seconds > 0
    ? m.room_seconds({ seconds })
    : m.march_ambush_tally({ seen: count('spotted'), caught: count('caught') })}
  aria-disabled={isBarred}
  onpress={() => isBarred || lay({ type: 'ambush', fort })}
/>
<p class="muted small" style:min-height="6rem" role="alert">{m.march_turned_words({ goal: march.goals[1] })}</p>
