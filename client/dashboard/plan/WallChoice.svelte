<script lang="ts">
  import type { WallScene } from '../../../shared/compat/views.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { SCENE_NAMES } from './plan-words.ts';

  /** Names the wall's current scene, so the instructor need not turn round. A scene can be held until the next step. */
  let { model, view }: { model: ClassModel; view: DeskView } = $props();

  const uid = $props.id();
  const HELD = ['code', 'seats', 'game', 'end'] as const satisfies readonly WallScene[];

  const { held } = $derived(view.plan);
  const isPresented = $derived(model.debrief.cursor !== null);
  const scene = $derived(isPresented ? 'replay' : view.plan.scene);
  /** An open question or a presented game always stays on the wall. */
  const fixed = $derived(isPresented || (view.discussion !== null && view.discussion.outcome === null));

  function hold(value: string): void {
    const chosen = HELD.find((one) => one === value) ?? null;
    void model.teach({ type: 'hold-wall', scene: chosen });
  }
</script>

<div class="wall">
  <label for="{uid}-wall">{m.plan_wall()}</label>
  {#if fixed}
    <b>{SCENE_NAMES[scene]()}</b>
  {:else}
    <select id="{uid}-wall" value={held ? scene : ''} onchange={({ currentTarget }) => hold(currentTarget.value)}>
      <option value="">{held ? m.plan_wall_follow() : SCENE_NAMES[scene]()}</option>
      {#each HELD as one (one)}
        {#if held || one !== scene}<option value={one}>{SCENE_NAMES[one]()}</option>{/if}
      {/each}
    </select>
  {/if}
  <a href="/desk/{view.code}/wall" target="_blank">{m.plan_wall_open()}</a>
</div>

<style>
  .wall {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: 0 var(--s-3);
    color: var(--on-valley-2);
  }
  label {
    grid-column: 1;
    font-size: 0.875rem;
  }
  b,
  select {
    grid-column: 1 / -1;
    min-width: 0;
    color: var(--on-valley);
    font: 600 1rem / 1.3 var(--font-body);
  }
  select {
    min-height: 2.25rem;
    padding: 0;
    border: 0;
    background: none;
    text-overflow: ellipsis;
    cursor: pointer;
  }
  option {
    background: var(--valley);
    color: var(--on-valley);
  }
  a {
    grid-area: 1 / 2;
    padding: 0.3rem 0;
    color: var(--on-valley);
    font-size: 0.875rem;
  }
  .wall :focus-visible {
    outline-color: var(--lantern);
  }
</style>
