<script lang="ts">
  import { untrack } from 'svelte';
  import { isAcceptor, type Seat } from '../../../../shared/engine/game/seats.ts';
  import { lessons } from '../../../../shared/protocols/paxos/lessons/lessons.ts';
  import { isRequest, type Letter, type Request } from '../../../../shared/protocols/paxos/letters.ts';
  import { dutifully } from '../../../../shared/protocols/paxos/play/bots/general-bot.ts';
  import type { PlayerCommand } from '../../../../shared/protocols/paxos/play/commands.ts';
  import type { PlayerView } from '../../../../shared/protocols/paxos/play/view.ts';
  import type { RuleId } from '../../../../shared/protocols/paxos/rules.ts';
  import Note from '../../../ui/board/Note.svelte';
  import Stamp from '../../../ui/board/Stamp.svelte';
  import { pseudocode } from '../../../platform/browser/pseudocode.svelte.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { isChosenWell, noteShown } from '../../../learning/lessons/choices.ts';
  import { castHere } from '../../../ui/parts/cast.ts';
  import Later from '../../../ui/parts/Later.svelte';
  import { Ticking } from '../../../ui/parts/ticking.svelte.ts';
  import { BRIEFING_MS } from '../../../game/seat/Briefing.svelte';
  import Countdown from '../../../game/seat/Countdown.svelte';
  import type { DeskProps } from '../../../game/seat/desk-props.ts';
  import { Drafts } from '../../../game/seat/drafts.svelte.ts';
  import type { Drawer } from '../../../game/seat/Drawers.svelte';
  import { Inbox } from '../../../game/seat/inbox.svelte.ts';
  import Knowledge from '../../../game/seat/Knowledge.svelte';
  import PlayerBoard from '../../../game/seat/PlayerBoard.svelte';
  import Row from '../../../game/seat/Row.svelte';
  import { SimpleDesk } from '../../../game/seat/simple-desk.svelte.ts';
  import type { Offer } from '../../../game/seat/offer.ts';
  import Stamps from '../../../game/seat/Stamps.svelte';
  import Steps from '../../../game/seat/Steps.svelte';
  import { Submission } from '../../../game/seat/submission.svelte.ts';
  import { sceneTitle } from '../../../ui/words/story.ts';
  import { rightWords } from '../lessons/decision-words.ts';
  import { lessonIn, NO_LESSON } from '../lessons/lesson-context.svelte.ts';
  import LessonQuestion from '../../../compat/lessons/LessonQuestion.svelte';
  import { taskWords } from '../lessons/next-step.ts';
  import { Practice } from '../lessons/practice.ts';
  import { newRules } from '../lessons/rule-cards.ts';
  import RuleCard from '../lessons/RuleCard.svelte';
  import SecretOrder from '../lessons/SecretOrder.svelte';
  import words from '../words/words.ts';
  import { agendaOf, hasTimedOut, isLockedAt, stepFor, stepToFollow, stepToOpen, turnKey } from './agenda.ts';
  import { explainedHints, isBattle } from './battle.ts';
  import { choicesOf } from './choices.ts';
  import GeneralDesk from './GeneralDesk.svelte';
  import { knowledgeWords } from './knowledge.ts';
  import { notesFor, retryCountdown, standingOrder } from './notes.ts';
  import { cardsOf, dawnOffers, freeDraft, orderOffers, tellOffers } from './offers.ts';
  import OfficerDesk from './OfficerDesk.svelte';
  import { OpenStep } from './open-step.svelte.ts';
  import { generalProgress, namedSteps, stepOf } from './steps.ts';
  import WriteFreely from './WriteFreely.svelte';

  /** A seat in a game of Paxos. It holds what the player has tapped, and draws what `agenda.ts` decides. */
  const desk: DeskProps<PlayerView, PlayerCommand> = $props();

  const cast = castHere();
  // Another game makes another desk.
  const { play, room = null, past = null } = untrack(() => desk);
  const { header, seat } = play;
  const isGeneral = isAcceptor(seat);
  const isPaxos = header.letters !== 'announcements';
  const inBattle = isBattle(header);

  const here = room === null ? NO_LESSON : lessonIn(room);
  const practice = new Practice(play);
  const simple = new SimpleDesk(() => desk, lessons, cast.outline);
  const drafts = new Drafts(play, past === null);
  const inbox = new Inbox<Letter>({
    drafts,
    view: () => play.view,
    past: () => desk.past,
    isDue: isRequest,
    isTaken: (): boolean => agenda.isUrgent,
    displaces: (): boolean => agenda.offersOrders || agenda.offersDawn || play.view.order !== lastOrder,
  });
  const submission = new Submission({
    props: () => desk,
    hintsOn: explainedHints,
    onobjected: practice.missed,
    onsent,
  });
  const clock = new Ticking(() => desk.now());

  /** Why the last decision was right, and the moment just after it. */
  let praised = $state.raw<{ words: string; type: PlayerCommand['type']; moment: string } | null>(null);
  /** The situation in which the player asked to be shown the move. */
  let shownIn = $state<string | null>(null);
  /** The army's order as of the player's last move. An order from the army's other seat mustn't rearrange this desk. */
  let lastOrder = $state(play.view.order);

  // Only these two read the clock, so a tick that changes neither goes no further.
  const isEarly = $derived(clock.now < BRIEFING_MS);
  const isTimedOut = $derived(hasTimedOut(play.view, here.company, clock.now));

  const agenda = $derived(
    agendaOf({
      view: play.view,
      here,
      cast,
      isLesson: Boolean(desk.lesson),
      isReplay: past !== null,
      mayCallDawn: Boolean(desk.ondawn),
      isTimedOut,
    }),
  );
  const letter = $derived(inbox.open as Request | null);
  const step = $derived(letter === null ? agenda.idle : stepFor(agenda, letter));
  const progress = $derived(isGeneral && agenda.showsSteps ? generalProgress(play.view, letter, drafts) : null);

  const ownMoves = (): string => [play.view.sent.length, play.view.claims.length, submission.made].join(' ');
  const turn = new OpenStep(
    () => `${ownMoves()} ${turnKey(agenda)}`,
    () => stepToOpen(agenda, lastOrder !== undefined),
    () => stepToFollow(agenda),
  );
  const situation = $derived(isGeneral ? `${letter?.id} ${ownMoves()}` : turn.layout);
  const shown = $derived(shownIn === `${situation} ${step.move?.type}` ? step.move : null);

  const orders = (): readonly Offer[] => orderOffers(agenda, shown, submission);
  const dawn = (): readonly Offer[] => dawnOffers(agenda, (done) => desk.ondawn?.(done));
  /** Changes when a letter arrives, and when the desk asks for something else. */
  const moment = (): string => [play.view.received.size, play.view.sent.length, step.waits ? '' : step.words].join(' ');

  function onsent(command: PlayerCommand): void {
    practice.done(command);
    const isPraised = header.level !== 'exam' && isChosenWell(lessons, here.decisions, header.id, play.view, command);
    drafts.clear();
    lastOrder = command.type === 'order' ? command.value : play.view.order;
    if (command.type === 'answer') inbox.putAside(command.re);
    // A retried move has replaced this desk by now, and its page gives the result.
    if (past?.retried === true) return;
    // One tap sends both a proof and its announcement.
    const kept = command.type === 'announce' && praised?.type === 'claim' ? praised.words : '';
    praised = { words: isPraised ? rightWords(command, play.view) : kept, type: command.type, moment: moment() };
  }

  function show(move: PlayerCommand, isSent: boolean): void {
    if (!isGeneral) turn.open(stepOf(move));
    shownIn = `${situation} ${move.type}`;
    if (isSent) return;
    practice.shown();
    noteShown(lessons, here.decisions, header.id, play.view, move);
  }

  const drawers = (): readonly Drawer[] => [
    { name: m.lesson_rules(), icon: 'rules', content: rules, news: newRules(play.view) },
    { name: m.desk_order(), icon: 'attack', content: orderDrawer, isAdvanced: true, isFolded: header.battle === true },
    { name: m.free_title(), icon: 'write', content: freely, isAdvanced: true, isFolded: header.battle === true },
  ];
