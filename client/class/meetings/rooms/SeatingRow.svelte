<script lang="ts">
  import { m } from '#messages';
  import Badge from '#client/ui/parts/Badge.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { formatGameTime } from '#client/ui/words/events.ts';
  import type { ClassPageProtocol } from '../../base/class-protocols.ts';
  import { shownName } from '../../people/student-names.ts';
  import { studentActivityWords } from './people-words.ts';
  import { presenceWords, seatPlaceWords } from './seat-options.ts';
  import { FILTERS, type SeatingEntry } from './seating-list.ts';

  interface Props {
    protocol: ClassPageProtocol;
    row: SeatingEntry;
    /** Seconds since this view of the class arrived. */
    since: number;
    onopen: () => void;
  }
  let { protocol, row, since, onopen }: Props = $props();

  const { present, stored } = $derived(row);
  const trouble = $derived(present?.trouble ?? null);
  const flagged = $derived(FILTERS.help(row));
  const isAway = $derived(present !== undefined && present.is !== 'here');
  const details = $derived(
    [
      stored?.section,
      present?.place && seatPlaceWords(protocol.cast, present.place),
      present && presenceWords(present, since),
      present && studentActivityWords(protocol, present),
      trouble && trouble.kind !== 'away' && formatGameTime(trouble.ms),
      stored?.unlisted !== undefined && m.dashboard_unlisted(),
      stored?.needsLink && m.seating_needs_link(),
    ].filter(Boolean),
  );
</script>

<button class={['bare-button row-2', { flagged }]} id="student-{row.id}" aria-haspopup="dialog" onclick={onopen}>
  {#if present?.seat}
    <span class="row-2" aria-hidden="true"><Badge seat={present.seat} /></span>
  {/if}
  <span class={['words breaks', { muted: present === undefined || isAway }]}>
    <bdi class="bold" translate="no">{shownName(row)}</bdi>
    <span class="small muted">{details.join(' · ')}</span>
  </span>
  {#if present !== undefined && present.hand !== null}
    <Icon name="hand" /><span class="hidden">{m.people_need_hand()}</span>
  {:else if flagged}
    <Icon name="bell" /><span class="hidden">{m.seating_show_help()}</span>
  {:else if isAway}
    <Icon name="away" />
  {/if}
</button>

<style>
  button {
    width: 100%;
    min-height: var(--touch);
    padding: 0.15rem var(--s-2);
    border-radius: var(--r-control);
    text-align: start;
  }
  button:hover {
    background: var(--sunk);
  }
  button :global(.badge) {
    width: 1.5rem;
    height: 1.5rem;
  }
  .flagged {
    box-shadow: inset 0 0 0 1px var(--focus);
  }
  .flagged > :global(.icon) {
    color: var(--focus);
  }
  .words {
    display: grid;
    flex: 1;
    line-height: 1.25;
  }
</style>
