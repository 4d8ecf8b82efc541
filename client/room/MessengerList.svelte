<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import Panel from '../parts/Panel.svelte';
  import Badge from '../parts/Badge.svelte';
  import type { RoomModel } from '../play/room-model.svelte.ts';
  import { isWaitingItsTurn, type MessengerProgress } from '../../shared/diagram/messenger-progress.ts';
  import { wayWords } from '../words/letters.ts';
  import { castHere } from '../parts/cast.ts';
  import type { Words } from '../words/protocol-words.ts';

  /** The messengers on the way, and what the host can do with them. */
  interface Props {
    model: RoomModel;
    walkers: readonly MessengerProgress[];
    words: Words;
    now: number;
    /** True if the game is over. The list then shows the messengers that were still on the way, without controls. */
    over: boolean;
  }
  let { model, walkers, words, now, over }: Props = $props();

  const cast = castHere();

  const DELAY_MS = 10_000;

  function stateWords(walker: MessengerProgress): string {
    const { due, fate } = walker.messenger;
    if (over) return m.watch_was_on_way();
    if (isWaitingItsTurn(walker, model.view?.settings ?? {})) return m.watch_is_waiting();
    if (due === null) return m.watch_is_held();
    const seconds = Math.max(0, Math.ceil((due - now) / 1000));
    return fate === 'capture' ? m.watch_is_doomed({ seconds }) : m.watch_arrives({ seconds });
  }
</script>

<Panel heading={m.watch_valley()} term="network">
  <ul>
    {#each walkers as walker (`${walker.letter.id} ${walker.messenger.copy}`)}
      {@const { letter, messenger } = walker}
      {@const one = { letter: letter.id, copy: messenger.copy }}
      <li class="ruled">
        <Badge seat={letter.from} />
        <p>
          <b class="item-title">{words.letter(letter)}</b>
          <span class="small">
            {wayWords(letter, cast)}{#if messenger.copy > 1}
              · {m.watch_copy({ copy: messenger.copy })}{/if}
          </span>
        </p>
        <span class="state small" class:doomed={!over && messenger.fate === 'capture'}>{stateWords(walker)}</span>
        {#if !over}<div class="line-1">
            <button class="button" onclick={() => void model.rule({ type: 'capture', ...one })}>
              {m.watch_capture()}
            </button>
            {#if messenger.due === null}
              <button class="button" onclick={() => void model.rule({ type: 'release', ...one })}>
                {m.watch_release()}
              </button>
            {:else}
              <button class="button" onclick={() => void model.rule({ type: 'hold', ...one })}>{m.watch_hold()}</button>
            {/if}
            <button class="button" onclick={() => void model.rule({ type: 'delay', ...one, by: DELAY_MS })}>
              {m.watch_delay({ seconds: DELAY_MS / 1000 })}
            </button>
            <button class="button" onclick={() => void model.rule({ type: 'copy', ...one })}>
              {m.watch_copy_it()}
            </button>
          </div>{/if}
      </li>
    {:else}
      <li class="none quiet ruled">{m.watch_valley_empty()}</li>
    {/each}
  </ul>
</Panel>

<style>
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    gap: var(--s-2) var(--s-3);
    align-items: center;
  }
  .none {
    display: block;
    padding: var(--s-3) 0;
  }
  p > * {
    display: block;
  }
  .small {
    color: var(--ink-2);
  }
  .state {
    font-weight: 600;
  }
  .doomed {
    color: var(--captured);
  }
  div {
    grid-column: 1 / -1;
  }
  .button {
    flex: 1 1 auto;
    padding: 0 var(--s-2);
  }
</style>
