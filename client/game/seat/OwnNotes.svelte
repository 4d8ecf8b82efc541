<script lang="ts" module>
  import { forget, recall, remember } from '../../platform/browser/storage.ts';

  /** Lists the keys of the stored notes, newest first. */
  const INDEX = 'drafts';
  const GAMES = 12;

  function notesAt(key: string): string {
    try {
      const { text } = (JSON.parse(recall(key) ?? '') as { notes: { text: unknown } }).notes;
      return typeof text === 'string' ? text : '';
    } catch {
      return '';
    }
  }

  function keepNotes(key: string, text: string): void {
    const others = (recall(INDEX) ?? '').split(' ').filter((other) => other !== '' && other !== key);
    for (const old of others.splice(GAMES - 1)) forget(old);
    remember(INDEX, [key, ...others].join(' '));
    remember(key, JSON.stringify({ notes: { text } }));
  }
</script>

<script lang="ts">
  import { m } from '#messages';
  import type { PlayerGame } from '../../ui/board/player-game.ts';

  /** The player's free-text notes. They are stored in this browser and never sent. */
  let { play }: { play: Pick<PlayerGame, 'header' | 'seat'> } = $props();

  const key = $derived(`${INDEX}/${play.header.id}/${play.seat}`);
</script>

<textarea
  dir="auto"
  class="code-text"
  rows="4"
  maxlength="8000"
  aria-label={m.table_notes()}
  placeholder={m.officer_notes_hint()}
  value={notesAt(key)}
  oninput={({ currentTarget }) => keepNotes(key, currentTarget.value)}
></textarea>
