<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
  import { isRequest } from '../../../shared/paxos/letters.ts';
  import type { Refused } from '../../../shared/wire/refusal.ts';
  import { pseudocode } from '../../browser/pseudocode.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { isChosenWell, noteShown } from '../../lessons/choices.ts';
  import HelpSteps from '../../lessons/HelpSteps.svelte';
  import LessonQuestion from '../lessons/LessonQuestion.svelte';
  import { lessonContext, lessonIn, provideLesson } from '../lessons/lesson-context.svelte.ts';
  import { Practice } from '../lessons/practice.svelte.ts';
  import { progress } from '../../lessons/progress.svelte.ts';
  import { isClosing, opensLetters } from '../lessons/routine.ts';
  import SecretOrder from '../lessons/SecretOrder.svelte';
  import { submissionsFor } from '../../letters/submission.svelte.ts';
  import Icon from '../../parts/Icon.svelte';
  import Later from '../../parts/Later.svelte';
  import { rightWords } from '../lessons/decision-words.ts';
  import { nextLetter } from './card.ts';
  import { Correspondence } from './correspondence.svelte.ts';
  import Countdown from '../../table/Countdown.svelte';
  import { Guidance } from './guidance.svelte.ts';
  import Narration from '../../table/Narration.svelte';
  import OrderStanding from './OrderStanding.svelte';
  import PaperworkCard from './PaperworkCard.svelte';
  import Places from './Places.svelte';
  import TableCard from './TableCard.svelte';
  import TableDrawers from './TableDrawers.svelte';
  import { Turn } from './turn.svelte.ts';
  import { partingWords } from './voice-words.ts';
  import { whileWaiting } from '../../table/while-waiting.ts';
  import { draftOf, writeOut } from './write-out.ts';
  import type { TableProps } from '../../table/protocol-parts.ts';
  import type { PlayerView } from '../../../shared/paxos/play/view.ts';
  import type { RuleId } from '../../../shared/paxos/rules.ts';
  import { hintsOn } from '../../../shared/paxos/play/help.ts';
  import { againWords } from '../lessons/next-step.ts';
  import TableFrame from '../../table/TableFrame.svelte';
  import { provideCast } from '../../parts/cast.ts';

  /** The table of a general or an officer: the valley, one card, and drawers at the bottom. */
  let {
    play,
    act,
    now,
    connected,
    paused,
    names = new Map(),
    past = null,
    lesson = null,
    room = null,
    ondawn = null,
  }: TableProps<PlayerView, PlayerCommand> = $props();

  provideCast(() => play.header);

  /** The player can no longer write. */
  const over = $derived(play.view.ended || (past !== null && past.retried !== true));

  /** A scene ends by itself. */
  const dawnCall = $derived(
    ondawn === null || play.header.officers !== undefined ? null : () => ondawn(play.view.order !== undefined),
  );

  /** An exam offers no help, and a game of announcements isn't Paxos. */
  const showsLine = $derived(
    pseudocode.shown && (over || play.header.level !== 'exam') && play.header.letters !== 'announcements',
  );

  // svelte-ignore state_referenced_locally (another room makes another table)
  if (room !== null) provideLesson(lessonIn(room));
  const here = lessonContext();
  const meanwhile = whileWaiting();
  // svelte-ignore state_referenced_locally (another game makes another table)
  const mail = new Correspondence(play, () => past, past === null && opensLetters(here, play.view));
  const { drafts } = mail;
  // svelte-ignore state_referenced_locally
  const submissionOf = submissionsFor(play, act, hintsOn);
  const practice = new Practice();
  // svelte-ignore state_referenced_locally
  const turn = new Turn(play, mail, practice, past === null ? here : null);
  // svelte-ignore state_referenced_locally
  if (past === null) {
    $effect(() => {
      play.unopened = mail.sealed.length;
    });
    const letters = { unopened: () => mail.sealed.length, pressing: () => turn.pressing.length };
    const guidance = new Guidance(play, now, letters, () => here?.company === true);
    here?.meet({
      ...letters,
      reading: () => mail.open?.letter.id ?? null,
      advice: () => guidance.advice,
      openNext: () => {
        const next = nextLetter(mail.letters);
        if (next !== null) void read(next.letter.id);
      },
      goOn: () => {
        if (mail.open !== null && (mail.open.answered || !isRequest(mail.open.letter))) void close();
      },
      write,
    });
  }

  const { step, offered, help, card } = $derived(turn);
  const opened = $derived(mail.open?.letter.id ?? '');
  /** The open request, if it still needs an answer. */
  const unanswered = $derived(mail.open !== null && !mail.open.answered && isRequest(mail.open.letter) ? opened : null);
  /** The heading that names the next step. */
  const words = $derived(over ? (play.view.ended ? m.general_over() : '') : turn.words);

  let heading = $state<HTMLElement>();
  let letterHeading = $state<HTMLElement>();
  /** The number of sends since the page was opened. */
  let parted = $state(0);
  /** Tells screen readers what was sent. */
  let said = $state('');
  /** The last decision, if it was right, and why. */
  let praised = $state.raw<{ readonly move: PlayerCommand; readonly words: string } | null>(null);
  /** Shown only while the table still shows the round that it is about, or it would be read as advice on the next. */
  const right = $derived.by(() => {
    const letter = turn.rounds[0]?.letter;
    if (praised === null) return '';
    const { move, words: why } = praised;
    if (move.type === 'prepare' || move.type === 'accept') {
      return letter?.kind === move.type && letter.n === move.n ? why : '';
    }
    return move.type === 'answer' && card !== 'wait' ? m.right_last_reply({ why }) : why;
  });

  /** The game has written the current move for the player. */
  let helped = false;

  // The last orders come forward; what was being written is kept.
  const dawn = $derived(play.view.ends !== null);
  $effect(() => {
    if (dawn && past === null) untrack(clear);
  });

  function clear(): void {
    turn.writes = false;
    mail.putAside();
  }

  async function read(id: string): Promise<void> {
    praised = null;
    if (past === null && !mail.isOpened(id)) progress.practised('open', true);
    mail.read(id);
    turn.writes = false;
    await tick();
    (letterHeading ?? heading)?.focus();
  }

  async function close(): Promise<void> {
    clear();
    await tick();
    heading?.focus();
  }

  function write(command: PlayerCommand): void {
    practice.show(command);
    helped = true;
    play.aided?.({ type: 'helped', re: command.type === 'answer' ? command.re : null });
    writeOut(drafts, play.view, command);
    if (command.type === 'answer') void read(command.re);
    else void close();
  }

  /** Fills in the command as the last step of help. The decision then does not count as the player's own. */
  function tell(command: PlayerCommand): void {
    if (here !== null) noteShown(here.decisions, play.header.id, play.view, command);
    write(command);
  }

  function sent(command: PlayerCommand): void {
    const judged = here !== null && play.header.level !== 'exam';
    const why =
      judged && isChosenWell(here.decisions, play.header.id, play.view, command) ? rightWords(command, play.view) : '';
    praised = why === '' ? null : { move: command, words: why };
    said = `${partingWords(command, mail.letters)} ${why}`.trim();
    // An announcement in a game of announcements alone is not the one that closes a game of Paxos.
    const isShown = past === null && !helped && play.header.letters !== 'announcements';
    if (isShown && isClosing(command)) progress.practised(command.type, true);
    helped = false;
    if (!['claim', 'order', 'write'].includes(command.type)) parted += 1;
    // If the player has opened another letter meanwhile, it stays open.
    if (command.type !== 'answer' || opened === command.re || opened === '') void close();
  }

  async function finish(): Promise<Refused | null> {
    const moves = turn.closing;
    turn.sending = moves;
    praised = null;
    let refusal: Refused | null = null;
    for (const move of moves) refusal ??= await act(move);
    turn.sending = null;
    if (refusal !== null) return refusal;
    said = moves.map((move) => partingWords(move, mail.letters)).join(' ');
    if (moves.some(({ type }) => type === 'order')) dawnCall?.();
    void close();
    return null;
  }

  const shared = $derived({ play, submissionOf, practice, connected, paused });
  const form = $derived({ play, drafts, connected, paused });
