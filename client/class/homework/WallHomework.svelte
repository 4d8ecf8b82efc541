<script lang="ts" module>
  import { deadlineFor, isOpenForStudent } from '#shared/class/homework/deadlines.ts';
  import type { AssignmentView, DashboardView } from '#shared/wire/class-view.ts';

  /** The two newest assignments that are open to the students in the room. More QR codes would be too small to scan. */
  export function projectedHomework({ assignments, recess, sittings }: DashboardView): readonly AssignmentView[] {
    const section = (recess ?? sittings?.at(-1))?.section ?? null;
    return assignments
      .filter((one) => !one.records && isOpenForStudent(one, Date.now(), 0, section))
      .map((one) => ({ ...one, until: deadlineFor(one, section) }))
      .slice(-2);
  }
</script>

<script lang="ts">
  import { m } from '#messages';
  import { inviteAddress, joinLink } from '../../platform/net/invite-address.svelte.ts';
  import QrCode from '../../ui/parts/QrCode.svelte';
  import { deadlineWords } from '../../ui/words/dates.ts';
  import { homeworkTitle } from '../../ui/words/homework.ts';

  let { view, homework }: { view: DashboardView; homework: readonly AssignmentView[] } = $props();
</script>

<section>
  <h2>{m.homework_heading()}</h2>
  <ul>
    {#each homework as one (one.assignment)}
      {const link = $derived(`${joinLink(inviteAddress(view.lan), view.code)}/assignment/${one.assignment}`)}
      <li>
        <QrCode text={link} label={m.invite_qr({ address: link })} />
        <!-- The title may be truncated, because the page that the QR code opens shows all of it. -->
        <p class="few-lines bold breaks" style:--lines="4" data-cuts><bdi>{homeworkTitle(one)}</bdi></p>
        {#if one.until !== null}<p class="until">{m.assign_until_time({ time: deadlineWords(one.until) })}</p>{/if}
      </li>
    {/each}
  </ul>
</section>

<style>
  section {
    display: grid;
    gap: 3vh;
    font-size: min(3.2vh, 1.9vw);
    text-align: center;
    text-wrap: balance;
  }
  h2 {
    font: 400 5vh / 1.2 var(--font-body);
    color: var(--ink-2);
  }
  ul {
    display: grid;
    grid-auto-columns: min(22vw, 40vh);
    grid-auto-flow: column;
    justify-content: center;
    gap: 3vw;
  }
  .until {
    word-break: keep-all;
  }
</style>
