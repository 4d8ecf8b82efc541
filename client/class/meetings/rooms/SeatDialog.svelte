<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { ClassCommand } from '#shared/class/whole/types.ts';
  import { hasSeats } from '#shared/engine/game/outline.ts';
  import { m } from '#messages';
  import { withBase } from '#client/platform/browser/base.ts';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import { useCast } from '#client/ui/parts/cast.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import PickForm from '#client/ui/parts/PickForm.svelte';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import TextField from '#client/ui/parts/TextField.svelte';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import LinkOffer from '../../people/records/LinkOffer.svelte';
  import { shownName } from '../../people/student-names.ts';
  import { movesFor, placeWords, swapsFor } from './seat-options.ts';
  import type { SeatingEntry } from './seating-list.ts';

  /** A student's place in this meeting, and the ways to change it. Another student creates a new component. */
  interface Props extends DashboardProps {
    row: SeatingEntry;
    onclose: () => void;
  }
  let { model, view, row, onclose }: Props = $props();

  const cast = useCast();

  const one = $derived(view.students.find(({ student }) => student === row.id));
  const name = $derived(shownName(row));

  let typed = $state(untrack(nameInGames));
  let done = $state.raw<(() => string) | null>(null);
  let refusal = $state.raw<Failure | null>(null);
  let outcome = $state<HTMLElement>();
  let isBusy = false;

  /** Only the model's own view has the names as students typed them. */
  function nameInGames(): string {
    const students = model.view?.role === 'instructor' ? model.view.students : [];
    return students.find(({ student }) => student === row.id)?.name ?? '';
  }

  /** Without `words`, success closes the dialog, since the list shows the change. */
  async function attempt(action: () => Promise<Failure | null>, words?: () => string): Promise<void> {
    if (isBusy) return;
    isBusy = true;
    done = null;
    refusal = null;
    refusal = await action();
    isBusy = false;
    if (refusal === null && words === undefined) return onclose();
    done = words ?? null;
    await tick();
    outcome?.focus();
  }

  const teach = (command: ClassCommand): void => void attempt(() => model.teach(command));

  function remind(): void {
    void attempt(
      () => model.ask('nudge', { student: row.id }),
      () => m.board_nudged({ name }),
    );
  }

  function rename(event: SubmitEvent): void {
    event.preventDefault();
    if (typed.trim() === '') return;
    void attempt(() => model.ask('nameStudent', { student: row.id, name: typed }), m.student_renamed);
  }
</script>

<Dialog title={name} {onclose} low>
  <div class="no-gap no-outline" tabindex="-1" role="status" bind:this={outcome}>
    {#if refusal !== null}
      <p class="fault-text">{refusalWords(refusal)}</p>
    {:else if done !== null}
      <p class="bold">{done()}</p>
    {/if}
  </div>
  {#if one === undefined}
    <p class="muted">{m.seating_not_come()}</p>
  {:else}
    {const { student } = $derived(one)}
    {#if hasSeats(cast.outline)}
      <p class="bold capital">{placeWords(cast, view, one.place)}</p>
      <PickForm
        label={m.dashboard_move_to()}
        button={m.dashboard_move()}
        groups={movesFor(cast, view, one)}
        onpick={teach}
      />
      <PickForm
        label={m.dashboard_swap_places_with()}
        button={m.dashboard_swap()}
        groups={swapsFor(cast, view, one)}
        onpick={teach}
      />
    {/if}
    {#if model.may('co-instructor') && !hidden.names}
      <form class="field-row" onsubmit={rename}>
        <TextField label={m.dashboard_rename()} bind:value={typed} maxlength={100} />
        <button class="button" aria-disabled={typed.trim() === ''}>{m.dashboard_rename_button()}</button>
      </form>
    {/if}
    <div class="wrap-2">
      <button class="button" onclick={remind}>{m.dashboard_nudge()}</button>
      {#if one.place !== null}
        <button class="button" onclick={() => teach({ type: 'move', student, place: null })}>
          {m.dashboard_back_to_waiting()}
        </button>
      {/if}
      <SureButton sure={m.dashboard_remove_sure({ name })} onsure={() => teach({ type: 'dismiss', student })}>
        {m.dashboard_remove()}
      </SureButton>
    </div>
  {/if}
  <!-- Once the link has been used, this seat may be an impostor's. -->
  <LinkOffer {model} {view} record={row.record} {onclose} />
  <p>
    <a
      class="muted tap-line"
      href={withBase(`/desk/${view.code}?tab=students&student=${encodeURIComponent(row.record)}`)}
    >
      {m.seating_record()}
    </a>
  </p>
</Dialog>
