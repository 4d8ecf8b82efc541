<script lang="ts">
  import { untrack } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { acceptorsOf } from '#shared/engine/game/seats.ts';
  import { scoreOf } from '#shared/engine/room/battle-set.ts';
  import { accountOf } from '#shared/protocols/paxos/account/account.ts';
  import { analyseGame } from '#shared/protocols/paxos/account/ballots.ts';
  import { dawnSummaryOf } from '#shared/protocols/paxos/account/dawn.ts';
  import { creditsIn } from '#shared/protocols/paxos/account/feats.ts';
  import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
  import { readRecord } from '#shared/protocols/paxos/play/record.ts';
  import { sessionIndexOf } from '#shared/protocols/paxos/replay/session-index.ts';
  import { countCells } from '#shared/protocols/paxos/table/table.ts';
  import type { BattleSetView } from '#shared/wire/room-view.ts';
  import CreditList from '#client/game/dawn/CreditList.svelte';
  import ResultHeader from '#client/game/dawn/ResultHeader.svelte';
  import type { SetEndingProps } from '#client/game/room/protocol-parts.ts';
  import { withBase } from '#client/platform/browser/base.ts';
  import { m } from '#messages';
  import { provideCast } from '#client/ui/parts/cast.ts';
  import { battleTitle } from '#client/ui/words/story.ts';
  import RoundTable from '../boards/RoundTable.svelte';
  import { featWords } from './dawn-words.ts';

  /** The end of a set: its score, its four tables, and one credit for each person. */
  let { model, view, set, children }: SetEndingProps = $props();

  // Uses no player names for the seats, because people have changed seats between battles.
  provideCast(() => view);
  const laptop = new MediaQuery('(min-width: 62rem)');

  /** Null for a battle from before the reader joined. */
  async function open({ session, trick }: BattleSetView['battles'][number]) {
    const reply = await model.record(session);
    const read = reply.ok ? readRecord(reply.text) : null;
    if (read?.ok !== true) return null;
    const index = sessionIndexOf(read.record);
    const verdict = judgeRecord(read.record);
    const game = analyseGame(index, verdict);
    const account = accountOf(verdict, index);
    const table = dawnSummaryOf(game, account).table.filter((row) => countCells(row, 'accepted') > 0);
    return { trick, game, account, table, generals: acceptorsOf(index.header.armies) };
  }

  let opened = $state.raw<readonly Awaited<ReturnType<typeof open>>[]>([]);
  void Promise.all(untrack(() => set.battles.map(open))).then((all) => (opened = all));

  const headline = $derived.by(() => {
    const score = scoreOf(set.battles);
    if (score.blue < score.red) return { words: m.set_lost(score), won: false, tone: 'broken' } as const;
    return score.blue > score.red ? { words: m.set_won(score), won: true } : { words: m.set_drawn(score), won: null };
  });
  const battles = $derived(opened.filter((one) => one !== null));
  const earned = $derived(creditsIn(battles));
  const credits = $derived(
    earned.flatMap((credit) => {
      const person = [...view.seats, view.red, ...view.watchers].find((one) => one?.member === credit.player);
      const trick = battles[credit.battle]?.trick;
      if (!person || trick === undefined) return [];
      const words = m.set_credit({ words: featWords(credit), battle: battleTitle(trick) });
      return {
        seat: credit.seat,
        who: person.name ?? m.room_nameless(),
        words,
        isOwn: person.member === view.you.member,
      };
    }),
  );
</script>

<section class="set">
  <div class="head"><ResultHeader {headline} /></div>
  <ol>
    {#each set.battles as { session, trick, winner }, i (session)}
      {const battle = $derived(opened[i])}
      <li>
        <h3 class="row-2 spread">
          {battleTitle(trick)}
          <span class={['small', winner === 'red' ? 'fault-text' : 'muted']}>
            {winner === null ? m.set_void() : winner === 'blue' ? m.set_blue_won() : m.set_red_won()}
          </span>
        </h3>
        <div class="valley">
          {#if battle}
            <RoundTable
              table={battle.table}
              generals={battle.generals}
              headed={laptop.current}
              mini={!laptop.current}
            />
          {/if}
        </div>
      </li>
    {/each}
  </ol>
  <div class="rest stack-3">
    <CreditList {credits} />
    {#if view.class === null}
      <p class="small breaks">
        {m.set_real_system()}
        <a href={withBase('/lessons')} target="_blank">{m.set_course()}</a>
      </p>
    {/if}
    <div class="screen-only">{@render children()}</div>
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
    gap: var(--s-2);
  }
  li {
    display: grid;
    grid-template: auto minmax(5.5rem, 1fr) / minmax(0, 1fr);
  }
  h3 {
    font: 600 var(--text-2) / 1.4 var(--font-display);
  }
  h3 span {
    font-family: var(--font-body);
  }
  a {
    color: inherit;
    font-weight: 600;
  }
  .valley {
    border-radius: var(--r-control);
    background: var(--valley);
  }
  @media (min-width: 62rem) {
    .set {
      grid-template: 'tables head' auto 'tables rest' 1fr / minmax(0, 1fr) 21rem;
      gap: var(--s-5);
      margin-top: 0;
    }
    .head {
      grid-area: head;
    }
    ol {
      grid-area: tables;
      gap: var(--s-4);
    }
    .rest {
      grid-area: rest;
      align-content: start;
    }
    h3 {
      font-size: var(--text-4);
    }
  }
</style>
