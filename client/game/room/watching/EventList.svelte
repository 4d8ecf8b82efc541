<script lang="ts">
  import { letterOf } from '#shared/engine/game/message-log.ts';
  import { m } from '#messages';
  import RuleMark from '#client/ui/parts/RuleMark.svelte';
  import { formatGameTime, eventWords, seatingTime } from '#client/ui/words/events.ts';
  import type { HostView } from '../../model/host-view.svelte.ts';
  import type { Words } from '#client/ui/words/protocol-words.ts';
  import { ruleWords } from '#client/ui/words/by-id.ts';

  let { watch, words: texts }: { watch: HostView; words: Words } = $props();

  /** Events per page, newest first. Older events are shown on request. */
  const PAGE = 60;
  let shown = $state(PAGE);

  const seating = $derived(seatingTime(watch.game.seen));
  const worded = $derived(
    watch.game.seen.slice(-shown).flatMap((judged) => {
      const { event, broken } = judged;
      const chosen = 'chosen' in judged && judged.chosen === true;
      const words = eventWords(texts, event, (id) => letterOf(watch.game.referee.messages, id), seating);
      return words === null ? [] : [{ seq: event.seq, at: event.at, words, broken, chosen }];
    }),
  );
  const severityOf = (rule: string) => texts.cast.outline.rules.find(({ id }) => id === rule)?.severity ?? 'odd';
  const more = $derived(watch.game.seen.length > shown);
</script>

<section class="stack-2" aria-labelledby="events-heading">
  <h2 class="heading-5" id="events-heading">{m.watch_events()}</h2>
  <ol reversed>
    {#each worded.toReversed() as { seq, at, words, broken, chosen } (seq)}
      <li class={['item-line ruled', { chosen }]}>
        <span class="quiet">{formatGameTime(at)}</span>
        <p class="line-1-2 breaks">
          {words}
          {#if chosen}
            <b class="row-2">
              <svg class="icon" aria-hidden="true"><use href="#lozenge" /></svg>{m.watch_chosen()}
            </b>
          {/if}
          {#each broken as rule (rule)}
            <span class="mark row-2 bold">
              <RuleMark {rule} severity={severityOf(rule)} />{m.rule_broken({
                name: ruleWords(rule),
              })}
            </span>
          {/each}
        </p>
      </li>
    {:else}
      <li class="quiet">{m.watch_events_none()}</li>
    {/each}
  </ol>
  {#if more}
    <button class="button" onclick={() => (shown += PAGE)}>{m.watch_events_more()}</button>
  {/if}
</section>

<style>
  section {
    align-content: start;
  }
  li.chosen {
    background: var(--chosen-soft);
  }
  .mark :global(svg[role='img']) {
    width: 2.1rem;
    height: 1.8rem;
  }
  @media (forced-colors: active) {
    li.chosen {
      outline: 3px double;
      outline-offset: -3px;
    }
  }
</style>
