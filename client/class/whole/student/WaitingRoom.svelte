<script lang="ts">
  import { findProtocol } from '#shared/engine/game/protocol-id.ts';
  import type { StudentView } from '#shared/wire/class-view.ts';
  import { withBase } from '#client/platform/browser/base.ts';
  import { m } from '#messages';
  import { formatCode } from '#client/platform/net/credentials.ts';
  import Emblem from '#client/ui/parts/Emblem.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import Term from '#client/ui/parts/Term.svelte';
  import { playableProtocols } from '#client/protocol.ts';
  import PersonName from '#client/game/room/PersonName.svelte';
  import { sentences } from '#client/ui/words/text.ts';
  import HomeworkList from '../../homework/student/HomeworkList.svelte';
  import TryOut from '#client/game/room/lobby/TryOut.svelte';

  let { view, onmarks }: { view: StudentView; onmarks: () => void } = $props();

  const protocols = playableProtocols();

  const ROLES = ['P1', 'A1'] as const;

  /** Undefined if the meeting has no games. */
  const played = $derived(findProtocol(protocols, view));
  const words = $derived(played?.live.value?.classWords);
  const mayTry = $derived(played?.live.value?.tryOut !== undefined && view.beforeBriefing !== true);
  /** A try ends when it is no longer offered. */
  let isTrying = $derived.by(() => {
    void mayTry;
    return false;
  });
  $effect(() => played?.live.prefetch());
</script>

{#if isTrying}
  <TryOut of={view} seats={ROLES.toReversed()} onclose={() => (isTrying = false)} />
{:else}
  <section class="page-body narrow stack-3">
    <p class="line-1"><Emblem army={1} /><Emblem army={2} /><Emblem army={3} /></p>
    <h1 class="heading-6">{m.class_waiting_heading()}</h1>
    <p class="eyebrow breaks">{view.className ?? m.class_title({ code: formatCode(view.code) })}</p>
    <div class="card stack-2 pad-4">
      <p>
        {m.class_waiting_as()} <b class="heading-4"><PersonName name={view.name} /></b>
      </p>
      {#if played}
        <p role="status">
          {view.waiting > 1 ? m.class_waiting_many({ count: view.waiting }) : m.class_waiting_one()}
        </p>
      {/if}
    </div>
    {#if mayTry}
      <button class="button primary main-button" onclick={() => (isTrying = true)}>
        {m.try_seats()}
      </button>
    {/if}
    <HomeworkList {view} />
    <p class="wrap-2">
      <button class="button" aria-haspopup="dialog" onclick={onmarks}><Icon name="slip" />{m.own_term()}</button>
      <a class="button" href={withBase('/replay')}><Icon name="play" />{m.library_mine()}</a>
    </p>
    <p class="muted large">{played ? m.class_waiting_words() : m.class_waiting_brief()}</p>
    {#if played}
      {const { cast } = $derived(played)}
      {#if !mayTry}
        <section class="stack-1">
          <h2 class="heading-4">{m.class_waiting_game()}</h2>
          <p>{sentences([words?.task(), m.class_waiting_captured()])}</p>
          {#each ROLES as seat (seat)}
            <p class="capital"><b>{cast.role(seat)}</b><Term of={cast.term(seat)} />: {words?.role(seat)}</p>
          {/each}
        </section>
      {/if}
      {#if view.marks.graded}<p>{m.marks_games_are_free()}</p>{/if}
    {/if}
  </section>
{/if}
