<script lang="ts">
  import type { Snippet } from 'svelte';
  import { m } from '#messages';
  import { offeredProtocols } from '#client/protocol.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import HelpActions from './HelpActions.svelte';
  import NeedChip from './NeedChip.svelte';
  import NextStudents from './NextStudents.svelte';
  import { awaitsVisit, helpNeedOf, type PersonInRoom } from './people.ts';
  import {
    missedWords,
    mistakeWords,
    hintQuestionWords,
    hintWords,
    statusWords,
    weakSpotWords,
  } from './people-words.ts';
  import LinkOffer from '../../people/records/LinkOffer.svelte';
  import { shownName } from '../../people/student-names.ts';
  import type { RoomCardModel } from './room-card-model.svelte.ts';
  import SeatMirror from './SeatMirror.svelte';
  import { workDialog } from './work-dialog.ts';

  interface Props extends DashboardProps {
    one: PersonInRoom;
    /** Everyone who needs help, the most urgent first. */
    queue: readonly PersonInRoom[];
    /** The rooms, while they play. */
    cards: readonly RoomCardModel[];
    /** Given in a puzzle: draws a student's board. */
    board?: Snippet<[PersonInRoom]> | undefined;
    /** Omitted if the student's room is already open. */
    onroom?: (code: string) => void;
    onpick: (student: string) => void;
    onclose: () => void;
  }
  let { model, view, one, queue, cards, board, onroom, onpick, onclose }: Props = $props();

  const protocols = offeredProtocols();

  const { seat, trouble, struggle } = $derived(one);
  const card = $derived(cards.find(({ code }) => code === one.room?.code));
  const name = $derived(shownName(one));
  const need = $derived(helpNeedOf(one));
  const status = $derived(statusWords(protocols, card?.protocol, one));
  const details = $derived(
    [mistakeWords(one), struggle && weakSpotWords(protocols, struggle), struggle && missedWords(struggle)].filter(
      (words) => words && words !== status,
    ),
  );
  const session = $derived(card?.view?.phase === 'playing' && seat !== null ? card.view.game?.session : undefined);
  const hasScreen = $derived(!hidden.outcomes && (board ?? session) !== undefined);
  const question = $derived.by(() => {
    if (hidden.outcomes || trouble?.kind === 'away') return '';
    if (board !== undefined) return one.hasSolved ? '' : m.people_ask_puzzle();
    return card ? hintQuestionWords(card.protocol, one, card.summary?.tasks.find((at) => at.seat === seat)?.todo) : '';
  });
  /** A running game's moves aren't among a student's work yet. */
  const hasWork = $derived(one.mistake?.isEarlier === true || (struggle?.attempts.length ?? 0) > 0);
  const StudentWork = workDialog();
  let showsWork = $state(false);

  async function finish(): Promise<void> {
    const { student } = one;
    const game = session === undefined ? undefined : { session, seq: card?.summary?.seq ?? 0 };
    if ((await model.teach({ type: 'deal-with', student, ...(game && { game }) })) === null) onclose();
  }
</script>

<Dialog title={name} {onclose} roomy={hasScreen}>
  <div class={['stack-4 one-column', { hasScreen }]}>
    <div class="stack-3">
      {#if card !== undefined}
        {const { number, protocol } = $derived(card)}
        <p class="muted">
          {seat === null ? m.board_room({ number }) : m.people_where({ number, who: protocol.cast.label(seat) })}
        </p>
      {/if}
      <p>
        {#if need !== null}<NeedChip {need} {trouble} />{/if}
        {status}
        <b>{hintWords(one)}</b>
      </p>
      {#each details as words (words)}<p class="small muted">{words}</p>{/each}
      {#key one.student}<HelpActions {model} {one} {name} {question} {card} {onroom} />{/key}
      {#if hasWork || awaitsVisit(one)}
        <p class="line-1">
          {#if awaitsVisit(one)}
            <button class="button" onclick={() => void finish()}><Icon name="check" />{m.people_done()}</button>
          {/if}
          {#if hasWork}
            <button class="button" aria-haspopup="dialog" onclick={() => (showsWork = true)}>{m.people_work()}</button>
          {/if}
        </p>
      {/if}
      <NextStudents current={one.student} {queue} {cards} {onpick} />
      <LinkOffer {model} {view} record={one.record} />
    </div>
    {#if hasScreen}
      <div class="screen" role="group" aria-label={m.people_sees({ name })}>
        {#if board}
          {#key one.student}{@render board(one)}{/key}
        {:else if card && seat && session}
          {#key `${session} ${seat}`}
            <SeatMirror {model} {card} {session} {seat} screen={one.screen} marked={one.wrongMove} />
          {/key}
        {/if}
      </div>
    {/if}
  </div>
</Dialog>
{#if showsWork}
  {const student = $derived({ record: one.record, name })}
  <StudentWork {model} {view} {student} scope={{ meeting: view.meeting }} onclose={() => (showsWork = false)} />
{/if}

<style>
  @media (min-width: 62rem) {
    .hasScreen {
      grid-template-columns: minmax(0, 1fr) 18rem;
      align-items: start;
    }
    .screen {
      order: -1;
    }
  }
</style>
