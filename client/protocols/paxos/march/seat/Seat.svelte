<script lang="ts">
  import { untrack } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { acceptorsOf, isAcceptor, proposersOf, quorumOf, type Seat } from '#shared/engine/game/seats.ts';
  import { mayAccuse } from '#shared/protocols/paxos/march/decide.ts';
  import { fortStepsOf, type MarchMove } from '#shared/protocols/paxos/march/events.ts';
  import { atFort, ANNOUNCE_GRACE_MS, RAID_MS } from '#shared/protocols/paxos/march/header.ts';
  import { ARREST_PENALTY, floodedGeneral, isTooLate, type MarchView } from '#shared/protocols/paxos/march/view.ts';
  import { hintsOn } from '#shared/protocols/paxos/play/help.ts';
  import { heldUntilChange } from '#client/game/seat/stable-slots.svelte.ts';
  import Stamp from '#client/ui/board/Stamp.svelte';
  import { m } from '#messages';
  import { useCast } from '#client/ui/parts/cast.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import { correspondenceOf } from '#client/game/seat/correspondence.ts';
  import Correspondence from '#client/game/seat/Correspondence.svelte';
  import type { DeskProps } from '#client/game/seat/desk-props.ts';
  import { MoveDrafts } from '#client/game/seat/drafts.svelte.ts';
  import type { Drawer } from '#client/game/seat/Drawers.svelte';
  import Row from '#client/game/seat/Row.svelte';
  import SeatScreen from '#client/game/seat/SeatScreen.svelte';
  import { soundSettingIn } from '#client/game/seat/sound.svelte.ts';
  import { MoveSubmitter } from '#client/game/seat/submission.svelte.ts';
  import { arrivingMessengers } from '#client/game/seat/walkers.ts';
  import { nightBriefing } from '#client/ui/words/nights.ts';
  import GeneralDesk from '../../desk/GeneralDesk.svelte';
  import OfficerDesk from './OfficerDesk.svelte';
  import { replyProgressOf } from '../../desk/general.ts';
  import { letterFaceOf } from '../../words/letters.ts';
  import HowToPlay from '../HowToPlay.svelte';
  import Road from '../Road.svelte';
  import { fortsPassed, withStars } from '../tiles.ts';
  import { fortName } from '../../words/forts.ts';
  import Accusation from './Accusation.svelte';
  import { MarchDeskState } from './at-desk.svelte.ts';
  import { coachGeneral, coachOfficer, GENERAL_OPENING_TIPS, hasSentLongLetter } from './coaching.ts';
  import Council from './Council.svelte';
  import { MarchGeneral } from './general.svelte.ts';
  import Horse from './Horse.svelte';
  import LongLetter from './LongLetter.svelte';
  import { replyArrivals } from '../../desk/letters.ts';
  import Replies from '../../desk/Replies.svelte';
  import { MarchOfficer } from './officer.svelte.ts';
  import { hasTakenPart, isNewKind, newsOf, nextFort, OVERDUE_MS, promptAt, tilesOf, walkersOf } from './reading.ts';
  import Scenery from './Scenery.svelte';
  import SealedOrder from './SealedOrder.svelte';
  import Signals from './Signals.svelte';
  import { slipFaceOf } from './slips.ts';
  import { standInNamer } from './stand-ins.ts';
  import { sentenceGap, sentences, uncapitalised } from '#client/ui/words/text.ts';
  import { isVanguards } from '#shared/protocols/paxos/forts.ts';
  import { nightNumberOf } from '#shared/engine/room/campaign.ts';

  /** A seat on the march: the usual board and desk at one fort, under the road as this player knows it. */
  const desk: DeskProps<MarchView, MarchMove> = $props();

  /** How long the desk's line shows a piece of news. */
  const NEWS_MS = 4000;
  /** How long it shows the night's briefing. */
  const BRIEFING_MS = 8000;

  const cast = useCast();
  const laptop = new MediaQuery('min-width: 62rem');
  // A different night creates a new component.
  const { play } = untrack(() => desk);
  const { march, armies, level } = play.header;
  const nightNumber = nightNumberOf(play.header);
  const isFirstNight = march.night === 'first';
  const far = (isAcceptor(play.seat) ? proposersOf : acceptorsOf)(armies);
  /** Events from before the page opened are neither animated nor announced. */
  const openedAt = play.view.at;
  const standIn = standInNamer(() => desk.room?.view, play.seat, openedAt, cast);

  const submission: MoveSubmitter<MarchView, MarchMove> = new MoveSubmitter({
    props: () => desk,
    isGuided: () => isWatched || play.view.isTurncoat,
    hintsOn: (view, move) =>
      fortStepsOf(move)
        .map(({ fort, command }) => {
          const part = move.type.startsWith('long-') ? fortName(march, fort) : undefined;
          return hintsOn(atFort(view.pages, fort).view, command).map((hint) => ({ ...hint, part }));
        })
        .find((hints) => hints.length > 0) ?? [],
    // A number that the referee has stopped mustn't stay in the notebook.
    onobjected() {
      if (!isLong && letter !== null && letter.n < page.view.notebook.promised) drafts.clear();
    },
    onsent(move) {
      for (const { command } of fortStepsOf(move)) if (command.type === 'answer') general?.answered(command.re);
      if (move.type === 'attack' && at.fort === move.fort && page.order !== null)
        at.fort = nextFort(play.view, desk.now());
    },
  });
  const at = new MarchDeskState(play, submission, () => desk.now());
  const drafts = new MoveDrafts(play, true);
  const general = isAcceptor(play.seat) ? new MarchGeneral(at) : null;
  const officer = general === null ? new MarchOfficer(at) : null;

  // The view changes in place, so this is a copy.
  const page = $derived({ ...atFort(play.view.pages, at.fort) });
  const name = $derived(fortName(march, at.fort));
  const letter = $derived(general?.open?.letter ?? null);
  const isLong = $derived((general?.pages.length ?? 0) > 1);
  const mayVote = $derived(mayAccuse(play.view, at.now));
  const tiles = $derived(
    withStars(tilesOf(play.view, at.now, cast, standIn, at.fort), march.goals, fortsPassed(play.view)),
  );
  const hasMoved = $derived(play.view.lastSentAt > 0 || submission.made > 0);
  const isAwaited = $derived(play.view.pending.some((one) => !isVanguards(one.letter.id)));
  const isDawn = $derived(isTooLate(play.view, at.now));
  const isClosed = $derived(isDawn || play.view.down || (page.order !== null && !isLong));

  const isOverdue = $derived(at.now >= OVERDUE_MS);
  const news = $derived(newsOf(play.view, { mayVote, isOverdue }, cast, standIn));
  const told = $derived(news.filter(({ spoken }) => !spoken));
  const fresh = $derived(news.filter((one) => one.at > openedAt));
  const headline = $derived(
    fresh.findLast((one) => one.isUrgent && at.now < one.at + 2 * NEWS_MS) ??
      fresh.findLast((one) => !one.spoken && at.now < one.at + NEWS_MS),
  );
  const latest = $derived(fresh.at(-1)?.words);
  $effect(() => {
    if (latest === undefined) return;
    untrack(() => {
      const { spoken, cheer } = fresh.at(-1) ?? {};
      if (officer !== null && spoken && submission.obstacle?.kind === 'reminder') submission.dismiss();
      submission.reconsider();
      soundSettingIn(desk.room?.view)?.ring(spoken ? 'letter' : cheer === 'star' ? 'dawn' : 'turn');
    });
  });

  // Dismisses any warning when the desk closes. It would hide the reason for closing, and stay on screen in the council.
  $effect(() => {
    if (isClosed) untrack(() => submission.dismiss());
  });

  // A reminder about messengers is out of date once one has come home.
  let home = 0;
  $effect(() => {
    const isBack = (officer?.home ?? 0) > home;
    home = officer?.home ?? 0;
    untrack(() => isBack && submission.obstacle?.kind === 'reminder' && submission.dismiss());
  });

  const prompt = $derived.by(() => {
    if (isDawn) return play.view.councilAt === null ? m.march_closed() : m.march_vote_soon();
    if (officer === null) {
      if (letter === null && !isAwaited) return m.lesson_wait_letters();
      if (letter === null) return page.order === null ? m.march_which_first() : m.march_prompt_moot({ fort: name });
      if (isLong) return m.march_prompt_long(letter);
      return m.march_at({
        fort: name,
        what: letter.kind === 'prepare' ? m.march_prompt_promise(letter) : m.march_prompt_accept(letter),
      });
    }
    if (page.order !== null) return m.march_prompt_fallen({ fort: name });
    const what = promptAt(play.view, page, officer.stage, officer.turn.step);
    return what === '' ? name : m.march_at({ fort: name, what });
  });
  /** The replies are drawn only while they are the desk's subject, because a phone has no room for them beside a question. */
  const arrivals = $derived(officer !== null && prompt === name ? replyArrivals(page.view) : []);

  /** The player is on the guided night, or at their first fort in this role. */
  const isNewToRole = untrack(() => desk.room?.view?.campaign?.newToRole === true);
  const isNew = $derived(level === 'guided' || (isNewToRole && !hasTakenPart(play.view, openedAt)));
  /**
   * A new general's first fort doesn't bring every kind of letter, so the referee's warnings return for the first of each
   * other kind. An accept that raises the promise is so rare that it may be new on any night.
   */
  const isFirstOfKind = $derived(
    letter !== null && (isNewToRole || letter.n > page.view.notebook.promised) && isNewKind(play.view, page, letter),
  );
  /** Whether the referee warns this player of mistakes. The desk shows this, so it mustn't depend on who the turncoat is. */
  const isWatched: boolean = $derived(
    isNew || isFirstOfKind || (isLong && (march.night === 'raids' || !hasSentLongLetter(play.view))),
  );
  const wasWatched = isNewToRole || march.night === 'road';
  /** The horse protects a reply, and none can be lost before the night of the storm. */
  const hasHorse = !isFirstNight && march.night !== 'road';
  const hasSecret = officer !== null && march.night === 'turncoat';
  let isSealed = $state(hasSecret && play.view.lastSentAt === 0);
  /** The desk closes first, so that a late tap can't become a vote. */
  const isInCouncil = $derived(at.now >= (play.view.councilAt ?? Infinity) + ANNOUNCE_GRACE_MS);
  const briefing = $derived(nightBriefing(cast, nightNumber));
  const opening = $derived.by(() => {
    if (isFirstNight) return m.march_guide_first();
    const tip = general === null ? undefined : GENERAL_OPENING_TIPS[march.night];
    return tip?.() ?? (at.now < BRIEFING_MS ? briefing : null);
  });
  const guide = $derived.by(() => {
    const advice = isClosed
      ? null
      : officer
        ? coachOfficer(play.view, page, officer, isNew, cast)
        : general && coachGeneral(play.view, page, general, isNew || isFirstOfKind, cast);
    // The first letter doesn't cut the opening short.
    const isOpening = !hasMoved && (letter === null || advice === null || at.now < BRIEFING_MS);
    return (isOpening ? opening : null) ?? advice;
  });

  const isNewsFirst = $derived(
    headline !== undefined && play.view.lastSentAt <= headline.at && headline.at < (general?.open?.at ?? 0),
  );
  /** Advice on the choice at hand comes before ordinary news, unless a general was reading that when the letter came. */
  const showsNews = $derived(
    guide === null ||
      headline?.cheer === 'star' ||
      headline?.isUrgent === true ||
      (hasMoved && (letter === null || isNewsFirst) && officer?.stage !== 'propose'),
  );
  const flooded = $derived(floodedGeneral(play.view, at.now));

  /** When the referee's warnings stop, the desk's line says so until the player's next move. A badge shows while they are on. */
  const refereeMovedAt = heldUntilChange(
    () => String(isWatched),
    () => play.view.lastSentAt,
  );
  let hasRefereeCome = $state(wasWatched);
  $effect(() => {
    if (isWatched) hasRefereeCome = true;
  });
  const hasRefereeLeft = $derived(
    hasRefereeCome && !isWatched && !isFirstNight && play.view.lastSentAt === refereeMovedAt.value,
  );
  const showsFlood = $derived(
    flooded === play.seat ||
      (officer !== null && (guide === null || (!isNew && at.now < (play.view.flood?.at ?? 0) + NEWS_MS))),
  );

  const secondsTo = (time: number): number => Math.max(0, Math.ceil((time - at.now) / 1000));

  const drawers = $derived.by((): readonly Drawer[] => {
    const always = { name: m.lesson_rules(), icon: 'rules', content: rules } as const;
    if (isFirstNight && !hasMoved) return [always];
    const due = mayVote && !play.view.votes.has(play.seat) ? m.march_news_may_accuse() : undefined;
    return [
      { name: m.march_news(), icon: 'letters', content: newsDrawer },
      always,
      { name: m.march_signal(), icon: 'bell', content: signals },
      ...(march.night === 'turncoat'
        ? [{ name: m.march_accuse(), icon: 'eye', content: accusation, news: due } as const]
        : []),
    ];
  });

  function select(fort: number): void {
    if (general === null) at.fort = fort;
    else general.turnTo(fort);
  }
