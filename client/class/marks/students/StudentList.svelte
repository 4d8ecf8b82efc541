<script lang="ts" generics="Row extends GridRow">
  import { grouped } from '#shared/class/base/collections.ts';
  import type { RecordId } from '#shared/class/base/people.ts';
  import { conceptsNeedingWork } from '#shared/class/evidence/standing.ts';
  import { plainKey } from '#shared/engine/room/names.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { conceptWords } from '#client/ui/words/by-id.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import type { GridRow } from '../../evidence/grids/row-order.ts';
  import StandingMark from '../../evidence/StandingMark.svelte';
  import { STANDING_WORDS } from '../../evidence/standing-words.ts';
  import type { RunningMistake } from '../../meetings/rooms/open-mistakes.ts';
  import type { StandingsByRecord } from './student-columns.ts';
  import StudentName from '../StudentName.svelte';

  /** The table of students on a phone: each one's needs in words, instead of a cell for every concept. */
  interface Props {
    label: string;
    rows: readonly Row[];
    standings: StandingsByRecord;
    running: ReadonlyMap<RecordId, readonly RunningMistake[]> | undefined;
    remarkOn: (row: Row) => string;
    onpick: (row: Row) => void;
  }
  let { label, rows, standings, running, remarkOn, onpick }: Props = $props();

  const namesakes = $derived(grouped(rows, ({ name }) => [plainKey(name ?? '')]));
</script>

<ul class="card" aria-label={label}>
  {#each rows as row (row.record)}
    {const own = $derived(Object.values(standings[row.record] ?? {}))}
    {const needs = $derived(conceptsNeedingWork(standings[row.record]))}
    <li>
      <button class="bare-button stack-1" aria-haspopup="dialog" onclick={() => onpick(row)}>
        <span class="bold">
          <StudentName {row} hasNamesake={namesakes.get(plainKey(row.name ?? ''))?.length !== 1} />
        </span>
        <span class="line-1-2 small">
          {#each needs as concept (concept)}
            <span>
              <StandingMark standing="needs-work" />
              <span class="hidden">{STANDING_WORDS['needs-work']()}</span>
              {conceptWords(concept)}
            </span>
          {/each}
          {#each new Set(running?.get(row.record)?.map(({ concept }) => concept)) as concept (concept)}
            <span class="slipping">
              <Icon name="warn" /><span class="hidden">{m.concepts_slipping()}</span>
              {conceptWords(concept)}
            </span>
          {/each}
          {#if needs.length === 0 && own.length > 0}
            {const count = $derived(own.filter((one) => one?.standing === 'understood').length)}
            <span>
              <StandingMark standing={count > 0 ? 'understood' : 'too-little'} />
              {m.students_understood({ count, all: own.length })}
            </span>
          {/if}
        </span>
        {#if !hidden.outcomes}<span class="small muted">{remarkOn(row)}</span>{/if}
      </button>
    </li>
  {/each}
</ul>

<style>
  li + li {
    border-top: 1px solid var(--edge);
  }
  button {
    width: 100%;
    min-height: var(--touch);
    padding: var(--s-2) var(--s-3);
    outline-offset: -3px;
    text-align: start;
  }
  .slipping :global(.icon) {
    display: inline-block;
    color: var(--violation);
    vertical-align: middle;
  }
</style>
