<script lang="ts">
  import { wrongKindFault } from '#shared/files/file-kind.ts';
  import { m } from '#messages';
  import { readText } from '../../platform/browser/read-file.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import SureButton from '../../ui/parts/SureButton.svelte';
  import { fileFaultWords } from '../../ui/words/files.ts';
  import { progress } from './progress.svelte.ts';

  let said = $state('');
  let wrong = $state(false);

  async function bring(event: Event & { currentTarget: HTMLInputElement }): Promise<void> {
    const input = event.currentTarget;
    const chosen = input.files?.[0];
    if (chosen === undefined) return;
    const file = await readText(chosen, 'progress').catch(() => null);
    // Clears the input, so that the same file can be chosen again.
    input.value = '';
    if (!file?.ok) {
      wrong = true;
      said = fileFaultWords(file?.flaw ?? null, m.progress_bad);
      return;
    }
    wrong = !progress.add(file.text);
    if (wrong) {
      const fault = wrongKindFault(file.text, ['progress']);
      said = fault === null ? m.progress_bad() : fileFaultWords(fault, m.progress_bad);
    } else said = progress.isSaved ? m.progress_added() : m.progress_unsaved();
  }
</script>

<section class="stack-2" aria-labelledby="progress-heading">
  <h2 class="heading-4" id="progress-heading">{m.progress_heading()}</h2>
  <p class="quiet">{m.progress_words()}</p>
  <div class="wrap-2">
    <button class="button" onclick={() => progress.download()}><Icon name="save" />{m.progress_save()}</button>
    <label class="button">
      <input class="hidden" type="file" accept=".json,application/json" onchange={(event) => void bring(event)} />
      <Icon name="slip" />{m.progress_bring()}
    </label>
    <SureButton
      deletes
      sure={m.progress_delete_sure()}
      onsure={() => {
        progress.clear();
        wrong = false;
        said = m.progress_deleted();
      }}
    >
      {m.progress_delete()}
    </SureButton>
  </div>
  <p role="status" class={{ 'fault-text': wrong }}>{said}</p>
</section>

<style>
  label {
    position: relative;
  }
  label:focus-within {
    outline: 3px solid var(--focus);
    outline-offset: 2px;
  }
</style>
