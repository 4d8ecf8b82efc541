<script lang="ts">
  import { acceptorsOf, proposersOf, quorumOf, type Seat } from '#shared/engine/game/seats.ts';
  import { correctAnswerTo } from '#shared/protocols/paxos/play/bots/general-bot.ts';
  import LessonQuestion from '../lessons/scripts/LessonQuestion.svelte';
  import PlayerBoard from '#client/game/seat/PlayerBoard.svelte';
  import { pseudocode } from '#client/platform/browser/pseudocode.svelte.ts';
  import { m } from '#messages';
  import type { PinnedCard } from '#client/ui/board/pieces.ts';
  import { useCast } from '#client/ui/parts/cast.ts';
  import Later from '#client/ui/parts/Later.svelte';
  import { newRulesWords } from '../lessons/rule-cards.ts';
  import words from '../words/words.ts';
  import BattleTitle from './BattleTitle.svelte';
  import { DeskModel, type PaxosDeskProps } from './desk-model.svelte.ts';
  import DeskTable from './DeskTable.svelte';
  import GeneralHalf from './GeneralHalf.svelte';
  import { DeskGuidance } from './guidance.svelte.ts';
  import { letterCardOf, lettersOf, replyArrivals } from './letters.ts';
  import MoreMoves from './MoreMoves.svelte';
  import { isInRound, officerStepsOf } from './officer.ts';
  import OfficerHalf from './OfficerHalf.svelte';
  import Replies from './Replies.svelte';
  import RulesPanel from './RulesPanel.svelte';
  import GeneralsQuestion from './GeneralsQuestion.svelte';

  /** A seat in a game of Paxos: the frame that both roles share, around the officer's or the general's half. */
  const desk: PaxosDeskProps = $props();

  const cast = useCast();
  // A different game creates a new component.
  const model: DeskModel = new DeskModel(() => desk, {
    onobjected: (command) => guidance.noteObjection(command),
    onsent: (command) => guidance.noteMove(command),
  });
  const guidance = new DeskGuidance(model);
  const { play, isGeneral, isPaxos } = model;
  const { header, seat } = play;
  const { letter, step, prompt } = $derived(model);

  /** Without a guide, an officer's turn begins with the first offered move, or its sound would say when there are enough replies. */
  const waits = $derived(step.waits && (isGeneral || header.level === 'guided' || officerStepsOf(prompt).length === 0));

  let isHinting = $state(false);

  /** A game of announcements has no table, so each army's last letter is pinned to its hill. */
  function lastLetterFrom(from: Seat): readonly PinnedCard[] {
    return lettersOf(play.view)
      .filter((one) => one.from === from)
      .slice(-1)
      .map((one) => letterCardOf(one, cast.label(from)));
  }
</script>

{#snippet table(height: number, slack: number)}<DeskTable {model} {isHinting} {height} {slack} />{/snippet}
{#snippet replies()}
  {const arrivals = $derived(isInRound(prompt) ? replyArrivals(prompt.view) : [])}
  {#if arrivals.length > 0}
    <Replies
      {arrivals}
      n={prompt.view.proposer.highest}
      quorum={prompt.detail === 'verdicts' ? quorumOf(header.armies) : null}
    />
  {/if}
{/snippet}

<PlayerBoard
  {desk}
  submission={model.submission}
  inbox={model.inbox}
  task={guidance.task}
  {words}
  far={isPaxos ? acceptorsOf(header.armies) : proposersOf(header.armies).filter((one) => one !== seat)}
  table={isPaxos ? table : undefined}
  pins={isPaxos ? undefined : lastLetterFrom}
  prompt={cast.sentence(guidance.line)}
  drawing={isGeneral ? undefined : replies}
  praise={isGeneral ? guidance.praise : ''}
  situation={model.situation}
  help={guidance.help}
  bind:isHinting
  {waits}
  job={isGeneral ? m.class_now_general() : m.class_now_officer()}
  news={desk.lesson ? newRulesWords(play.view) : undefined}
>
  {#snippet scenery()}<BattleTitle {model} />{/snippet}
  {#snippet question()}
    {#if isGeneral}<GeneralsQuestion {model} />{/if}
  {/snippet}
  {#snippet rules()}<RulesPanel {model} {guidance} />{/snippet}
  {#snippet more(close)}<MoreMoves {model} {close} />{/snippet}
  {#if pseudocode.shown && isPaxos && !model.isReplay && header.level !== 'exam'}
    <Later part={() => import('./PseudocodeLine.svelte')} quiet>
      {#snippet children(Line)}
        <Line
          {play}
          due={letter === null ? step.move : correctAnswerTo(play.view, letter)}
          decisions={model.here.decisions}
        />
      {/snippet}
    </Later>
  {/if}
  {#if isGeneral}<GeneralHalf {model} {guidance} />{:else}<OfficerHalf {model} {guidance} />{/if}
</PlayerBoard>
{#if desk.room?.view && desk.lesson?.questions !== undefined}
  <LessonQuestion model={desk.room} view={desk.room.view} session={header.id} />
{/if}
