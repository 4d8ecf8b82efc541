<script lang="ts">
  import Thumbnail from '../../diagram/Thumbnail.svelte';
  import { m } from '../../i18n/generated/messages.js';
  import { outcomeWords } from '../rooms/card-words.ts';
  import OutcomeMark from '../rooms/OutcomeMark.svelte';
  import type { RoomCardModel } from '../rooms/room-card-model.svelte.ts';
  import RoomNight from '../rooms/RoomNight.svelte';
  import type { RoomProgress } from '../rooms/mission-progress.ts';

  /** A small tile with a room's status. Pressing it opens the room. */
  interface Props {
    card: RoomCardModel;
    /** Hides the outcome, because the class can see the screen. */
    hidden: boolean;
    /** Undefined outside missions. */
    progress?: RoomProgress | undefined;
    onopen: () => void;
  }
  let { card, hidden, progress, onopen }: Props = $props();

  const { summary, drawn } = $derived(card);
  const outcome = $derived(summary?.phase === 'lobby' ? null : (summary?.outcome?.kind ?? null));
</script>

<button class="card bare-button {hidden ? '' : (outcome ?? '')}" type="button" onclick={onopen}>
  <span class="name">{m.board_room({ number: card.number })}</span>
  {#if !hidden}
    <b>
      {#if outcome !== null}<OutcomeMark kind={outcome} />{/if}{outcomeWords(summary)}
    </b>
    {#if drawn !== null && card.model.view !== null}
      <span class="picture">
        <Thumbnail setting={drawn.setting} session={drawn.session} seen={drawn.seen} now={drawn.now} />
      </span>
    {/if}
  {/if}
  {#if progress !== undefined}<span class="progress quiet"><RoomNight {progress} /></span>{/if}
</button>

<style>
  button {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-content: start;
    gap: 0.3rem;
    min-height: var(--touch);
    padding: 0.5rem 0.6rem;
    border-top: 4px solid var(--edge);
    text-align: start;
  }
  .chosen {
    border-top-color: var(--chosen);
  }
  .broken {
    border-top-color: var(--violation);
  }
  .stuck {
    border-top-color: var(--ink-2);
  }
  button > b {
    display: flex;
    align-items: center;
    justify-content: end;
    gap: 0.3rem;
    font-weight: 600;
  }
  b :global(.icon) {
    width: 1.1rem;
    height: 1.1rem;
  }
  .picture,
  .progress {
    grid-column: 1 / -1;
  }
</style>
