<script lang="ts">
  import { untrack } from 'svelte';
  import Stamp from '../../ui/board/Stamp.svelte';
  import type { Offer } from './offer.ts';
  import { Places } from './places.svelte.ts';
  import Row from './Row.svelte';

  /** A row of stamps that arriving letters may add to or take from. No stamp moves until the row is created anew. */
  interface Props {
    label: string;
    /** Set if it is too early for these stamps. */
    step?: 'ahead' | undefined;
    offers: readonly Offer[];
    /** How many stamps to leave room for. Any more get another line, above the first. */
    room?: number;
    /** Says what that room is for. */
    spare?: string;
  }
  let { label, step, offers, room = 1, spare = '' }: Props = $props();

  /** What a phone has room for: stamps side by side, and characters of full size in a row. */
  const MOST_COLUMNS = 5;
  const MOST_CHARACTERS = 45;
  /** The same if no title may wrap, counting two characters for each stamp's border and gap. */
  const MOST_UNWRAPPED = 39;

  const columns = untrack(() => Math.min(MOST_COLUMNS, Math.max(room, offers.length)));
  const places = new Places(
    () => offers,
    (count) => columns * Math.ceil(count / columns),
  );
  /** A Chinese character is as wide as two letters, and a detail leaves its title only one line. */
  function isWordy({ title, detail }: Offer): boolean {
    const { length } = title.replaceAll(/\p{Script=Han}/gu, 'xx');
    return detail ? (length + 2) * columns > MOST_UNWRAPPED : length * columns > MOST_CHARACTERS;
  }
  /** Stamps with the same detail are alternatives, so none may look larger than the others. */
  const isSmall = ({ detail }: Offer): boolean =>
    places.items.some((one) => one !== null && one.detail === detail && isWordy(one));
  const free = $derived(columns - places.items.length);
</script>

<Row {label} {step} {columns} bare>
  {#each places.items as offer, i (offer?.key ?? i)}
    {#if offer === null}<span class="vacant"></span>{:else}
      {@const { key, ...stamp } = offer}
      <Stamp
        {...stamp}
        class={[stamp.class, { wordy: isSmall(offer), narrow: columns === MOST_COLUMNS, added: i >= columns }]}
        move={key}
        aria-keyshortcuts={i < 9 ? String(i + 1) : undefined}
      />
    {/if}
  {/each}
  {#if free > 1 && spare !== ''}<span class="spare small muted">{spare}</span>{/if}
</Row>

<style>
  .vacant {
    height: 3.25rem;
  }
  .spare {
    flex-grow: 1;
    align-self: center;
    padding-left: var(--s-1);
    line-height: 1.2;
  }
</style>
