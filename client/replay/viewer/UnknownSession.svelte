<script lang="ts">
  import { withBase } from '../../platform/browser/base.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { JudgedFiles, type JudgedFile } from '../judge/judged-files.svelte.ts';
  import DropZone from '../judge/DropZone.svelte';
  import { judgeInWorker } from '../judge/judge-in-worker.ts';
  import IntakeList from '../library/IntakeList.svelte';
  import { library } from '../library/library.ts';
  import { keeperOf } from '../library/store-session.ts';
  import { goToReplay } from '../../platform/browser/navigation.ts';

  /**
   * Shown when the library has no session with this id. The URL may be another person's, or the session was deleted.
   */
  const intake = new JudgedFiles(judgeInWorker());

  async function take(submissions: readonly JudgedFile[]): Promise<void> {
    const [only, ...more] = await intake.submit(submissions, keeperOf(library));
    const kept = only?.finding.state === 'judged' ? only.finding.kept : undefined;
    if (more.length === 0 && kept !== undefined) await goToReplay(kept);
  }
</script>

<p role="alert">{m.replay_unknown()}</p>
<p>{m.replay_unknown_words()}</p>
<p><a class="button primary" href={withBase('/replay')}>{m.replay_to_library()}</a></p>
<DropZone
  onrecords={(submissions: readonly JudgedFile[]) => void take(submissions)}
  words={{ now: m.library_drop_now(), act: m.library_paste_keep(), privacy: m.library_privacy() }}
/>
{#if intake.cases.length > 0}<IntakeList incoming={intake.cases} />{/if}
