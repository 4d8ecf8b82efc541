<script lang="ts">
  import { RAID_LESSONS } from '#shared/learning/course/course.ts';
  import { protocolOfLesson } from '#shared/learning/course/lesson-outlines.ts';
  import { writeRecord } from '#shared/engine/game/record.ts';
  import { findBuiltInLesson } from '#shared/learning/lessons/built-in.ts';
  import { playByBots } from '#shared/learning/lessons/by-bots.ts';
  import { m } from '#messages';
  import { progress } from '../progress/progress.svelte.ts';
  import Later from '../../ui/parts/Later.svelte';
  import { playableProtocols } from '../../protocol.ts';
  import SideBySide from '../../replay/viewer/SideBySide.svelte';
  import NextInCourse from '../lessons/NextInCourse.svelte';
  import { recallRaidRecord } from './one-raid.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';

  /** Ends the lesson "One raid, two protocols" with what makes the difference, and both replays. */

  /** Each list follows the order of `RAID_LESSONS`. */
  const CAPTIONS = [m.compare_caption_commit, m.compare_caption_paxos];
  const ROWS = [
    [m.compare_letter, m.compare_letter_commit, m.compare_letter_paxos],
    [m.compare_survivors, m.compare_survivors_commit, m.compare_survivors_paxos],
    [m.compare_veto, m.compare_veto_commit, m.compare_veto_paxos],
  ] as const;

  const protocols = playableProtocols();
  const titles = $derived(RAID_LESSONS.map((id) => protocolIn(protocols, protocolOfLesson(id)).cast.title()));

  interface Game {
    readonly text: string;
    readonly own: boolean;
  }

  async function gameOf(id: string): Promise<Game> {
    const kept = recallRaidRecord(id);
    if (kept !== null) return { text: kept, own: true };
    const protocol = await protocolIn(protocols, protocolOfLesson(id)).full.load();
    const lesson = findBuiltInLesson([protocol], id);
    if (lesson === null) throw new RangeError(`unknown lesson: ${id}`);
    return { text: writeRecord(playByBots(protocol, lesson)), own: false };
  }

  const games = async () => ({ default: await Promise.all(RAID_LESSONS.map(gameOf)) });

  const sidesOf = (played: readonly Game[]) =>
    played.map(({ text, own }, i) => ({
      text,
      heading: (own ? m.compare_own : m.compare_bots)({ protocol: titles[i] ?? '' }),
      caption: CAPTIONS[i]?.() ?? '',
    }));
</script>

<div class="page-body medium stack-4 one-column">
  <header class="stack-2">
    <h1 class="heading-6">{m.course_item_side_by_side()}</h1>
    <p class="large">{m.compare_words()}</p>
  </header>
  {#each ROWS as [question, ...answers] (question)}
    <section class="stack-2">
      <h2 class="heading-4">{question()}</h2>
      <dl>
        {#each answers as answer, i (answer)}
          <div>
            <dt class="eyebrow">{titles[i]}</dt>
            <dd>{answer()}</dd>
          </div>
        {/each}
      </dl>
    </section>
  {/each}
  <p class="muted">{m.compare_key()}</p>
  <Later part={games} onshown={() => progress.finish('side-by-side')}>
    {#snippet children(played: readonly Game[])}
      <SideBySide sides={sidesOf(played)} />
    {/snippet}
  </Later>
  <p>{m.compare_systems()}</p>
  <NextInCourse after="side-by-side" />
</div>

<style>
  dl {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: var(--s-4);
  }
</style>
