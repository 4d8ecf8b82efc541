<script lang="ts">
  import { LONGEST_SECTION, type Section } from '#shared/class/base/sections.ts';
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import { m } from '#messages';
  import type { RecordView } from '#shared/class/people/records/records.ts';
  import { sameName, tidyText } from '#shared/engine/room/names.ts';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import TextField from '#client/ui/parts/TextField.svelte';
  import { withIdentifier } from '#client/ui/words/identities.ts';
  import { byName } from '../../base/by-name.ts';
  import SectionSelect from './SectionSelect.svelte';
  import Choice from '#client/ui/parts/Choice.svelte';
  import { withTick } from '#client/ui/parts/ticks.ts';

  interface Props {
    model: Pick<ClassModel, 'teach'>;
    view: DashboardView;
    records: readonly RecordView[];
  }
  let { model, view, records }: Props = $props();

  let opened = $state<Section | null | undefined>();
  let target = $state<Section | null | undefined>();
  let ticked = $state<string[]>([]);
  let added = $state('');
  let said = $state.raw<() => string>(() => '');

  const { sections = [] } = $derived(view);
  const groups = $derived([...sections, null]);
  const section = $derived(choiceAmong(groups, opened));
  const others = $derived(groups.filter((one) => one !== section));
  const destination = $derived(choiceAmong(others, target));
  const members = $derived(membersOf(section).toSorted(byName));
  const memberRecords = $derived(members.map(({ record }) => record));
  const moving = $derived(memberRecords.filter((record) => ticked.includes(record)));
  let name = $derived(section ?? '');
  const namesake = $derived(sections.find((one) => one !== section && sameName(one, name.trim())));

  function choiceAmong(options: readonly (Section | null)[], chosen: Section | null | undefined): Section | null {
    return chosen !== undefined && options.includes(chosen) ? chosen : (options[0] ?? null);
  }

  function membersOf(wanted: Section | null): readonly RecordView[] {
    return records.filter((one) => (one.section ?? null) === wanted);
  }

  function submit(event: SubmitEvent, typed: string, save: (name: Section) => Promise<void>): void {
    event.preventDefault();
    const tidy = tidyText(typed, LONGEST_SECTION);
    said = tidy === null ? m.section_needs_name : () => '';
    if (tidy !== null) void save(tidy);
  }

  async function add(one: Section): Promise<void> {
    const from = section;
    if ((await model.teach({ type: 'add-section', section: one })) === null) {
      added = '';
      opened = from;
      target = one;
    }
  }

  async function rename(to: Section | null): Promise<void> {
    if (section !== null && (await model.teach({ type: 'rename-section', section, to })) === null) opened = to;
  }

  async function move(): Promise<void> {
    const count = moving.length;
    if (count === 0) said = m.section_needs_students;
    else if ((await model.teach({ type: 'move-to-section', records: moving, section: destination })) === null) {
      ticked = [];
      said = () => m.section_moved({ count });
    }
  }
</script>

<div class="stack-3 breaks">
  <p class="readable muted">{m.section_words()}</p>
  <Choice
    inline
    legend={m.section_heading()}
    options={groups.map((one) => [one, `${one ?? m.section_none()} (${membersOf(one).length})`])}
    value={section}
    onchange={(one: Section | null) => (opened = one)}
  />
  {#if members.length > 0 && sections.length > 0}
    <div class="tick-columns" role="group" aria-label={section ?? m.section_none()}>
      {#each members as student (student.record)}
        <label class="option">
          <input
            class="tick-box"
            type="checkbox"
            value={student.record}
            bind:checked={
              () => ticked.includes(student.record),
              (isOn) => (ticked = withTick(memberRecords, ticked, student.record, isOn))
            }
          />
          <span>
            <bdi translate="no">{withIdentifier(student.name ?? m.room_nameless(), student)}</bdi>
            {#if student.rosterSection !== undefined}
              <br /><span class="small quiet">
                {m.section_on_roster({ section: student.rosterSection })}
              </span>
            {/if}
          </span>
        </label>
      {/each}
    </div>
    <div class="line-2">
      <span aria-hidden="true">{m.section_move_to()}</span>
      <SectionSelect
        sections={others.filter((one) => one !== null)}
        none={section === null ? undefined : m.section_none()}
        label={m.section_move_to()}
        value={destination}
        onchange={(one) => (target = one)}
      />
      <button class="button" onclick={() => void move()}>{m.section_move()}</button>
    </div>
  {/if}
  <p class="no-gap" role="status">{said()}</p>
  {#if section !== null}
    <div class="field-row">
      <form
        class="field-row"
        onsubmit={(event) => (namesake === undefined ? submit(event, name, rename) : event.preventDefault())}
      >
        <TextField label={m.section_name()} maxlength={LONGEST_SECTION} bind:value={name} />
        {#if namesake === undefined}<button class="button">{m.section_rename()}</button>{/if}
      </form>
      {#if namesake !== undefined}
        <SureButton sure={m.section_merge_sure()} onsure={() => void rename(namesake)}>{m.section_merge()}</SureButton>
      {/if}
      <SureButton sure={m.section_remove_sure()} onsure={() => void rename(null)}>{m.section_remove()}</SureButton>
    </div>
  {/if}
  <form class="field-row ruled" onsubmit={(event) => submit(event, added, add)}>
    <TextField label={m.section_new()} maxlength={LONGEST_SECTION} bind:value={added} />
    <button class="button">{m.section_add()}</button>
  </form>
</div>
