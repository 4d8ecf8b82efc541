<script lang="ts">
  import { writeRecord, type RecordEvent } from '../../../../shared/engine/game/record.ts';
  import type { GameEvent } from '../../../../shared/protocols/paxos/play/events.ts';
  import { PAXOS } from '../../../../shared/protocols/paxos/puzzles/plan.ts';
  import {
    EMPTY_RECORD,
    proposalAfter,
    siegeOpening,
    withCheat,
    withReactions,
  } from '../../../../shared/protocols/paxos/replay/siege.ts';
  import { keepPlace } from '../../../learning/course/keep-place.svelte.ts';
  import NextInCourse from '../../../learning/lessons/NextInCourse.svelte';
  import { progress } from '../../../learning/progress/progress.svelte.ts';
  import Note from '../../../learning/puzzles/Note.svelte';
  import Screen from '../../../learning/puzzles/Screen.svelte';
  import { Lazy } from '../../../platform/browser/lazy.svelte.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { viewerProtocol } from '../../../protocol.ts';
  import { Analysis, type Analyser } from '../../../replay/viewer/analysis.svelte.ts';
  import { ReplayedGame } from '../../../replay/viewer/game.svelte.ts';
  import { sessionFrom, type FullSession } from '../../../replay/viewer/open-session.ts';
  import { Playhead } from '../../../replay/viewer/playhead.svelte.ts';
  import { Position } from '../../../replay/viewer/position.svelte.ts';
  import PositionBoard from '../../../replay/viewer/PositionBoard.svelte';
  import { castHere } from '../../../ui/parts/cast.ts';
  import { ruleWords } from '../../../ui/words/by-id.ts';
  import { sentenceGap } from '../../../ui/words/text.ts';
  import byHand from '../replay/what-if/analyser.ts';
  import WhatIf from '../replay/what-if/WhatIf.svelte';
  import { planSections } from '../words/plan.ts';

  /** The student attacks the finished Paxos on the analysis board: first as the red army, and then by breaking a rule. */
  const OPENING = siegeOpening();

  let title = $state<HTMLElement>();
  let list = $state<HTMLElement>();
  let hasBegun = $state(false);
  /** The length of the game when the student gave up. */
  let gaveUpAt = $state(0);
  /** How many events the game had before each of the student's moves. */
  let marks = $state.raw<readonly number[]>([]);

  const analyser: Analyser = {
    ...byHand,
    playOn(record, seq, action) {
      const events = byHand.playOn(record, seq, action);
      if (typeof events === 'function') return events;
      marks = [...marks, seq];
      if (action.type === 'move') list?.scrollTo(0, 0);
      return withReactions(events, seq);
    },
  };
  const { session } = sessionFrom([viewerProtocol()], writeRecord(EMPTY_RECORD)) as { session: FullSession };
  const loaded = new Lazy(() => Promise.resolve({ default: analyser }));
  const analysis = new Analysis(new ReplayedGame(session), new Playhead([]), loaded);
  const cast = castHere();
  const position = new Position(() => ({ game: analysis.game, head: analysis.head, as: 'all', cast }));

  function show(events: readonly RecordEvent[]): void {
    const line = analysis.played.along({ from: 0, events });
    if (line !== null) analysis.restore([line], line);
    marks = marks.filter((mark) => mark < events.length);
  }
  show(OPENING);

  const events = $derived(analysis.game.side?.line.events ?? OPENING);
  const latest = $derived(events.slice(marks.at(-1) ?? Infinity) as GameEvent[]);
  const proposalAt = $derived(proposalAfter(events, OPENING.length));
  const isDone = $derived(progress.isDone('paxos'));
  const hasCheated = $derived((analysis.game.account?.mistakes.length ?? 0) > 0);
  const blamed = $derived(position.story?.upset === 'broken' ? analysis.game.account?.blame[0] : undefined);
  /** General 3 has refused because of #2, which they accepted without ever being asked. */
  const showsRaise = $derived(
    latest.some((one) => one.type === 'answered' && one.reply?.kind === 'reject' && one.reply.promised === 2),
  );

  keepPlace('paxos', {
    read: () => ({ events, marks, hasBegun }),
    restore(place) {
      ({ marks, hasBegun } = place);
      show(place.events);
    },
    isAtEnd: () => isDone,
  });
  $effect(() => {
    if (proposalAt >= 0 || gaveUpAt > 0) progress.finish('paxos');
  });
  $effect(() => title?.focus());
  $effect(() => {
    if (analysis.seat !== null) list?.scrollTo(0, 0);
  });

  /** Undo then returns to the position before the promise that led to the proposal. */
  function cheat(): void {
    marks = marks.filter((mark) => mark < proposalAt);
    show(withCheat(events, proposalAt));
  }

  function giveUp(): void {
    gaveUpAt = events.length;
    title?.focus();
  }
