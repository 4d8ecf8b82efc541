<script lang="ts" module>
  export type View = 'board' | 'letters' | 'questions' | 'moves' | 'diagram';
</script>

<script lang="ts">
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';

  /** Below a laptop's width, a replay shows one view at a time. */
  let { views, view = $bindable() }: { views: readonly View[]; view: View } = $props();

  const TABS = {
    board: ['table', m.replay_show_board],
    letters: ['letters', m.replay_show_letters],
    questions: ['fork', m.line_ask],
    moves: ['list', m.move_list],
    diagram: ['diagram', m.replay_show_diagram],
  } as const;
</script>

<div class="tabs screen-only" role="group" aria-label={m.replay_picture()}>
  {#each views as one (one)}
    {const [icon, name] = $derived(TABS[one])}
    <button class="bare-button" aria-pressed={one === view} onclick={() => (view = one)}>
      <Icon name={icon} />{name()}
    </button>
  {/each}
</div>

<style>
  .tabs {
    display: flex;
    border-top: 1px solid var(--edge);
    background: var(--sunk);
  }
  button {
    display: flex;
    flex: auto;
    align-items: center;
    justify-content: center;
    gap: var(--s-1);
    min-height: 2.5rem;
    padding: 0 2px;
    color: var(--ink-2);
    font-size: var(--text-1);
    line-height: 1.1;
    outline-offset: -3px;
  }
  button :global(.icon) {
    width: 1.125rem;
    height: 1.125rem;
  }
  [aria-pressed='true'] {
    background: var(--raised);
    box-shadow: inset 0 -3px var(--action);
    color: var(--ink);
  }
  @media (forced-colors: active) {
    [aria-pressed='true'] {
      text-decoration: underline;
    }
  }
</style>
