<script lang="ts" generics="T extends Types">
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { writeRecord, type SessionRecord } from '#shared/engine/game/record.ts';
  import { judgeText } from '#shared/engine/judge/judge.ts';
  import type { Types } from '#shared/learning/puzzles/part.ts';
  import { goToReplay } from '../../platform/browser/navigation.ts';
  import { m } from '#messages';
  import { library } from '../../replay/library/library.ts';
  import { storeRecord } from '../../replay/library/store-session.ts';
  import { playableProtocols } from '../../protocol.ts';
  import type { PuzzleAttack } from './attempt.svelte.ts';

  /** Stores an attack among the past games, and opens it in the replay. `id` names its record. */
  let { attempt, id, title }: { attempt: PuzzleAttack<T>; id: string; title: string } = $props();

  const protocols = playableProtocols();
  let failed = $state(false);

  const record = $derived(attempt.kit.model.recordOf?.(attempt.challenge, attempt.positions, id));

  async function open(record: SessionRecord): Promise<void> {
    const protocol = await protocolIn(protocols, record.header).live.load();
    const text = writeRecord(record);
    const judged = judgeText([protocol], text);
    const from = { origin: 'puzzle', name: title, codes: [] } as const;
    if (judged.ok) await goToReplay(await storeRecord(library, text, judged, from));
  }
</script>

{#if record}
  <button class="button" onclick={() => void open(record).catch(() => (failed = true))}>
    <span aria-live="polite">{failed ? m.puzzle_replay_failed() : m.puzzle_replay()}</span>
  </button>
{/if}
