<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
  import { isRequest } from '../../../shared/paxos/letters.ts';
  import { isAcceptor } from '../../../shared/game/seats.ts';
  import { m } from '../../i18n/generated/messages.js';
  import type { Practice } from '../lessons/practice.svelte.ts';
  import { seatLabel } from '../../words/judge.ts';
  import { letterWords } from '../words/letters.ts';
  import AnnounceForm from './AnnounceForm.svelte';
  import { BLANK_ENTRY } from './answer-sheet.ts';
  import type { Card } from './card.ts';
  import ComposeCard from './ComposeCard.svelte';
  import type { Correspondence } from './correspondence.svelte.ts';
  import Notebook from './Notebook.svelte';
  import NotebookForm from './NotebookForm.svelte';
  import OpenLetter from './OpenLetter.svelte';
  import OrderForm from './OrderForm.svelte';
  import { hasReply, isReply, type Round } from './rounds.ts';
  import SealedCard from '../../table/SealedCard.svelte';
  import WaitCard from './WaitCard.svelte';
  import type { PlayerGame, Submission } from '../player-game.ts';

  /** Shows the table's current card. */
  interface Props {
    play: PlayerGame;
    mail: Correspondence;
    submissionOf: (name: string) => Submission;
    practice: Practice;
    connected: boolean;
    paused: boolean;
    card: Card;
    /** The player can no longer write. */
    over: boolean;
    /** Shown as the card for the closing moves. */
    paperwork: Snippet;
    /** The officer's newest round. */
    round: Round | null;
    /** This prop and the next two are passed to ComposeCard. */
    wanted: PlayerCommand | null;
    told: boolean;
    decides: boolean;
    /** Game time. */
    now: () => number;
    onopen: (id: string) => void;
    onsent: (command: PlayerCommand) => void;
    onclose: () => void;
    heading: HTMLElement | undefined;
  }
  let {
    play,
    mail,
    submissionOf,
    practice,
    connected,
    paused,
    card,
    over,
    paperwork,
    round,
    wanted,
    told,
    decides,
    now,
    onopen,
    onsent,
    onclose,
    heading = $bindable(),
  }: Props = $props();

  const general = $derived(isAcceptor(play.seat));
  const [next] = $derived(mail.sealed);
  const opened = $derived(mail.open?.letter.id ?? '');
  /** Requests that were opened and put aside without an answer. */
  const waiting = $derived(
    general ? mail.letters.filter(({ letter, opened, answered }) => opened && !answered && isRequest(letter)) : [],
  );
  const shared = $derived({ play, mail, submissionOf, practice, connected, paused });
  const form = $derived({ play, drafts: mail.drafts, connected, paused });
</script>

{#if mail.open !== null && !isReply(mail.open.letter)}
  {#key opened}
    <OpenLetter {...shared} entry={mail.open} {over} {onsent} {onclose} bind:heading />
  {/key}
{:else if over}
  {#if general}
    <Notebook history={mail.history} texts={BLANK_ENTRY} lines={[]} tried={false} disabled />
  {:else if round === null}
    <p class="muted">{m.officer_letter_none_past()}</p>
  {:else if !hasReply(round)}
    <WaitCard view={play.view} {round} />
  {/if}
{:else if card === 'paperwork'}
  {@render paperwork()}
{:else if card === 'order'}
  <OrderForm {...form} submission={submissionOf('order')} {now} {onsent} />
{:else if card === 'announce'}
  <AnnounceForm {...form} submission={submissionOf('announce')} {onsent} />
{:else if card === 'notebook'}
  <NotebookForm {...form} history={mail.history} submission={submissionOf('write')} {onsent} />
{:else if card === 'sealed' && next !== undefined}
  {#key next.id}<SealedCard letter={next} onopen={() => onopen(next.id)} />{/key}
{:else if card === 'write'}
  <ComposeCard {...shared} {wanted} {told} {decides} {onsent} />
{:else}
  <WaitCard view={play.view} {round} />
  {#each waiting as { letter } (letter.id)}
    <button class="button" type="button" onclick={() => onopen(letter.id)}>
      {m.table_answer({ letter: letterWords(letter), who: seatLabel(letter.from) })}
    </button>
  {/each}
{/if}
