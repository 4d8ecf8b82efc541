<script lang="ts">
  import { untrack } from 'svelte';
  import type { DeskView, PlayedGame } from '../../../shared/wire/class-view.ts';
  import type { DebriefPlace } from '../../../shared/wire/debrief.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { refusalWords } from '../../words/refusals.ts';
  import { titleWith } from '../lessons/lesson-titles.ts';
  import AllGames from './AllGames.svelte';
  import RetentionChoice from './RetentionChoice.svelte';
  import type { SessionsModel } from './sessions-model.ts';
  import { watchRecords } from '../students/records.svelte.ts';
  import { byAlias } from '../gradebook/students.ts';
  import { withRetry, type Refusal } from '../../net/retry-when-busy.ts';
  import SessionRow from './SessionRow.svelte';
  import WorthShowing from './WorthShowing.svelte';
  import { goalsOf } from './session-goal.ts';
  import { GamesCache } from './games-cache.svelte.ts';
  import { gameWords } from './session-words.ts';

  interface Props {
    model: SessionsModel;
    view: DeskView;
    /** Starts a debrief of a game with the whole class. */
    onlead?: (session: string, from?: DebriefPlace) => void;
  }
  let { model, view, onlead }: Props = $props();

  const cache = untrack(() => new GamesCache(model.request));

  /** The page size. The newest games come first, and earlier ones are fetched on demand. */
  const PAGE = 12;
  let shown = $state(PAGE);

  const newest = $derived(view.played.toReversed());
  const listed = $derived(newest.slice(0, shown));
  const kept = $derived(newest.filter(({ gone }) => !gone));
  const over = $derived(kept.filter((game) => !isOn(game)));

  /** Attempts at assignments belong to no round. */
  const inRounds = $derived(over.filter(({ assignment }) => assignment === undefined));
  const latest = $derived(inRounds.filter(({ round }) => round === inRounds[0]?.round).toReversed());

  let named = $state(false);
  const records = watchRecords(
    untrack(() => model),
    () => named,
  );
  const students = $derived(named && records.all !== null ? byAlias(records.all) : null);

  let deleted = $state.raw<PlayedGame | null>(null);
  let error = $state.raw<(() => string) | null>(null);
  let heading = $state<HTMLElement>();

  $effect(() => {
    const wanted = listed.filter((game) => !game.gone && !isOn(game));
    untrack(() => {
      for (const { session } of wanted) cache.want(session);
    });
  });

  function isOn({ room, session }: PlayedGame): boolean {
    const its = model.rooms.get(room)?.view ?? null;
    return its?.phase === 'playing' && its.game?.session === session;
  }

  async function remove({ session }: PlayedGame): Promise<Refusal | null> {
    const reply = await withRetry(() => model.request('deleteSession', { session }));
    if (!reply.ok) return reply;
    cache.forget(session);
    return null;
  }

  async function removeOne(game: PlayedGame): Promise<void> {
    const refusal = await remove(game);
    deleted = refusal === null ? game : null;
    error = refusal && (() => refusalWords(refusal));
    if (refusal === null) focusHeading();
  }

  /** The button that was pressed is gone. */
  function focusHeading(): void {
    heading?.focus();
  }
</script>

<div class="board stack-3">
  {#if onlead !== undefined && latest.length > 0}
    <WorthShowing {cache} {view} rooms={model.rooms} games={latest} {onlead} />
  {/if}
  <section class="stack-3" aria-labelledby="sessions-heading">
    <h2 class="heading-5" id="sessions-heading" tabindex="-1" bind:this={heading}>{m.keep_heading()}</h2>
    {#if newest.length === 0}<p class="quiet">{m.keep_none()}</p>{/if}
    <AllGames
      {cache}
      games={over}
      more={over.length < kept.length}
      gone={newest.length - kept.length}
      {students}
      {remove}
      onremoved={focusHeading}
    />
    {#if newest.length > 0}
      <div class="readable">
        <label class="option">
          <input class="tick-box" type="checkbox" bind:checked={named} aria-describedby="names-words" />{m.keep_names()}
        </label>
        <p class="small quiet" id="names-words">{m.keep_names_words()}</p>
        {#if named && records.refusal !== null}<p class="fault-text" role="alert">
            {refusalWords(records.refusal)}
          </p>{/if}
      </div>
      <ol class="stack-3" aria-labelledby="sessions-heading">
        {#each listed as game (game.session)}
          <SessionRow
            {game}
            number={view.rooms.indexOf(game.room) + 1}
            code={view.code}
            entry={cache.entries.get(game.session)}
            on={isOn(game)}
            {students}
            onlead={onlead && (() => onlead(game.session))}
            lesson={game.lesson === null ? null : titleWith(game.lesson, view.lessons)}
            goals={goalsOf(game.lesson, model.rooms)}
            onagain={() => void cache.fetch(game.session)}
            ondelete={() => void removeOne(game)}
          />
        {/each}
      </ol>
      {#if newest.length > shown}
        <button class="button" onclick={() => (shown += PAGE)}>{m.keep_more({ count: newest.length - shown })}</button>
      {/if}
    {/if}
    <p role="status">{deleted === null ? '' : m.keep_deleted({ game: gameWords(deleted) })}</p>
    {#if error !== null}<p class="fault-text" role="alert">{error()}</p>{/if}
  </section>
  <RetentionChoice teach={model.teach} keeping={view.keeping} />
</div>

<style>
  .board {
    gap: var(--s-6);
  }
  section {
    justify-items: start;
  }
  ol {
    justify-self: stretch;
  }
  label {
    font-weight: 600;
    cursor: pointer;
  }
</style>
