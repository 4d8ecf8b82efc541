<script lang="ts">
  import { isAcceptor } from '../../../shared/game/seats.ts';
  import type { LessonForPlayers } from '../../../shared/lessons/for-players.ts';
  import type { Letter } from '../../../shared/two-phase-commit/letters.ts';
  import { m } from '../../i18n/generated/messages.js';
  import type { Correspondence } from '../../table/correspondence.svelte.ts';
  import Drawers, { type Drawer } from '../../table/Drawers.svelte';
  import LessonStory from '../../table/LessonStory.svelte';
  import LetterList from '../../table/LetterList.svelte';
  import OwnNotes from '../../table/OwnNotes.svelte';
  import HowToPlay from '../HowToPlay.svelte';
  import { cast } from '../parts.ts';
  import words from '../words.ts';
  import type { PlayerGame } from './player-game.ts';
  import { isDue } from './turn.ts';

  /** Drawers for things that the player needs only sometimes. A lesson hides them until the first letter. */
  interface Props {
    play: PlayerGame;
    mail: Correspondence<Letter>;
    lesson: LessonForPlayers | null;
    paused: boolean;
    past: boolean;
    onopen: (id: string) => void;
  }
  let { play, mail, lesson, paused, past, onopen }: Props = $props();

  const RULES = { general: ['T6', 'T3', 'T2', 'T4', 'T10'], officer: ['T1', 'T7', 'T4', 'T9'] } as const;

  let open = $state(-1);

  // A pause may bring a question, and an open drawer would cover it.
  $effect(() => {
    if (paused) open = -1;
  });

  const began = $derived(play.view.sent.length + play.view.received.size > 0);
  /** A raid wipes the player's memory of what they sent, too. */
  const said = $derived(
    play.view.sent
      .slice(play.view.sentBeforeRaid ?? 0)
      .map(({ kind, to }) => m.tpc_you_sent({ kind, who: cast.label(to) }))
      .reverse(),
  );

  const drawers = $derived.by((): readonly Drawer[] => [
    ...(began || past ? [{ name: m.table_letters(), icon: 'letters', content: letters } as const] : []),
    ...(past ? [] : [{ name: m.table_notes(), icon: 'notes', content: notes } as const]),
    ...(lesson === null ? [] : [{ name: m.table_goal(), icon: 'ask', content: story } as const]),
    ...(past ? [] : [{ name: m.lesson_rules(), icon: 'rules', content: rules } as const]),
  ]);

  function read(id: string): void {
    open = -1;
    onopen(id);
  }
</script>

{#snippet letters()}
  {#if play.view.sentBeforeRaid !== null}<p class="muted">{m.tpc_letters_burnt()}</p>{/if}
  <LetterList
    letters={mail.letters}
    {words}
    isDue={(letter: Letter) => isDue(play.view, letter)}
    {said}
    onopen={read}
  />
{/snippet}
{#snippet notes()}<OwnNotes drafts={mail.drafts} />{/snippet}
{#snippet story()}{#if lesson !== null}<LessonStory {lesson} />{/if}{/snippet}
{#snippet rules()}
  <HowToPlay />
  <ul class="stack-2">
    {#each RULES[isAcceptor(play.seat) ? 'general' : 'officer'] as rule (rule)}
      <li class="ruled">
        <h3 class="heading-3">{m[`rule_${rule}_name` as const]()}</h3>
        <p>{m[`rule_${rule}_why` as const]()}</p>
      </li>
    {/each}
  </ul>
{/snippet}

{#if began || lesson === null}<Drawers {drawers} bind:open />{/if}
