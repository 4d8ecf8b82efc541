<script lang="ts">
  import { goHome } from '#client/platform/browser/navigation.ts';
  import type { ClassModel } from '#client/class/base/class-model.svelte.ts';
  import { m } from '#messages';
  import { findJoinCode } from '#shared/wire/altered-links.ts';
  import { formatCode } from '#client/platform/net/credentials.ts';
  import { forgetOwnClass } from '#client/accounts/instructor-credentials.ts';
  import { deleteClassCopies } from '#client/replay/library/class-copies.ts';
  import TextField from '#client/ui/parts/TextField.svelte';

  let { model, code }: { model: ClassModel; code: string } = $props();

  const uid = $props.id();
  let typed = $state('');
  let isWrong = $state(false);
  let isBusy = $state(false);

  async function remove(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const confirmed = findJoinCode(typed);
    isWrong = confirmed !== code;
    if (confirmed !== code || isBusy) return;
    isBusy = true;
    const refusal = await model.ask('deleteClass', { code: confirmed });
    isBusy = false;
    if (refusal !== null) return;
    forgetOwnClass(confirmed);
    await deleteClassCopies(confirmed);
    await goHome();
  }
</script>

<form class="stack-2 readable" onsubmit={(event) => void remove(event)}>
  <p id="{uid}-words">{m.delete_class_words()}</p>
  <TextField
    label={m.delete_class_code({ code: formatCode(code) })}
    note="{uid}-words"
    bind:value={typed}
    error={isWrong ? m.delete_class_wrong() : null}
  />
  <p><button class="button" aria-disabled={isBusy}>{m.delete_class_button()}</button></p>
</form>
