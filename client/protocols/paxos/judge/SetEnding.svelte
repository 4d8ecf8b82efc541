<script lang="ts">
  import { untrack } from 'svelte';
  import { acceptorsOf, armyOf } from '#shared/engine/game/seats.ts';
  import { scoreOf } from '#shared/engine/room/battle-set.ts';
  import { accountOf } from '#shared/protocols/paxos/account/account.ts';
  import { analyseGame } from '#shared/protocols/paxos/account/ballots.ts';
  import { creditsIn } from '#shared/protocols/paxos/account/feats.ts';
  import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
  import { readRecord } from '#shared/protocols/paxos/play/record.ts';
  import { sessionIndexOf } from '#shared/protocols/paxos/replay/session-index.ts';
  import type { BattleSetView } from '#shared/wire/room-view.ts';
  import ResultHeader from '#client/game/dawn/ResultHeader.svelte';
  import SetPeople, { type SetPlayer } from '#client/game/dawn/SetPeople.svelte';
  import { roomMembersOf } from '#client/game/model/people.ts';
  import { openEarlierGame } from '#client/game/room/open-replay.ts';
  import type { SetEndingProps } from '#client/game/room/protocol-parts.ts';
  import { withBase } from '#client/platform/browser/base.ts';
  import { isSoloCode } from '#client/platform/net/solo-room-code.ts';
  import { m } from '#messages';
  import Aftermath from '#client/ui/board/aftermath/Aftermath.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { battleTitle } from '#client/ui/words/story.ts';
  import { featWords } from './dawn-words.ts';
  import { battleFromOrders } from './summary.ts';

  /** The end of a set: its score, its people with one credit each, and a picture of each battle that opens its replay. */
  let { model, view, set, children }: SetEndingProps = $props();

  /** Null for a battle from before the reader joined. */
  async function load({ session, trick }: BattleSetView['battles'][number]) {
    const reply = await model.record(session);
    const read = reply.ok ? readRecord(reply.text) : null;
    if (read?.ok !== true) return null;
    const index = sessionIndexOf(read.record);
    const verdict = judgeRecord(read.record);
    return { trick, game: analyseGame(index, verdict), account: accountOf(verdict, index) };
  }

  let loaded = $state.raw<readonly Awaited<ReturnType<typeof load>>[]>([]);
  void Promise.all(untrack(() => set.battles.map(load))).then((all) => (loaded = all));

  const score = $derived(scoreOf(set.battles));
  const leader = $derived(score.blue === score.red ? null : score.blue > score.red ? 'blue' : 'red');
  const headline = $derived.by(() => {
    if (leader === 'red') return { words: m.set_lost(score), won: false, tone: 'broken' } as const;
    return leader === 'blue' ? { words: m.set_won(score), won: true } : { words: m.set_drawn(score), won: null };
  });

  const battles = $derived(loaded.filter((one) => one !== null));
  const credits = $derived(creditsIn(battles));
  /** Everyone who has a seat, or who has earned a credit and given their seat up since. */
  const people = $derived(
    roomMembersOf(view).flatMap(({ member, name, place }): SetPlayer | [] => {
      const credit = credits.find(({ player }) => player === member);
      const seat = credit?.seat ?? place;
      if (seat === null || seat === 'red') return [];
      const trick = credit && battles[credit.battle]?.trick;
      const words = credit && trick && m.set_credit({ words: featWords(credit), battle: battleTitle(trick) });
      return {
        member,
        name: isSoloCode(view.code) ? m.board_you() : (name ?? m.room_nameless()),
        army: armyOf(seat),
        credit: words ? m.dawn_sentence({ words }) : '',
      };
    }),
  );

  /** The armies of a battle that was stopped, or whose record the reader doesn't have. */
  const camped = $derived(acceptorsOf(view.armies).map((seat) => ({ seat, fate: 'stays' }) as const));

  let error = $state<string | null>(null);
  async function replay(session: string): Promise<void> {
    error = await openEarlierGame(model, session);
  }
</script>

<section class="set">
  <div class="head"><ResultHeader {headline} /></div>
  <div class="people"><SetPeople {people} winner={leader} /></div>
  <ol>
    {#each set.battles as { session, trick, winner }, i (session)}
      {const battle = $derived(loaded[i])}
      {const armies = $derived(battle && winner ? battleFromOrders(battle.account, winner === 'blue').orders : camped)}
      <li>
        <button class="bare-button" disabled={battle === null} onclick={() => void replay(session)}>
          <span class="picture"><Aftermath {winner} {armies} showsHours={false} /></span>
          <span class="title">
            {#if battle !== null}<Icon name="play" />{/if}
            <b>{battleTitle(trick)}</b>
            <span class={['small', winner === 'red' ? 'fault-text' : 'muted']}>
              {winner === null ? m.set_void() : winner === 'blue' ? m.set_blue_won() : m.set_red_won()}
            </span>
          </span>
        </button>
      </li>
    {/each}
  </ol>
  <div class="rest stack-2">
    {#if error !== null}<p class="fault-text" role="alert">{error}</p>{/if}
    {#if view.class === null}
      <p class="small breaks">
        {m.set_real_system()}
        <a href={withBase('/lessons')} target="_blank">{m.set_course()}</a>
      </p>
    {/if}
    <div class="stack-1 screen-only">{@render children()}</div>
  </div>
</section>

<style>
  .set {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s-2);
    margin-top: calc(-1 * var(--s-2));
  }
  ol {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: var(--s-1) var(--s-2);
  }
  button {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    width: 100%;
    padding: 0;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--r-control);
    background: var(--raised);
    color: inherit;
    text-align: start;
  }
  button:hover {
    background: var(--sunk);
  }
  button:disabled {
    border-color: var(--edge);
    background: none;
    cursor: default;
  }
  .picture {
    height: 3rem;
  }
  .title {
    display: flex;
    align-items: center;
    gap: 2px;
    padding: 2px var(--s-1);
    font-size: var(--text-1);
  }
  .title :global(.icon) {
    width: 1em;
    height: 1em;
  }
  .title * {
    line-height: 1.3;
  }
  b {
    flex: 1;
  }
  p {
    line-height: 1.25;
  }
  a {
    color: inherit;
    font-weight: 600;
  }
  @media (min-width: 62rem) {
    .set {
      grid-template: 'people head' auto 'people rest' 1fr 'battles battles' auto / minmax(0, 1fr) 21rem;
      gap: var(--s-5);
      margin-top: 0;
    }
    .head {
      grid-area: head;
    }
    .people {
      grid-area: people;
    }
    ol {
      grid-area: battles;
      grid-template-columns: repeat(4, minmax(0, 1fr));
      gap: var(--s-4);
    }
    .rest {
      grid-area: rest;
      align-content: start;
      gap: var(--s-4);
    }
    .picture {
      height: 8rem;
    }
    .title {
      gap: var(--s-1);
      padding: var(--s-2);
      font-size: var(--text-3);
    }
  }
</style>
