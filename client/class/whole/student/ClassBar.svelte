<script lang="ts">
  import { goHome } from '#client/platform/browser/navigation.ts';
  import { m } from '#messages';
  import { formatCode } from '#client/platform/net/credentials.ts';
  import { offerToDeleteData } from '#client/replay/library/LeftBehind.svelte';
  import CodeAndStatus from '#client/ui/parts/CodeAndStatus.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import PersonName from '#client/game/room/PersonName.svelte';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import TickBox from '#client/ui/parts/TickBox.svelte';

  interface Props {
    model: ClassModel;
    code: string;
    onmarks: () => void;
    onpin: () => void;
    onswitch: () => void;
    onsignout: () => void;
  }
  let { model, code, onmarks, onpin, onswitch, onsignout }: Props = $props();

  const uid = $props.id();

  const view = $derived(model.view?.role === 'student' && model.trouble === null ? model.view : null);

  let asksDeletion = $state(false);

  async function leave(): Promise<void> {
    if ((await model.study(asksDeletion ? { type: 'leave' } : { type: 'leave', keep: true })) !== null) return;
    onsignout();
    await goHome();
    await offerToDeleteData();
  }

  function signOut(): void {
    onsignout();
    void offerToDeleteData();
  }
</script>

<CodeAndStatus {code} {model} crowded={view !== null} />
{#if view !== null}
  <button class="button opener" popovertarget="{uid}-sheet"><Icon name="person" /><span>{m.class_menu()}</span></button>
  <div class="sheet floating" id="{uid}-sheet" popover>
    <div class="stack-2">
      <h2 class="heading-4">{m.class_title({ code: formatCode(code) })}</h2>
      {#if view.className}<p class="bold breaks">{view.className}</p>{/if}
      <p class="breaks">
        {m.class_waiting_as()} <b><PersonName name={view.name} /></b>
      </p>
      {#if view.roomNumber !== null}
        <p><b>{m.class_room_number({ number: view.roomNumber })}</b></p>
      {/if}
      {#if view.partners.length > 0}
        <p class="breaks">
          {m.class_with()}
          {#each view.partners as name, i (i)}{#if i > 0}{m.list_comma()}{/if}<bdi>{name}</bdi>{/each}
        </p>
      {/if}
      <button class="button" aria-haspopup="dialog" onclick={onmarks}>{m.own_term()}</button>
      <button class="button" aria-haspopup="dialog" onclick={onpin}>
        {view.hasPin ? m.pin_set_new() : m.pin_set()}
      </button>
      <button class="button" onclick={onswitch}>{m.door_switch()}</button>
      <SureButton sure={m.class_sign_out_sure()} describedby={uid} onsure={signOut}>{m.class_sign_out()}</SureButton>
      <p class="quiet small" id={uid}>
        {(view.hasPin ?? view.verified) ? m.sign_out_words() : m.sign_out_without_pin()}
      </p>
      <div class="stack-1 ruled">
        <p class="quiet small" id="{uid}-leave">{m.class_leave_words()}</p>
        <TickBox class="small" label={m.class_leave_delete()} bind:checked={asksDeletion} />
        <SureButton sure={m.class_leave_sure()} describedby="{uid}-leave" onsure={() => void leave()}>
          {m.class_leave()}
        </SureButton>
      </div>
    </div>
  </div>
{/if}

<style>
  .sheet {
    position: fixed;
    inset: 3.75rem var(--s-2) auto auto;
    width: min(24rem, calc(100vw - 1rem));
    max-height: calc(100vh - 5rem);
    margin: 0;
    padding: var(--s-4);
    overflow: auto;
  }
  @media (max-width: 36rem) {
    .opener {
      padding: 0 var(--s-2);
    }
    .opener :global(.icon) {
      display: none;
    }
  }
</style>
