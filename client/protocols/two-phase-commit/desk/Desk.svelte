<script lang="ts">
  import { untrack } from 'svelte';
  import { isAcceptor, type Seat } from '#shared/engine/game/seats.ts';
  import type { PlayerCommand } from '#shared/protocols/two-phase-commit/events.ts';
  import { advisedAnswer, hintsOn } from '#shared/protocols/two-phase-commit/help.ts';
  import { lessons } from '#shared/protocols/two-phase-commit/lessons/lessons.ts';
  import {
    REPLIES,
    type Letter,
    type NotebookState,
    type ReplyKind,
  } from '#shared/protocols/two-phase-commit/letters.ts';
  import type { PlayerView } from '#shared/protocols/two-phase-commit/view.ts';
  import type { PinnedCard } from '#client/ui/board/pieces.ts';
  import Notebook from '#client/ui/board/Notebook.svelte';
  import OpenLetter from '#client/ui/board/OpenLetter.svelte';
  import Stamp from '#client/ui/board/Stamp.svelte';
  import { m } from '#messages';
  import { noteChoice } from '#client/learning/lessons/choices.ts';
  import { useCast } from '#client/ui/parts/cast.ts';
  import type { DeskProps } from '#client/game/seat/desk-props.ts';
  import { MoveDrafts } from '#client/game/seat/drafts.svelte.ts';
  import { Inbox } from '#client/game/seat/inbox.svelte.ts';
  import Panels from '#client/game/seat/Panels.svelte';
  import PlayerBoard from '#client/game/seat/PlayerBoard.svelte';
  import Row from '#client/game/seat/Row.svelte';
  import { MoveSubmitter } from '#client/game/seat/submission.svelte.ts';
  import HowToPlay from '../HowToPlay.svelte';
  import words, { kindHintWords, kindWords, meansWords, stateWords } from '../words.ts';
  import {
    otherSeats,
    adviceFor,
    needsResponse,
    deskChoices,
    stampsOfStep,
    deskTaskOf,
    usualAddressees,
  } from './turn.ts';
  import { answerPrompt, entryWords, knowledgeWords, movePrompt, sendWords, waitPrompt } from './voice.ts';
  import WriteFreely from './WriteFreely.svelte';
  import { useSentHint } from '#client/ui/parts/sent-hint.ts';
  import { ruleWords } from '#client/ui/words/by-id.ts';
  import { ruleExplanation } from '#client/ui/words/explanations.ts';
  import { sentences } from '#client/ui/words/text.ts';

  /** A seat in a game of two-phase commit. The upper row of stamps writes the notebook, and the lower one sends. */
  const desk: DeskProps<PlayerView, PlayerCommand> = $props();

  const RULES = { general: ['T6', 'T3', 'T2', 'T4', 'T10'], officer: ['T1', 'T7', 'T4', 'T9'] } as const;

  const cast = useCast();
  const sentHint = useSentHint();
  // A different game creates a new component.
  const { play, past = null } = untrack(() => desk);
  const { header, seat } = play;
  const isGeneral = isAcceptor(seat);

  const drafts = new MoveDrafts(play, past === null);
  const inbox = new Inbox<Letter>({
    drafts,
    view: () => play.view,
    past: () => desk.past,
    isDue: (one) => needsResponse(play.view, one),
    displaces: ({ kind }): boolean =>
      REPLIES[kind].length > 0 && (mayFinish || deskChoices(play.view, null, task, directed).kinds.length > 0),
  });
  const submission = new MoveSubmitter({
    props: () => desk,
    // The referee gives no warning on a decision that the lesson leaves to the player.
    hintsOn: (view, command) => (view.cue?.open === true ? [] : hintsOn(view, command)),
    onsent(command) {
      drafts.clear();
      if (command.type === 'answer') inbox.putAside(command.re);
    },
  });

  $effect(() => {
    const decisions = desk.lesson?.decisions;
    if (decisions !== undefined)
      play.tried = (command) => noteChoice(lessons, decisions, header.id, play.view, command);
  });

  const letter = $derived(inbox.open);
  const replies = $derived(letter === null ? [] : REPLIES[letter.kind]);
  /** True if a scene dictates whose turn it is. */
  const directed = $derived(Boolean(desk.lesson) && play.view.cue?.task !== 'play');
  const task = $derived(deskTaskOf(play.view, directed));
  const allStamps = $derived(deskChoices(play.view, letter, task, directed));
  const stamps = $derived(directed ? stampsOfStep(play.view, letter, task, allStamps) : allStamps);
  const mayFinish = $derived(Boolean(desk.ondawn) && !directed && task === null && play.view.sent.length > 0);
  const situation = $derived([letter?.id, task, play.view.notebook.state, allStamps.states, allStamps.kinds].join(' '));

  /** What has been written for the open letter. It counts once the reply is stamped. */
  const written = $derived(allStamps.states.find((state) => state === drafts.get(`${letter?.id} state`)) ?? null);
  const entry = $derived(written ?? play.view.notebook.state);

  const prompt = $derived.by(() => {
    if (letter !== null) return answerPrompt(play.view, letter);
    const isEnding = past === null && play.view.ends !== null;
    const isAgain = play.view.cue?.again === true && task === 'time-out';
    const remark = isEnding ? m.tpc_dawn() : isAgain && m.tpc_again_ask();
    return sentences([remark, task === null ? waitPrompt(play.view) : movePrompt(play.view, task)]);
  });

  /** The correct move, if the game offers to show it. */
  const advice = $derived.by((): PlayerCommand | null => {
    const isUnaided = header.level === 'exam' || (header.level === 'coached' && !desk.lesson && sentHint.id === null);
    if (isUnaided || play.view.cue?.open === true) return null;
    if (letter !== null) return { type: 'answer', re: letter.id, ...advisedAnswer(play.view, letter.id) };
    return task === null || task === 'prepare' ? null : adviceFor(play.view, task);
  });
  let shownIn = $state<string | null>(null);
  const shown = $derived(shownIn === situation ? advice : null);

  /** A general sees the other generals only once letters have passed between them. */
  const far = $derived.by(() => {
    const letters = [...play.view.sent, ...[...play.view.received.values()].map((one) => one.letter)];
    const hasNeighbours = letters.some(({ from, to }) => isAcceptor(from) && isAcceptor(to));
    return otherSeats(play.view).filter((other) => !isGeneral || hasNeighbours || !isAcceptor(other));
  });

  function pins(from: Seat): readonly PinnedCard[] {
    const { received, sent, sentBeforeRaid } = play.view;
    const cards = [...received.values()]
      .filter((one) => one.letter.from === from)
      .reverse()
      .flatMap(({ letter: one, arrivals }) => {
        const label = m.board_letter_from({ who: cast.label(from), letter: kindWords(one.kind) });
        const card = { ...words.face(one), key: one.id, label };
        const copy = {
          ...card,
          key: `${one.id} copy`,
          title: m.board_copy({ letter: card.title }),
          label: m.board_copy({ letter: label }),
        };
        return arrivals > 1 ? [copy, card] : [card];
      });
    const isBurnt = cards.length === 0 && sent.slice(0, sentBeforeRaid ?? 0).some(({ to }) => to === from);
    return isBurnt
      ? [{ key: '', title: m.tpc_burnt(), label: m.tpc_letters_burnt(), look: 'blank' }]
      : cards.slice(0, 2);
  }

  function write(state: NotebookState): void {
    if (submission.pending) return;
    submission.dismiss();
    if (letter === null) submission.submit({ type: 'write', entry: { state } });
    else if (replies.length === 0) submission.submit({ type: 'answer', re: letter.id, entry: { state }, reply: null });
    else drafts.set({ [`${letter.id} state`]: written === state ? undefined : state });
  }

  function answer({ id }: Letter, kind: ReplyKind | null): void {
    if (submission.pending) return;
    if (kind === null && written === null) return inbox.putAside(id);
    submission.submit({
      type: 'answer',
      re: id,
      entry: written === null ? {} : { state: written },
      reply: kind && { kind },
    });
  }
