<script lang="ts">
  import type { StudentView } from '#shared/wire/class-view.ts';
  import { withBase } from '#client/platform/browser/base.ts';
  import { showNewScreen } from '#client/platform/browser/keep-focus.ts';
  import { m } from '#messages';
  import { formatCode } from '#client/platform/net/credentials.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import Later from '#client/ui/parts/Later.svelte';
  import PersonName from '#client/game/room/PersonName.svelte';
  import { isTodaysSitting } from '../../base/dates.ts';
  import HomeworkList from '../../homework/student/HomeworkList.svelte';

  let { view, onattend, onmarks }: { view: StudentView; onattend: () => void; onmarks: () => void } = $props();

  const cameAt = $derived(view.recess?.cameAt ?? null);
  const isOver = $derived(isTodaysSitting(cameAt, Date.now()));
  const heading = $derived(
    isOver ? m.class_over() : view.recess ? m.class_recess() : m.term_meeting({ meeting: view.marks.meeting }),
  );

  // Reset the scroll position, which may still be far down the exit ticket's results.
  $effect(() => {
    if (isOver) void showNewScreen();
  });
</script>

<section class="page-body narrow one-column stack-4">
  <div class="stack-1">
    <h1 class="heading-6">{heading}</h1>
    <p class="eyebrow breaks">{view.className ?? m.class_title({ code: formatCode(view.code) })}</p>
    <p class="breaks">
      <b><PersonName name={view.name} /></b>
    </p>
  </div>
  {#if !view.recess && view.lockedOut}
    <p class="card pad-4" role="status">{m.locked_out()}</p>
  {:else if !view.recess}
    <div class="card stack-2 pad-4">
      <p class="breaks" role="status">
        {#if view.earlierTicket}
          {m.sitting_earlier_ticket()}
        {:else}
          {view.guestOf === undefined ? m.class_absent_words() : m.sitting_guest_words({ section: view.guestOf })}
        {/if}
      </p>
      <button class={['button', { primary: view.guestOf === undefined && !view.earlierTicket }]} onclick={onattend}>
        {view.guestOf === undefined ? m.homework_meeting_join() : m.sitting_sit_in()}
      </button>
    </div>
  {:else if !isOver}
    <p class="muted">{m.class_recess_words()}</p>
  {/if}
  <HomeworkList {view} />
  <p class="wrap-2">
    <button class="button" aria-haspopup="dialog" onclick={onmarks}><Icon name="slip" />{m.own_term()}</button>
    <a class="button" href={withBase('/replay')}><Icon name="play" />{m.library_mine()}</a>
  </p>
  {#if isOver && cameAt !== null}
    <Later part={() => import('../../meetings/student/OwnGames.svelte')}>
      {#snippet children(OwnGames)}<OwnGames code={view.code} since={cameAt} />{/snippet}
    </Later>
  {/if}
</section>
