<script lang="ts">
  import type { Snippet } from 'svelte';
  import Screen from '#client/learning/puzzles/Screen.svelte';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import Crest from '../board/Crest.svelte';
  import { termColour, placeName } from '../board/places.ts';
  import { FIVE_GENERALS, entryHoldersIn, logsUnderLeader, MAJORITY, RIVAL, votersFor } from './completeness.ts';

  /**
   * Shows why every leader has a committed entry. The student seeks votes for a rival who lacks it, and is stopped by the
   * majority that holds it. Then they replicate a later entry to the rival, and the committed one comes along.
   */
  let { children }: { children: Snippet } = $props();

  /** In per cent of the picture. */
  const SPOTS = [
    [17, 43],
    [50, 16],
    [83, 43],
    [72, 84],
    [28, 84],
  ] as const;

  let asked = $state.raw<readonly number[]>([RIVAL]);
  let isElecting = $state(false);
  /** How many times the new leader has written to the rival. The first append doesn't fit. */
  let appends = $state(0);
  let candidate = $state(RIVAL);

  const votes = $derived(votersFor(candidate).filter((id) => asked.includes(id)));
  const hasWon = $derived(votes.length >= MAJORITY);
  const hasAskedMajority = $derived(asked.length >= MAJORITY);
  const isRepaired = $derived(appends > 1);
  const logs = $derived(
    logsUnderLeader(hasWon ? candidate : null).map((log, id) =>
      id === RIVAL && !isRepaired ? (logsUnderLeader(null)[id] ?? log) : log,
    ),
  );
  const news = $derived.by(() => {
    const who = FIVE_GENERALS[candidate] ?? '';
    if (isRepaired) return m.raft_complete_inherited();
    if (hasWon) return appends === 0 ? m.raft_complete_wins({ who }) : m.raft_complete_unfit();
    if (hasAskedMajority) return isElecting ? m.raft_complete_loses({ who }) : m.raft_complete_overlap();
    if (isElecting) return m.raft_complete_later();
    return votes.length < asked.length ? m.raft_complete_refused() : m.raft_complete_task();
  });
  /** The answers to the latest letters. Once an append has been sent, the votes aren't shown. */
  const answers = $derived(
    FIVE_GENERALS.map((_, id) => {
      if (appends > 0) return id === RIVAL ? isRepaired : undefined;
      return asked.includes(id) ? votes.includes(id) : undefined;
    }),
  );

  function tap(id: number): void {
    if (isElecting) {
      candidate = id;
      asked = [...FIVE_GENERALS.keys()];
      appends = 0;
    } else if (!asked.includes(id)) asked = [...asked, id];
  }

  function goOn(): void {
    if (hasAskedMajority && !isElecting) {
      isElecting = true;
      asked = [];
    }
  }

  const pointsOf = (ids: readonly number[]): string => ids.map((id) => SPOTS[id]?.join()).join(' ');
</script>

<Screen heading={isElecting ? m.raft_complete_later_heading() : m.raft_complete_heading()}>
  <p role="status">{news}</p>
  {#snippet picture()}
    <div class="ring" role="group" aria-label={m.raft_board_logs()}>
      <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
        <polyline class="holders" points={pointsOf(entryHoldersIn(logs))} />
        {#each answers as granted, id (id)}
          {#if granted !== undefined}
            <polyline class={['request', { granted }]} points={pointsOf([candidate, id])} />
          {/if}
        {/each}
      </svg>
      {#each SPOTS as [x, y], id (id)}
        {const name = $derived(FIVE_GENERALS[id] ?? '')}
        {const isAsked = $derived(asked.includes(id))}
        {const isCandidate = $derived(isAsked && id === candidate)}
        <button
          class={['bare-button', { candidate: isCandidate }]}
          style:left="{x}%"
          style:top="{y}%"
          data-pick={id}
          aria-pressed={isElecting ? isCandidate : isAsked}
          onclick={() => tap(id)}
        >
          <span class="hidden">{m.raft_board_general({ who: name })}</span>
          <span class="line">
            <Crest {id} {name} />
            {#if isCandidate}
              <b>
                {appends > 0 ? m.raft_board_role({ role: 'leader' }) : m.raft_complete_votes({ count: votes.length })}
              </b>
            {:else if answers[id] !== undefined}
              <Icon name={answers[id] ? 'check' : 'close'} />
              {answers[id] ? m.raft_complete_yes() : m.raft_complete_no()}
            {/if}
          </span>
          <span class="line">
            {#each logs[id] ?? [] as entry (entry.place)}
              <span class="entry" style:background={termColour(entry.term)}>
                {m.raft_board_term(entry)} <b>{placeName(entry)}</b>
              </span>
            {/each}
          </span>
        </button>
      {/each}
    </div>
  {/snippet}
  {#snippet actions()}
    {const isReady = $derived(hasAskedMajority && !isElecting)}
    {#if isRepaired}
      {@render children()}
    {:else if hasWon}
      <button class="button primary" onclick={() => (appends += 1)}>
        {appends === 0 ? m.raft_complete_send() : m.raft_complete_back_up()}
      </button>
    {:else}
      <button class={['button', { primary: isReady }]} aria-disabled={!isReady} onclick={goOn}>
        {m.puzzle_continue()}
      </button>
    {/if}
  {/snippet}
</Screen>

<style>
  .ring {
    --crest: 1.9em;
    position: relative;
    width: min(92%, 30em);
    height: 23em;
    margin: auto;
    font-size: var(--text-1);
  }
  svg {
    width: 100%;
    height: 100%;
    overflow: visible;
    fill: none;
    stroke-linejoin: round;
    stroke-linecap: round;
  }
  .holders {
    stroke: var(--chosen-soft);
    stroke-width: 35;
    filter: drop-shadow(0 0 0.6px var(--chosen)) drop-shadow(0 0 0.3px var(--chosen));
  }
  .request {
    stroke: var(--ink-2);
    stroke-width: 0.5;
    stroke-dasharray: 1 2;
  }
  .granted {
    stroke: var(--action);
    stroke-width: 1.2;
    stroke-dasharray: none;
  }
  button.bare-button {
    position: absolute;
    display: grid;
    gap: 0.2em;
    min-width: 7em;
    padding: 0.3em;
    border: 1px solid var(--line);
    border-radius: var(--r-control);
    background: var(--raised);
    box-shadow: var(--lift-1);
    white-space: nowrap;
    translate: -50% -50%;
  }
  button.bare-button:hover,
  button.bare-button.candidate {
    box-shadow: 0 0 0 2px var(--action);
  }
  .line {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 0.2em;
  }
  /* Bright in both themes, as on the board. */
  .entry {
    display: grid;
    padding: 0.15em 0.25em;
    border: 1px solid;
    border-radius: 0.3em;
    color: #241d14;
    line-height: 1.25;
    text-align: center;
    animation: appear var(--t-seal) var(--ease);
  }
  .entry b {
    font: 700 1.15em / 1.25 var(--font-display);
  }
  @media (min-width: 62rem) {
    .ring {
      font-size: var(--text-3);
    }
  }
</style>
