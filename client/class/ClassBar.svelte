<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import { formatCode } from '../net/credentials.ts';
  import BarSheet from '../parts/BarSheet.svelte';
  import CodeAndLine from '../parts/CodeAndLine.svelte';
  import SureButton from '../parts/SureButton.svelte';
  import PersonName from '../room/PersonName.svelte';
  import type { ClassModel } from './class-model.svelte.ts';
  import LeaveClass from './LeaveClass.svelte';

  interface Props {
    model: ClassModel;
    code: string;
    onmarks: () => void;
    onswitch: () => void;
    onsignout: () => void;
  }
  let { model, code, onmarks, onswitch, onsignout }: Props = $props();

  const uid = $props.id();

  const view = $derived(model.view?.role === 'student' && model.trouble === null ? model.view : null);
</script>

<CodeAndLine {code} status={model.status} crowded={view !== null} />
{#if view !== null}
  <BarSheet icon="person" label={m.class_menu()}>
    <div class="stack-2">
      <h2 class="heading-4">{m.class_title({ code: formatCode(code) })}</h2>
      <p class="breaks">{m.class_waiting_as()} <b><PersonName name={view.name} /></b></p>
      {#if view.roomNumber !== null}<p><b>{m.desk_room({ number: view.roomNumber })}</b></p>{/if}
      {#if view.partners.length > 0}
        <p class="breaks">
          {m.class_with()}
          {#each view.partners as name, i (i)}{#if i > 0}{m.list_comma()}{/if}<bdi>{name}</bdi>{/each}
        </p>
      {/if}
      <button class="button" aria-haspopup="dialog" onclick={onmarks}>{m.own_term()}</button>
      <button class="button" onclick={onswitch}>{m.door_switch()}</button>
      <SureButton sure={m.class_sign_out_sure()} describedby={uid} onsure={onsignout}>{m.class_sign_out()}</SureButton>
      <p class="quiet small" id={uid}>{m.class_sign_out_words()}</p>
      <LeaveClass {model} onleft={onsignout} />
    </div>
  </BarSheet>
{/if}