</script>

{#snippet freely()}<WriteFreely {play} {submission} />{/snippet}
{#snippet rules()}
  <HowToPlay />
  <ul class="stack-2">
    {#each RULES[isGeneral ? 'general' : 'officer'] as rule (rule)}
      <li class="ruled">
        <h3 class="heading-3">{ruleWords(rule)}</h3>
        <p>{ruleExplanation(rule, 'why')}</p>
      </li>
    {/each}
  </ul>
{/snippet}

<PlayerBoard
  {desk}
  {submission}
  {inbox}
  task={desk.lesson ? (isGeneral ? m.tpc_task_general : m.tpc_task_officer)() : null}
  {words}
  {far}
  {pins}
  {prompt}
  {situation}
  help={advice && { steps: [], show: () => (shownIn = situation) }}
  waits={play.view.down || (letter === null && task === null)}
  job={isGeneral ? m.tpc_class_now_general() : m.tpc_class_now_officer()}
  {rules}
  more={freely}
>
  <Panels>
    {#if letter === null}
      <dl class="stack-1">
        {#each knowledgeWords(play.view, cast) as [heading, text] (heading)}
          <div>
            <dt class="eyebrow">{heading}</dt>
            <dd>{text}</dd>
          </div>
        {/each}
      </dl>
    {:else}
      {#key letter.id}
        <OpenLetter from={letter.from} kind={kindWords(letter.kind)} words={meansWords(letter.kind)} />
      {/key}
    {/if}
    {const earlier = $derived(play.notebooks.findLast(({ state }) => state !== entry))}
    <Notebook
      lines={[
        { label: m.tpc_notebook_state(), entry: stateWords(entry), struck: earlier && stateWords(earlier.state) },
      ]}
    />
  </Panels>
  {#if past === null}
    <div class="rows">
      <Row label={m.desk_write_row()} bare={stamps.states.length === 0}>
        {#each stamps.states as state (state)}
          <Stamp
            title={stateWords(state)}
            detail={letter === null ? entryWords(play.view, state) : ''}
            label={m.tpc_write_label({ state: stateWords(state) })}
            pressed={replies.length > 0 ? written === state : undefined}
            hinted={
              shown !== null &&
              shown.type !== 'send' &&
              shown.entry.state === state &&
              (replies.length === 0 || state !== play.view.notebook.state)
            }
            onpress={() => write(state)}
          />
        {/each}
      </Row>
      {#if letter !== null && replies.length > 0}
        <Row label={m.desk_reply()}>
          <!-- "No reply" isn't offered in a scene, which it would only hold up. -->
          {#each directed ? replies : [...replies, null] as kind (kind)}
            <Stamp
              title={kind === null ? m.stamp_silence() : kindWords(kind)}
              detail={kind === null ? '' : kindHintWords(kind)}
              hinted={shown?.type === 'answer' && (shown.reply?.kind ?? null) === kind}
              onpress={() => answer(letter, kind)}
            />
          {/each}
        </Row>
      {:else}
        <Row label={m.desk_send_row()} bare={stamps.kinds.length === 0}>
          {#each stamps.kinds as kind (kind)}
            <Stamp
              title={kindWords(kind)}
              detail={sendWords(kind)}
              hinted={shown?.type === 'send' && shown.kind === kind}
              onpress={() => submission.submit({ type: 'send', kind, to: usualAddressees(play.view, kind) })}
            />
          {/each}
          {#if desk.ondawn && !directed && play.view.sent.length > 0}
            <Stamp
              title={m.lesson_dawn()}
              disabled={!mayFinish || letter !== null}
              onpress={() => desk.ondawn?.(true)}
            />
          {/if}
        </Row>
      {/if}
    </div>
  {/if}
</PlayerBoard>

<style>
  dl {
    align-content: center;
  }
  dd {
    line-height: 1.3;
  }
  /* Short labels leave room for three entries side by side on a phone. */
  .rows {
    --label-width: 2.6rem;
    display: contents;
  }
</style>
