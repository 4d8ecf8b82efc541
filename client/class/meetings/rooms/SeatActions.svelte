<script lang="ts">
  import { untrack } from 'svelte';
  import type { ClassCommand } from '#shared/class/whole/types.ts';
  import { hasSeats } from '#shared/engine/game/outline.ts';
  import type { StudentOfClass } from '#shared/wire/class-view.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { m } from '#messages';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import { useCast } from '#client/ui/parts/cast.ts';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import TextField from '#client/ui/parts/TextField.svelte';
  import PickForm from '#client/ui/parts/PickForm.svelte';
  import { movesFor, placeWords, swapsFor } from './seat-options.ts';
  import { nameWords } from '../../people/student-names.ts';

  interface Props extends DashboardProps {
    one: StudentOfClass;
    /** Their name in games and on the projector. */
    typed: string;
    /** Runs an action and reports its outcome. Without `words` there is no success message, since the list shows the change. */
    run: (action: () => Promise<Failure | null>, words?: () => string) => unknown;
  }
  let { model, view, one, typed, run }: Props = $props();

  const cast = useCast();

  let name = $state(untrack(() => typed));

  const { student } = $derived(one);
  const teach = (command: ClassCommand): unknown => run(() => model.teach(command));

  function remind(): void {
    const called = { name: nameWords(one) };
    run(
      () => model.ask('nudge', { student }),
      () => m.board_nudged(called),
    );
  }

  function rename(event: SubmitEvent): void {
    event.preventDefault();
    if (name.trim() !== '') run(() => model.ask('nameStudent', { student, name }), m.student_renamed);
  }
</script>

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
{#if model.may('co-instructor')}
  <form class="field-row" onsubmit={rename}>
    <TextField label={m.dashboard_rename()} bind:value={name} maxlength={100} />
    <button class="button" aria-disabled={name.trim() === ''}>{m.dashboard_rename_button()}</button>
  </form>
{/if}
<div class="wrap-2">
  <button class="button" onclick={remind}>{m.dashboard_nudge()}</button>
  {#if one.place !== null}
    <button class="button" onclick={() => teach({ type: 'move', student, place: null })}>
      {m.dashboard_back_to_waiting()}
    </button>
  {/if}
  <SureButton
    sure={m.dashboard_remove_sure({ name: nameWords(one) })}
    onsure={() => teach({ type: 'dismiss', student })}
  >
    {m.dashboard_remove()}
  </SureButton>
</div>
