<script lang="ts" module>
  /** Help that is revealed on request, one step at a time. */
  export interface StepwiseHelp {
    /** Where to look, then the rule. */
    readonly steps: readonly string[];
    /** The last step, which points at the taps to make. `isSent`: it comes from the instructor, and costs nothing. */
    readonly show: ((isSent: boolean) => void) | null;
  }
</script>

<script lang="ts" generics="L extends Letter, View extends PlayerView<L>, Command extends Move">
  import { untrack, type Snippet } from 'svelte';
  import type { Move } from '#shared/engine/game/commands.ts';
  import { modeOf } from '#shared/engine/game/mode.ts';
  import type { Letter } from '#shared/engine/game/message-log.ts';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import type { PlayerView } from '#shared/engine/game/view.ts';
  import { nightNumberOf } from '#shared/engine/room/campaign.ts';
  import type { PinnedCard, Walker } from '../../ui/board/pieces.ts';
  import { seatNotices } from '../../platform/browser/notice-place.svelte.ts';
  import { m } from '#messages';
  import Said from '../../ui/parts/Said.svelte';
  import { useCast } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import InstructorHint from '../../ui/parts/InstructorHint.svelte';
  import { useSentHint } from '../../ui/parts/sent-hint.ts';
  import { PolledValue } from '../../ui/parts/ticking.svelte.ts';
  import type { Words } from '../../ui/words/protocol-words.ts';
  import Arrivals from './Arrivals.svelte';
  import { BRIEFING_MS } from './Briefing.svelte';
  import type { DeskProps } from './desk-props.ts';
  import type { Drawer } from './Drawers.svelte';
  import type { Inbox } from './inbox.svelte.ts';
  import OwnNotes from './OwnNotes.svelte';
  import SeatScreen from './SeatScreen.svelte';
  import { soundSettingIn } from './sound.svelte.ts';
  import type { MoveSubmitter } from './submission.svelte.ts';
  import { arrivingMessengers } from './walkers.ts';
  import { lessonChapterTitle } from '../../ui/words/course.ts';
  import { openGoalWords } from '../../ui/words/lessons.ts';
  import { nightBriefing } from '../../ui/words/nights.ts';
  import { sentenceGap, sentences } from '../../ui/words/text.ts';
  import { MediaQuery } from 'svelte/reactivity';
  import Fold from '../../ui/parts/Fold.svelte';
  import { correspondenceOf } from './correspondence.ts';
  import Correspondence from './Correspondence.svelte';

  /** A seat in a single game of any protocol, with its hints, its lesson and its letters. */
  interface Props {
    desk: DeskProps<View, Command>;
    submission: MoveSubmitter<View, Command>;
    inbox: Inbox<L>;
    /** What the player is trying to achieve in a lesson. */
    task: string | null;
    words: Words;
    far: readonly Seat[];
    /** What the board shows of the seat's letters: cards on their senders' hills, a table, or only those that wait. */
    pins?: ((from: Seat) => readonly PinnedCard[]) | undefined;
    table?: Snippet<[room: number, slack: number]> | undefined;
    scenery?: Snippet | undefined;
    question?: Snippet | undefined;
    /** The desk's prompt. A hint replaces it, and a mishap or a lesson's story comes before it. */
    prompt: string;
    /** What the line draws after its words. */
    drawing?: Snippet | undefined;
    /** Why the last move was right. If a lesson's story goes on, this stays before it, instead of the prompt after it. */
    praise?: string;
    /** A key that changes whenever the meaning of the controls does. */
    situation: string;
    help: StepwiseHelp | null;
    /** True while a hint replaces the prompt. */
    isHinting?: boolean;
    waits: boolean;
    job: string;
    rules: Snippet;
    /** Says why the rules are worth opening now. */
    news?: string | undefined;
    /** The moves that aren't on the desk. A move that sends nothing must call `close` to close the drawer. */
    more: Snippet<[close: () => void]>;
    children: Snippet;
  }
  let {
    desk,
    submission,
    inbox,
    task,
    words,
    far,
    pins,
    table,
    scenery,
    question,
    prompt,
    drawing,
    praise = '',
    situation,
    help,
    isHinting = $bindable(),
    waits,
    job,
    rules,
    news,
    more,
    children,
  }: Props = $props();

  const cast = useCast();
  const sentHint = useSentHint();
  const laptop = new MediaQuery('(min-width: 62rem)');

  const { play, past = null, lesson = null, room = null, retry } = $derived(desk);
  const isLive = $derived(past === null && !play.view.ended);

  const clock = new PolledValue(() => desk.now());
  /** Only a campaign's night has a briefing, which disappears after a while. A night's bar has the countdown to dawn. */
  const isCampaign = untrack(() => past === null && !retry && modeOf(play.header) === 'campaign');
  const isBriefing = $derived(isCampaign && clock.now < BRIEFING_MS && play.view.sent.length === 0);

  const arrivals = $derived([...play.view.received.values()].reduce((sum, one) => sum + one.arrivals, 0));
  /** A letter older than this, in milliseconds of game time, comes from catching up with the log and plays no sound. */
  const FRESH = 3000;
  let before = untrack(() => ({ arrivals, waits }));
  $effect(() => {
    const isTurn = before.waits && !waits;
    const isLetter = arrivals > before.arrivals;
    before = { arrivals, waits };
    untrack(() => {
      if (isLetter) submission.reconsider();
      if (!isLive || desk.isMirror || (isLetter && desk.now() - play.view.at > FRESH)) return;
      if (isTurn || isLetter) soundSettingIn(room?.view)?.ring(isTurn ? 'turn' : 'letter');
    });
  });

  $effect(() => {
    if (!isLive || desk.isMirror || retry) return undefined;
    seatNotices.hasMove = !waits || inbox.open !== null || inbox.waiting > 0;
    return () => (seatNotices.hasMove = false);
  });

  /** Adding a camp to the board would move the letters at the gate, so a new camp appears only once they have gone. */
  let known = untrack(() => far);
  const camps = $derived.by(() => {
    const isQueued = inbox.unanswered.some((one) => one !== inbox.open && known.includes(one.from));
    return (known = isQueued && isLive && !table ? known : far);
  });

  function waiting(from: Seat): readonly PinnedCard[] {
    return inbox.unanswered
      .filter((letter) => letter.from === from && letter !== inbox.open && isLive)
      .map((letter) => ({
        ...words.face(letter),
        key: letter.id,
        label: m.board_letter_from({ who: cast.label(from), letter: words.letter(letter) }),
        onpress: opener(letter),
      }));
  }

  const mishap = $derived.by(() => {
    if (play.view.mishap !== 'raid') return play.view.mishap && m.table_rain();
    if (play.view.down) return m.table_raided();
    // In a lesson the recovery message stays, because the raid is the point. Elsewhere, a letter dismisses it, unless that
    // letter lies open and speaks for itself.
    return lesson === null && play.view.received.size > 0 && inbox.open === null ? null : m.table_recovered();
  });
  const narration = $derived(isLive ? play.view.narration : null);
  /** The prompt shown after a mishap or narration. Empty if a letter is open, because the letter asks its own question. */
  const sequel = $derived(waits || inbox.open !== null ? '' : prompt);

  /** The last letter to each seat, until that seat has written again. Those sent before the page opened aren't shown. */
  const sentBefore = untrack(() => play.view.sent.length);
  const openedAt = untrack(() => play.view.at);
  const walkers = $derived.by(() => {
    const { sent, received } = play.view;
    if (past !== null) return [];
    const leaving = camps.flatMap((seat): Walker[] => {
      const at = sent.findLastIndex(({ to }) => to === seat);
      const hasWritten = [...received.values()].some(({ letter, after }) => letter.from === seat && after > at);
      const letter = at < sentBefore || hasWritten ? undefined : sent[at];
      return letter ? [{ key: `sent ${at}`, seat, way: 'errand', carries: words.face(letter).title }] : [];
    });
    // With a table, replies need no messenger, because each appears in its cell.
    return table ? leaving : [...leaving, ...arrivingMessengers(play.view, camps, openedAt)];
  });

  let screen = $state<{ backToDesk: () => Promise<void> }>();
  let hints = $state(0);
  const isSent = $derived(isLive && sentHint.id !== null);

  $effect(() => {
    isHinting = hints > 0;
  });

  const topic = $derived([situation, help?.steps].join(' '));
  $effect.pre(() => {
    void topic;
    hints = 0;
  });

  function opener(letter: L): (() => void) | undefined {
    const pick = isLive ? inbox.opener(letter) : undefined;
    return pick && (() => (pick(), void screen?.backToDesk()));
  }

  function hint({ steps, show }: StepwiseHelp): void {
    submission.dismiss();
    if (hints === 0 && !isSent) play.aided?.({ type: 'helped', re: inbox.open?.id ?? null });
    if (hints < steps.length) hints += 1;
    else show?.(isSent);
  }

  // The instructor's hint takes the place of a warning, which is often why it was sent.
  const sentId = $derived(sentHint.id);
  $effect(() => {
    if (sentId !== null) submission.dismiss();
  });
  $effect(() => {
    if (isSent) sentHint.markShown();
  });

  // Each hint that the instructor sends goes one step further, and it follows the desk until the player moves.
  $effect(() => {
    void [sentHint.id, topic];
    if (isSent && !sentHint.noteOnly) untrack(() => help && hint(help));
  });

  const isSentShown = $derived(isSent && !(sentHint.noteOnly && hints > 0));
  const hintWords = $derived.by(() => {
    const step = help?.steps[hints - 1];
    if (!isSentShown) return hints > 0 && help !== null ? (step ?? prompt) : null;
    return sentences([
      sentHint.note !== '' && m.help_sent_note({ note: sentHint.note }),
      !sentHint.noteOnly && (step ?? (help?.show ? m.help_sent_shown() : sentHint.note === '' && prompt)),
    ]);
  });
  const shownHint = $derived(hintWords === null ? desk.reported?.hint : { words: hintWords, isSent: isSentShown });

  const drawers = $derived<readonly Drawer[]>([
    ...(lesson === null ? [] : [{ name: m.table_goal(), icon: 'ask', content: lessonGoal } as const]),
    { name: m.lesson_rules(), icon: 'rules', content: rules, news },
    laptop.current
      ? { name: m.table_notes(), icon: 'notes', content: notes }
      : { name: m.table_letters(), icon: 'letters', content: lettersAndNotes },
    { name: m.table_more(), icon: 'write', content: moves },
  ]);
