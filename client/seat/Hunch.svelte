<script lang="ts">
  import { untrack } from 'svelte';
  import { MOST_HUNCHES } from '../../shared/room/campaign.ts';
  import Note from '../board/Note.svelte';
  import Stamp from '../board/Stamp.svelte';
  import { m } from '../i18n/generated/messages.js';
  import type { RoomModel } from '../play/room-model.svelte.ts';

  /** Asks a waiting player to guess at what the fog hides in this very game. Dawn scores the guess. */
  interface Props {
    room: Pick<RoomModel, 'view' | 'report'>;
    /** Null while the player has something else to do, or knows the answer. */
    question: string | null;
    /** How many messengers have reached the player. Each one takes the question away. */
    arrivals: number;
    /** Game time. */
    now: number;
    /** The player has guessed, and the stamps are gone. */
    onguessed: () => void;
  }
  let { room, question, arrivals, now, onguessed }: Props = $props();

  /** In milliseconds of game time: the lull before the question, the time between two, and that of the reply. */
  const LULL = 4000;
  const APART = 20_000;
  const NOTED = 4000;

  const uid = $props.id();

  /** The server sends no new view after a hunch, because that would tell the others that this player is waiting. */
  let made = $state(untrack(() => room.view?.campaign?.hunches.length ?? 0));
  let last = $state.raw<{ readonly yes: boolean; readonly at: number } | null>(null);

  const quietSince = $derived.by(() => {
    void [arrivals, question];
    return untrack(() => now);
  });
  const sinceLast = $derived(last === null ? Infinity : now - last.at);

  function guess(yes: boolean): void {
    made += 1;
    last = { yes, at: now };
    room.report({ type: 'hunch', yes });
    onguessed();
  }
</script>

{#if question !== null && last !== null && sinceLast < NOTED}
  <Note>{m.hunch_noted({ guess: last.yes ? m.hunch_yes() : m.hunch_no() })}</Note>
{:else if question !== null && made < MOST_HUNCHES && now - quietSince >= LULL && sinceLast >= APART}
  <Note>
    <div role="group" aria-labelledby={uid}>
      <p id={uid}><small>{m.hunch_heading()}</small> <b>{question}</b></p>
      <Stamp title={m.hunch_yes()} onpress={() => guess(true)} />
      <Stamp title={m.hunch_no()} onpress={() => guess(false)} />
    </div>
  </Note>
{/if}

<style>
  div {
    --focus: var(--on-valley);
    --action: var(--on-valley-2);
    --raised: var(--valley);
    display: grid;
    grid-template-columns: minmax(0, 1fr) repeat(2, minmax(3.5rem, auto));
    align-items: center;
    gap: var(--s-2);
    padding: var(--s-1) 0;
  }
  small {
    display: block;
    color: var(--on-valley-2);
    font: var(--slanted) var(--text-2) / 1.2 var(--font-display);
  }
  b {
    font: 700 var(--text-3) / 1.2 var(--font-display);
  }
</style>
