<script lang="ts">
  import { protocolIn } from '../../../shared/engine/game/protocol-id.ts';
  import { withBase } from '../../platform/browser/base.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import Icon from '../../ui/parts/Icon.svelte';
  import NightStars from './NightStars.svelte';
  import SureButton from '../../ui/parts/SureButton.svelte';
  import { offeredProtocols } from '../../protocol.ts';
  import { dateWords } from '../../ui/words/dates.ts';
  import type { Campaign } from './games.ts';
  import { campaignTitle, placeWords, titleOf } from './words.ts';

  interface Props {
    campaign: Campaign;
    ondelete: () => void;
  }
  let { campaign, ondelete }: Props = $props();

  const STARS_A_NIGHT = 3;

  const { nights, stars } = $derived(campaign);
  const [first] = $derived(nights);
  const protocols = offeredProtocols();
  const title = $derived(campaignTitle(campaign));
  const most = $derived(STARS_A_NIGHT * (first.night.length - (first.night.first ?? 1) + 1));
  const isWithheld = $derived(nights.some(({ seat }) => seat !== null));
</script>

<li class="card">
  <header>
    <div>
      <h3>{title}</h3>
      <p class="small">
        {dateWords(campaign.savedAt)}{#if first.protocol !== undefined}&ensp;{protocolIn(
            protocols,
            first,
          ).cast.title()}{/if}
      </p>
    </div>
    <p class="total" role="img" aria-label={m.library_stars({ stars, most })}><b>★ {stars}</b>/{most}</p>
  </header>
  <ol>
    {#each nights as game (game.id)}
      <li>
        <a href={withBase(`/replay/${encodeURIComponent(game.id)}`)}>
          <Icon name="play" />
          <span class="night">
            <b>{titleOf(protocols, game)}</b>
            {#if game.night.progress}<span class="small">{m.fort_progress(game.night.progress)}</span>{/if}
            <span class="small quiet">{placeWords(protocols, game)}</span>
          </span>
          {#if game.night.replaced}<span class="small quiet">{m.campaign_replaced()}</span>
          {:else if game.night.stars !== null}<NightStars stars={game.night.stars} />{/if}
        </a>
      </li>
    {/each}
  </ol>
  {#if isWithheld}
    <p class="note small muted">{first.origin === 'class' ? m.library_withheld_saved() : m.library_not_fetched()}</p>
  {/if}
  <div class="acts wrap-2">
    <SureButton
      deletes
      icon
      sure={m.keep_delete_sure()}
      label={m.keep_named({ what: m.keep_delete(), game: title })}
      onsure={ondelete}
    >
      <Icon name="close" />
    </SureButton>
  </div>
</li>

<style>
  .card {
    display: flex;
    flex-direction: column;
    min-width: 0;
    padding: 0;
    overflow: hidden;
  }
  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s-3);
    padding: var(--s-3) var(--s-4);
    background: var(--valley);
    color: var(--on-valley-2);
  }
  h3 {
    color: var(--on-valley);
    font: 700 var(--text-4) / 1.25 var(--font-display);
    overflow-wrap: anywhere;
  }
  .total {
    white-space: nowrap;
  }
  .total b {
    color: var(--lantern);
    font: 700 var(--text-5) / 1 var(--font-display);
  }
  ol a {
    display: flex;
    align-items: center;
    gap: var(--s-3);
    min-height: var(--touch);
    padding: var(--s-1) var(--s-4);
    border-bottom: 1px solid var(--edge);
    color: inherit;
    text-decoration: none;
    outline-offset: -3px;
  }
  ol a:hover {
    background: var(--sunk);
  }
  .night {
    display: grid;
    flex: 1;
    min-width: 0;
    line-height: 1.3;
  }
  .note {
    padding: var(--s-3) var(--s-4) 0;
  }
  .acts {
    justify-content: flex-end;
    margin-top: auto;
    padding: var(--s-1);
  }
</style>
