<script lang="ts">
  import { armyOf } from '../../../../shared/game/seats.ts';
  import { messengersOf, REPLACED_MS } from '../../../../shared/paxos/march/header.ts';
  import { errandsOf, messengersHome } from '../../../../shared/paxos/march/view.ts';
  import { m } from '../../../i18n/generated/messages.js';
  import { castHere } from '../../../parts/cast.ts';
  import Icon from '../../../parts/Icon.svelte';
  import { fortName } from '../words.ts';
  import type { AtDesk } from './at-desk.ts';

  /** An officer's messengers: those in camp, and each of the others with its fort and the time until it is replaced. */
  let { play, now }: Pick<AtDesk, 'play' | 'now'> = $props();

  const cast = castHere();
  const count = $derived(messengersHome(play.view, now));
</script>

<div
  class="messengers small"
  role="group"
  aria-label={m.march_messengers({ count })}
  style:--all={messengersOf(play.header.armies)}
>
  {#if count > 0}
    <b class="home" style:grid-column="span {count}" aria-hidden="true">
      {#each { length: count }, i (i)}<Icon name="person" />{/each}
      {#if count >= 4}<span>{m.march_messengers({ count })}</span>{/if}
    </b>
  {/if}
  {#each errandsOf(play.view, now) as { letter, fort: number, at } (letter.id)}
    {@const fort = fortName(play.header.march, number)}
    {@const left = Math.min(REPLACED_MS, at + REPLACED_MS - now)}
    {@const seconds = Math.ceil(left / 1000)}
    <span
      class="away a{armyOf(letter.to)}"
      role="img"
      aria-label={m.march_errand({ who: cast.label(letter.to), fort, seconds })}
      style:--left="{(100 * left) / REPLACED_MS}%"
    >
      <b>{fort}</b>
      <span>
        <svg aria-hidden="true"><use href="#emblem-{armyOf(letter.to)}" /></svg>{m.march_seconds({ seconds })}
      </span>
    </span>
  {/each}
</div>

<style>
  .messengers {
    display: grid;
    grid-auto-flow: column;
    grid-template: 2.125rem / repeat(var(--all), minmax(0, 1fr));
    gap: 2px;
  }
  .home {
    display: flex;
    align-items: center;
    justify-content: space-evenly;
    border-radius: var(--r-control);
    background: var(--sunk);
  }
  .away,
  .away * {
    line-height: 1.05;
  }
  .away {
    display: grid;
    align-content: start;
    justify-items: center;
    background: linear-gradient(currentColor 0 0) bottom left / var(--left) 3px no-repeat;
    white-space: nowrap;
  }
  svg {
    display: inline;
    width: 0.75rem;
    height: 0.75rem;
    margin-right: 2px;
    vertical-align: -1px;
  }
</style>