</script>

{#snippet rules()}<RuleCard {play} />{/snippet}
{#snippet freely()}<WriteFreely {play} {submission} draft={freeDraft(agenda, letter)} />{/snippet}
{#snippet orderDrawer()}
  <p>{standingOrder(play.view)}</p>
  <Stamps label={m.order_heading()} offers={orders()} room={3} />
{/snippet}
{#snippet scripted()}
  {#if step.scripted !== undefined}
    {@const move = step.scripted}
    <Row label={m.desk_scripted()} bare>
      <Stamp title={m.desk_scripted()} hinted={shown !== null} onpress={() => submission.submit(move)} />
    </Row>
  {/if}
{/snippet}
{#snippet knowledge()}<Knowledge {...knowledgeWords(play.view, cast)} />{/snippet}
{#snippet resting(forward: readonly Offer[])}
  {@render knowledge()}
  {#if agenda.offersOrders || agenda.offersDawn || forward.length > 0}{@render closing(forward)}{/if}
{/snippet}
{#snippet closing(forward: readonly Offer[])}
  {#if step.scripted !== undefined}
    {@render scripted()}
  {:else}
    {@const offers = [...(agenda.offersOrders ? orders() : dawn()), ...forward]}
    {#key `${ownMoves()} ${offers.length > 0}`}
      <Stamps label={m.order_heading()} {offers} room={agenda.offersOrders && !desk.lesson ? header.armies + 1 : 3} />
    {/key}
  {/if}
{/snippet}

<PlayerBoard
  {desk}
  {submission}
  {inbox}
  {simple}
  task={desk.lesson
    ? taskWords(desk.lesson, here, play.view)
    : header.story === undefined
      ? null
      : sceneTitle(header.story)}
  {words}
  far={agenda.far}
  pins={isGeneral && past === null ? null : (from: Seat) => cardsOf(agenda, from, submission)}
  prompt={agenda.due?.words ?? step.words}
  {situation}
  help={step.help && {
    steps: step.help,
    show:
      header.level === 'guided' && step.move !== null
        ? (isSent: boolean) => step.move && show(step.move, isSent)
        : null,
  }}
  knowledge={knowledgeWords(play.view, cast)}
  waits={step.waits}
  job={isGeneral ? m.class_now_general() : m.class_now_officer()}
  drawers={drawers()}
>
  {#snippet notes()}
    {@const praise = praised?.moment === moment() ? praised.words : ''}
    {@const retry = retryCountdown(agenda)}
    {#if here.part?.breaks}<SecretOrder rule={here.part.breaks as RuleId} {play} />{/if}
    {#each notesFor(agenda, { letter, progress, open: turn.step, praise, isEarly }) as note (note)}<Note>
        {note}
      </Note>{/each}
    {#if retry !== null}
      <Note>
        {here.company ? m.desk_retry_busy() : m.desk_retry_in()}
        <span aria-live="off"><Countdown ends={retry} now={desk.now} /></span>
      </Note>
    {/if}
    {#if pseudocode.shown && isPaxos && past === null && header.level !== 'exam'}
      <Later part={() => import('./PseudocodeLine.svelte')}>
        {#snippet children(Line)}
          <Line {play} due={letter === null ? step.move : dutifully(play.view, letter)} decisions={here.decisions} />
        {/snippet}
      </Later>
    {/if}
  {/snippet}
  {#if isGeneral}
    <GeneralDesk
      {play}
      {letter}
      {submission}
      {drafts}
      {inBattle}
      offersSilence={!inBattle && (!simple.isOn || (step.move?.type === 'answer' && step.move.reply === null))}
      {shown}
      {progress}
      onaside={(id: string) => inbox.putAside(id)}
      instead={knowledge}
    >
      {@render closing([])}
    </GeneralDesk>
    {#if letter !== null}{@render scripted()}{/if}
    {#if progress !== null && !inBattle}<Steps steps={namedSteps(progress.steps)} open={progress.current} />{/if}
  {:else if past !== null && past.retried !== true}
    {@render knowledge()}
  {:else if !agenda.mayWrite}
    {@render resting([])}
  {:else if isPaxos}
    {@const isLocked = isLockedAt(agenda, turn.step, simple.isOn)}
    <OfficerDesk
      view={() => play.view}
      choices={choicesOf(agenda, shown, submission)}
      orders={[
        ...orderOffers(agenda, shown, submission, turn.isFollowing),
        ...(turn.isFollowing && agenda.due?.step ? [] : dawn()),
      ]}
      isQuiet={agenda.isQuiet}
      {turn}
      due={agenda.due?.step}
      lead={stepToFollow(agenda)}
      {isLocked}
      hidesSteps={isLocked && !agenda.showsSteps}
      {shown}
      instead={!agenda.isLed && lastOrder !== undefined && turn.laidOut === 'attack' ? resting : undefined}
    />
  {:else}
    {#if agenda.offersOrders || agenda.offersDawn}{@render closing([])}{/if}
    {#if step.move?.type !== 'order'}
      {#key ownMoves()}
        <Stamps label={m.desk_tell()} offers={tellOffers(agenda, shown, submission)} room={header.armies} />
      {/key}
    {/if}
  {/if}
</PlayerBoard>
{#if room?.view && desk.lesson?.questions !== undefined}
  <LessonQuestion model={room} view={room.view} session={header.id} />
{/if}
