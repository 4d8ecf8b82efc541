<script lang="ts">
  import { writeClassFile, type ClassFile } from '#shared/class/material/class-file.ts';
  import { MAX_MEETINGS } from '#shared/class/meetings/meeting.ts';
  import { FILE_LIMITS, sizeFault } from '#shared/files/text-file.ts';
  import { saveText } from '../../platform/browser/save-file.ts';
  import { m } from '#messages';
  import { downloadPictures } from '../base/download-pictures.ts';
  import { refusalWords } from '../../ui/words/refusals.ts';
  import type { DashboardProps } from '../base/class-model.svelte.ts';
  import { inLocalTime } from '../base/dates.ts';
  import LoadClassButton from './LoadClassButton.svelte';
  import NewClassDialog from './NewClassDialog.svelte';
  import { fetchMaterial } from './transfer.ts';
  import { sentenceGap } from '../../ui/words/text.ts';

  let { model, view }: DashboardProps = $props();

  const personal = $derived(view.assignments.filter(({ records }) => records !== undefined).length);
  let copied = $state.raw<ClassFile | null>(null);
  let stage = $state<'idle' | 'busy' | 'saved'>('idle');
  let error = $state.raw<(() => string) | null>(null);

  async function take(to: 'class' | 'file'): Promise<void> {
    if (stage === 'busy') return;
    stage = 'busy';
    error = null;
    const reply = await fetchMaterial(model.request);
    if (!reply.ok) error = () => refusalWords(reply);
    else if (reply.material.meetings.length > MAX_MEETINGS) error = () => m.material_too_many({ most: MAX_MEETINGS });
    else if (to === 'file') await save(inLocalTime(reply.material));
    // The server already has the pictures, and the new class will hold them too.
    else copied = { material: inLocalTime(reply.material), pictures: {} };
    stage = to === 'file' && error === null ? 'saved' : 'idle';
  }

  async function save(material: ClassFile['material']): Promise<void> {
    const { pictures, lacking } = await downloadPictures(material);
    const text = writeClassFile({ material, pictures });
    if (sizeFault('class', new Blob([text]).size) !== null) {
      error = () => m.plan_file_too_many_pictures({ limit: FILE_LIMITS.class });
      return;
    }
    saveText(`${material.name ?? 'three-armies'}.class.json`, text);
    if (lacking > 0) error = () => m.plan_file_lacks_pictures({ count: lacking });
  }
</script>

<p class="readable">
  {m.material_words()}{sentenceGap()}{#if personal > 0}{m.material_personal({ count: personal })}{/if}
</p>
<div class="wrap-2">
  <button class="button" aria-disabled={stage === 'busy'} onclick={() => void take('class')}>
    {m.material_copy()}
  </button>
  <button class="button" aria-disabled={stage === 'busy'} onclick={() => void take('file')}>
    {m.material_save()}
  </button>
  <LoadClassButton />
</div>
<p class="no-gap" role="status">
  {#if stage === 'busy'}{m.keep_coming()}{:else if stage === 'saved'}{m.plan_file_saved()}{/if}
</p>
{#if error !== null}
  <p class="fault-text" role="alert" {@attach (note: HTMLElement) => note.scrollIntoView({ block: 'nearest' })}>
    {error()}
  </p>
{/if}
{#if copied !== null}
  <NewClassDialog title={m.material_copy()} file={copied} from={view.code} onclose={() => (copied = null)} />
{/if}
