<script lang="ts" module>
  export type Pane = 'diagram' | 'moves' | 'verdict' | 'facts';
</script>

<script lang="ts">
  import { keyOf } from '../../platform/browser/keyboard.ts';
  import { m } from '../../platform/i18n/generated/messages.js';

  /** `id` is the panel's. A tab's own id is that and its pane. */
  let { id, panes, pane, onpick }: { id: string; panes: readonly Pane[]; pane: Pane; onpick: (pane: Pane) => void } =
    $props();

  const NAMES = {
    diagram: m.replay_show_diagram,
    moves: m.move_list,
    verdict: m.verdict_heading,
    facts: m.replay_show_facts,
  };

  function press(event: KeyboardEvent): void {
    const by = { ArrowLeft: -1, ArrowRight: 1 }[keyOf(event)];
    const next = by === undefined ? undefined : panes.at((panes.indexOf(pane) + by) % panes.length);
    if (next === undefined) return;
    event.preventDefault();
    onpick(next);
    document.getElementById(`${id}-${next}`)?.focus();
  }
</script>

<div class="screen-only" role="tablist" aria-label={m.replay_stage()}>
  {#each panes as one (one)}
    <button
      class="bare-button"
      id="{id}-{one}"
      role="tab"
      aria-selected={one === pane}
      aria-controls={id}
      tabindex={one === pane ? 0 : -1}
      onclick={() => onpick(one)}
      onkeydown={press}
    >
      {NAMES[one]()}
    </button>
  {/each}
</div>

<style>
  div {
    display: flex;
    grid-area: tabs;
    border-block: 1px solid var(--edge);
    background: var(--paper);
  }
  button {
    flex: auto;
    min-height: var(--touch);
    padding: 0;
    outline-offset: -2px;
    color: var(--ink-2);
    font: 600 var(--text-1) var(--font-body);
  }
  [aria-selected='true'] {
    background: var(--raised);
    box-shadow: inset 0 -3px var(--action);
    color: var(--ink);
  }
</style>
