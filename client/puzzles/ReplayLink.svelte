<script lang="ts" generics="T extends Types">
  import { loadProtocol } from '../../shared/protocols.ts';
  import type { Types } from '../../shared/puzzles/part.ts';
  import { goToReplay } from '../browser/navigation.ts';
  import { m } from '../i18n/generated/messages.js';
  import type { Attempt } from './attempt.svelte.ts';

  /** Stores an attack among the past games, and opens it in the replay. `id` names its record. */
  let { attempt, id, title }: { attempt: Attempt<T>; id: string; title: string } = $props();

  let failed = $state(false);

  async function open(): Promise<void> {
    const record = attempt.kit.model.recordOf(attempt.challenge, attempt.allMoves, id);
    const [{ writeRecord }, { judgeText }, { keepRecord }, { library }, protocol] = await Promise.all([
      import('../../shared/game/record.ts'),
      import('../../shared/judge/judge.ts'),
      import('../library/store-session.ts'),
      import('../library/library.ts'),
      loadProtocol(record.header),
    ]);
    const text = writeRecord(record);
    const judged = judgeText([protocol], text);
    const from = { origin: 'puzzle', name: title, codes: [] } as const;
    if (judged.ok) await goToReplay(await keepRecord(library, text, judged, from));
  }
</script>

<button class="button" onclick={() => void open().catch(() => (failed = true))}>
  <span aria-live="polite">{failed ? m.puzzle_replay_failed() : m.puzzle_replay()}</span>
</button>