</script>

<TableFrame
  {play}
  {names}
  past={past !== null}
  sealed={mail.sealed}
  held={card === 'sealed'}
  onopen={(id: string) => void read(id)}
  {words}
  bind:heading
  {letterHeading}
  shown="{card} {opened}"
  {parted}
  {said}
>
  {#snippet above()}
    {#if here?.part?.breaks}<SecretOrder
        rule={here.part.breaks as RuleId}
        view={play.view}
        isOpened={mail.isOpened}
      />{/if}
    {#if right !== ''}<p class="right row-2"><Icon name="check" />{right}</p>{/if}
    {#if card !== 'letter' && (over || card !== 'order')}
      <Places view={play.view} rounds={turn.rounds} reading={opened} bind:heading={letterHeading} />
    {/if}
    {#if !over}<Narration view={play.view} again={againWords(play.view)} />{/if}
  {/snippet}
  <TableCard
    {...shared}
    {mail}
    {card}
    {over}
    round={mail.rounds[0] ?? null}
    wanted={turn.wanted}
    told={turn.told}
    decides={turn.decides}
    {now}
    onopen={(id: string) => void read(id)}
    onsent={sent}
    onclose={() => void close()}
    bind:heading={letterHeading}
  >
    {#snippet paperwork()}
      <PaperworkCard moves={turn.closing} disabled={turn.sending !== null || paused} onpress={finish} />
    {/snippet}
  </TableCard>
  {#if !over && help !== null && card !== 'sealed' && card !== 'paperwork'}
    {#key `${words} ${opened}`}<HelpSteps
        {help}
        onhint={() => play.aided?.({ type: 'helped', re: unanswered })}
        onwrite={tell}
      />{/key}
  {/if}
  {#if !over && card !== 'paperwork' && offered !== null && offered.type !== 'answer' && !drafts.has(draftOf(offered))}
    <button class="button plain" type="button" onclick={() => write(offered)}>{m.lesson_write()}</button>
  {/if}
  {#if !over && turn.mayWrite}
    <button class="button plain" type="button" onclick={() => (turn.writes = true)}>{m.table_write()}</button>
  {/if}
  {#if (over || card !== 'order') && (play.view.order !== undefined || past !== null || dawn)}
    <p class="muted wrap-0-3">
      <OrderStanding view={play.view} past={past !== null} />
      {#if play.view.ends !== null && !over}<Countdown ends={play.view.ends} {now} />{/if}
    </p>
  {/if}
  {#if dawnCall !== null && step?.free === true && (card === 'wait' || card === 'write')}
    <button
      class="button"
      class:primary={step.kind === 'wait' && play.view.order !== undefined}
      type="button"
      onclick={dawnCall}
    >
      <Icon name="dawn" />{m.lesson_dawn()}
    </button>
  {/if}
  {#if card === 'wait' && !over && past === null && mail.sealed.length === 0}{@render meanwhile?.()}{/if}
  {#if showsLine}
    <Later part={() => import('./TableLine.svelte')}>
      {#snippet children(TableLine)}<TableLine view={play.view} {mail} {turn} {over} />{/snippet}
    </Later>
  {/if}
  {#snippet drawers()}
    <TableDrawers
      {...form}
      {mail}
      {submissionOf}
      {now}
      {lesson}
      {over}
      past={past !== null}
      onopen={(id: string) => void read(id)}
      onsent={sent}
    />
  {/snippet}
</TableFrame>
{#if room?.view && lesson?.questions !== undefined}
  <LessonQuestion model={room} view={room.view} session={play.header.id} />
{/if}

<style>
  .right {
    padding: 0.6rem 0.8rem;
    border-left: 4px solid var(--ink);
    background: var(--sunk);
    font: 700 var(--text-3) / 1.35 var(--font-display);
  }
</style>
