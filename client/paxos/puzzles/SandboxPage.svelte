<script lang="ts">
  import { untrack } from 'svelte';
  import type { Types } from '../../../shared/paxos/puzzles/model.ts';
  import { timesChosen } from '../../../shared/paxos/puzzles/position.ts';
  import { challengeOf, queryOf, readQuery, underPaxos, type Sandbox } from '../../../shared/paxos/puzzles/sandbox.ts';
  import { BASE } from '../../browser/base.ts';
  import { Copying } from '../../browser/clipboard.svelte.ts';
  import { searchOf, showInSandbox } from '../../browser/navigation.ts';
  import NextInCourse from '../../lessons/NextInCourse.svelte';
  import { m } from '../../i18n/generated/messages.js';
  import { progress } from '../../lessons/progress.svelte.ts';
  import Dialog from '../../parts/Dialog.svelte';
  import Icon from '../../parts/Icon.svelte';
  import AttackScreen from '../../puzzles/AttackScreen.svelte';
  import { Attempt } from '../../puzzles/attempt.svelte.ts';
  import FilmScreen from '../../puzzles/FilmScreen.svelte';
  import Note from '../../puzzles/Note.svelte';
  import PuzzleFrame from '../../puzzles/PuzzleFrame.svelte';
  import ReplayLink from '../../puzzles/ReplayLink.svelte';
  import kit from './kit.ts';
  import SandboxRules from './SandboxRules.svelte';
  import Screen from '../../puzzles/Screen.svelte';
  import { Search } from '../../puzzles/search.svelte.ts';
  import SearchStatus from '../../puzzles/SearchStatus.svelte';
  import { turnWords } from './words.ts';
  import { listed } from '../../words/text.ts';

  const linked = readQuery(searchOf);
  let sandbox = $state.raw(linked.sandbox);
  let attempt = $state.raw(new Attempt(kit, challengeOf(linked.sandbox), linked.moves));
  let stage = $state<'rules' | 'attack'>(linked.moves.length > 0 && linked.isWhole ? 'attack' : 'rules');
  let dialog = $state<'search' | 'share' | null>(null);
  /** The search's break, while it is being shown. */
  let film = $state.raw<Attempt<Types> | null>(null);
  let field = $state<HTMLInputElement>();
  const search = new Search(kit);
  const copying = new Copying();

  const query = $derived(queryOf(sandbox, attempt.moves));
  const link = $derived(`${location.origin}${BASE}/sandbox?${String(new URLSearchParams(query))}`);
  /** The search goes on from the student's moves only while they are on screen. */
  const played = $derived(stage === 'attack' ? attempt.moves : []);

  $effect(() => {
    const shown = query;
    void untrack(() => showInSandbox(shown));
  });
  $effect(() => (dialog === 'search' ? search.start(attempt.challenge, played) : undefined));
  $effect(() => {
    if (attempt.isWon || film !== null) progress.finish('sandbox');
  });

  function splitWords({ challenge, moves, position }: Attempt<Types>): string {
    const first = m.sandbox_split({ times: listed(timesChosen(position)) });
    const sound = underPaxos(challenge, moves);
    if (sound === null) return first;
    const second = m.sandbox_instead({
      move: sound.positions.length - 1,
      turn: turnWords(sound.setup, sound.positions),
    });
    return m.puzzle_sentences({ first, second });
  }

  function change(changed: Sandbox): void {
    sandbox = changed;
    attempt = new Attempt(kit, challengeOf(changed));
  }

  function watch(): void {
    film = new Attempt(kit, attempt.challenge, [...played, ...(search.win ?? [])]);
    dialog = null;
  }

  function share(): void {
    copying.done = null;
    dialog = 'share';
  }

  function keep(shown: Attempt<Types>): void {
    [attempt, stage, film] = [shown, 'attack', null];
  }
</script>

