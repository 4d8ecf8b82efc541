<script lang="ts">
  import { untrack } from 'svelte';
  import { isAcceptor } from '#shared/engine/game/seats.ts';
  import { SIGNALS } from '#shared/protocols/paxos/march/events.ts';
  import Stamp from '#client/ui/board/Stamp.svelte';
  import { m } from '#messages';
  import Row from '#client/game/seat/Row.svelte';
  import { fortName } from '../../words/forts.ts';
  import { signalWords } from '../words.ts';
  import type { MarchDeskState } from './at-desk.svelte.ts';

  /** The signals that a player can send about a fort: the one that was selected when they opened this panel. */
  let { at }: { at: MarchDeskState } = $props();

  const { play, submission, now } = $derived(at);
  const fort = untrack(() => at.fort);
  const label = $derived(m.march_signals({ fort: fortName(play.header.march, fort) }));
</script>

<p>{label}</p>
<Row {label} bare>
  {#each isAcceptor(play.seat) ? (['help'] as const) : SIGNALS as say (say)}
    <Stamp
      title="“{signalWords(say)}”"
      disabled={now < play.view.signalAt}
      onpress={() => submission.submit({ type: 'signal', fort, say })}
    />
  {/each}
</Row>
