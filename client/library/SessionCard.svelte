<script lang="ts">
  import { protocolIn } from '../../shared/game/protocol-id.ts';
  import SureButton from '../parts/SureButton.svelte';
  import { m } from '../i18n/generated/messages.js';
  import { formatCode } from '../net/credentials.ts';
  import { dateWords } from '../words/dates.ts';
  import QuadrantChip from '../parts/QuadrantChip.svelte';
  import Icon from '../parts/Icon.svelte';
  import { offeredProtocols } from '../protocol.ts';
  import ShareButton from './ShareButton.svelte';
  import { ownLogOf, type Game } from './games.ts';
  import { friendsWords, ORIGIN_WORDS, placeWords, titleOf } from './words.ts';

  interface Props {
    card: Game;
    onsave: () => void;
    ondelete: () => void;
  }
  let { card, onsave, ondelete }: Props = $props();

  const protocols = offeredProtocols();
  const title = $derived(titleOf(protocols, card));
  const friends = $derived(friendsWords([card]));
  const own = $derived(ownLogOf(card));
  const broken = $derived((own ?? card).about?.rules.length ?? 0);
  const saved = $derived(dateWords(card.savedAt));
  const named = (what: string): string => m.keep_named({ what, game: title });
</script>

<li class="card stack-2" class:fatal={card.quadrant === 'fatal'}>
  <h3><a href="/replay/{encodeURIComponent(card.id)}">{title}</a></h3>
  {#if friends !== null}<p class="bold breaks">{friends}</p>{/if}
  <p class="line-1-2">
    {#if card.quadrant !== null}<QuadrantChip of={card} quadrant={card.quadrant} />{/if}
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
  {#if broken > 0}
    <p class="small rules line-1-2">
      <Icon name="warn" />{(own === undefined ? m.library_rules : m.library_rules_own)({ count: broken })}
    </p>
  {/if}
  <div class="acts line-1-2">
    <a class="button primary" href="/replay/{encodeURIComponent(card.id)}" aria-label={named(m.library_replay())}>
      <Icon name="play" />{m.library_replay()}
    </a>
    {#if own !== undefined && broken > 0 && protocolIn(protocols, card).outline.canRetry}
      <a class="button" href="/replay/{encodeURIComponent(own.id)}/retry" aria-label={named(m.retry_title())}>
        {m.retry_title()}
      </a>
    {/if}
    <button class="button" aria-label={named(m.library_save())} onclick={onsave}>
      <Icon name="save" />{m.library_save()}
    </button>
    <ShareButton {card} named />
    <SureButton sure={m.keep_delete_sure()} label={named(m.keep_delete())} onsure={ondelete}>
      {m.keep_delete()}
    </SureButton>
  </div>
</li>

<style>
  li {
    align-content: start;
    padding: var(--s-3) var(--s-4) var(--s-4);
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
    text-decoration-thickness: 1px;
    text-underline-offset: 4px;
  }
  .acts {
    margin-top: auto;
  }
  .rules :global(.icon) {
    color: var(--violation);
  }
</style>
