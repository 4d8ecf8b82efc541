<script lang="ts">
  import { m } from '#messages';
  import { viewerProtocol } from '../../protocol.ts';
  import Badge from '../../ui/parts/Badge.svelte';
  import { useCast } from '../../ui/parts/cast.ts';
  import { partiesTo } from '../../ui/words/vanguard.ts';
  import { roadLetterKey, type RoadLetter } from './letters-on-roads.ts';

  /** Every letter that is under way, including those for which the board has no room. */
  let { letters, onpick }: { letters: readonly RoadLetter[]; onpick: ((letter: RoadLetter) => void) | undefined } =
    $props();

  const cast = useCast();
  const { words } = viewerProtocol();
</script>

{#if letters.length === 0}
  <p class="muted">{m.replay_no_letters()}</p>
{:else}
  <ul class="stack-1" aria-label={m.replay_show_letters()}>
    {#each letters as one (roadLetterKey(one))}
      {const { letter, fate, copies = 1 } = $derived(one)}
      <li>
        <svelte:element
          this={onpick ? 'button' : 'p'}
          role={onpick && 'button'}
          class={['slip', `a${cast.army(letter.from)}`, fate]}
          onclick={onpick && (() => onpick(one))}
        >
          <Badge seat={letter.from} />
          <span class="breaks">
            <b>{words.letter(letter)}{copies > 1 ? ` ×${copies}` : ''}</b>
            <small>{m.letter_way(partiesTo(letter, words, cast))}</small>
          </span>
          {#if fate !== 'walking'}<i>{fate === 'held' ? m.slip_held() : m.slip_captured()}</i>{/if}
        </svelte:element>
      </li>
    {/each}
  </ul>
{/if}

<style>
  .slip {
    display: flex;
    align-items: center;
    gap: var(--s-2);
    width: 100%;
    min-height: var(--touch);
    padding: 2px var(--s-2);
    border: 1px solid var(--edge);
    border-left: 4px solid;
    font: var(--text-2) / 1.2 var(--font-body);
    text-align: start;
  }
  button {
    cursor: pointer;
  }
  span {
    display: grid;
    flex: 1;
    color: var(--ink);
  }
  .held,
  .captured {
    background: var(--violation-soft);
  }
  i {
    color: var(--violation);
    font-style: normal;
    font-weight: 600;
  }
</style>
