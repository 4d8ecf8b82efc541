<script lang="ts">
  import { untrack } from 'svelte';
  import { protocolIn } from '../../../shared/engine/game/protocol-id.ts';
  import SureButton from '../../ui/parts/SureButton.svelte';
  import { withBase } from '../../platform/browser/base.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { formatCode } from '../../platform/net/credentials.ts';
  import { dateWords } from '../../ui/words/dates.ts';
  import { listed } from '../../ui/words/text.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import { playableProtocols } from '../../protocol.ts';
  import { countMistakes, type Story } from './story.ts';
  import type { Game } from '../library/games.ts';
  import { storyOfGame } from './story-of-game.ts';
  import { friendsWords, ORIGIN_WORDS, placeWords, titleOf } from '../library/words.ts';

  interface Props {
    card: Game;
    ondelete?: () => void;
  }
  let { card, ondelete }: Props = $props();

  const protocols = playableProtocols();
  const title = $derived(titleOf(protocols, card));
  const friends = $derived(friendsWords([card]));
  const saved = $derived(dateWords(card.savedAt));

  /** Null until the game has been read. The list hands over a new card each time that it loads, even for the same game. */
  let tell = $state.raw<(() => Story) | null>(null);
  const version = $derived([card.id, card.events, card.outcome].join());
  $effect(() => {
    void version;
    let isWanted = true;
    void untrack(() => storyOfGame(protocols, card))
      .catch(() => null)
      .then((told) => isWanted && (tell = told));
    return () => (isWanted = false);
  });
  const story = $derived(tell?.());
  const count = $derived(countMistakes(story?.charges ?? []));
  const owned = $derived(countMistakes(story?.charges.filter(({ isOwn }) => isOwn) ?? []));
  const mistakes = $derived.by(() => {
    if (owned === count) return m.library_mistakes_all_own({ count });
    const others = story?.charges.filter(({ kind, isOwn }) => kind === 'mistake' && !isOwn) ?? [];
    const who = listed([...new Set(others.map((charge) => charge.who))]);
    return owned === 0 ? m.library_mistakes_by({ count, who }) : m.library_mistakes_own({ count, own: owned, who });
  });
  const result = $derived.by(() => {
    if (card.quadrant === null) return null;
    if (story !== undefined) return story.headline.words;
    // The stored quadrant is by the full rules, which a puzzle's plan doesn't follow.
    return card.origin === 'puzzle' ? null : protocolIn(protocols, card).cast.quadrant(card.quadrant);
  });
</script>

<li class="card stack-2" class:fatal={card.quadrant === 'fatal'}>
  <h3>
    <a href={withBase(`/replay/${encodeURIComponent(card.id)}`)}>
      {#if result !== null}<b>{result}</b>{/if} <span>{title}</span>
    </a>
  </h3>
  {#if friends !== null}<p class="breaks">{friends}</p>{/if}
  <p class="chips line-1-2">
    {#if card.protocol !== undefined}<span class="chip">{protocolIn(protocols, card).cast.title()}</span>{/if}
    {#if card.origin !== 'room'}<span class="chip">{ORIGIN_WORDS[card.origin]()}</span>{/if}
    {#if card.lesson && card.origin === 'class'}<span class="chip">
        {m.room_title({ code: formatCode(card.name) })}
      </span>{/if}
    {#if !card.ended}<span class="chip"><Icon name="wait" />{m.library_unended()}</span>{/if}
  </p>
  <p class="small quiet">
    {saved}{#if card.seat === null && card.place !== undefined}&ensp;·&ensp;{placeWords(protocols, card)}{/if}
  </p>
  {#if count > 0}
    <p class="small rules line-1-2">
      <Icon name="warn" /><span class="breaks">{mistakes}</span>
    </p>
  {/if}
  {#if ondelete}<div class="delete">
      <SureButton
        deletes
        icon
        sure={m.keep_delete_sure()}
        label={m.keep_named({ what: m.keep_delete(), game: title })}
        onsure={ondelete}
      >
        <Icon name="close" />
      </SureButton>
    </div>{/if}
</li>

<style>
  li {
    position: relative;
    align-content: start;
    padding: var(--s-3) calc(var(--touch) + var(--s-2)) var(--s-4) var(--s-4);
    border-left: 4px solid transparent;
  }
  .fatal {
    border-left-color: var(--violation);
  }
  h3 {
    font: 700 var(--text-4) / 1.25 var(--font-display);
    overflow-wrap: anywhere;
  }
  h3 a {
    color: inherit;
    text-decoration: none;
  }
  /* The whole card is the link. */
  h3 a::after {
    content: '';
    position: absolute;
    inset: 0;
  }
  h3 a:hover {
    text-decoration: underline;
  }
  h3 b + span {
    display: block;
    margin-top: var(--s-1);
    color: var(--ink-2);
    font: 600 1rem / 1.3 var(--font-body);
  }
  .chips:not(:has(*)) {
    display: none;
  }
  .delete {
    position: absolute;
    right: var(--s-1);
    bottom: var(--s-1);
    background: inherit;
  }
  .rules {
    flex-wrap: nowrap;
  }
  .rules :global(.icon) {
    color: var(--violation);
  }
</style>