</script>

{#snippet rules()}
  <p class="bold">{briefing}</p>
  {#if hasSecret}<SealedOrder {at} />{/if}
  <HowToPlay {armies} />
{/snippet}
{#snippet signals()}<Signals {at} />{/snippet}
{#snippet accusation()}
  <Accusation {at} rule={sentences([m.march_accuse_vote(), m.march_accuse_words({ count: ARREST_PENALTY })])} />
{/snippet}
{#snippet newsDrawer()}
  <ul class="growing stack-1 small breaks">
    {#each told.toReversed() as { at: time, words } (`${time} ${words}`)}
      <li>{cast.sentence(words)}</li>
    {:else}
      <li class="muted">{m.march_no_news()}</li>
    {/each}
  </ul>
{/snippet}
{#snippet horse()}
  {#if general !== null}<Horse rest={general.rest} bind:isSaddled={general.isSaddled} />{/if}
{/snippet}

{#snippet remark()}
  <span class="remark">
    {#if headline !== undefined && showsNews}
      <span aria-hidden="true">{cast.sentence(headline.words)}</span>
    {:else if flooded !== null && showsFlood}
      {flooded === play.seat
        ? m.march_news_flooded()
        : cast.sentence(m.march_news_flood({ who: cast.label(flooded) }))}{sentenceGap()}<b aria-hidden="true">
        {m.room_seconds({ seconds: secondsTo(play.view.flood?.until ?? 0) })}
      </b>
    {:else}
      {sentences([hasRefereeLeft && m.march_guide_alone(), guide && cast.sentence(guide)])}
    {/if}
  </span>
{/snippet}

{#snippet top()}
  <div class="hidden" role="log" aria-label={m.march_news()}>
    {#each new Set(fresh.map(({ words }) => words)) as words (words)}<p>{words}</p>{/each}
  </div>
  <Road
    label={m.march_road()}
    {tiles}
    run={fortsPassed(play.view)}
    selected={at.fort}
    onselect={select}
    terse={!laptop.current}
    keyed
  />
{/snippet}

{#if isInCouncil}
  <Council {at} news={cast.sentence(headline?.words ?? '')} road={top} />
{:else}
  {#if isSealed && !desk.past && !desk.paused}
    <Dialog title={m.march_secret()} onclose={() => (isSealed = false)} low>
      <SealedOrder {at} onread={() => (isSealed = false)} />
    </Dialog>
  {/if}
  <SeatScreen
    {top}
    {desk}
    {submission}
    {far}
    pins={(from: Seat) =>
      officer && isAcceptor(from) ? officer.pinsOf(from, cast.label(from), isClosed || desk.paused) : []
    }
    partial={officer === null}
    waiting={general ? (from: Seat) => general.waiting(from, cast, isNew) : undefined}
    walkers={[...walkersOf(play.view, at.now, openedAt), ...arrivingMessengers(play.view, far, openedAt)]}
    situation={officer?.turn.layout ?? `${at.fort} ${letter?.id}`}
    {isClosed}
    isTight={general !== null}
    {drawers}
  >
    {#snippet scenery()}<Scenery {at} news={showsNews ? headline : undefined} />{/snippet}
    {#snippet line()}
      <span class={['line', { steady: general !== null }]}>
        <!-- Screen readers are spared the ticking seconds, and get the news from the log. -->
        {#if play.view.down}
          {const seconds = $derived(march.night === 'raids' ? secondsTo((play.view.raidedAt ?? 0) + RAID_MS) : 0)}
          <span>
            {m.march_raided()}{sentenceGap()}{#if seconds > 0}
              <b aria-hidden="true">
                {m.room_seconds({ seconds })}
              </b>
            {/if}
          </span>
        {:else}
          <!-- Only the prompt names the fort and its move, so news and advice never replace it. -->
          <span class="asked">
            {prompt}
            {#if arrivals.length > 0}<Replies {arrivals} n={page.ballot?.n ?? 0} quorum={quorumOf(armies)} />{/if}
          </span>
          {#if !isDawn}{@render remark()}{/if}
        {/if}
      </span>
    {/snippet}
    {#snippet beside()}
      {#if isWatched && !isFirstNight && !isClosed}<p class="watched small bold">{m.march_watched()}</p>{/if}
    {/snippet}
    {#snippet letters()}
      <Correspondence slips={correspondenceOf(play.view, (one) => slipFaceOf(play.view, one))} />
    {/snippet}
    {#if general !== null && letter !== null && isLong}
      {#key letter.id}
        <LongLetter {at} {letter} pages={general.pages} {drafts} {horse} onanswer={general.answerPages} />
      {/key}
    {:else if general !== null}
      {const { last } = $derived(general)}
      <GeneralDesk
        play={{ view: page.view, notebooks: [page.view.notebook] }}
        {letter}
        sender={letter !== null && isVanguards(letter.id) ? uncapitalised(m.march_vanguard()) : undefined}
        heading={name}
        submission={{
          pending: submission.pending,
          submit: general.answer,
          remind: (words) => submission.remind(words),
          dismiss: () => submission.dismiss(),
        }}
        {drafts}
        offersSilence={!isFirstNight}
        shown={null}
        progress={isNew ? replyProgressOf(page.view, letter, drafts) : null}
        onaside={(re: string) => general.answer({ type: 'answer', re, entry: {}, reply: null })}
        post={hasHorse ? horse : undefined}
      >
        {#snippet instead()}
          <p class="idle muted small">
            {#if isAwaited}
              {m.march_tap_letter()}
            {:else if hasMoved && !isFirstNight && !isDawn}
              {m.march_inbox_empty()}
            {/if}
          </p>
        {/snippet}
        <Row label={m.desk_reply()} bare>
          {#if last !== null}
            {#if hasHorse}{@render horse()}{/if}
            <Stamp
              title={m.desk_resend()}
              detail={letterFaceOf(last).title}
              aria-keyshortcuts="1"
              onpress={() => general.repeat(last)}
            />
          {/if}
        </Row>
      </GeneralDesk>
    {:else if page.order !== null}
      <p class="idle taken muted">{cast.sentence(atFort(tiles, at.fort).label)}</p>
    {:else if officer !== null}
      <OfficerDesk {page} {officer} due={isClosed ? null : officer.due} />
    {/if}
  </SeatScreen>
{/if}

<style>
  .line {
    display: grid;
    align-content: center;
  }
  .asked {
    display: flex;
    align-items: center;
    gap: var(--s-2);
  }
  .asked > :global(.replies) {
    flex: 1 1 0;
  }
  /* Always leave room for a remark, so that the letters waiting on the desk's edge don't move. */
  .steady {
    min-height: 4.625rem;
  }
  .remark {
    font: 400 var(--text-2) / 1.2 var(--font-body);
  }
  .watched {
    align-self: center;
    width: min-content;
    min-width: 3.25em;
    padding: 2px var(--s-1);
    border-radius: var(--r-control);
    background: var(--action);
    color: var(--on-action);
    line-height: 1.1;
    text-align: center;
  }
  .idle {
    display: grid;
    place-content: center;
    padding: var(--s-2);
    border: 1px dashed var(--edge);
    border-radius: var(--r-paper);
    text-align: center;
    contain: size;
  }
  .taken {
    height: 6.125rem;
  }
  @media (max-width: 36rem), (max-height: 500px) {
    .remark {
      font-size: var(--text-1);
    }
  }
  @media (max-height: 500px) {
    .steady {
      min-height: 0;
    }
  }
</style>
