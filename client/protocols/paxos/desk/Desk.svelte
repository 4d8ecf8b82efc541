<script lang="ts">
  import { untrack } from 'svelte';
  import { acceptorsOf, isAcceptor, proposersOf, type Seat } from '../../../../shared/engine/game/seats.ts';
  import { lessons } from '../../../../shared/protocols/paxos/lessons/lessons.ts';
  import { isRequest, type Letter, type Request } from '../../../../shared/protocols/paxos/letters.ts';
  import { dutifully } from '../../../../shared/protocols/paxos/play/bots/general-bot.ts';
  import type { PlayerCommand } from '../../../../shared/protocols/paxos/play/commands.ts';
  import { hintsOn } from '../../../../shared/protocols/paxos/play/help.ts';
  import type { PlayerView } from '../../../../shared/protocols/paxos/play/view.ts';
  import type { RuleId } from '../../../../shared/protocols/paxos/rules.ts';
  import type { Pin } from '../../../ui/board/pieces.ts';
  import Note from '../../../ui/board/Note.svelte';
  import Stamp from '../../../ui/board/Stamp.svelte';
  import { pseudocode } from '../../../platform/browser/pseudocode.svelte.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { isChosenWell, noteShown } from '../../../learning/lessons/choices.ts';
  import { castHere } from '../../../ui/parts/cast.ts';
  import Later from '../../../ui/parts/Later.svelte';
  import { Ticking } from '../../../ui/parts/ticking.svelte.ts';
  import type { DeskProps } from '../../../game/seat/desk-props.ts';
  import { Drafts } from '../../../game/seat/drafts.svelte.ts';
  import type { Drawer } from '../../../game/seat/Drawers.svelte';
  import { Inbox } from '../../../game/seat/inbox.svelte.ts';
  import Knowledge from '../../../game/seat/Knowledge.svelte';
  import PlayerBoard from '../../../game/seat/PlayerBoard.svelte';
  import Row from '../../../game/seat/Row.svelte';
  import { SimpleDesk } from '../../../game/seat/simple-desk.svelte.ts';
  import Stamps, { type Offer } from '../../../game/seat/Stamps.svelte';
  import Steps from '../../../game/seat/Steps.svelte';
  import { Submission } from '../../../game/seat/submission.svelte.ts';
  import { scenePremise, sceneTitle } from '../../../ui/words/story.ts';
  import { rightWords } from '../lessons/decision-words.ts';
  import { lessonIn, NO_LESSON } from '../lessons/lesson-context.svelte.ts';
  import LessonQuestion from '../../../compat/lessons/LessonQuestion.svelte';
  import { againWords, isOrderDue, nextStepFor, taskWords, type NextStep } from '../lessons/next-step.ts';
  import { Practice } from '../lessons/practice.ts';
  import { newRules } from '../lessons/rule-cards.ts';
  import RuleCard from '../lessons/RuleCard.svelte';
  import SecretOrder from '../lessons/SecretOrder.svelte';
  import { letterWords } from '../words/letters.ts';
  import words from '../words/words.ts';
  import { choicesOf } from './choices.ts';
  import GeneralDesk from './GeneralDesk.svelte';
  import { knowledgeWords } from './knowledge.ts';
  import OfficerDesk from './OfficerDesk.svelte';
  import { OpenStep } from './open-step.svelte.ts';
  import { lettersOf, pinnedFrom, pinOf, sendingPin, timesIn } from './pins.ts';
  import { actOf, isBound, scriptedStep } from '../../../compat/lessons/script.ts';
  import { dueStep, generalProgress, namedSteps, stepAfter, stepName, stepOf } from './steps.ts';
  import WriteFreely from './WriteFreely.svelte';

  /** A seat in a game of Paxos. */
  const desk: DeskProps<PlayerView, PlayerCommand> = $props();

  const cast = castHere();
  // Another game makes another desk.
  const { play, room = null, past = null } = untrack(() => desk);
  const { header, seat } = play;
  const isGeneral = isAcceptor(seat);
  const isPaxos = header.letters !== 'announcements';
  /** An officer who has no part in the scene appears only once a letter has come from them. */
  const far: readonly Seat[] = $derived(
    (isGeneral || !isPaxos ? proposersOf : acceptorsOf)(header.armies).filter(
      (one) =>
        one !== seat && (!cast.offstage(header).includes(one) || lettersOf(play.view).some(({ from }) => from === one)),
    ),
  );

  const here = room === null ? NO_LESSON : lessonIn(room);
  const practice = new Practice(play);
  const simple = new SimpleDesk(() => desk, lessons, cast.outline);
  const drafts = new Drafts(play, past === null);
  const inbox = new Inbox<Letter>({
    drafts,
    view: () => play.view,
    past: () => desk.past,
    isDue: isRequest,
    // The last order, and a script's move, come before any letter that is still waiting.
    isTaken: () =>
      (play.view.ends !== null && play.view.order === undefined) ||
      (actOf(here.part, play.view)?.type ?? 'answer') !== 'answer',
    displaces: (): boolean => closingOffers.length > 0 || play.view.order !== lastOrder,
  });
  const submission = new Submission({ props: () => desk, hintsOn, onobjected: practice.missed, onsent });
  /** Outside a mission, only an officer who is being advised, or plays a battle, is told when it is time to retry. */
  const clock =
    header.mission !== undefined || (!isGeneral && (header.level === 'guided' || header.battle))
      ? new Ticking(() => desk.now())
      : null;

  /** Why the last decision was right, and the moment just after it. */
  let praised = $state.raw<{ words: string; type: PlayerCommand['type']; moment: string } | null>(null);
  /** The situation in which the player asked to be shown the move. */
  let shownIn = $state<string | null>(null);
  /** The army's order as of the player's last move. An order from the army's other seat mustn't rearrange this desk. */
  let lastOrder = $state(play.view.order);

  const letter = $derived(inbox.open as Request | null);
  const stepWith = (open: Request | null): NextStep =>
    scriptedStep(here, play.view, open, nextStepFor(here, play.view, open, clock?.now ?? play.view.at, cast));
  const idleStep = $derived(stepWith(null));
  const step = $derived(letter === null ? idleStep : stepWith(letter));
  /** A scene or a script says whose turn it is. */
  const isLed = $derived(here.isDirected(play.view) || isBound(here.part));
  const orders = $derived(isOrderDue(isLed, play.view, idleStep));
  const asked = $derived(here.asked(play.view) ?? actOf(here.part, play.view));
  const pinned = $derived(far.flatMap((from) => pinnedFrom(play.view, from)));
  const knowledge = $derived(knowledgeWords(play.view, cast));

  /** A lesson that is played alone explains its own steps, and an exam explains nothing. */
  const showsSteps = $derived(isPaxos && past === null && header.level !== 'exam' && (!desk.lesson || here.company));
  const progress = $derived(isGeneral && showsSteps ? generalProgress(play.view, letter, drafts) : null);
  /** In a mission or an open step, the kind of move is the officer's decision. */
  const isOpen = $derived(header.mission !== undefined || play.view.cue?.open === true);
  const due = $derived.by((): ReturnType<typeof dueStep> | undefined => {
    if (isGeneral || !isPaxos) return undefined;
    if (step.move?.type === 'order' || (orders && play.view.ends !== null)) return { step: 'attack' };
    if (isLed) return asked === null || isOpen ? undefined : { step: stepOf(asked) };
    if (isOpen || header.level === 'exam' || past !== null) return undefined;
    if (header.level === 'guided' || !showsSteps) return { step: step.move && stepOf(step.move) };
    return dueStep(play.view, step.move?.type === 'prepare');
  });

  /** An officer who isn't led may write at any time. */
  const writes = $derived(
    !play.view.down && (isLed ? asked !== null || orders : isPaxos || play.view.order === undefined),
  );
  const ownMoves = $derived([play.view.sent.length, play.view.claims.length, submission.made].join(' '));
  const hasOrdered = $derived(!isLed && lastOrder !== undefined);
  const turn = new OpenStep(
    () => [ownMoves, writes, isLed && (isOpen || asked?.type)].join(' '),
    () => due?.step ?? (hasOrdered ? 'attack' : stepAfter(play.view)),
  );
  /** On a simple desk and in the story, a step gets only its own stamps, unless choosing the kind of move is the point. */
  const isLocked = $derived(
    (simple.isOn || header.story !== undefined) && here.isDirected(play.view) && due?.step === turn.step,
  );
  const isQuiet = $derived(
    asked?.type === 'claim' &&
      (isBound(here.part) || play.view.cue?.task === 'claim' || play.view.cue?.task === 'order'),
  );

  const situation = $derived(isGeneral ? `${letter?.id} ${ownMoves}` : turn.layout);
  const shown = $derived(shownIn === `${situation} ${step.move?.type}` ? step.move : null);
  const choices = $derived(
    choicesOf(
      play.view,
      pinned.map((pin) => pin.letter),
      { asked, given: isBound(here.part) ? asked : shown, isQuiet },
      submission,
    ),
  );

  const orderOffers = $derived.by(() => {
    const { move } = idleStep;
    const times = timesIn(
      play.view,
      [...play.view.sent, ...lettersOf(play.view)],
      move?.type === 'order' ? move.value : null,
    );
    return [...times, null].map((value): Offer => ({
      key: `order ${value}`,
      title: value === null ? m.desk_hold() : m.desk_attack({ value }),
      disabled: desk.paused,
      // A getter, because whether a letter is open depends on these offers.
      get hinted() {
        return shown?.type === 'order' && shown.value === value;
      },
      onpress: () => submission.submit({ type: 'order', value }),
    }));
  });
  const finishing = $derived.by((): readonly Offer[] => {
    // Between two letters, a newcomer would take the only stamp on the desk for their next step.
    const isBetweenLetters = isGeneral && showsSteps && generalProgress(play.view, null, drafts).current === 'read';
    if (!desk.ondawn || header.officers !== undefined || !idleStep.isFree || isBetweenLetters) return [];
    return [{ key: 'dawn', title: m.lesson_dawn(), onpress: () => desk.ondawn?.(play.view.order !== undefined) }];
  });
  const closingOffers = $derived(orders ? orderOffers : finishing);
  const tellOffers = $derived(
    timesIn(
      play.view,
      pinned.map((pin) => pin.letter),
      asked?.type === 'announce' ? asked.value : null,
    ).map((value): Offer => ({
      key: `tell ${value}`,
      title: m.letter_announce({ value }),
      hinted: shown?.type === 'announce' && shown.value === value,
      onpress() {
        const others = proposersOf(header.armies).filter((other) => other !== seat);
        submission.submit({ type: 'announce', to: asked?.type === 'announce' ? asked.to : others, value });
      },
    })),
  );

  /** Changes when a letter arrives, and when the desk asks for something else. */
  const moment = $derived([play.view.received.size, play.view.sent.length, step.waits ? '' : step.words].join(' '));
  const praise = $derived(praised?.moment === moment ? praised.words : '');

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
    praised = { words: isPraised ? rightWords(command, play.view) : kept, type: command.type, moment };
  }

  function show(move: PlayerCommand): void {
    if (!isGeneral) turn.open(stepOf(move));
    shownIn = `${situation} ${move.type}`;
    practice.shown();
    noteShown(lessons, here.decisions, header.id, play.view, move);
  }

  /** A general who hasn't answered the last request has a card that sends it again. */
  function pins(from: Seat): readonly Pin[] {
    const { sent, ended, order } = play.view;
    const [who, last] = [cast.label(from), sent.at(-1)];
    const cards = pinned.filter((pin) => pin.letter.from === from).map((pin) => pinOf(pin, who));
    const mayResend = writes && !isLed && !ended && past === null && !(order !== undefined && step.waits);
    if (last === undefined || !isRequest(last) || !isAcceptor(from) || !mayResend) return cards;
    const asks = sent.filter((one) => one.kind === last.kind && one.n === last.n && one.to === from);
    if (lettersOf(play.view).some((one) => 're' in one && asks.some(({ id }) => id === one.re))) return cards;
    const request = { to: [from], n: last.n };
    const send = (): void =>
      submission.submit(
        last.kind === 'accept' ? { type: 'accept', ...request, value: last.value } : { type: 'prepare', ...request },
      );
    return [sendingPin(last, who, asks.length > 0 ? m.desk_no_reply() : '', desk.paused ? undefined : send), ...cards];
  }

  /** A general has no pins, and an officer none for the near side. */
  const heard = $derived(
    lettersOf(play.view).findLast(({ kind, from }) => kind === 'announce' && (isGeneral || !far.includes(from))),
  );
  const standing = $derived.by(() => {
    const { order } = play.view;
    if (order === undefined) return m.order_standing_none();
    return order === null ? m.order_standing_hold() : m.order_standing_attack({ value: order });
  });

  const draft = $derived.by((): PlayerCommand => {
    if (letter !== null) return { type: 'answer', re: letter.id, entry: {}, reply: null };
    if (!isPaxos) return { type: 'announce', to: far, value: header.wish ?? '' };
    return isGeneral
      ? { type: 'write', entry: {} }
      : { type: 'prepare', to: acceptorsOf(header.armies), n: Math.max(1, play.view.proposer.highest) };
  });

  const drawers = $derived<readonly Drawer[]>([
    { name: m.lesson_rules(), icon: 'rules', content: rules, news: newRules(play.view) },
    { name: m.desk_order(), icon: 'attack', content: orderDrawer, isAdvanced: true },
    { name: m.free_title(), icon: 'write', content: freely, isAdvanced: true },
  ]);
