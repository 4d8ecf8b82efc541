<script lang="ts">
  import { isAcceptor, proposersOf, type Seat } from '#shared/engine/game/seats.ts';
  import { mayAccuse } from '#shared/protocols/paxos/march/decide.ts';
  import { ACCUSE_FROM_MS } from '#shared/protocols/paxos/march/header.ts';
  import { m } from '#messages';
  import Badge from '#client/ui/parts/Badge.svelte';
  import { useCast } from '#client/ui/parts/cast.ts';
  import type { MarchDeskState } from './at-desk.svelte.ts';
  import { requestsFrom } from './reading.ts';

  /** The suspects, each with what a general saw them do. `rule` says what it takes to accuse, and what is at stake. */
  let { at, rule }: { at: MarchDeskState; rule: string } = $props();

  const { play, submission, now } = $derived(at);
  const cast = useCast();
  const seconds = $derived(Math.ceil((ACCUSE_FROM_MS - now) / 1000));
  const votesFor = (suspect: Seat): number =>
    [...play.view.votes.values()].filter(({ seat }) => seat === suspect).length;
  const heading = $derived.by(() => {
    const { accusation } = play.view;
    if (accusation !== null) return m.march_accuse_over();
    return seconds > 0 ? m.march_accuse_later({ seconds }) : m.march_accuse_title();
  });
</script>

<p>{rule}</p>
<p class="bold">{heading}</p>
<div class="suspects">
  {#each proposersOf(play.header.armies).filter((seat) => seat !== play.seat) as seat (seat)}
    {const count = $derived(votesFor(seat))}
    <div class="stack-1">
      <button
        aria-pressed={play.view.votes.get(play.seat)?.seat === seat}
        class="button breaks"
        type="button"
        disabled={!mayAccuse(play.view, now)}
        onclick={() => submission.submit({ type: 'accuse', seat })}
      >
        <Badge {seat} />{cast.sentence(cast.label(seat))}
        <span class="votes small" aria-hidden="true">{count > 0 ? m.march_votes({ count }) : ''}</span>
      </button>
      {#if isAcceptor(play.seat)}
        <p class="small muted">{m.march_seen(requestsFrom(play.view, seat))}</p>
      {/if}
    </div>
  {/each}
</div>
{#if !isAcceptor(play.seat)}<p>{m.march_votes_against({ count: votesFor(play.seat) })}</p>{/if}

<style>
  .suspects {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 20rem), 1fr));
    gap: var(--s-2) var(--s-4);
  }
  button[aria-pressed='true'] {
    background: var(--action);
    color: var(--on-action);
  }
  .votes {
    flex: none;
    width: 4em;
    margin-left: auto;
  }
</style>
