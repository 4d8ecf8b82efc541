<script lang="ts">
  import { untrack } from 'svelte';
  import { acceptorsOf, armyOf, isAcceptor, proposerOf, proposersOf } from '#shared/engine/game/seats.ts';
  import { isContested } from '#shared/engine/game/mode.ts';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import type { Prediction } from '#shared/engine/room/events.ts';
  import { lessons } from '#shared/protocols/paxos/lessons/lessons.ts';
  import { isRequest, type Letter, type Request } from '#shared/protocols/paxos/letters.ts';
  import { correctAnswerTo } from '#shared/protocols/paxos/play/bots/general-bot.ts';
  import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
  import { hintsOn, retryAt } from '#shared/protocols/paxos/play/help.ts';
  import { awaitsReplies, WAIT_FOR_ORDER_MS } from '#shared/protocols/paxos/play/patience.ts';
  import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
  import type { RuleId } from '#shared/protocols/paxos/rules.ts';
  import type { Cell, Row } from '#shared/protocols/paxos/table/table.ts';
  import LessonQuestion from '../lessons/scripts/LessonQuestion.svelte';
  import type { DeskProps } from '#client/game/seat/desk-props.ts';
  import { MoveDrafts } from '#client/game/seat/drafts.svelte.ts';
  import { Inbox } from '#client/game/seat/inbox.svelte.ts';
  import type { Offer } from '#client/game/seat/offer.ts';
  import PlayerBoard, { type StepwiseHelp } from '#client/game/seat/PlayerBoard.svelte';
  import Stamps from '#client/game/seat/Stamps.svelte';
  import { MoveSubmitter } from '#client/game/seat/submission.svelte.ts';
  import { wasRightFirstTry, noteAnswerShown } from '#client/learning/lessons/choices.ts';
  import { pseudocode } from '#client/platform/browser/pseudocode.svelte.ts';
  import { m } from '#messages';
  import { useAbsence } from '#client/ui/board/absence.ts';
  import OpenLetter from '#client/ui/board/OpenLetter.svelte';
  import { useCast } from '#client/ui/parts/cast.ts';
  import Fold from '#client/ui/parts/Fold.svelte';
  import Later from '#client/ui/parts/Later.svelte';
  import { PolledValue } from '#client/ui/parts/ticking.svelte.ts';
  import { battleTitle, sceneTitle, trickWords } from '#client/ui/words/story.ts';
  import type { CellAction } from '../boards/RoundCell.svelte';
  import RoundTable from '../boards/RoundTable.svelte';
  import { noteCoach, noteRuleWarning } from '../experience.ts';
  import { helpWords, whyRightWords } from '../lessons/decision-words.ts';
  import GlossaryTable from '../lessons/GlossaryTable.svelte';
  import { lessonContextOf, NO_LESSON } from '../lessons/lesson-context.svelte.ts';
  import { secretOrderWords, lessonTaskWords } from '../lessons/next-step.ts';
  import { MasteryTracker } from '../lessons/practice.ts';
  import { newRulesWords } from '../lessons/rule-cards.ts';
  import RuleCard from '../lessons/RuleCard.svelte';
  import { letterWords } from '../words/letters.ts';
  import words from '../words/words.ts';
  import { deskPromptOf, isMarkedOn, deskNextStep } from './prompt.ts';
  import { LocalDeskActions } from './asides.svelte.ts';
  import { quietSecondsOf, raidSecondsOf, replyProgressOf, replyOffers, draftedReplyFor } from './general.ts';
  import GeneralDesk from './GeneralDesk.svelte';
  import { announcementsTo, lettersOf, letterCardOf, roundWarnedOf } from './letters.ts';
  import { coachWords, statusLineOf, standingOrderWords } from './line.ts';
  import { rowOfWrongMove, withWrongMove } from './marked-table.ts';
  import { dawnOffers, freeFormDraft, orderOffers, tellOffers } from './offers.ts';
  import { hasRetryRow, officerStepsOf, retryOffers, stepOffers } from './officer.ts';
  import Rules from './Rules.svelte';
  import Tray from './Tray.svelte';
  import WriteFreely from './WriteFreely.svelte';

  /** A seat in a game of Paxos. It holds the UI state, and renders what the other modules in this folder compute. */
  const desk: DeskProps<PlayerView, PlayerCommand> = $props();

  const cast = useCast();
  const absenceOf = useAbsence();
  // A different game creates a new component.
  const { play, room = null, past = null } = untrack(() => desk);
  const { retry } = $derived(desk);
  /** The game is being played now, and is neither replayed nor retried. */
  const isLive = untrack(() => past === null && !retry);
  const { header, seat } = play;
  const isGeneral = isAcceptor(seat);
  const isPaxos = header.letters !== 'announcements';
  const inBattle = isContested(header);
  /** The story's scenes have a battle's stamps too. */
  const isOneTap = header.battle === true;
  const generals = acceptorsOf(header.armies);

  const isCoachable = inBattle && (header.level === 'coached' || header.uncoached === true);
  const hasCoachChanged = isLive && isCoachable && !untrack(() => desk.isMirror) && noteCoach(header);

  const here = room === null ? NO_LESSON : lessonContextOf(room);
  const practice = new MasteryTracker(play);
  const drafts = new MoveDrafts(play, isLive);
  const asides = new LocalDeskActions(() => prompt);
  const inbox = new Inbox<Letter>({
    drafts,
    view: () => play.view,
    past: () => (retry?.next ? null : (retry ?? desk.past)),
    isDue: isRequest,
    isTaken: (): boolean => prompt.isUrgent || retry !== undefined,
    displaces: (): boolean => prompt.offersOrders || prompt.offersDawn || play.view.order !== lastOrder,
  });
  const submission = new MoveSubmitter({
    props: () => desk,
    hintsOn: (view, command) => retry?.hintsOn(command) ?? hintsOn(view, command),
    isGuided: () => retry !== undefined,
    onobjected(command, rule) {
      practice.missed(command);
      if (inBattle && isLive) noteRuleWarning(header.id, rule);
    },
    onsent,
  });
  const clock = new PolledValue(() => desk.now());

  /** The explanation of why the last decision was right. It is shown only while `moment()` is unchanged. */
  let praised = $state.raw<{ words: string; type: PlayerCommand['type']; moment: string } | null>(null);
  /** The situation in which the player asked to be shown the move. */
  let shownIn = $state<string | null>(null);
  /** The army's order as of the player's last move. If the army's other seat changes it, no letter opens. */
  let lastOrder = $state(play.view.order);
  let isHinting = $state(false);
  let guess = $state.raw<Prediction | null>(null);
  /** Identifies the request that has timed out, so that a late reply doesn't withdraw the offer to ask again. */
  let overdue = -1;

  // Only the next five values read the clock, so a tick that changes none of them recomputes nothing else.
  const isTimedOut = $derived.by(() => {
    const { view } = play;
    if (isGeneral || view.proposer.highest === 0) return false;
    const request = view.proposer.prepared.size + view.proposer.accepts.size;
    if (Math.max(clock.now, view.at) >= retryAt(view, here.company)) overdue = request;
    return overdue === request;
  });
  const hasJustAsked = $derived(awaitsReplies(play.view, Math.max(clock.now, play.view.at)));
  const quietSeconds = $derived(inBattle && isGeneral && isLive ? quietSecondsOf(play.view, clock.now) : null);
  const raidSeconds = $derived(isLive ? raidSecondsOf(play.view, clock.now) : null);
  const defersOrder = $derived.by(() => {
    if (!inBattle || !isGeneral || !isLive) return false;
    const officer = proposerOf(armyOf(seat));
    const [told] = announcementsTo(play.view);
    const hasOfficer = cast.player(officer) !== null && absenceOf(officer) === null;
    if (!hasOfficer || told === undefined || play.view.ends !== null || play.view.order !== undefined) return false;
    return clock.now < told.firstAt + WAIT_FOR_ORDER_MS;
  });

  const occasion = $derived(
    desk.past?.occasion ?? { isLesson: Boolean(desk.lesson), isInClass: (room?.view?.class ?? null) !== null },
  );
  const prompt = $derived(
    deskPromptOf({
      view: play.view,
      here,
      cast,
      isTimedOut,
      hasJustAsked,
      defersOrder,
      retry,
      isLesson: Boolean(desk.lesson),
      isMarked: Boolean(retry) || isMarkedOn(occasion, header),
      mayCallDawn: Boolean(desk.ondawn),
    }),
  );
  const letter = $derived(inbox.open as Request | null);
  const step = $derived(letter === null ? prompt.idle : deskNextStep(prompt, letter));
  /** A lesson that is played alone explains its own steps, and an exam explains none. */
  const explainsSteps = !isOneTap && past === null && header.level !== 'exam';
  const progress = $derived(
    explainsSteps && (!desk.lesson || here.company) ? replyProgressOf(play.view, letter, drafts) : null,
  );

  const ownTaps = $derived([play.view.sent.length, play.view.claims.length, submission.made, asides.taps].join(' '));
  const situation = $derived([ownTaps, letter?.id, prompt.asked?.type, retry?.words].join(' '));
  const shown = $derived(shownIn === `${situation} ${step.move?.type}` ? step.move : null);

  /** Changes when a letter arrives, and when the desk asks for something else. */
  const moment = (): string => [play.view.received.size, play.view.sent.length, step.waits ? '' : step.words].join(' ');
  const praise = $derived(praised?.moment === moment() && !inBattle ? praised.words : '');
  const isQuiet = $derived(quietSeconds !== null && letter === null);
  const line = $derived(
    asides.line(letter !== null) ?? statusLineOf(prompt, { letter, progress, praise, hasCoachChanged, isQuiet }),
  );

  /** A premature move gets the same hints as one that is due, or the hint button would reveal which it is. */
  const hints = $derived.by(() => {
    if (step.help !== null || isGeneral || !isPaxos || header.level === 'exam') return step.help;
    const steps = officerStepsOf(prompt);
    return steps.includes('propose') ? helpWords('accept') : steps.includes('announce') ? helpWords('claim') : null;
  });

  const help = $derived.by((): StepwiseHelp | null => {
    if (retry) return retry.next ? null : (retry.help ?? null);
    const { move } = step;
    return hints && { steps: hints, show: header.level === 'guided' && move ? (isSent) => show(move, isSent) : null };
  });

  const dawn = (then?: () => void): readonly Offer[] => dawnOffers(prompt, (done) => (desk.ondawn?.(done), then?.()));
  const offers = $derived.by((): readonly Offer[] => {
    const { scripted } = step;
    if (scripted !== undefined)
      return [
        { key: 'script', title: m.desk_scripted(), hinted: shown !== null, onpress: () => submission.submit(scripted) },
      ];
    if (letter !== null) return isOneTap ? replyOffers(play.view, letter, shown, submission) : [];
    if (retry) return asides.officersOffers(null, submission);
    if (isPaxos && !isGeneral) {
      if (past !== null) return [];
      // Offers dawn only when the officer is done. While waiting for replies, they would mistake a lone stamp for their next step.
      const isDone = !prompt.mayWrite || play.view.order !== undefined || officerStepsOf(prompt).includes('order');
      return [...asides.officersOffers(shown, submission), ...(isDone ? dawn() : [])];
    }
    return prompt.offersOrders ? orderOffers(prompt, shown, submission) : dawn();
  });

  const remedies = $derived(isLive && !isGeneral && hasRetryRow(play.view) ? retryOffers(prompt, submission) : []);

  function onsent(command: PlayerCommand): void {
    practice.done(command);
    const isPraised =
      header.level !== 'exam' && wasRightFirstTry(lessons, here.decisions, header.id, play.view, command);
    drafts.clear();
    asides.clear();
    lastOrder = command.type === 'order' ? command.value : play.view.order;
    if (command.type === 'answer') inbox.putAside(command.re);
    // One tap sends a proof and then its announcement, so keep the praise for the proof.
    const kept = command.type === 'announce' && praised?.type === 'claim' ? praised.words : '';
    praised = { words: isPraised ? whyRightWords(command, play.view) : kept, type: command.type, moment: moment() };
  }

  function show(move: PlayerCommand, isSent: boolean): void {
    shownIn = `${situation} ${move.type}`;
    if (isSent) return;
    practice.shown();
    noteAnswerShown(lessons, here.decisions, header.id, play.view, move);
  }

  function press(row: Row, cell: Cell): CellAction | undefined {
    const { request } = cell;
    if (play.view.ended || past !== null) return undefined;
    if (request === undefined) return asides.supposing(row, cell);
    const onpress = request === letter ? undefined : inbox.opener(request);
    const label = m.board_letter_from({ who: cast.label(request.from), letter: letterWords(request) });
    return onpress && { label, onpress };
  }

  const putAside = (id: string): void => (retry ? retry.wait?.() : inbox.putAside(id));

  /** Leaves a letter without a reply. What has been written for it still counts. */
  function ignore(request: Request): void {
    const { entry } = draftedReplyFor(drafts, play.view, request);
    if (Object.keys(entry).length === 0) putAside(request.id);
    else submission.submit({ type: 'answer', re: request.id, entry, reply: null });
  }

  function matters(row: Row): boolean {
    const { proposer, notebook } = play.view;
    return [proposer.highest, notebook.promised, notebook.accepted?.n].includes(row.n) || asides.isReported(row);
  }

  function task(): string | null {
    if (here.part?.breaks) return secretOrderWords(here.part.breaks as RuleId, play.view, cast);
    if (desk.lesson) return lessonTaskWords(desk.lesson, play.view);
    return header.story === undefined ? null : sceneTitle(header.story);
  }
