<script lang="ts">
  import type { GameMoment } from '#shared/class/meetings/agenda/agenda.ts';
  import OptionStamps from '../../learning/questions/OptionStamps.svelte';
  import PositionView from '../../learning/questions/PositionView.svelte';
  import { explanationWords, questionWords } from '../../learning/questions/words.ts';
  import { m } from '#messages';
  import { withRetry } from '../../platform/net/retry-when-busy.ts';
  import { offeredProtocols } from '../../protocol.ts';
  import Dialog from '../../ui/parts/Dialog.svelte';
  import Fault from '../../ui/parts/Fault.svelte';
  import WithAnyProtocol from '../../ui/parts/WithAnyProtocol.svelte';
  import type { ClassModel } from '../base/class-model.svelte.ts';
  import GamePutRight from '../meetings/steps/discuss/GamePutRight.svelte';

  /** What the class will see of a moment: the question and its answer, and then the game. */
  let { model, moment, onclose }: { model: ClassModel; moment: GameMoment; onclose: () => void } = $props();

  const protocols = offeredProtocols();
  const { session, seq, seat } = $derived(moment);
</script>

<Dialog title={m.recap_preview_title()} roomy {onclose}>
  {#await withRetry(() => model.request('shortlist', { moment: { session, seq, seat } }))}
    <p class="muted" role="status">{m.keep_coming()}</p>
  {:then reply}
    {const [entry] = $derived(reply.ok ? reply.moments : [])}
    {#if entry?.game && entry.origin}
      {const { question } = $derived(entry)}
      <WithAnyProtocol of={entry.game.verdict}>
        <h3 class="heading-4">{questionWords(protocols, question)}</h3>
        <div class="side-by-side">
          <PositionView {question} />
          <div class="stack-2">
            <OptionStamps {question} key={question.key} lettered />
            <p>{explanationWords(protocols, question)}</p>
          </div>
        </div>
      </WithAnyProtocol>
      <div class="game ruled"><GamePutRight {model} origin={entry.origin} /></div>
    {:else}
      <Fault of={reply.ok ? m.discuss_game_deleted : reply} />
    {/if}
  {/await}
</Dialog>

<style>
  .game {
    height: 36rem;
  }
</style>
