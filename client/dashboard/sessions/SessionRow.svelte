<script lang="ts">
  import type { Goal } from '../../../shared/lessons/lesson.ts';
  import type { PlayedGame } from '../../../shared/wire/class-view.ts';
  import type { VerdictFrame } from '../../../shared/wire/wire.ts';
  import { m } from '../../i18n/generated/messages.js';
  import QuadrantChip from '../../parts/QuadrantChip.svelte';
  import { FILE_TYPES, saveFile } from '../../browser/save-file.ts';
  import Part from '../../parts/Part.svelte';
  import LevelChip from '../../parts/LevelChip.svelte';
  import { keepRecord } from '../../library/store-session.ts';
  import { library } from '../../library/library.ts';
  import { formatCode } from '../../net/credentials.ts';
  import { refusalWords } from '../../words/refusals.ts';
  import Icon from '../../parts/Icon.svelte';
  import { formatGameTime } from '../../words/events.ts';
  import SureButton from '../../parts/SureButton.svelte';
  import { goToReplay } from '../../browser/navigation.ts';
  import GoalMark from '../rooms/GoalMark.svelte';
  import type { Students } from '../gradebook/students.ts';
  import { actsCsv, nameFor } from './exports.ts';
  import type { CachedGame } from './games-cache.svelte.ts';
  import { valleyWords } from './valley-words.ts';
  import { playedAtWords } from './played-at.ts';
  import { gameWords, violationsWords } from './session-words.ts';

  interface Props {
    game: PlayedGame;
    /** The room's number, counted from 1; 0 for a closed room. */
    number: number;
    /** The class code. */
    code: string;
    /** The game's cache entry; undefined before the game is requested. */
    entry: CachedGame | undefined;
    /** True while the game is being played. */
    on: boolean;
    students: Students | null;
    /** The title of the game's lesson; null if it had no lesson. */
    lesson: string | null;
    /** That lesson's goals. */
    goals: readonly Goal[];
    onlead?: (() => void) | undefined;
    onagain: () => void;
    ondelete: () => void;
  }
  let { game, number, code, entry, on, students, lesson, goals, onlead, onagain, ondelete }: Props = $props();

  const uid = $props.id();

  let open = $state(false);

  const fetched = $derived(!on && entry?.state === 'fetched' ? entry : null);
  const when = $derived(playedAtWords(game.at, fetched?.ended ?? null));
  async function replay(text: string, judged: VerdictFrame): Promise<void> {
    const from = { origin: 'class', name: game.room, codes: [game.room, code] } as const;
    await goToReplay(await keepRecord(library, text, judged, from));
  }
  /** The room's name as on the other pages. A closed room has only its code. */
  const room = $derived(
    number === 0 ? m.room_title({ code: formatCode(game.room) }) : m.keep_room({ number, code: formatCode(game.room) }),
  );
  const named = (what: string): string => m.keep_named({ what, game: gameWords(game) });
</script>

<li class="card stack-2">
  {#if when !== null}<p class="small quiet">{when}</p>{/if}
  <div class="line line-0">
    <h3 class="heading-4">{m.keep_round({ round: game.round })} <span>{room}</span></h3>
    {#if game.assignment !== undefined}<span class="chip">{m.assignment_title()}</span>{/if}
    {#if lesson !== null}<span class="lesson muted"><Icon name="slip" />{lesson}</span>{/if}
    {#if game.gone}
      <span class="quiet">{m.keep_gone()}</span>
    {:else if on}
      <span class="chip"><Icon name="play" />{m.keep_on()}</span>
    {:else if fetched !== null}
      {@const { verdict, extent } = fetched.judged}
      <GoalMark goal={fetched.review?.(goals).goal ?? null} />
      <QuadrantChip of={verdict} quadrant={verdict.quadrant} />
      <span>{violationsWords(verdict.violations.length)}</span>
      <span class="chip">{m.armies_count({ armies: extent.armies })}</span>
      {#if fetched.level !== null}<LevelChip level={fetched.level} />{/if}
      {#if fetched.valley !== null}<span class="chip">{valleyWords(fetched.valley)}</span>{/if}
      <span class="small quiet">{m.keep_lasted({ time: formatGameTime(fetched.lasted) })}</span>
    {:else if entry?.state === 'refused' || entry?.state === 'unjudged'}
      <span class="fault-text">{entry.state === 'refused' ? refusalWords(entry.refusal) : m.keep_unjudged()}</span>
      <button class="button" aria-label={named(m.keep_again())} onclick={onagain}>{m.keep_again()}</button>
    {:else}
      <span class="quiet">{m.keep_coming()}</span>
    {/if}
  </div>
  {#if !on && !game.gone}
    <div class="acts line-0">
      {#if fetched !== null}
        {@const { text, judged, players } = fetched}
        {@const kept = { game, text, verdict: judged.verdict, players }}
        <button
          class="button primary"
          aria-label={named(m.library_replay())}
          onclick={() => void replay(kept.text, fetched.judged)}
        >
          <Icon name="play" />{m.library_replay()}
        </button>
        {#if onlead !== undefined}
          <button class="button" aria-label={named(m.debrief_lead())} onclick={onlead}>
            <Icon name="host" />{m.debrief_lead()}
          </button>
        {/if}
        <button
          class="button"
          aria-expanded={open}
          aria-controls="{uid}-verdict"
          aria-label={named(open ? m.keep_hide() : m.keep_show())}
          onclick={() => (open = !open)}
        >
          <Icon name="eye" />{open ? m.keep_hide() : m.keep_show()}
        </button>
        <button
          class="button"
          aria-label={named(m.keep_record())}
          onclick={() => saveFile(`${nameFor(game)}.jsonl`, kept.text, FILE_TYPES.record)}
        >
          <Icon name="save" />{m.keep_record()}
        </button>
        <button
          class="button"
          aria-label={named(m.keep_csv())}
          onclick={() => saveFile(`${nameFor(game)}.csv`, actsCsv([kept], students), FILE_TYPES.csv)}
        >
          <Icon name="save" />{m.keep_csv()}
        </button>
      {/if}
      <SureButton sure={m.keep_delete_sure()} label={named(m.keep_delete())} onsure={ondelete}>
        {m.keep_delete()}
      </SureButton>
    </div>
  {/if}
  <div class="verdict" id="{uid}-verdict" hidden={!open || fetched === null}>
    {#if open && fetched !== null}{@const { verdict } = fetched.judged}<Part of={verdict} name="verdict">
        {#snippet children(VerdictSheet)}<VerdictSheet {verdict} under={3} />{/snippet}
      </Part>{/if}
  </div>
</li>

<style>
  .lesson {
    display: inline-flex;
    align-items: center;
    gap: var(--s-1);
  }
  li {
    padding: var(--s-3) var(--s-4);
  }
  .line,
  .acts {
    gap: var(--s-1) var(--s-3);
    min-width: 0;
  }
  .acts {
    gap: var(--s-1) var(--s-2);
  }
  h3 span {
    font-weight: 400;
    margin-left: var(--s-2);
  }
  .verdict:not([hidden]) {
    display: grid;
    gap: var(--s-3);
    min-width: 0;
    padding-top: var(--s-3);
    border-top: 1px solid var(--edge);
  }
</style>