</script>

{#snippet table(height: number, slack: number)}
  {const { objection } = $derived(submission)}
  {const hinted = $derived(isHinting ? play.view.notebook.promised || play.view.proposer.highest : 0)}
  {const pointed = $derived(objection === null ? hinted || (letter?.n ?? null) : roundWarnedOf(objection))}
  {const { marked } = $derived(desk)}
  <RoundTable
    table={marked ? withWrongMove(asides.table, seat, marked) : asides.table}
    {generals}
    you={seat}
    room={height}
    {slack}
    scrolls={past === null}
    {matters}
    pointed={(marked && rowOfWrongMove(asides.table, marked)?.n) ?? pointed}
    live
    {press}
  />
{/snippet}

{#snippet scenery()}
  {#if isLive && play.view.sent.length === 0 && asides.table.length < 2}
    {#if header.trick !== undefined}
      <p class="title"><b class="heading-6">{battleTitle(header.trick)}</b> {trickWords(header.trick)}</p>
    {:else if header.redLimits !== undefined}
      <p class="title">
        {#if room?.view?.red === null}
          <b class="heading-5">{m.versus_left()}</b>
        {:else}
          <b class="heading-5">{m.versus_title({ name: room?.view?.red.name ?? m.room_nameless() })}</b>
          {m.versus_words({ count: header.redLimits.moves })}
        {/if}
      </p>
    {/if}
  {/if}
{/snippet}

{#snippet ownRules(explains: boolean)}
  {#if desk.lesson || !isPaxos}
    <RuleCard {play} />
  {:else}
    <Rules {prompt} warned={submission.objection?.rule} {explains} />
  {/if}
{/snippet}
{#snippet rules()}
  {@render ownRules(true)}
  {#if isCoachable}<p class="muted">{coachWords(header)}</p>{/if}
  {#if header.level !== 'exam' && isPaxos}
    <label class="option tap-line">
      <input class="small-tick-box" type="checkbox" bind:checked={pseudocode.shown} />{m.line_show()}
    </label>
  {/if}
  <Fold heading={m.glossary_title()}><GlossaryTable /></Fold>
{/snippet}
{#snippet aside()}
  <h2 class="heading-4">{m.desk_rules()}</h2>
  {@render ownRules(false)}
{/snippet}

{#snippet more(close: () => void)}
  {const steps = $derived(
    isPaxos && !isGeneral && prompt.mayWrite ? (['ask', 'resend', 'propose', 'announce'] as const) : [],
  )}
  {const rows = $derived([
    ...steps.map((one) => stepOffers(prompt, one, null, submission, true)),
    letter ? [{ key: 'silence', title: m.stamp_silence(), onpress: () => (ignore(letter), close()) }] : dawn(close),
  ])}
  {#each rows as row, i (i)}
    {const offers = $derived(row.map((offer) => ({ ...offer, disabled: desk.paused || offer.disabled === true })))}
    {#if row.length > 0}<Stamps label={m.desk_moves()} {offers} hasKeys={false} />{/if}
  {/each}
  <p class="muted">{standingOrderWords(play.view)}</p>
  <Stamps label={m.order_heading()} offers={orderOffers(prompt, null, submission, true)} hasKeys={false} />
  <Fold heading={m.free_title()}><WriteFreely {play} {submission} draft={freeFormDraft(prompt, letter)} /></Fold>
{/snippet}

{#snippet announcement()}
  {const told = $derived(announcementsTo(play.view).at(-1)?.letter)}
  {#if told !== undefined}
    {#key told.id}<OpenLetter from={told.from} kind={m.face_announce()} words={m.letter_announce_means(told)} />{/key}
  {:else if asides.answers.length > 0}
    <!-- The answers lie where the next letter will, so that its stamps never take their place. -->
    <div class="quiz"><Stamps label={line} offers={asides.answers} firstKey={7} /></div>
  {:else if isGeneral}
    <Tray {room} value={asides.guessable} {quietSeconds} {raidSeconds} bind:sent={guess} />
  {/if}
{/snippet}

{#snippet stamps()}
  {#if retry?.next}
    {@render retry.next()}
  {:else}
    <Stamps label={letter === null ? m.desk_moves() : m.desk_reply()} {offers} />
  {/if}
{/snippet}

<PlayerBoard
  {desk}
  {submission}
  {inbox}
  task={task()}
  {words}
  far={isPaxos ? generals : proposersOf(header.armies).filter((one) => one !== seat)}
  table={isPaxos ? table : undefined}
  pins={
    isPaxos
      ? undefined
      : (from: Seat) =>
          lettersOf(play.view)
            .filter((one) => one.from === from)
            .slice(-1)
            .map((one) => letterCardOf(one, cast.label(from)))
  }
  {scenery}
  prompt={cast.sentence(line)}
  {situation}
  {help}
  bind:isHinting
  waits={step.waits}
  job={isGeneral ? m.class_now_general() : m.class_now_officer()}
  {rules}
  {aside}
  news={desk.lesson ? newRulesWords(play.view) : undefined}
  {more}
>
  {#if pseudocode.shown && isPaxos && past === null && header.level !== 'exam'}
    <Later part={() => import('./PseudocodeLine.svelte')} quiet>
      {#snippet children(Line)}
        <Line
          {play}
          due={letter === null ? step.move : correctAnswerTo(play.view, letter)}
          decisions={here.decisions}
        />
      {/snippet}
    </Later>
  {/if}
  {#if isGeneral}
    <GeneralDesk
      {play}
      {letter}
      {submission}
      {drafts}
      {isOneTap}
      offersSilence={step.move?.type === 'answer' && step.move.reply === null}
      {shown}
      {progress}
      onaside={putAside}
      instead={announcement}
      children={stamps}
    />
    {#if letter !== null && !isOneTap && offers.length > 0}{@render stamps()}{/if}
  {:else if isPaxos || retry}
    {@render announcement()}
    {#if offers.length > 0 || remedies.length === 0}{@render stamps()}{/if}
    {#if remedies.length > 0}
      <Stamps label={m.desk_remedies()} offers={remedies} firstKey={7} />
    {/if}
  {:else}
    {const tells = $derived(prompt.mayWrite && step.move?.type !== 'order')}
    {#if offers.length > 0 || !tells}{@render stamps()}{/if}
    {#if tells}
      <Stamps label={m.desk_tell()} offers={tellOffers(prompt, shown, submission)} hasKeys={offers.length === 0} />
    {/if}
  {/if}
</PlayerBoard>
{#if room?.view && desk.lesson?.questions !== undefined}
  <LessonQuestion model={room} view={room.view} session={header.id} />
{/if}

<style>
  .quiz,
  .quiz > :global(div) {
    display: grid;
  }
  .quiz :global(button.stamp) {
    flex-basis: 40%;
    min-height: var(--touch);
  }
  .title {
    display: grid;
    min-height: 0;
    flex: 0 1 8rem;
    align-content: center;
    margin-bottom: auto;
    color: var(--on-valley);
    text-shadow: 0 0 0.5rem var(--valley);
    text-align: center;
  }
</style>
