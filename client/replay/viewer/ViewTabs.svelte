<script lang="ts" module>
  export type View = 'board' | 'notebooks' | 'letters' | 'questions' | 'moves' | 'diagram';
</script>

<script lang="ts">
  import { m } from '../../platform/i18n/generated/messages.js';
  import Icon from '../../ui/parts/Icon.svelte';

  /** Below a laptop's width, a replay shows one view at a time. `isTable`: the board has only the table of rounds. */
  let { views, view = $bindable(), isTable }: { views: readonly View[]; view: View; isTable: boolean } = $props();

  const TABS = {
    board: ['table', () => (isTable ? m.replay_show_table() : m.replay_show_board())],
    notebooks: ['notes', m.replay_show_notebooks],
    letters: ['letters', m.replay_show_letters],
    questions: ['fork', m.line_ask],
    moves: ['list', m.move_list],
    diagram: ['diagram', m.replay_show_diagram],
  } as const;
</script>

<div class="tabs screen-only" role="group" aria-label={m.replay_picture()}>
  {#each views as one (one)}
    {@const [icon, name] = TABS[one]}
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
    display: grid;
    flex: auto;
    place-content: center;
    justify-items: center;
    min-height: var(--touch);
    padding: 0 2px;
    color: var(--ink-2);
    font-size: var(--text-1);
    line-height: 1.1;
    outline-offset: -3px;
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