</script>

{#snippet rules()}<RuleCard {play} />{/snippet}
{#snippet freely()}<WriteFreely {play} {submission} {draft} />{/snippet}
{#snippet orderDrawer()}
  <p>{standing}</p>
  <Stamps label={m.order_heading()} offers={orderOffers} room={3} />
{/snippet}
{#snippet scripted()}
  {#if step.scripted !== undefined}
    {@const move = step.scripted}
    <Row label={m.desk_scripted()} bare>
      <Stamp title={m.desk_scripted()} hinted={shown !== null} onpress={() => submission.submit(move)} />
    </Row>
  {/if}
{/snippet}
{#snippet resting()}
  <Knowledge {...knowledge} />
  {#if closingOffers.length > 0}{@render closing()}{/if}
{/snippet}
{#snippet closing()}
  {#if step.scripted !== undefined}
    {@render scripted()}
  {:else}
    {#key `${ownMoves} ${closingOffers.length > 0}`}
      <Stamps label={m.order_heading()} offers={closingOffers} room={orders && !desk.lesson ? header.armies + 1 : 3} />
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
  {far}
  pins={isGeneral && past === null ? null : pins}
  prompt={due?.words ?? step.words}
  {situation}
  help={step.help && {
    steps: step.help,
    show: header.level === 'guided' && step.move !== null ? () => step.move && show(step.move) : null,
  }}
  {knowledge}
  waits={step.waits}
  job={isGeneral ? m.class_now_general() : m.class_now_officer()}
  {drawers}
>
  {#snippet notes()}
    {#if here.part?.breaks}<SecretOrder rule={here.part.breaks as RuleId} {play} />{/if}
    {#if header.battle && progress !== null && !here.part?.breaks && play.view.sent.length === 0 && letter === null}
      <Note>
        {header.story === undefined
          ? (isGeneral ? m.desk_goal_general : m.desk_goal_officer)()
          : scenePremise(header.story)}
      </Note>
    {/if}
    {#if letter !== null && past === null && play.view.ends !== null && play.view.order === undefined}<Note>
        {m.order_dawn()}
      </Note>
    {:else if progress?.words && play.view.narration === null}<Note>{progress.words}</Note>{/if}
    {#if writes && due?.step && due.step !== turn.step}<Note>{m.desk_go_to({ step: stepName(due.step) })}</Note>{/if}
    {#if praise !== ''}<Note>{letter === null ? praise : m.right_last_reply({ why: praise })}</Note>{/if}
    {#if play.view.order !== undefined}<Note>{standing}</Note>
    {:else if heard !== undefined}
      <Note>{m.board_letter_from({ who: cast.label(heard.from), letter: letterWords(heard) })}</Note>
    {/if}
    {#if past === null && againWords(play.view) !== ''}<Note>{againWords(play.view)}</Note>{/if}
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
      offersSilence={!simple.isOn || (step.move?.type === 'answer' && step.move.reply === null)}
      {shown}
      {progress}
      onaside={(id: string) => inbox.putAside(id)}
      children={closing}
    >
      {#snippet instead()}<Knowledge {...knowledge} />{/snippet}
    </GeneralDesk>
    {#if letter !== null}{@render scripted()}{/if}
    {#if progress !== null}<Steps steps={namedSteps(progress.steps)} open={progress.current} />{/if}
  {:else if past !== null && past.retried !== true}
    <Knowledge {...knowledge} />
  {:else if !writes}
    {@render resting()}
  {:else if isPaxos}
    <OfficerDesk
      view={() => play.view}
      {choices}
      orders={[...orderOffers, ...finishing]}
      {isQuiet}
      {turn}
      due={due?.step}
      {isLocked}
      hidesSteps={isLocked && !showsSteps}
      {shown}
      instead={hasOrdered && turn.step === 'attack' ? resting : undefined}
    />
  {:else}
    {#if closingOffers.length > 0}{@render closing()}{/if}
    {#if step.move?.type !== 'order'}{#key ownMoves}<Stamps
          label={m.desk_tell()}
          offers={tellOffers}
          room={header.armies}
        />{/key}{/if}
  {/if}
</PlayerBoard>
{#if room?.view && desk.lesson?.questions !== undefined}
  <LessonQuestion model={room} view={room.view} session={header.id} />
{/if}
