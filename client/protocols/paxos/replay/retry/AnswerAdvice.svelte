<script lang="ts">
  import { toReply } from '../../../../../shared/protocols/paxos/answer.ts';
  import { enter } from '../../../../../shared/protocols/paxos/play/commands.ts';
  import { adviceOn } from '../../../../../shared/protocols/paxos/play/help.ts';
  import { samePair, type Request } from '../../../../../shared/protocols/paxos/letters.ts';
  import { m } from '../../../../platform/i18n/generated/messages.js';
  import Icon from '../../../../ui/parts/Icon.svelte';
  import { letterWords } from '../../words/letters.ts';
  import type { PlayerGame } from '../../player-game.ts';

  interface Props {
    play: PlayerGame;
    letter: Request;
  }
  /** The right answer in words. */
  let { play, letter }: Props = $props();

  const uid = $props.id();
  const answer = $derived(adviceOn(play.view, letter.id));
  const reply = $derived(answer.reply);
  const words = $derived.by(() => {
    const { notebook } = play.view;
    const { promised, accepted } = enter(notebook, answer.entry);
    const vote = accepted === null ? m.general_advice_strike() : m.general_advice_accepted(accepted);
    return [
      ...(promised === notebook.promised ? [] : [m.general_advice_promised({ n: promised })]),
      ...(samePair(accepted, notebook.accepted) ? [] : [vote]),
    ];
  });
</script>

<section aria-labelledby={uid}>
  <Icon name="check" />
  <h3 class="heading-3" id={uid}>{m.general_advice()}</h3>
  <ul>
    {#each words as line (line)}<li>{line}</li>{:else}<li>{m.general_advice_unchanged()}</li>{/each}
    <!-- A reply gets its id only when it is sent. The text does not use the id. -->
    <li>
      {reply === null
        ? m.general_advice_silence()
        : m.general_advice_reply({ reply: letterWords(toReply(reply, letter, '')) })}
    </li>
  </ul>
</section>

<style>
  section {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 0 var(--s-3);
    padding: 0.6rem 0.9rem;
    border-left: 4px solid var(--army-3);
    border-radius: 0 var(--r-paper) var(--r-paper) 0;
    background: var(--army-3-soft);
  }
  section > :global(.icon) {
    grid-row: span 2;
    color: var(--army-3);
  }
  ul {
    grid-column: 2;
  }
</style>
