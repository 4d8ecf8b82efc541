<script lang="ts">
  import { writeRecord } from '#shared/engine/game/record.ts';
  import { saveFile } from '../../platform/browser/save-file.ts';
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';
  import { fortBody } from './forts.ts';
  import type { Session } from './open-session.ts';
  import { downloadSession } from '../library/library.ts';
  import { useShownGame } from '../library/on-screen.ts';
  import type { StoredSession } from '../library/stored-session.ts';

  /** Downloads the game on screen. A stored game that is open as `session`, or one of its forts, keeps its name. */
  let { stored, session, fort = null }: { stored?: StoredSession; session?: Session; fort?: number | null } = $props();

  const onScreen = useShownGame();

  function download(): void {
    const shown = onScreen();
    const body = session && fort !== null ? fortBody(session, fort) : stored?.body;
    if (stored && body && !shown?.line) return downloadSession({ card: stored.card, body }, fort);
    const record = shown?.record ?? (session?.kind === 'record' ? session.record : null);
    if (record !== null) saveFile(`${record.header.id}.jsonl`, writeRecord(record), 'application/jsonl');
  }
</script>

<button class="button" onclick={download}><Icon name="save" />{m.library_save()}</button>
