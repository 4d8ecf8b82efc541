<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import RoomsBoard from '../../dashboard/rooms/RoomsBoard.svelte';
  import { m } from '../../i18n/generated/messages.js';

  /** The rooms, below a line that says how many are still playing. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    onroom: (code: string) => void;
  }
  let { model, view, onroom }: Props = $props();

  const phases = $derived(view.rooms.map((code) => model.rooms.get(code)?.view?.phase));
  const playing = $derived(phases.filter((phase) => phase === 'playing').length);
  const isOver = $derived(playing === 0 && phases.includes('over'));
  const { at } = $derived(view.agenda);
</script>

<RoomsBoard {model} {view} {onroom}>
  <div class="line-2 spread">
    <p class="large" role="status">
      {#if isOver}{m.now_play_over()}{:else if playing > 0}{m.now_play_running({ count: playing })}{/if}
    </p>
    {#if isOver}
      <button class="button" onclick={() => void model.teach({ type: 'go', from: at, to: at })}>
        {m.now_play_again()}
      </button>
    {/if}
  </div>
</RoomsBoard>
