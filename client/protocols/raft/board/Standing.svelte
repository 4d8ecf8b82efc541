<script lang="ts">
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import Crest from './Crest.svelte';
  import { termColour } from './places.ts';
  import type { ServerView } from './view.ts';

  /** A server's crest, role, term and vote. `answer`: its response to the letter that has just arrived. */
  interface Props {
    id: number;
    server: ServerView;
    names: readonly string[];
    answer: 'accepted' | 'refused' | undefined;
  }
  let { id, server, names, answer }: Props = $props();

  const { name, role, term, votedFor, outage } = $derived(server);
</script>

<div class="standing">
  <span class="hidden">{m.raft_board_general({ who: name })}</span>
  <Crest {id} {name} />
  {#if answer}
    <span class="answer"><Icon name={answer === 'refused' ? 'close' : 'check'} /></span>
  {/if}
  <p class="line-0">
    {#if role !== undefined}<b class={role}>{m.raft_board_role({ role })}</b>{/if}
    {#if term !== undefined}
      <span class="term" style:background={termColour(term)}>
        {m.raft_board_term({ term })}
      </span>
    {/if}
    {#if outage !== undefined}
      <small class="outage">{outage === 'down' ? m.raft_board_down() : m.raft_board_cut_off()}</small>
    {:else if votedFor !== undefined}
      <small>{votedFor === null ? m.raft_board_no_vote() : m.raft_board_vote({ who: names[votedFor] ?? '' })}</small>
    {/if}
  </p>
</div>

<style>
  .standing {
    position: relative;
    display: flex;
    grid-area: standing;
    align-items: center;
    gap: 0.2em;
  }
  p {
    gap: 1px 0.25em;
    font-size: var(--standing-size, 1em);
    white-space: nowrap;
  }
  .leader {
    padding: 0.1em 0.45em;
    border-radius: var(--r-round);
    outline: 1px solid transparent;
    background: var(--action);
    color: var(--on-action);
  }
  .follower {
    font-weight: 400;
  }
  .term {
    padding: 0.1em 0.2em;
    border-radius: 0.25em;
    color: var(--on-bright);
    font-size: 0.92em;
  }
  small {
    width: var(--vote-width, 100%);
    color: var(--ink-2);
    font-size: 0.88em;
  }
  .outage {
    color: var(--violation);
    font-weight: 700;
  }
  .answer {
    position: absolute;
    z-index: 1;
    top: calc(50% + 0.3em);
    left: -0.15em;
    display: flex;
    border: 1px solid var(--ink);
    border-radius: 50%;
    background: var(--raised);
  }
  .answer :global(.icon) {
    width: 0.95em;
    height: 0.95em;
  }
</style>
