<script lang="ts">
  import type { Verdict } from '../../../shared/judge/verdict.ts';
  import { talkingPoint, type Ask, type Remark } from '../../../shared/replay/talking-point.ts';
  import { stopsOf } from '../../../shared/replay/tour.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { seatLabel } from '../../words/judge.ts';
  import { letterLabel } from '../../words/letters.ts';
  import type { FullSession } from '../open-session.ts';
  import { stopWords } from '../tour/stop-words.ts';

  /** The class's discussion topic. It is the same on the wall, the desk and each phone. It inherits its font size. */
  interface Props {
    session: FullSession;
    verdict: Verdict;
    /** The replay's position. */
    seq: number;
  }
  let { session, verdict, seq }: Props = $props();

  const stops = $derived(stopsOf(session.index, verdict));
  const point = $derived(talkingPoint(session.index, stops, seq));

  const said = ({ stop, open }: Remark): string =>
    open && 'n' in stop && 'seat' in stop ? m.talk_promised({ who: seatLabel(stop.seat), n: stop.n }) : stopWords(stop);

  function asked({ about, seat, re }: Ask): string {
    const who = seatLabel(seat);
    const letter = re === undefined ? undefined : session.index.drawing.posted.get(re)?.letter;
    if (letter !== undefined) return m.talk_answer({ who, letter: letterLabel(letter) });
    return about === 'value' ? m.talk_value({ who }) : m.talk_next({ who });
  }
</script>

<div class="talk">
  {#each point.remarks as remark (remark.stop)}<p>{said(remark)}</p>{/each}
  {#if point.ask !== null}
    <p class="ask">{asked(point.ask)}</p>
  {/if}
</div>

<style>
  .talk {
    display: grid;
    gap: 0.3em;
    font-weight: 700;
    text-wrap: balance;
  }
  p {
    line-height: 1.25;
  }
  /* A sentence may begin with a seat. */
  p::first-letter {
    text-transform: uppercase;
  }
  .ask {
    color: var(--action);
  }
</style>
