<script lang="ts">
  import { untrack } from 'svelte';
  import type { DateChange } from '#shared/class/meetings/meeting.ts';
  import { localTime } from '#client/platform/browser/local-time.ts';
  import { m } from '#messages';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import { dayOf, isDay, noonOn, rescheduleFrom } from '../../base/dates.ts';
  import { meetingTitle } from '../meeting-list.ts';
  import { meetingSections, plannedDay } from '../term.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import Fault from '#client/ui/parts/Fault.svelte';
  import TickBox from '#client/ui/parts/TickBox.svelte';

  /** The dates of all meetings, for each section. One date is enough to fill a weekly term. */
  let { model, view, onclose }: DashboardProps & { onclose: () => void } = $props();

  const { meetings, groups } = untrack(() => ({ meetings: view.meetings, groups: meetingSections(view) }));
  /** By group, and then by meeting. An empty string is no date. */
  const stored = groups.map((section) =>
    meetings.map((meeting) => {
      const at = plannedDay(meeting, section);
      return at === null ? '' : dayOf(localTime(at));
    }),
  );
  let days = $state.raw<readonly (readonly string[])[]>(stored);
  /** The days before the current field was edited. A date passes through other values as it is typed. */
  let before: typeof days = stored;
  let movesLater = $state(true);
  let error = $state.raw<(() => string) | null>(null);

  function enter(group: number, row: number, day: string): void {
    const column = before[group] ?? [];
    days = before.with(group, movesLater && isDay(day) ? rescheduleFrom(column, row, day) : column.with(row, day));
    error = null;
  }

  /** A changed meeting gets exactly the dates shown, and loses any for sections that the class doesn't have. */
  function changes(): readonly DateChange[] {
    return meetings.flatMap(({ key: meeting, dates = [] }, row) => {
      if (groups.every((_, group) => days[group]?.[row] === stored[group]?.[row])) return [];
      const shown = groups.map((section, group) => {
        const day = days[group]?.[row] ?? '';
        return day === '' ? { meeting, section, at: null } : { meeting, section, at: noonOn(day), day };
      });
      const others = dates.filter(({ section }) => !groups.includes(section));
      return [...shown, ...others.map(({ section }) => ({ meeting, section, at: null }))];
    });
  }

  async function save(event: SubmitEvent & { currentTarget: HTMLFormElement }): Promise<void> {
    event.preventDefault();
    const form = event.currentTarget;
    const fields = [...form.querySelectorAll<HTMLInputElement>('[type=date]')];
    const unfinished = fields.find(({ validity, value }) => validity.badInput || (value !== '' && !isDay(value)));
    if (unfinished !== undefined) {
      error = m.dates_incomplete;
      return unfinished.focus();
    }
    const refusal = await model.teach({ type: 'set-dates', dates: changes() });
    if (refusal === null) return form.closest('dialog')?.close();
    error = () => refusalWords(refusal);
    model.refusal = null;
  }
</script>

<Dialog title={m.dates_title()} roomy={groups.length > 1} {onclose}>
  <form class="stack-3" novalidate onsubmit={(event) => void save(event)}>
    <p class="muted">{m.dates_words()}</p>
    <TickBox label={m.dates_later()} bind:checked={movesLater} />
    <ol>
      {#each meetings as meeting, row (meeting.key)}
        {const title = $derived(meetingTitle(view, meeting))}
        <li class="ruled line-2 breaks">
          <b class="stretched"><bdi>{title}</bdi></b>
          {#each groups as section, group (section)}
            <label class="small muted stack-1">
              {#if section !== null}<bdi>{section}</bdi>{/if}
              <input
                class="select wide-select"
                type="date"
                max="9999-12-31"
                aria-label={[title, section].filter(Boolean).join(' · ')}
                bind:value={() => days[group]?.[row] ?? '', (day: string) => enter(group, row, day)}
                onfocus={() => (before = days)}
                onblur={() => (before = days)}
              />
            </label>
          {/each}
        </li>
      {/each}
    </ol>
    <Fault of={error} />
    <p><button class="button primary">{m.dates_save()}</button></p>
  </form>
</Dialog>

<style>
  label.stack-1 {
    flex: 0 1 10.5rem;
  }
</style>
