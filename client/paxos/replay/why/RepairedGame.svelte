<script lang="ts">
  import type { JudgedEvent } from '../../../../shared/game/verdict.ts';
  import type { SessionRecord } from '../../../../shared/paxos/play/record.ts';
  import type { Verdict } from '../../../../shared/paxos/judge/verdict.ts';
  import { repairedGame } from '../../../../shared/paxos/replay/repaired-game.ts';
  import Diagram from '../../../diagram/Diagram.svelte';
  import { m } from '../../../i18n/generated/messages.js';
  import EventLink from '../../../parts/EventLink.svelte';
  import { castHere } from '../../../parts/cast.ts';
  import type { Playhead } from '../../../replay/playhead.svelte.ts';
  import type { FullSession } from '../../../replay/open-session.ts';
  import { indexOf } from '../../replayed-session.ts';
  import { actWordsAt } from './act-words.ts';

  /** The game as it was, and beside it the repaired game. One cursor moves in both. */
  let { session, verdict, head }: { session: FullSession; verdict: Verdict; head: Playhead } = $props();

  /** Only this many changes are listed. The rest follow from them. */
  const SHOWN = 20;

  const cast = castHere();
  const blamed = $derived(new Set(verdict.blame.map(({ seq }) => seq)));
  const repaired = $derived(repairedGame(session.record as SessionRecord, blamed));
  const byRain = $derived(verdict.blame.every(({ world }) => world === true));
  const header = $derived(session.index.header);
  const result = $derived(repaired.index.chosen.values.at(-1) ?? []);
</script>

<p class="result">
  {#if result.length === 0}{m.why_mended_undecided()}
  {:else}{(byRain ? m.why_dry_chosen : m.why_mended_chosen)({ value: result.join(m.list_comma()) })}{/if}
</p>
<div class="two stack-4">
  <figure>
    <figcaption class="heading-3">{m.why_as_played()}</figcaption>
    <Diagram setting={header} session={header.id} seen={session.index.seen} now={head.ends} cursor={head.moment} />
  </figure>
  <figure>
    <figcaption class="heading-3">{byRain ? m.why_as_dry() : m.why_as_mended()}</figcaption>
    <Diagram
      setting={header}
      session="{header.id} repaired"
      seen={repaired.index.seen as readonly JudgedEvent[]}
      now={head.ends}
      cursor={head.moment}
    />
  </figure>
</div>
<h3 class="heading-3">{m.why_changes()}</h3>
<ul>
  {#each repaired.changes.slice(0, SHOWN) as { seq, now } (seq)}
    {@const cause = verdict.blame.find((each) => each.seq === seq)}
    <li class="wrap-0-3" class:blamed={cause !== undefined}>
      <EventLink {seq} words={m.at_event({ seq })} />
      <s class="quiet">{actWordsAt(indexOf(session), seq, cast)}</s>
      <span>{now === null ? m.why_change_gone() : actWordsAt(repaired.index, seq, cast)}</span>
      {#if cause !== undefined && cause.world !== true}<b>{m.why_change_mended({ who: cast.label(cause.by) })}</b>{/if}
    </li>
  {/each}
</ul>
{#if repaired.changes.length > SHOWN}<p class="quiet">{m.and_more({ count: repaired.changes.length - SHOWN })}</p>{/if}

<style>
  .result {
    padding: var(--s-2) 0;
    font-weight: 600;
  }
  .two {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
  figure {
    min-width: 0;
    padding: var(--s-3);
    border: 1px solid var(--edge);
    border-radius: var(--r-paper);
  }
  h3 {
    margin-top: var(--s-4);
  }
  li {
    padding: var(--s-1) 0 var(--s-1) var(--s-3);
    border-left: 4px solid var(--edge);
  }
  li.blamed {
    border-left-color: var(--violation);
  }
  @media (max-width: 1100px) {
    .two {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
