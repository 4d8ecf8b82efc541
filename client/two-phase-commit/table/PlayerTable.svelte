<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { PlayerCommand } from '../../../shared/two-phase-commit/events.ts';
  import { adviceOn, hintsOn } from '../../../shared/two-phase-commit/help.ts';
  import type { Letter } from '../../../shared/two-phase-commit/letters.ts';
  import type { PlayerView } from '../../../shared/two-phase-commit/view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { submissionsFor } from '../../letters/submission.svelte.ts';
  import { provideCast } from '../../parts/cast.ts';
  import Icon from '../../parts/Icon.svelte';
  import { Correspondence } from '../../table/correspondence.svelte.ts';
  import Countdown from '../../table/Countdown.svelte';
  import Knowledge from '../../table/Knowledge.svelte';
  import Narration from '../../table/Narration.svelte';
  import type { TableProps } from '../../table/protocol-parts.ts';
  import SealedCard from '../../table/SealedCard.svelte';
  import TableFrame from '../../table/TableFrame.svelte';
  import { whileWaiting } from '../../table/while-waiting.ts';
  import { cast } from '../parts.ts';
  import AnswerForm from './AnswerForm.svelte';
  import HeldReplies from './HeldReplies.svelte';
  import LetterSlip from './LetterSlip.svelte';
  import MoveForm from './MoveForm.svelte';
  import Notebook from './Notebook.svelte';
  import TableDrawers from './TableDrawers.svelte';
  import { adviceFor, isDue, taskOf, timeOuts, type Option } from './turn.ts';
  import { answerPrompt, doneWords, knowledgeWords, movePrompt, timeOutWords, waitPrompt } from './voice.ts';
  import { noteChoice } from '../../lessons/choices.ts';

  /** The table of the officer or a general. It shows one card at a time. */
  let {
    play,
    act,
    now,
    connected,
    paused,
    names = new Map(),
    past = null,
    lesson = null,
    ondawn = null,
  }: TableProps<PlayerView, PlayerCommand> = $props();

  provideCast(() => play.header);
  const meanwhile = whileWaiting();
  // Votes and other letters that call for no move open as they arrive.
  // svelte-ignore state_referenced_locally (another game makes another table)
  const mail = new Correspondence<Letter>(play, () => past, {
    opens: (letter) => !isDue(play.view, letter),
    queue: () => [],
  });
  const { drafts } = mail;
  // A lesson's own decision gets no warning.
  // svelte-ignore state_referenced_locally
  const submissionOf = submissionsFor(play, act, (view, command) =>
    view.cue?.open === true ? [] : hintsOn(view, command),
  );

  let heading = $state<HTMLElement>();
  let letterHeading = $state<HTMLElement>();
  let parted = $state(0);
  let said = $state('');

  /** The player can no longer write. */
  const over = $derived(play.view.ended || past !== null);
  /** A scene says whose turn it is. */
  const directed = $derived(lesson !== null && play.view.cue?.task !== 'play');
  const task = $derived(taskOf(play.view, directed));
  const open = $derived(mail.open);
  /** The open letter, if it still calls for a move. */
  const answering = $derived(
    !over && open !== null && !open.answered && isDue(play.view, open.letter) ? open.letter : null,
  );
  /** Letters that were opened, and put aside without an answer. */
  const aside = $derived(
    mail.letters.filter(({ letter, opened, answered }) => opened && !answered && isDue(play.view, letter)),
  );
  const [next] = $derived(mail.sealed);

  const card = $derived.by(() => {
    if (play.view.down) return 'raided';
    if (open !== null) return 'letter';
    if (over) return 'wait';
    if (next !== undefined) return 'sealed';
    return task !== null || drafts.has('move') ? 'move' : 'wait';
  });

  const words = $derived.by(() => {
    if (play.view.ended) return m.general_over();
    if (card === 'raided') return m.tpc_waiting_raided();
    if (card === 'letter') return answering === null ? '' : answerPrompt(play.view, answering);
    if (card === 'sealed' && next !== undefined) return m.table_has_written({ who: cast.label(next.from) });
    if (past !== null && task !== null) return '';
    return card === 'move' ? movePrompt(play.view, task) : waitPrompt(play.view);
  });

  /** The correct move for the form on the table, if the game offers to write it. */
  const offered = $derived.by((): PlayerCommand | null => {
    const { level } = play.header;
    if (level === 'exam' || (level === 'coached' && lesson === null) || play.view.cue?.open === true) return null;
    if (answering !== null) return { type: 'answer', re: answering.id, ...adviceOn(play.view, answering.id) };
    return card === 'move' && task !== 'prepare' ? adviceFor(play.view, task) : null;
  });

  $effect(() => {
    const decisions = lesson?.decisions;
    if (decisions !== undefined) play.tried = (command) => noteChoice(decisions, play.header.id, play.view, command);
  });

  $effect(() => {
    if (past === null) play.unopened = mail.sealed.length;
  });

  // A raid burns what was being written, and a new task makes an old draft misleading.
  const situation = $derived(`${play.view.down} ${play.view.duty.decision}`);
  let before = untrack(() => situation);
  $effect(() => {
    if (situation !== before) untrack(() => drafts.drop('move'));
    before = situation;
  });

  async function focus(): Promise<void> {
    await tick();
    (letterHeading ?? heading)?.focus();
  }

  function read(id: string): void {
    mail.read(id);
    void focus();
  }

  function close(): void {
    mail.putAside();
    drafts.drop('move');
    void focus();
  }

  function begin(option: Option | ''): void {
    drafts.write('move', { option });
    void focus();
  }

  function write(command: PlayerCommand): void {
    play.aided?.({ type: 'helped', re: command.type === 'answer' ? command.re : null });
    if (command.type === 'write') drafts.write('move', { option: command.entry.state });
    else if (command.type === 'send') drafts.write('move', { option: command.kind, to: command.to.join(' ') });
    else {
      drafts.write(`answer ${command.re}`, { state: command.entry.state ?? '', reply: command.reply?.kind ?? '' });
      read(command.re);
    }
  }

  function sent(command: PlayerCommand): void {
    said = doneWords(command);
    if (command.type === 'send' || (command.type === 'answer' && command.reply !== null)) parted += 1;
    // If the player has opened another letter meanwhile, it stays open.
    if (command.type !== 'answer') drafts.drop('move');
    else if (mail.open?.letter.id === command.re) mail.putAside();
    void focus();
  }

  const form = $derived({ play, drafts, connected, paused, onsent: sent });
