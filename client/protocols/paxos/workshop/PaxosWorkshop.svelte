<script lang="ts">
  import { battleSettings } from '../../../../shared/engine/room/battle.ts';
  import { outline } from '../../../../shared/protocols/paxos/outline.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import type { WorkshopProps } from '../../../protocol.ts';
  import Workshop from '../../../learning/workshop/Workshop.svelte';
  import Icon from '../../../ui/parts/Icon.svelte';
  import { refusalWords } from '../../../ui/words/refusals.ts';
  import { OfficerGame } from '../course/officer-game.svelte.ts';
  import { kit, TASKS } from './kit.ts';

  /** Paxos's finale leads into a battle. */
  let { id, homework }: WorkshopProps = $props();

  const game = new OfficerGame();
</script>

<Workshop {kit} task={TASKS[id as keyof typeof TASKS]} {id} {homework}>
  {#snippet lead()}
    {#if game.refusal !== null}<p class="fault-text" role="alert">{refusalWords(game.refusal)}</p>{/if}
    <button
      class="button primary main-button"
      aria-disabled={game.isOpening}
      onclick={() => void game.open(battleSettings(outline))}
    >
      <Icon name="play" />{m.workshop_play()}
    </button>
  {/snippet}
</Workshop>
