<script lang="ts" module>
  /** Help that is revealed on request, one step at a time. */
  export interface Help {
    /** Where to look, then the rule. */
    readonly steps: readonly string[];
    /** The last step, which points at the taps to make. `isSent`: it comes from the instructor, and costs nothing. */
    readonly show: ((isSent: boolean) => void) | null;
  }
</script>

<script lang="ts" generics="L extends Letter, View extends PlayerView<L>, Command extends Move">
  import { untrack, type Snippet } from 'svelte';
  import type { Move } from '../../../shared/engine/game/commands.ts';
  import type { Letter } from '../../../shared/engine/game/message-log.ts';
  import type { Seat } from '../../../shared/engine/game/seats.ts';
  import type { PlayerView } from '../../../shared/engine/game/view.ts';
  import type { Pin, Walker } from '../../ui/board/pieces.ts';
  import Note from '../../ui/board/Note.svelte';
  import { atSeat } from '../../platform/browser/notice-place.svelte.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import Said from '../../ui/parts/Said.svelte';
  import { castHere } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import { sentHintHere } from '../../ui/parts/sent-hint.ts';
  import { Ticking } from '../../ui/parts/ticking.svelte.ts';
  import type { Words } from '../../ui/words/protocol-words.ts';
  import Arrivals from './Arrivals.svelte';
  import Briefing, { BRIEFING_MS } from './Briefing.svelte';
  import Countdown from './Countdown.svelte';
  import type { DeskProps } from './desk-props.ts';
  import type { Drawer } from './Drawers.svelte';
  import History from './History.svelte';
  import type { Inbox } from './inbox.svelte.ts';
  import Knowledge from './Knowledge.svelte';
  import LessonStory from './LessonStory.svelte';
  import OwnNotes from './OwnNotes.svelte';
  import SeatScreen from './SeatScreen.svelte';
  import type { SimpleDesk } from './simple-desk.svelte.ts';
  import { soundIn } from './sound.svelte.ts';
  import type { Submission } from './submission.svelte.ts';
  import { comingHome } from './walkers.ts';
  import { sentenceGap } from '../../ui/words/text.ts';

  /** A seat in a single game of any protocol, with its hints, its lesson and the history of its letters. */
  interface Props {
    desk: DeskProps<View, Command>;
    submission: Submission<View, Command>;
    inbox: Inbox<L>;
    simple: SimpleDesk;
    /** What the player is trying to achieve in a lesson. */
    task: string | null;
    words: Words;
    far: readonly Seat[];
    /** Null if the seat's letters only pass through its gate. */
    pins: ((from: Seat) => readonly Pin[]) | null;
    /** Names the next step. */
    prompt: string;
    /** Changes whenever the controls take on another meaning. */
    situation: string;
    help: Help | null;
    knowledge: { readonly known: string; readonly unknown: string };
    /** The player has nothing to do. */
    waits: boolean;
    /** In a campaign: what the seat is for. */
    job: string;
    /** How many sent letters a raid has wiped from the player's memory. */
    forgotten?: number;
    /** The protocol's own notes, and its own drawers. */
    notes?: Snippet;
    drawers: readonly Drawer[];
    children: Snippet;
  }
  let {
    desk,
    submission,
    inbox,
    simple,
    task,
    words,
    far,
    pins,
    prompt,
    situation,
    help,
    knowledge,
    waits,
    job,
    forgotten = 0,
    notes: own,
    drawers,
    children,
  }: Props = $props();

  const cast = castHere();
  const sentHint = sentHintHere();

  const { play, past = null, lesson = null, room = null } = $derived(desk);
  const isLive = $derived(past === null && !play.view.ended);
  const isOver = $derived(play.view.ended || (past !== null && past.retried !== true));

  /** Only a night of a campaign has a briefing, which goes with time. */
  const night = untrack(() => past === null && play.header.campaign !== undefined)
    ? new Ticking(() => desk.now())
    : null;
  const isBriefing = $derived(night !== null && night.now < BRIEFING_MS && play.view.sent.length === 0);

  const arrivals = $derived([...play.view.received.values()].reduce((sum, one) => sum + one.arrivals, 0));
  /** Older letters come from catching up with the log, in milliseconds of game time. */
  const FRESH = 3000;
  let before = untrack(() => ({ arrivals, waits }));
  $effect(() => {
    const [isTurn, isLetter] = [before.waits && !waits, arrivals > before.arrivals];
    before = { arrivals, waits };
    untrack(() => {
      if (isLetter) submission.reconsider();
      if (!isLive || (isLetter && desk.now() - play.view.at > FRESH)) return;
      if (isTurn || isLetter) soundIn(room?.view)?.ring(isTurn ? 'turn' : 'letter');
    });
  });

  $effect(() => {
    if (!isLive) return undefined;
    atSeat.hasMove = !waits || inbox.open !== null || inbox.waiting > 0;
    return () => (atSeat.hasMove = false);
  });

  /** A camp that joins the board would move the letters at the gate, so it waits until they have gone. */
  let known = untrack(() => far);
  const camps = $derived.by(() => {
    const isQueued = inbox.unanswered.some((one) => one !== inbox.open && known.includes(one.from));
    return (known = isQueued && isLive ? known : far);
  });

  function waiting(from: Seat): readonly Pin[] {
    return inbox.unanswered
      .filter((letter) => letter.from === from && letter !== inbox.open && !isOver)
      .map((letter) => ({
        ...words.face(letter),
        key: letter.id,
        label: m.board_letter_from({ who: cast.label(from), letter: words.letter(letter) }),
        onpress: opener(letter),
      }));
  }

  const mishap = $derived.by(() => {
    if (play.view.mishap !== 'raid') return play.view.mishap && m.table_rain();
    return play.view.down ? m.table_raided() : m.table_recovered();
  });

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
    return [...leaving, ...comingHome(play.view, camps, openedAt)];
  });

  let screen = $state<{ backToDesk: () => Promise<void> }>();
  let hints = $state(0);
  const isSent = $derived(isLive && sentHint.id !== null);
  let hasStumbled = $state(false);

  const topic = $derived([situation, help?.steps].join(' '));
  $effect.pre(() => {
    void topic;
    hints = 0;
    hasStumbled = false;
  });
  $effect(() => {
    if (submission.obstacle !== null) hasStumbled = true;
  });

  function opener(letter: L): (() => void) | undefined {
    const pick = isOver ? undefined : inbox.opener(letter);
    return pick && (() => (pick(), void screen?.backToDesk()));
  }

  function hint({ steps, show }: Help): void {
    submission.dismiss();
    if (hints === 0 && !isSent) play.aided?.({ type: 'helped', re: inbox.open?.id ?? null });
    if (hints < steps.length) hints += 1;
    else show?.(isSent);
  }

  // Each hint that the instructor sends goes one step further, and it follows the desk until the player moves.
  $effect(() => {
    void [sentHint.id, topic];
    if (isSent) untrack(() => help && hint(help));
  });

  const all = $derived<readonly Drawer[]>([
    { name: m.table_letters(), icon: 'letters', content: history },
    ...(lesson === null ? [] : [{ name: m.table_goal(), icon: 'ask', content: story, isAdvanced: true } as const]),
    ...drawers,
  ]);
  const taught = $derived.by(() => {
    if (!simple.isOn) return all;
    const isFirstMove = play.view.sent.length + play.view.received.size === 0;
    return simple.isFirstSeat || isFirstMove ? [] : all.filter(({ isAdvanced }) => !isAdvanced);
  });
  const more = $derived(lesson && { expanded: simple.expanded, toggle: () => (simple.expanded = !simple.expanded) });

  /** While a lesson is explaining the step, a hint is offered only after a tap has gone wrong. */
  const needsNoHint = $derived(simple.isOn && play.view.narration !== null && !hasStumbled);