{#snippet searchButton()}<button class="button" onclick={() => (dialog = 'search')}>
    {m.sandbox_search()}
  </button>{/snippet}
{#snippet rulesButton()}<button class="button" onclick={() => (stage = 'rules')}>{m.sandbox_rules()}</button>{/snippet}
{#snippet shareButton()}
  <button class="button square" aria-label={m.sandbox_share()} onclick={share}><Icon name="share" /></button>
{/snippet}

<PuzzleFrame
  title={m.sandbox_title()}
  score={stage === 'attack' && film === null ? m.puzzle_moves({ count: attempt.moves.length }) : ''}
>
  {#if film !== null}
    {@const shown = film}
    <FilmScreen
      {kit}
      heading={m.sandbox_film()}
      setup={shown.challenge}
      positions={shown.positions}
      from={played.length}
      intro={m.sandbox_film_intro({ count: shown.moves.length - played.length })}
    >
      {#snippet verdict()}<Note tone="bad">{splitWords(shown)}</Note>{/snippet}
      {#snippet onward()}
        <button class="button" onclick={() => keep(shown)}>{m.sandbox_keep()}</button>
        <button class="button primary" onclick={() => (film = null)}>{m.sandbox_back()}</button>
      {/snippet}
    </FilmScreen>
  {:else if stage === 'rules'}
    <Screen heading={m.sandbox_heading()} code={{ plan: kit.planOf(attempt.challenge) }}>
      {#if !linked.isWhole && sandbox === linked.sandbox}<Note tone="bad">{m.sandbox_link_damaged()}</Note>{/if}
      <p>{m.sandbox_words()}</p>
      <SandboxRules {sandbox} onchange={change} />
      {#if progress.isDone('sandbox')}<NextInCourse after="sandbox" primary={false} />{/if}
      {#snippet actions()}
        {@render shareButton()}{@render searchButton()}
        <button class="button primary" onclick={() => (stage = 'attack')}>{m.puzzle_begin()}</button>
      {/snippet}
    </Screen>
  {:else}
    <AttackScreen
      {attempt}
      intro={m.puzzle_how()}
      won={{ heading: m.puzzle_won({ count: attempt.moves.length }), words: splitWords(attempt) }}
    >
      {#snippet unaided()}{@render rulesButton()}{@render searchButton()}{@render shareButton()}{/snippet}
      {#snippet onward()}
        <button class="button" onclick={() => attempt.undo()}>{m.puzzle_undo()}</button>
        <ReplayLink {attempt} id="sandbox" title={m.sandbox_title()} />
        {@render rulesButton()}{@render shareButton()}
      {/snippet}
    </AttackScreen>
  {/if}

  {#if dialog === 'search'}
    <Dialog
      title={played.length > 0 ? m.sandbox_search_here() : m.sandbox_search_title()}
      close={m.sandbox_close()}
      onclose={() => (dialog = null)}
      low
    >
      <SearchStatus {search} />
      {#if search.win !== null}<button class="button primary" onclick={watch}>{m.puzzle_repair_watch()}</button>{/if}
      {#if search.progress !== null}<button class="button" onclick={() => (dialog = null)}>
          {m.sandbox_stop()}
        </button>{/if}
      {#if search.result?.undo}<p>{m.sandbox_undo({ count: search.result.undo })}</p>{/if}
    </Dialog>
  {:else if dialog === 'share'}
    <Dialog title={m.sandbox_share()} close={m.sandbox_close()} onclose={() => (dialog = null)} low>
      <label class="stack-1">
        {m.sandbox_share_words()}<input class="link-text" readonly value={link} bind:this={field} />
      </label>
      <button class="button primary" onclick={() => void copying.copy(link, () => field)}>
        <Icon name="copy" />{m.room_copy()}
      </button>
      <p class="no-gap" role="status">
        {#if copying.done === 'yes'}{m.share_copied()}{:else if copying.done === 'no'}{m.room_copy_by_hand()}{/if}
      </p>
    </Dialog>
  {/if}
</PuzzleFrame>
