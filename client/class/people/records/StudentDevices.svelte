<script lang="ts">
  import type { RecordView, RecordCommand } from '#shared/class/people/records/records.ts';
  import { m } from '#messages';
  import PersonName from '#client/game/room/PersonName.svelte';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import { deviceWords, workWords } from './device-words.ts';
  import NotTheirs from './NotTheirs.svelte';

  /** The devices that have worked under a student's name. Paired ones are listed as one. */
  interface Props {
    model: ClassModel;
    student: RecordView;
    onapprove: (command: RecordCommand) => void;
    ondone: (words: string) => void;
  }
  let { model, student, onapprove, ondone }: Props = $props();

  const uid = $props.id();
  const { devices = [], unapproved = [], aliases } = $derived(student);
</script>

<div class="stack-2 one-column">
  <ol>
    {#each devices as device, i (device.who)}
      {const { who } = $derived(device)}
      {const typed = $derived(aliases.find((one) => one.who === who)?.name ?? null)}
      <li class="stack-2 one-column ruled">
        <div class="breaks" id="{uid}-{who}">
          <p>
            <b>{m.devices_number({ number: i + 1 })}</b>
            {#if typed !== student.name}· <PersonName name={typed} />{/if}
          </p>
          <p class="small muted">{[deviceWords(device), workWords(device)].filter(Boolean).join(' · ')}</p>
        </div>
        <NotTheirs {model} {student} {who} describedby="{uid}-{who}" {ondone}>
          {#if unapproved.includes(who)}
            <button
              class="button"
              aria-describedby="{uid}-{who}"
              onclick={({ detail }) => detail < 2 && onapprove({ type: 'approve', who })}
            >
              {m.devices_approve()}
            </button>
          {/if}
        </NotTheirs>
      </li>
    {/each}
  </ol>
  {#if unapproved.length > 0}<p class="muted small">{m.approve_words()}</p>{/if}
</div>