</script>

<TableFrame
  {play}
  {names}
  past={past !== null}
  sealed={mail.sealed}
  held={card === 'sealed'}
  onopen={read}
  {words}
  bind:heading
  {letterHeading}
  shown="{card} {open?.letter.id}"
  {parted}
  {said}
>
  {#snippet above()}
    {#if (card === 'move' || card === 'wait') && play.view.mishap !== 'raid'}<HeldReplies
        view={play.view}
        letters={mail.letters}
      />{/if}
    {#if !play.view.ended}<Narration
        view={play.view}
        again={play.view.cue?.again === true && task === 'time-out' ? m.tpc_again_ask() : ''}
      />{/if}
    {#if card === 'letter' && open !== null}
      {#key open.letter.id}<LetterSlip
          letter={open.letter}
          arrivals={open.arrivals}
          bind:heading={letterHeading}
        />{/key}
    {/if}
  {/snippet}
  {#if card === 'sealed' && next !== undefined}
    {#key next.id}<SealedCard letter={next} onopen={() => read(next.id)} />{/key}
  {:else if card === 'letter' && answering !== null}
    {#key answering.id}<AnswerForm {...form} letter={answering} {submissionOf} />{/key}
  {:else if task !== 'prepare' || card !== 'move'}
    {#if open?.reply}<p class="muted">{m.general_answered_with({ reply: open.reply.kind })}</p>{/if}
    <Notebook {play} />
  {/if}
  {#if card === 'move'}
    {#key task}<MoveForm {...form} {task} {directed} submission={submissionOf('move')} />{/key}
  {:else if card === 'wait'}
    <Knowledge {...knowledgeWords(play.view)} />
  {/if}
  {#if !over && card !== 'raided'}
    <div class="buttons no-gap">
      {#if card === 'letter'}
        <button class={['button', answering === null ? 'primary' : 'plain']} type="button" onclick={close}>
          {answering === null ? m.table_go_on() : m.general_close()}
        </button>
      {:else if card !== 'sealed'}
        {#each aside as { letter } (letter.id)}
          <button class="button" type="button" onclick={() => read(letter.id)}>
            {m.table_answer({ letter: letter.kind, who: cast.label(letter.from) })}
          </button>
        {/each}
      {/if}
      {#if card === 'move' && task === null}
        <button class="button plain" type="button" onclick={close}>{m.tpc_option_wait()}</button>
      {:else if card === 'wait' && !directed}
        {#each timeOuts(play.view) as option (option)}
          <button class="button" type="button" onclick={() => begin(option)}>{timeOutWords(option)}</button>
        {:else}
          <button class="button plain" type="button" onclick={() => begin('')}>{m.tpc_other_move()}</button>
        {/each}
        {#if ondawn !== null && play.view.sent.length > 0}
          <button class="button plain" type="button" onclick={() => ondawn(true)}>
            <Icon name="dawn" />{m.lesson_dawn()}
          </button>
        {/if}
      {/if}
      {#if offered !== null}
        <button class="button plain" type="button" onclick={() => write(offered)}>{m.lesson_write()}</button>
      {/if}
    </div>
  {/if}
  {#if !over && play.view.ends !== null}
    <p class="muted wrap-0-3"><span role="status">{m.tpc_dawn()}</span><Countdown ends={play.view.ends} {now} /></p>
  {/if}
  {#if card === 'wait' && !over}{@render meanwhile?.()}{/if}
  {#snippet drawers()}<TableDrawers {play} {mail} {lesson} {paused} past={past !== null} onopen={read} />{/snippet}
</TableFrame>

<style>
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 0.5rem;
  }
  .buttons > :global(*) {
    flex: 1 1 auto;
  }
</style>
