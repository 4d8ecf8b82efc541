<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { DeskView, StudentOfClass } from '../../../shared/wire/class-view.ts';
  import { stayOpenWhileComposing } from '../../browser/keyboard.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Icon from '../../parts/Icon.svelte';
  import TextField from '../../parts/TextField.svelte';
  import PersonName from '../../room/PersonName.svelte';
  import type { DashboardRequests } from '../requests.svelte.ts';
  import SureButton from '../../parts/SureButton.svelte';
  import { actFor, type Target } from './seat-commands.ts';
  import { targetKey } from './drag.svelte.ts';
  import { nameWords, placesFor, placeWords, presenceWords, swapsFor } from './seat-options.ts';

  interface Props {
    model: ClassModel;
    requests: DashboardRequests;
    view: DeskView;
    one: StudentOfClass;
    since: number;
    onclose: () => void;
    /** Opens the student's record. */
    onrecord: () => void;
  }
  let { model, requests, view, one, since, onclose, onrecord }: Props = $props();

  const uid = $props.id();

  let dialog = $state<HTMLDialogElement>();
  let goal = $state('');
  let other = $state('');
  let name = $state(untrack(() => one.name ?? ''));

  const rooms = $derived(placesFor(view, one));
  const swaps = $derived(swapsFor(view, one));
  const presence = $derived(presenceWords(one, since));

  onMount(() => dialog?.showModal());

  /** Closes the menu without waiting. The board shows the request's result. */
  function then(asked: Promise<unknown> | null): void {
    void asked;
    dialog?.close();
  }

  function go(key: string): void {
    if (key === '') return;
    const act = actFor(view, one.student, JSON.parse(key) as Target);
    then(act && model.teach(act));
  }

  function rename(event: SubmitEvent): void {
    event.preventDefault();
    if (name.trim() !== '') then(requests.ask('nameStudent', { student: one.student, name }));
  }

  function openRecord(): void {
    onrecord();
    dialog?.close();
  }
</script>

<dialog class="floating" bind:this={dialog} aria-labelledby="{uid}-name" {onclose} onkeydown={stayOpenWhileComposing}>
  <header class="row-2">
    <h2 id="{uid}-name"><PersonName name={one.name} /></h2>
    <button class="button plain square" aria-label={m.desk_menu_close()} onclick={() => dialog?.close()}>
      <Icon name="close" />
    </button>
  </header>
  <p class="quiet">
    {placeWords(view, one.place)}{#if presence !== ''}{m.list_comma()}{presence}{/if}
  </p>
  {#if rooms.length > 0}
    <form
      onsubmit={(event) => {
        event.preventDefault();
        go(goal);
      }}
    >
      <label class="muted small full-row" for="{uid}-goal">{m.desk_move_to()}</label>
      <select
        class="select"
        id="{uid}-goal"
        value={goal}
        onchange={({ currentTarget }) => (goal = currentTarget.value)}
      >
        <option value="">{m.desk_choose()}</option>
        {#each rooms as { room, label, options } (room)}
          <optgroup {label}>
            {#each options as option (option.label)}
              <option value={targetKey(option.target)}>{option.label}</option>
            {/each}
          </optgroup>
        {/each}
      </select>
      <button class="button" aria-disabled={goal === ''}>{m.desk_move()}</button>
    </form>
  {/if}
  {#if swaps.length > 0}
    <form
      onsubmit={(event) => {
        event.preventDefault();
        go(other);
      }}
    >
      <label class="muted small full-row" for="{uid}-other">{m.desk_swap_places_with()}</label>
      <select
        class="select"
        id="{uid}-other"
        value={other}
        onchange={({ currentTarget }) => (other = currentTarget.value)}
      >
        <option value="">{m.desk_choose()}</option>
        {#each swaps as { label, target } (targetKey(target))}
          <option value={targetKey(target)}>{label}</option>
        {/each}
      </select>
      <button class="button" aria-disabled={other === ''}>{m.desk_swap()}</button>
    </form>
  {/if}
  <div class="wrap-2">
    {#if one.place !== null}
      <button class="button" onclick={() => go(targetKey({ to: 'wait' }))}>{m.desk_back_to_waiting()}</button>
    {/if}
    <button class="button" onclick={() => then(requests.ask('nudge', { student: one.student }))}>
      {m.desk_nudge()}
    </button>
  </div>
  <form onsubmit={rename}>
    <TextField id="{uid}-rename" label={m.desk_rename()} bind:value={name} maxlength={100} dir="auto" />
    <button class="button" aria-disabled={name.trim() === ''}>{m.desk_rename_button()}</button>
  </form>
  <div class="wrap-2">
    <button class="button" aria-haspopup="dialog" onclick={openRecord}>{m.student_record()}</button>
    <SureButton
      sure={m.desk_remove_sure({ name: nameWords(one) })}
      onsure={() => then(model.teach({ type: 'dismiss', student: one.student }))}
    >
      {m.desk_remove()}
    </SureButton>
  </div>
</dialog>

<style>
  dialog {
    width: min(27rem, calc(100vw - 1.5rem));
    max-height: calc(100dvh - 2rem);
    padding: var(--s-4);
    overflow: auto;
  }
  dialog[open] {
    display: grid;
    gap: var(--s-3);
  }
  header {
    justify-content: space-between;
  }
  h2 {
    min-width: 0;
    font: 700 var(--text-5) / 1.2 var(--font-display);
  }
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 0.35rem var(--s-2);
    align-items: end;
  }
  select {
    width: 100%;
    min-width: 0;
  }
</style>
