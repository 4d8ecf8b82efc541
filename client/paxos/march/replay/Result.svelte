<script lang="ts">
  import { armyOf } from '../../../../shared/game/seats.ts';
  import { accountOf } from '../../../../shared/paxos/account/account.ts';
  import { atFort } from '../../../../shared/paxos/march/header.ts';
  import { judgeNight } from '../../../../shared/paxos/march/judge.ts';
  import { fortRecords, type NightRecord } from '../../../../shared/paxos/march/record.ts';
  import { sessionIndexOf } from '../../../../shared/paxos/replay/session-index.ts';
  import { m } from '../../../i18n/generated/messages.js';
  import { castHere } from '../../../parts/cast.ts';
  import Icon from '../../../parts/Icon.svelte';
  import { storyOf } from '../../judge/story.ts';
  import Road from '../Road.svelte';
  import { fortName } from '../words.ts';
  import { tileOf } from './tiles.ts';

  /** A finished night: its road, and what happened at each fort. Without `onopen`, only the road. */
  let { record, onopen }: { record: NightRecord; onopen?: ((fort: number) => void) | undefined } = $props();

  const cast = castHere();
  const { taken, forts } = $derived(judgeNight(record));
  const accounts = $derived(
    fortRecords(record).map((own, i) => accountOf(atFort(forts, i + 1).verdict, sessionIndexOf(own))),
  );
  const nameOf = (i: number): string => fortName(record.header.march, i + 1);
  const tiles = $derived(
    forts.map(({ status, order }, i) => tileOf(nameOf(i), status, order && status === 'taken' ? armyOf(order.by) : 0)),
  );
</script>

<div class="stack-3">
  <p class="heading-5">{m.fort_progress({ taken, of: forts.length })}</p>
  <Road label={m.fort_all()} {tiles} run={taken} {...onopen && { onselect: onopen }} opens />
  {#if onopen}
    <p class="quiet">{m.fort_pick()}</p>
    <ol>
      {#each accounts as account, i (i)}
        {@const { headline, cause } = storyOf(account, { cast })}
        <li>
          <button
            class="button"
            aria-label={m.keep_named({ what: m.library_replay(), game: nameOf(i) })}
            onclick={() => onopen(i + 1)}
          >
            <Icon name="play" />{nameOf(i)}
          </button>
          <div class="breaks">
            <p>{headline.words}</p>
            {#if !account.won}<p class="small quiet">{cause.map(cast.sentence).join(' ')}</p>{/if}
            {#if account.mistakes.length > 0}
              <p class="small fault-text">{m.verdict_mistakes({ count: account.mistakes.length })}</p>
            {/if}
          </div>
        </li>
      {/each}
    </ol>
  {/if}
</div>

<style>
  li {
    display: grid;
    grid-template-columns: 7rem minmax(0, 1fr);
    align-items: center;
    gap: var(--s-3);
    padding: var(--s-2) 0;
    border-top: 1px solid var(--edge);
  }
  .button {
    justify-content: start;
  }
</style>
