<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import type { DeviceCommand, RecordView } from '#shared/class/people/records/records.ts';
  import { m } from '#messages';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import Fault from '#client/ui/parts/Fault.svelte';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import { studentRecordLabel } from '#client/ui/words/identities.ts';
  import { byName } from '../../base/by-name.ts';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import NamesSwitch from '../../base/parts/NamesSwitch.svelte';
  import { watchRecords } from '../records.svelte.ts';
  import PickForm from '#client/ui/parts/PickForm.svelte';
  import { workWords } from './device-words.ts';

  /** Takes a device away from a student, with all its work. */
  interface Props {
    model: ClassModel;
    student: RecordView;
    /** One of the device's pseudonyms. */
    who: string;
    describedby: string;
    ondone: (words: string) => void;
    /** Other buttons for the same device. */
    children?: Snippet;
  }
  let { model, student, who, describedby, ondone, children }: Props = $props();

  let isOpen = $state(false);
  let panel = $state<HTMLElement>();
  let refusal = $state.raw<Failure | null>(null);
  const records = untrack(() => watchRecords(model, () => isOpen));

  const { record } = $derived(student);
  const name = $derived(student.name ?? m.room_nameless());
  const devices = $derived(records.all?.find((one) => one.record === record)?.devices);
  const device = $derived(devices?.find(({ pseudonyms }) => pseudonyms.includes(who)));
  const others = $derived(
    (records.all ?? [])
      .filter((one) => one.record !== record)
      .sort(byName)
      .map((one) => ({ label: studentRecordLabel(one), value: one })),
  );

  async function run(command: DeviceCommand, words: string): Promise<void> {
    const finish = ondone;
    refusal = await records.run(command);
    if (refusal === null) finish(words);
  }

  function give({ record: to, name: other }: RecordView): void {
    void run({ type: 'move-work', record, who, to }, m.devices_given({ name: other ?? m.room_nameless() }));
  }

  // On a phone, the choices would otherwise open below the edge of the dialog.
  const isLoaded = $derived(device !== undefined);
  $effect(() => {
    if (isLoaded) panel?.scrollIntoView({ block: 'nearest' });
  });
</script>

<div class="wrap-2">
  {@render children?.()}
  <button
    class="button breaks"
    aria-expanded={isOpen}
    aria-describedby={describedby}
    onclick={() => (isOpen = !isOpen)}
  >
    {m.devices_not_theirs({ name })}
  </button>
</div>
{#if isOpen}
  <div class="callout stack-2 one-column" bind:this={panel}>
    {#if device === undefined}
      <p class="quiet" role="status">{m.keep_coming()}</p>
    {:else if devices?.length === 1 && student.key === undefined}
      <p>{m.devices_only_one()}</p>
    {:else}
      <p class="breaks">
        {device.work.length > 0 ? m.devices_takes({ work: workWords(device) }) : m.devices_takes_nothing()}
      </p>
      <div class="wrap-2">
        <SureButton
          sure={m.devices_discard_sure()}
          onsure={() => void run({ type: 'discard-work', record, who }, m.devices_discarded())}
        >
          {m.devices_discard()}
        </SureButton>
        <SureButton
          sure={m.devices_separate_sure({ name })}
          onsure={() => void run({ type: 'move-work', record, who }, m.devices_separated())}
        >
          {m.devices_separate()}
        </SureButton>
      </div>
      {#if hidden.names}
        <p><NamesSwitch /></p>
      {:else}
        <PickForm
          label={m.devices_give_to()}
          button={m.devices_give()}
          groups={[{ label: m.student_merge_others(), options: others }]}
          onpick={give}
        />
      {/if}
    {/if}
    <Fault of={refusal ?? records.refusal} />
  </div>
{/if}
