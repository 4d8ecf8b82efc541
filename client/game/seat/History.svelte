<script lang="ts" generics="L extends Letter">
  import type { Letter } from '#shared/engine/game/message-log.ts';
  import type { PlayerView } from '#shared/engine/game/view.ts';
  import { m } from '#messages';
  import Badge from '../../ui/parts/Badge.svelte';
  import { useCast } from '../../ui/parts/cast.ts';
  import type { Words } from '../../ui/words/protocol-words.ts';
  import { listed } from '../../ui/words/text.ts';
  import { labelInName } from '../../ui/words/label-in-name.ts';

  /** The letters that a player has sent and received. The newest is first, unless that would move the buttons. */
  interface Props {
    play: { readonly view: PlayerView<L> };
    words: Words;
    /** How many sent letters a raid has wiped from the player's memory. */
    forgotten: number;
    /** Returns the action that brings a letter back to the desk, if it can be answered. */
    opener?: (letter: L) => (() => void) | undefined;
  }
  let { play, words, forgotten, opener }: Props = $props();

  const cast = useCast();

  const rows = $derived.by(() => {
    const { sent, received } = play.view;
    const all = [
      ...sent.map((letter, order) => ({ letter, order, arrivals: 0 })).slice(forgotten),
      ...[...received.values()].map(({ letter, after, arrivals }) => ({ letter, order: after - 0.5, arrivals })),
    ].sort((a, b) => a.order - b.order);
    // The same letter to several seats takes one row.
    const merged: { letter: L; arrivals: number; text: string; to: string[] }[] = [];
    for (const { letter, arrivals } of all) {
      const last = merged.at(-1);
      const text = words.letter(letter);
      const to = cast.label(letter.to);
      if (arrivals === 0 && last?.arrivals === 0 && last.text === text && !last.to.includes(to)) last.to.push(to);
      else merged.push({ letter, arrivals, text, to: [to] });
    }
    return opener ? merged : merged.reverse();
  });
</script>

<ul class="stack-2">
  {#each rows as { letter, arrivals, text, to } (letter.id)}
    {const open = $derived(arrivals > 0 ? opener?.(letter) : undefined)}
    {const who = $derived(cast.label(letter.from))}
    <li class={['row-2', { received: arrivals > 0 }]}>
      <Badge seat={letter.from} />
      <p class="breaks">
        <b>{text}</b>
        <span class="small muted">
          {arrivals === 0 ? m.history_to({ who: listed(to) }) : m.history_from({ who, count: arrivals })}
        </span>
      </p>
      {#if open}
        {const action = $derived(play.view.received.get(letter.id)?.answered ? m.general_again() : m.history_answer())}
        {const name = $derived(labelInName([action], m.table_answer({ who, letter: text })))}
        <button class="button" type="button" aria-label={name} onclick={open}>
          {action}
        </button>
      {/if}
    </li>
  {:else}
    <li class="muted">{m.history_none()}</li>
  {/each}
</ul>

<style>
  /* A received letter is drawn as paper, and a sent one only as an outline. */
  .row-2 {
    padding: var(--s-1) var(--s-2);
    border: 1px dashed var(--line);
    border-radius: var(--r-paper);
  }
  .received {
    border: 1px solid var(--edge);
    background: var(--slip);
    box-shadow: var(--lift-1);
  }
  p {
    display: grid;
    flex: 1;
  }
  b {
    font-family: var(--font-display);
    font-size: var(--text-3);
  }
</style>
