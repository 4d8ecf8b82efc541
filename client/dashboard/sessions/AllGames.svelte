<script lang="ts">
  import type { PlayedGame } from '../../../shared/wire/class-view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { FILE_TYPES, saveFile } from '../../browser/save-file.ts';
  import Icon from '../../parts/Icon.svelte';
  import SureButton from '../../parts/SureButton.svelte';
  import type { Students } from '../gradebook/students.ts';
  import { actsCsv, zipOf, type JudgedGame } from './exports.ts';
  import type { Refusal } from '../../net/retry-when-busy.ts';
  import type { GamesCache } from './games-cache.svelte.ts';
  import { gamesWords } from './session-words.ts';

  /** Bulk actions on all finished games. */
  interface Props {
    cache: GamesCache;
    games: readonly PlayedGame[];
    /** True if other games are still running. */
    more: boolean;
    /** The number of games deleted because their retention period ended. */
    gone: number;
    students: Students | null;
    remove: (game: PlayedGame) => Promise<Refusal | null>;
    onremoved: () => void;
  }
  let { cache, games, more, gone, students, remove, onremoved }: Props = $props();

  /** The progress of the running bulk action. */
  let progress = $state.raw<{ readonly done: number; readonly count: number } | null>(null);
  let said = $state.raw<() => string>(() => '');
  let failed = $state.raw<(() => string) | null>(null);

  /** Runs `step` on each game in turn. Returns the games for which it failed. */
  async function each(step: (game: PlayedGame) => Promise<boolean>): Promise<readonly PlayedGame[]> {
    const all = games;
    const missing: PlayedGame[] = [];
    failed = null;
    said = () => '';
    progress = { done: 0, count: all.length };
    for (const [done, game] of all.entries()) {
      if (!(await step(game))) missing.push(game);
      progress = { done: done + 1, count: all.length };
    }
    progress = null;
    return missing;
  }

  async function save(name: string, type: string, make: (kept: readonly JudgedGame[]) => BlobPart): Promise<void> {
    const kept: JudgedGame[] = [];
    const missing = await each(async (game) => {
      const entry = await cache.fetch(game.session);
      if (entry.state === 'fetched') {
        const { text, judged, players } = entry;
        kept.push({ game, text, verdict: judged.verdict, players });
      }
      return entry.state === 'fetched';
    });
    if (kept.length > 0) {
      saveFile(name, make(kept), type);
      said = () => m.keep_saved({ count: kept.length });
    }
    if (missing.length > 0) failed = () => m.keep_left_out({ games: gamesWords(missing) });
  }

  async function removeAll(): Promise<void> {
    const count = games.length;
    const missing = await each(async (game) => (await remove(game)) === null);
    said = () => m.keep_all_deleted({ count: count - missing.length });
    if (missing.length > 0) failed = () => m.keep_not_deleted({ games: gamesWords(missing) });
    onremoved();
  }
</script>

{#if games.length > 0}
  <div class="wrap-2" role="group" aria-label={m.keep_all()}>
    <button
      class="button primary"
      disabled={progress !== null}
      onclick={() => void save('three-armies.zip', FILE_TYPES.zip, (kept) => zipOf(kept, students))}
    >
      <Icon name="save" />{m.keep_all_zip()}
    </button>
    <button
      class="button"
      disabled={progress !== null}
      onclick={() => void save('acts.csv', FILE_TYPES.csv, (kept) => actsCsv(kept, students))}
    >
      <Icon name="save" />{m.keep_all_csv()}
    </button>
    <SureButton
      sure={m.keep_all_delete_sure({ count: games.length })}
      disabled={progress !== null}
      onsure={() => void removeAll()}
    >
      {m.keep_all_delete()}
    </SureButton>
  </div>
{/if}
{#if gone > 0}<p class="small quiet">{m.keep_gone_out({ count: gone })}</p>{/if}
{#if more}<p class="small quiet">{m.keep_on_out()}</p>{/if}
<p role="status">{progress === null ? said() : m.keep_progress(progress)}</p>
{#if failed !== null}<p class="fault-text" role="alert">{failed()}</p>{/if}
