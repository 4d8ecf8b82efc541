<script lang="ts">
  import { pressedKey } from '#client/platform/browser/keyboard.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { TABS, type DashboardTab } from '../../base/dashboard-address.ts';

  interface Props {
    tab: DashboardTab;
    /** The id of the tab panel. Each tab's id begins with it. */
    panel: string;
    /** How many students have a hand up. The list that names them is on the Teach tab. */
    hands: number;
  }
  let { tab = $bindable(), panel, hands }: Props = $props();

  const WORDS: Readonly<Record<DashboardTab, () => string>> = {
    teach: m.dashboard_tab_teach,
    students: m.dashboard_tab_students,
    meetings: m.dashboard_tab_meetings,
    marks: m.dashboard_tab_marks,
    settings: m.dashboard_tab_settings,
  };

  function move(event: KeyboardEvent): void {
    const at = TABS.indexOf(tab);
    const to = { ArrowRight: at + 1, ArrowLeft: at - 1, Home: 0, End: TABS.length - 1 }[pressedKey(event)];
    if (to === undefined) return;
    event.preventDefault();
    tab = TABS[(to + TABS.length) % TABS.length] ?? tab;
    document.getElementById(`${panel}-${tab}`)?.focus();
  }
</script>

<div class="tabs" role="tablist" aria-label={m.dashboard_tabs()}>
  {#each TABS as one (one)}
    <button
      class="muted bare-button"
      id="{panel}-{one}"
      role="tab"
      aria-selected={tab === one}
      aria-controls={panel}
      tabindex={tab === one ? 0 : -1}
      onclick={() => (tab = one)}
      onkeydown={move}
    >
      {WORDS[one]()}
      {#if one === 'teach' && hands > 0}
        <span class="chip hands" role="img" aria-label={m.dashboard_hands({ count: hands })}>
          <Icon name="hand" />{hands}
        </span>
      {/if}
    </button>
  {/each}
</div>

<style>
  .tabs {
    display: flex;
    min-width: 0;
    overflow-x: auto;
    scrollbar-width: none;
  }
  button {
    min-height: var(--touch);
    padding: 3px var(--s-3) 0;
    border-bottom: 3px solid transparent;
    font-weight: 600;
    white-space: nowrap;
    outline-offset: -3px;
  }
  .hands {
    gap: 2px;
    min-height: 0;
    padding: 0 0.4rem;
    background: var(--focus);
    color: var(--raised);
    vertical-align: middle;
  }
  button:hover {
    background: var(--sunk);
  }
  [aria-selected='true'] {
    border-bottom-color: var(--action);
    color: var(--ink);
  }
  @media (max-width: 36rem) {
    .tabs {
      width: 100%;
    }
    button {
      flex: 1 1 auto;
      padding-inline: 2px;
      font-size: var(--text-1);
    }
  }
  @media (forced-colors: active) {
    button {
      border-bottom-color: Canvas;
    }
  }
</style>