</script>

{#snippet history()}
  <div class="growing stack-3">
    <OwnNotes {play} />
    <History {play} {words} {forgotten} {opener} />
    <Knowledge {...knowledge} />
  </div>
{/snippet}
{#snippet story()}{#if lesson !== null}<LessonStory {lesson} />{/if}{/snippet}

<SeatScreen
  {desk}
  {submission}
  far={camps}
  pins={pins ?? (() => [])}
  partial={pins === null}
  {walkers}
  waiting={inbox.unanswered.length > 0 ? waiting : undefined}
  prompt={inbox.open === null && inbox.waiting > 0 && waits ? m.desk_letter_waits() : prompt}
  {situation}
  isClosed={isOver}
  drawers={taught}
  {more}
  {children}
  bind:this={screen}
>
  {#snippet top()}
    {#if past === null}<Arrivals {play} {words} />{/if}
    {#if task !== null}
      <p class="task small bold"><Icon name="attack" /><span class="hidden">{m.task_label()}</span> {task}</p>
    {/if}
  {/snippet}
  {#snippet notes()}
    {#if isSent}
      <Note>
        <b class="sent row-2"><Icon name="cap" />{m.help_sent()}</b>
        {#if sentHint.note !== ''}<span class="own breaks">{m.help_sent_note({ note: sentHint.note })}</span>{/if}
        {help?.steps[hints - 1] ?? (help?.show ? m.help_sent_shown() : sentHint.note === '' ? prompt : '')}
      </Note>
    {:else if hints > 0 && help !== null}
      <Note>{help.steps[hints - 1]}</Note>
    {:else}
      {#if isBriefing}
        <Briefing header={play.header}>
          {m.class_now_player({ who: cast.seat(play.seat) })}{sentenceGap()}{job}
        </Briefing>
      {/if}
      {#if mishap !== null}<Note tone="warning">{mishap}</Note>{/if}
      {#if play.view.narration !== null && isLive}<Note><Said text={play.view.narration} /></Note>{/if}
      {@render own?.()}
    {/if}
  {/snippet}
  {#snippet beside()}
    {#if isLive && night === null && play.view.ends !== null}<Countdown ends={play.view.ends} now={desk.now} />{/if}
    {#if isLive && !desk.paused && help !== null && !needsNoHint && (hints < help.steps.length || help.show !== null)}
      <button class="button plain" type="button" onclick={() => hint(help)}>
        {hints >= help.steps.length ? m.help_show() : hints === 0 ? m.help_button() : m.help_more()}
      </button>
    {/if}
  {/snippet}
  {#snippet aside()}
    <h2 class="heading-4">{m.table_letters()}</h2>
    <History {play} {words} {forgotten} />
  {/snippet}
</SeatScreen>

<style>
  .own {
    display: block;
  }
  .sent {
    justify-content: center;
  }
  .task {
    display: flex;
    align-items: center;
    gap: var(--s-2);
    padding: 2px var(--s-4);
    background: var(--sunk);
    line-height: 1.2;
  }
  .button {
    padding: 0 var(--s-2);
    text-decoration: underline;
  }
</style>
