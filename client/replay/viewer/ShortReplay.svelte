<script lang="ts">
  import { judge } from '#shared/engine/judge/judge.ts';
  import { goToReplay } from '../../platform/browser/navigation.ts';
  import RecordDiagram from '../../ui/diagram/RecordDiagram.svelte';
  import { m } from '#messages';
  import { library } from '../library/library.ts';
  import { storeRecord } from '../library/store-session.ts';
  import { provideCast } from '../../ui/parts/cast.ts';
  import { ReplayedGame } from './game.svelte.ts';
  import type { FullSession } from './open-session.ts';
  import Player from './Player.svelte';

  /** A replay player that shows a short game's diagram instead of the board. It starts at the end, so the whole game shows. */
  let { session, name }: { session: FullSession; name: string } = $props();

  // svelte-ignore state_referenced_locally (another session makes another component)
  const { protocol, index, record, text } = session;
  const judged = judge([protocol], { ok: true, record });
  // svelte-ignore state_referenced_locally
  const game = new ReplayedGame(session, judged.ok ? judged.verdict : undefined);
  const { head } = game;
  head.seek(head.last);
  provideCast(() => record.header);

  let failed = $state(false);

  /** The full replay opens games from the library, so the game is stored there first. */
  async function open(): Promise<void> {
    if (judged.ok) await goToReplay(await storeRecord(library, text, judged, { origin: 'example', name, codes: [] }));
  }
</script>

<Player {game}>
  {#snippet picture()}<RecordDiagram {index} seq={head.seq} />{/snippet}
</Player>
<p class="screen-only">
  <button class="button" onclick={() => void open().catch(() => (failed = true))}>
    {m.replay_open_full()}<span class="hidden">: {name}</span>
  </button>
</p>
{#if failed}<p class="fault-text" role="alert">{m.replay_failed()}</p>{/if}
