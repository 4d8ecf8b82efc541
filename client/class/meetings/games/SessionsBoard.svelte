<script lang="ts">
  import { untrack } from 'svelte';
  import { oneAtATime } from '#shared/host/base/one-at-a-time.ts';
  import type { PlayedGame } from '#shared/wire/class-view.ts';
  import type { DebriefPosition } from '#shared/wire/debrief.ts';
  import { datedName, FILE_TYPES, saveFile } from '#client/platform/browser/save-file.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { dashboardProtocols } from '../../base/class-protocols.ts';
  import { m } from '#messages';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import { indexByAlias } from '../../people/students.ts';
  import { watchRecords } from '../../people/records.svelte.ts';
  import { actsCsv, gamesZip, type ExportedGame } from './exports.ts';
  import { deleteGame, fetchGame, fetchBlockedCount } from './fetch-game.ts';
  import { gameWords, occasionWords } from './session-words.ts';
  import SessionRow from './SessionRow.svelte';
  import SectionFilter from '../../people/sections/SectionFilter.svelte';
  import { sectionFileSuffix, inSection } from '../../people/sections/sections.ts';
  import Fault from '#client/ui/parts/Fault.svelte';
  import TickBox from '#client/ui/parts/TickBox.svelte';

  interface Props extends DashboardProps {
    onlead: (session: string, from?: DebriefPosition) => void;
  }
  let { model, view, onlead }: Props = $props();

  const protocols = dashboardProtocols();

  /** Each listed game is fetched, so earlier ones are listed on demand. */
  const PAGE = 12;
  const inTurn = oneAtATime();
  const fetch = (game: PlayedGame) => inTurn(() => fetchGame(protocols, model.request, game));

  let shown = $state(PAGE);
  let chosen = $state('');
  let section = $state<string | null>(null);
  let isNamed = $state(false);
  let isBusy = $state(false);
  let said = $state.raw<() => string>(() => '');
  let failed = $state.raw<(() => string) | null>(null);

  const expired = $derived(view.played.filter(({ gone }) => gone));
  const stored = $derived(view.played.filter(({ gone }) => !gone));
  const finished = $derived(stored.filter((game) => !isOn(game)).toReversed());
  const occasions = $derived([...new Set(finished.map(occasionWords))]);
  const occasion = $derived(occasions.includes(chosen) ? chosen : '');
  const games = $derived(
    finished.filter(
      (game) =>
        (occasion === '' || occasionWords(game) === occasion) &&
        (section === null || (game.section ?? section) === section),
    ),
  );
  const records = watchRecords(
    untrack(() => model),
    () => section !== null || isNamed,
  );
  const students = $derived(isNamed && records.all !== null ? indexByAlias(records.all) : null);

  function isOn({ room, session }: PlayedGame): boolean {
    const its = model.rooms.get(room)?.view;
    return its?.phase === 'playing' && its.game?.session === session;
  }

  /** Runs `step` on each game in turn, and names those for which it failed. Returns how many succeeded. */
  async function each(
    some: readonly PlayedGame[],
    step: (game: PlayedGame) => Promise<boolean>,
    failure: typeof m.keep_left_out,
  ) {
    const missing: PlayedGame[] = [];
    isBusy = true;
    failed = null;
    for (const [done, game] of some.entries()) {
      said = () => m.keep_progress({ done, count: some.length });
      if (!(await step(game))) missing.push(game);
    }
    isBusy = false;
    if (missing.length > 0) failed = () => failure({ games: missing.map(gameWords).join(m.list_comma()) });
    return some.length - missing.length;
  }

  async function save(name: string, type: string, make: typeof gamesZip | typeof actsCsv): Promise<void> {
    if (isBusy || (section !== null && records.all === null)) return;
    const only = section === null ? null : indexByAlias(inSection(records.all ?? [], section));
    const kept: ExportedGame[] = [];
    const keep = async (game: PlayedGame): Promise<boolean> => {
      const found = await fetch(game);
      if (!found.error) kept.push(found);
      return !found.error;
    };
    const count = await each(games, keep, m.keep_left_out);
    if (count > 0) saveFile(name, make(protocols, kept, students, only), type);
    said = () => (count === 0 ? '' : m.keep_saved({ count }));
  }

  async function remove(some: readonly PlayedGame[]): Promise<void> {
    const count = await each(some, (game) => deleteGame(model.request, view.code, game), m.keep_not_deleted);
    said = () => (count === 0 ? '' : m.keep_deleted({ count }));
  }
</script>

<div class="stack-2">
  {#if finished.length === 0}
    {#if expired.length === 0}<p class="quiet">{m.keep_none()}</p>{/if}
  {:else}
    <div class="line-2">
      <select
        class="select"
        aria-label={m.keep_show()}
        value={occasion}
        onchange={({ currentTarget }) => (chosen = currentTarget.value)}
      >
        <option value="">{m.keep_all()}</option>
        {#each occasions as one (one)}<option>{one}</option>{/each}
      </select>
      <SectionFilter {view} bind:section />
      <button
        class="button"
        aria-disabled={isBusy}
        onclick={() =>
          void save(datedName(`three-armies${sectionFileSuffix(section)}`, 'zip'), FILE_TYPES.zip, gamesZip)
        }
      >
        {m.keep_all_zip()}
      </button>
      <button
        class="button"
        aria-disabled={isBusy}
        onclick={() => void save(datedName(`acts${sectionFileSuffix(section)}`, 'csv'), FILE_TYPES.csv, actsCsv)}
      >
        {m.keep_all_csv()}
      </button>
      {#if model.may('co-instructor')}
        <SureButton
          sure={m.keep_all_delete_sure({ count: games.length })}
          disabled={isBusy}
          onsure={() => void remove(games)}
        >
          {m.keep_all_delete()}
        </SureButton>
      {/if}
    </div>
    <TickBox label={m.keep_names()} bind:checked={isNamed} />
    {#if isNamed}
      <p class="readable small quiet">
        {records.refusal ? refusalWords(records.refusal) : m.keep_names_words()}
      </p>
    {/if}
  {/if}
  {#if expired.length > 0}
    <p class="small quiet">
      {m.keep_gone_out({ count: expired.length })}
    </p>
  {/if}
  {#if finished.length < stored.length}<p class="small quiet">{m.keep_on_out()}</p>{/if}
  <p class="no-gap" role="status">{said()}</p>
  <Fault of={failed} />
  <ol aria-label={m.keep_heading()}>
    {#each games.slice(0, shown) as game (game.session)}
      <SessionRow
        {game}
        {view}
        {students}
        {fetch}
        countStops={() => inTurn(() => fetchBlockedCount(model.request, game))}
        {onlead}
        ondelete={model.may('co-instructor') ? () => void remove([game]) : null}
      />
    {/each}
  </ol>
  {#if games.length > shown}
    <p>
      <button class="button" onclick={() => (shown += PAGE)}>{m.keep_more({ count: games.length - shown })}</button>
    </p>
  {/if}
</div>
