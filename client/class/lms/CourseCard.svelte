<script lang="ts">
  import type { CourseEntrance } from '#shared/class/lms/course.ts';
  import { m } from '#messages';
  import { withRetry, type Failure } from '../../platform/net/retry-when-busy.ts';
  import SureButton from '../../ui/parts/SureButton.svelte';
  import TextField from '../../ui/parts/TextField.svelte';
  import { refusalWords } from '../../ui/words/refusals.ts';
  import type { ClassModel } from '../base/class-model.svelte.ts';

  let { model, course }: { model: ClassModel; course: CourseEntrance } = $props();

  const uid = $props.id();

  /** A separate derived value, or every new view would undo the typing. */
  const stored = $derived(course.address ?? '');
  let address = $derived(stored);
  let refusal = $state.raw<Failure | null>(null);
  let isSaved = $state(false);

  async function save(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const command = { type: 'set-address', address: address.trim() || null } as const;
    const reply = await withRetry(() => model.request('course', { command }));
    refusal = reply.ok ? null : reply;
    isSaved = reply.ok;
  }
</script>

<p class="bold breaks"><bdi>{course.title}</bdi></p>
<p class="readable muted">{m.lms_connected_words()}</p>
{#if model.may('owner')}
  <form
    class="stack-1 one-column readable"
    novalidate
    onsubmit={(event) => void save(event)}
    oninput={() => (isSaved = false)}
  >
    <TextField
      label={m.lms_address()}
      note={uid}
      inputmode="url"
      dir="ltr"
      maxlength={2000}
      bind:value={address}
      error={refusal && refusalWords(refusal)}
    />
    <p class="small muted" id={uid}>{stored === '' ? m.lms_address_missing() : m.lms_address_words()}</p>
    <p class="line-2">
      <button class="button">{m.lms_address_save()}</button>
      <span class="small" role="status">{isSaved ? m.meetings_saved() : ''}</span>
    </p>
  </form>
  <div class="ruled">
    <SureButton
      sure={m.lms_disconnect_sure()}
      onsure={() => void model.ask('course', { command: { type: 'disconnect' } })}
    >
      {m.lms_disconnect()}
    </SureButton>
  </div>
{/if}
