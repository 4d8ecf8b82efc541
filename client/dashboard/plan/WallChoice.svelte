<script lang="ts">
  import { HELD_SCENES, type Agenda } from '../../../shared/class/plan.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';

  /** Puts the join code or the seats on the projector until the class moves on. */
  let { model, view }: { model: ClassModel; view: DeskView } = $props();

  const uid = $props.id();
  const NAMES = { code: m.plan_wall_code, seats: m.plan_wall_seats };

  const isPresenting = $derived(model.debrief.cursor !== null);

  function show(scene: Agenda['held']): void {
    if (isPresenting) model.debrief.finish();
    void model.teach({ type: 'hold-wall', scene });
  }
</script>

<div class="wall" role="group" aria-labelledby={uid}>
  <p class="spread wrap-0-3 small">
    <span id={uid}>{m.plan_wall()}</span>
    <a href="/desk/{view.code}/wall" target="_blank">{m.plan_wall_open()}</a>
  </p>
  <p class="wrap-0-3">
    {#each [null, ...HELD_SCENES] as scene (scene)}
      {#if scene !== 'seats' || view.rooms.length > 0}
        <button class="toggle" aria-pressed={!isPresenting && scene === view.agenda.held} onclick={() => show(scene)}>
          {scene === null ? m.plan_wall_follow() : NAMES[scene]()}
        </button>
      {/if}
    {/each}
  </p>
</div>

<style>
  a {
    color: inherit;
  }
</style>
