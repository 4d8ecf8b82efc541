<script lang="ts">
  import type { RecordError } from '#shared/engine/game/record-error.ts';
  import { hasMove } from '#shared/engine/game/record.ts';
  import { readText } from '../platform/browser/read-file.ts';
  import { m } from '#messages';
  import FlawNote from '../replay/judge/FlawNote.svelte';
  import { judgeInWorker } from '../replay/judge/judge-in-worker.ts';
  import { library } from '../replay/library/library.ts';
  import { storeFile } from '../replay/library/store-session.ts';

  /** Judges and stores the records that are dropped or pasted anywhere on the page, and says why any was refused. */
  let { onstored }: { onstored: (ids: readonly string[]) => void } = $props();

  interface Pending {
    readonly name: string;
    readonly problem?: RecordError | 'failed' | 'no-move';
  }

  const judge = judgeInWorker();
  /** The files that are being judged, and those of the last batch that were refused. */
  let pending = $state.raw<readonly Pending[]>([]);

  export async function take(files: readonly File[]): Promise<void> {
    const batch = files.map((file) => ({ name: file.name, file }));
    pending = [...batch, ...pending.filter(({ problem }) => problem === undefined)];
    const ids: string[] = [];
    for (const one of batch) {
      const done = await keep(one.file).catch(() => ({ problem: 'failed' }) as const);
      if ('id' in done) ids.push(done.id);
      pending = pending.flatMap((other) => (other !== one ? [other] : 'id' in done ? [] : [{ ...one, ...done }]));
    }
    if (ids.length > 0) onstored(ids);
  }

  async function keep(file: File): Promise<{ readonly id: string } | Pick<Required<Pending>, 'problem'>> {
    // The worker reads the file itself, so that a large one doesn't freeze the page.
    const judged = await judge(file);
    if (!judged.ok) return { problem: judged.flaw };
    const read = await readText(file, 'record');
    if (!read.ok) return { problem: 'failed' };
    return hasMove(read.text) ? { id: await storeFile(library, file.name, read.text, judged) } : { problem: 'no-move' };
  }

  function drop(event: DragEvent): void {
    // Otherwise the browser would open the file in place of the page.
    event.preventDefault();
    void take([...(event.dataTransfer?.files ?? [])]);
  }

  function paste({ target, clipboardData }: ClipboardEvent): void {
    if (target instanceof HTMLInputElement && target.type !== 'file') return;
    const files = [...(clipboardData?.files ?? [])];
    const text = clipboardData?.getData('text/plain') ?? '';
    void take(files.length === 0 && text.trim() !== '' ? [new File([text], m.pasted_name())] : files);
  }
</script>

<svelte:window onpaste={paste} ondrop={drop} ondragover={(event: DragEvent) => event.preventDefault()} />

{#each pending as one (one)}
  {const { name, problem } = $derived(one)}
  {#if problem === undefined}
    <p class="quiet breaks" role="status">{m.judging({ name })}</p>
  {:else}
    <div class="card pad-4 stack-2 breaks" role="alert">
      <h2 class="heading-4 fault-text">{name}</h2>
      {#if problem === 'failed'}
        <p>{m.failed_words()}</p>
      {:else if problem === 'no-move'}
        <p>{m.library_no_move()}</p>
      {:else}
        <FlawNote flaw={problem} />
      {/if}
    </div>
  {/if}
{/each}
