<script lang="ts">
  import type { AssignmentView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Dialog from '../../parts/Dialog.svelte';
  import { refusalWords } from '../../words/refusals.ts';
  import DeadlineField from '../DeadlineField.svelte';

  /** Sets, changes or removes the deadline of an assignment that students already have. */
  interface Props {
    model: ClassModel;
    assignment: AssignmentView;
    title: string;
    onclose: () => void;
  }
  let { model, assignment, title, onclose }: Props = $props();

  let field = $state<DeadlineField>();
  let form = $state<HTMLFormElement>();
  let error = $state.raw<(() => string) | null>(null);

  async function save(until: number | null): Promise<void> {
    const { assignment: number, open } = assignment;
    const refusal = await model.teach({ type: 'set-assignment', assignment: number, open, until });
    // Closing the element, unlike removing it, returns the focus to the button that opened it.
    if (refusal === null) form?.closest('dialog')?.close();
    else error = () => refusalWords(refusal);
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    const until = field?.read();
    if (until !== undefined && until !== 'invalid') void save(until);
  }
</script>

<Dialog {title} close={m.assign_until_cancel()} {onclose}>
  <form class="stack-3" novalidate bind:this={form} onsubmit={submit}>
    <DeadlineField bind:this={field} initial={assignment.until} />
    {#if !assignment.open}<p>{m.assign_until_closed()}</p>{/if}
    {#if error !== null}<p class="fault-text" role="alert">{error()}</p>{/if}
    <p class="line-2">
      <button class="button primary">{m.assign_until_save()}</button>
      {#if assignment.until !== null}
        <button class="button" type="button" onclick={() => void save(null)}>{m.assign_until_remove()}</button>
      {/if}
    </p>
  </form>
</Dialog>
