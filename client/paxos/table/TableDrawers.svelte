<script lang="ts">
  import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
  import type { LessonForPlayers } from '../../../shared/lessons/for-players.ts';
  import { isAcceptor } from '../../../shared/game/seats.ts';
  import { m } from '../../i18n/generated/messages.js';
  import RuleCard from '../lessons/RuleCard.svelte';
  import type { FormDrafts } from '../../letters/form-drafts.svelte.ts';
  import Fold from '../../parts/Fold.svelte';
  import AnnounceForm from './AnnounceForm.svelte';
  import type { Correspondence } from './correspondence.svelte.ts';
  import Drawers, { type Drawer } from '../../table/Drawers.svelte';
  import LessonStory from '../../table/LessonStory.svelte';
  import LetterList from '../../table/LetterList.svelte';
  import LetterTable from './LetterTable.svelte';
  import NotebookForm from './NotebookForm.svelte';
  import OrderForm from './OrderForm.svelte';
  import OwnNotes from '../../table/OwnNotes.svelte';
  import type { PlayerGame, Submission } from '../player-game.ts';
  import words from '../words/words.ts';
  import { isReply } from './rounds.ts';

  /** Drawers for things that the player needs only sometimes. A lesson hides them until the first letter. */
  interface Props {
    play: PlayerGame;
    mail: Correspondence;
    drafts: FormDrafts;
    submissionOf: (name: string) => Submission;
    /** Game time. */
    now: () => number;
    connected: boolean;
    paused: boolean;
    lesson: LessonForPlayers | null;
    /** The player can no longer write. */
    over: boolean;
    past: boolean;
    onopen: (id: string) => void;
    onsent: (command: PlayerCommand) => void;
  }
  let { play, mail, drafts, submissionOf, now, connected, paused, lesson, over, past, onopen, onsent }: Props =
    $props();

  let open = $state(-1);

  // A pause may bring a question, and an open drawer would cover it.
  $effect(() => {
    if (paused) open = -1;
  });

  const general = $derived(isAcceptor(play.seat));
  const began = $derived(play.view.sent.length + play.view.received.size > 0);
  const form = $derived({ play, drafts, connected, paused });

  /** This player's claims and announcements. */
  const said = $derived([
    ...play.view.claims.map(({ n, value }) => m.officer_claimed({ n, time: value })),
    ...new Set(
      play.view.sent.flatMap((letter) =>
        letter.kind === 'announce' ? [m.table_announced({ words: words.letter(letter) })] : [],
      ),
    ),
  ]);

  const drawers = $derived.by((): readonly Drawer[] => [
    ...(began || past ? [{ name: m.table_letters(), icon: 'letters', content: letters } as const] : []),
    ...(past ? [] : [{ name: m.table_notes(), icon: 'notes', content: notes } as const]),
    ...(over ? [] : [{ name: m.table_attack(), icon: 'attack', content: attack } as const]),
    ...(lesson === null ? [] : [{ name: m.table_goal(), icon: 'ask', content: story } as const]),
  ]);

  function read(id: string): void {
    open = -1;
    onopen(id);
  }

  function sent(command: PlayerCommand): void {
    open = -1;
    onsent(command);
  }
</script>

{#snippet letters()}
  {#if !general}<LetterTable rounds={mail.rounds} armies={play.header.armies} />{/if}
  <LetterList
    letters={mail.letters.filter(({ letter, opened }) => !opened || !isReply(letter))}
    {words}
    isDue={({ kind }) => kind !== 'announce'}
    {said}
    onopen={read}
  />
{/snippet}
{#snippet notes()}
  {#if general && !over}
    <NotebookForm {...form} history={mail.history} submission={submissionOf('write')} onsent={sent} />
  {/if}
  <OwnNotes {drafts} />
{/snippet}
{#snippet attack()}
  <h3 class="heading-4">{m.order_heading()}</h3>
  <OrderForm {...form} submission={submissionOf('order')} {now} onsent={sent} />
  <Fold heading={m.announce_heading()} open={drafts.has('announce')}>
    <AnnounceForm {...form} submission={submissionOf('announce')} onsent={sent} />
  </Fold>
{/snippet}
{#snippet story()}
  {#if lesson !== null}<LessonStory {lesson} />{/if}
{/snippet}

{#if began || lesson === null}
  <Drawers {drawers} bind:open>
    {#if !past}<RuleCard {play} />{/if}
  </Drawers>
{/if}
