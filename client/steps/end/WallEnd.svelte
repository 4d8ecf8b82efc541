<script lang="ts">
  import { isTaking } from '../../../shared/class/state/assignments.ts';
  import { lessonWith } from '../../../shared/lessons/built-in.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import { classPart } from '../../class/load-parts.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Said from '../../lessons/Said.svelte';
  import { chosenHost, hostsFor, joinLink } from '../../net/invite-address.ts';
  import QrCode from '../../parts/QrCode.svelte';
  import { deadlineWords } from '../../words/dates.ts';
  import { homeworkTitle } from '../../words/homework.ts';
  import WallTerms from '../ticket/WallTerms.svelte';
  import { LOCATED } from '../../../shared/protocols.ts';

  /** The key points, beside the class's open homework or else the textbook's terms. */
  let { view }: { view: DeskView } = $props();

  const takeaways = $derived(classPart(view.settings.room, 'dashboard')?.lecture.takeaways ?? []);
  /** A meeting without missions gets the key points of its last lesson. */
  const last = $derived(view.played.findLast(({ meeting }) => meeting === view.meeting));
  const hasMissions = $derived(view.agenda.steps.some(({ kind }) => kind === 'missions'));
  const cards = $derived(hasMissions ? [] : (lessonWith(LOCATED, last?.lesson ?? '')?.cards.slice(0, 3) ?? []));
  /** The newest two, because more QR codes would be too small to scan. */
  const homework = $derived(view.assignments.filter((one) => !one.records && isTaking(one, Date.now())).slice(-2));
</script>

<div class="paper">
  <div class="points">
    <h1>{m.wall_remember()}</h1>
    <ol class="points">
      {#each cards as { text }, i (i)}<li><Said {text} /></li>
      {:else}
        {#each takeaways as words, i (i)}<li>{words()}</li>{/each}
      {/each}
    </ol>
    {#if last !== undefined}<p>{m.wall_thanks()}</p>{/if}
  </div>
  {#if homework.length === 0}<WallTerms of={view.settings.room} />{:else}
    <section class="points">
      <h2>{m.homework_heading()}</h2>
      <ul>
        {#each homework as one (one.assignment)}
          {@const link = `${joinLink(chosenHost(hostsFor(location, view.lan)), view.code)}/assignment/${one.assignment}`}
          <li>
            <QrCode text={link} label={m.desk_qr({ address: link })} />
            <p class="bold breaks">{homeworkTitle(one)}</p>
            {#if one.until !== null}<p>{m.assign_until_time({ time: deadlineWords(one.until) })}</p>{/if}
          </li>
        {/each}
      </ul>
      <p class="muted">{m.homework_on_phones()}</p>
    </section>
  {/if}
</div>

<style>
  .paper {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: 4vw;
    min-height: 0;
    padding: 2vh 4vw;
    font-size: min(3.2vh, 1.9vw);
  }
  .points {
    display: grid;
    gap: 3vh;
  }
  h1,
  h2 {
    font: 400 5vh / 1.2 var(--font-display);
    color: var(--ink-2);
  }
  ol {
    padding-left: 1.6em;
    list-style: decimal;
    font: 700 min(3.9vh, 2.2vw) / 1.25 var(--font-display);
  }
  section {
    text-align: center;
  }
  ul {
    display: grid;
    grid-auto-columns: min(22vw, 40vh);
    grid-auto-flow: column;
    justify-content: center;
    gap: 3vw;
  }
</style>