</script>

{#if !hasBegun}
  <Screen heading={m.siege_heading()} code={{ plan: planSections(PAXOS) }}>
    <p>{m.siege_intro()}</p>
    {#snippet actions()}<button class="button primary" onclick={() => (hasBegun = true)}>
        {m.puzzle_begin()}
      </button>{/snippet}
  </Screen>
{:else}
  <div class="siege">
    <h2 class="no-outline" tabindex="-1" bind:this={title}>
      <b>{m.puzzle_goal()}</b>{sentenceGap()}{m.puzzle_paxos_task()}
    </h2>
    <div class="picture"><PositionBoard {position} {analysis} tapDelivers /></div>
    <div class="say stack-1" role="status">
      {#if analysis.error}<p class="fault-text">{analysis.error()}</p>
      {:else if blamed}<Note tone="bad">{m.siege_broken({ rule: ruleWords(blamed.rule) })}</Note>
      {:else if gaveUpAt === events.length}<Note tone="good">{m.siege_holds()}</Note>
      {:else if latest.some(({ type }) => type === 'crashed')}<p>{m.siege_raid()}</p>
      {:else if marks.length === 0}<p>{m.puzzle_paxos_brief()}</p>
      {:else if hasCheated}<p>{marks.every((mark) => mark < proposalAt) ? m.siege_cheat() : position.caption}</p>
      {:else if proposalAfter(latest, 0) >= 0}
        <Note tone="good"><b>{m.puzzle_paxos_earned()}</b>{sentenceGap()}{m.puzzle_paxos_takeaway()}</Note>
      {:else if showsRaise}<Note>{m.siege_raise()}</Note>
      {:else}<p>{position.caption}</p>{/if}
    </div>
    <div class="list" bind:this={list}><WhatIf {analysis} {position} isRedArmy /></div>
    <div class="actions">
      <button class="button" aria-disabled={marks.length === 0} onclick={() => show(events.slice(0, marks.at(-1)))}>
        {m.puzzle_undo()}
      </button>
      {#if proposalAt >= 0 && !hasCheated}<button class="button" onclick={cheat}>{m.siege_cheat_button()}</button>
      {:else}<button
          class="button"
          aria-disabled={marks.length === 0}
          onclick={({ detail }) => detail < 2 && show(OPENING)}
        >
          {m.puzzle_restart()}
        </button>{/if}
      {#if isDone}
        <NextInCourse after="paxos" />
      {:else if marks.length > 0}<button class="button" onclick={giveUp}>{m.siege_give_up()}</button>
      {/if}
    </div>
  </div>
{/if}

<style>
  /* The list scrolls by itself, so that the board stays in sight. */
  .siege {
    display: grid;
    grid-template: auto minmax(min-content, 2fr) auto minmax(4.5rem, 1fr) auto / minmax(0, 1fr);
    gap: 2px;
    max-width: 40rem;
    height: calc(100dvh - 3.25rem);
    margin: 0 auto;
  }
  h2,
  .say {
    padding-inline: var(--s-3);
    font: 0.875rem / 1.3 var(--font-body);
  }
  h2 b {
    color: var(--violation);
  }
  .picture {
    --valley-height: 10rem;
  }
  /* Who knows what is beside the point here, and a phone needs the room. */
  .picture :global(.camps .note) {
    display: none;
  }
  .say {
    align-content: center;
    min-height: 4rem;
  }
  .list {
    position: relative;
    overflow-y: auto;
    border-block: 1px solid var(--edge);
  }
  .actions {
    display: flex;
    align-items: end;
    gap: var(--s-1);
    padding: 2px var(--s-2) var(--s-1);
  }
  .siege .actions :global(.button) {
    flex: none;
    min-height: var(--touch);
    padding: 0 var(--s-2);
    font: 600 0.875rem / 1.15 var(--font-body);
  }
  @media (min-width: 60rem) {
    .siege {
      grid-template: auto minmax(min-content, 1fr) auto auto / minmax(0, 1fr) 24rem;
      gap: var(--s-3) var(--s-6);
      max-width: 74rem;
      max-height: 50rem;
      padding: var(--s-4) var(--s-5);
    }
    h2,
    .say {
      font-size: var(--text-3);
    }
    .list {
      grid-area: 1 / 2 / -1;
      border: 0;
    }
  }
</style>