</script>

{#snippet letters()}<Correspondence slips={correspondenceOf(play.view, words.face)} {opener} />{/snippet}
{#snippet notes()}<OwnNotes {play} />{/snippet}
{#snippet lettersAndNotes()}
  <Fold heading={m.table_notes()}>{@render notes()}</Fold>
  <div class="growing">{@render letters()}</div>
{/snippet}
{#snippet moves()}{@render more(() => void screen?.backToDesk())}{/snippet}
{#snippet lessonGoal()}
  {#if lesson !== null}
    {const chapter = $derived(lessonChapterTitle(lesson.id))}
    {#if chapter !== ''}<p class="eyebrow">{chapter}</p>{/if}
    <h3 class="heading-4"><Said text={lesson.title} /></h3>
    <ul class="stack-1">
      {#each lesson.goals as goal, i (i)}
        <li class="item-line"><Icon name="attack" />{openGoalWords(goal)}</li>
      {/each}
    </ul>
    {#each lesson.before as paragraph, i (i)}
      <p class="large"><Said text={paragraph} /></p>
    {/each}
  {/if}
{/snippet}

<SeatScreen
  {desk}
  {submission}
  far={camps}
  {pins}
  {table}
  {scenery}
  partial={pins === undefined}
  {walkers}
  waiting={inbox.unanswered.length > 0 && !table ? waiting : undefined}
  {situation}
  hint={shownHint}
  isClosed={!isLive}
  {drawers}
  {question}
  {letters}
  {children}
  bind:this={screen}
>
  {#snippet top()}
    {#if past === null}<Arrivals {play} {words} />{/if}
    {#if retry}
      {@render retry.top()}
    {:else if task !== null}
      <p class="task row-2 small bold"><Icon name="attack" /><span class="hidden">{m.task_label()}</span> {task}</p>
    {/if}
  {/snippet}
  {#snippet line()}
    {#if shownHint?.isSent}
      <InstructorHint words={shownHint.words} />
    {:else if shownHint !== undefined}
      {shownHint.words}
    {:else if retry}
      {retry.words || sentences([mishap, prompt])}
    {:else if inbox.open === null && inbox.waiting > 0 && waits}
      {m.desk_letter_waits()}
    {:else if narration !== null}
      {const lead = $derived(sentences([praise, mishap]))}
      <span class="told">{lead}{lead && sentenceGap()}<Said text={narration} /></span>{sentenceGap()}{praise
        ? ''
        : sequel}
    {:else if mishap !== null}
      {sentences([mishap, sequel])}
    {:else if isBriefing}
      <span class="told">{nightBriefing(cast, nightNumberOf(play.header))}</span>{sentenceGap()}{inbox.open
        ? prompt
        : job}
    {:else}
      {prompt}
    {/if}
    {@render drawing?.()}
  {/snippet}
  {#snippet beside()}
    {#if isLive && !retry && !isCampaign && play.view.ends !== null}
      <span role="timer">
        {m.room_seconds({ seconds: Math.max(0, Math.ceil((play.view.ends - clock.now) / 1000)) })}
      </span>
    {/if}
    {#if isLive && !desk.paused && help !== null && (hints < help.steps.length || help.show !== null)}
      <button class="button plain" type="button" onclick={() => hint(help)}>
        {hints >= help.steps.length ? m.help_show() : hints === 0 ? m.help_button() : m.help_more()}
      </button>
    {/if}
  {/snippet}
</SeatScreen>

<style>
  .told {
    font-family: var(--font-body);
    font-weight: 400;
  }
  .task {
    padding: 2px var(--s-4);
    background: var(--sunk);
    line-height: 1.2;
  }
  .button {
    padding: 0 var(--s-2);
  }
</style>
