<script lang="ts">
  import { SABOTAGE_RULES } from '#shared/protocols/paxos/lessons/lesson.ts';
  import { proposersOf } from '#shared/engine/game/seats.ts';
  import { m } from '#messages';
  import type { EditedLesson } from './edited-lesson.svelte.ts';
  import FlagField from '#client/learning/lessons/form/FlagField.svelte';
  import ListOf from '#client/learning/lessons/form/ListOf.svelte';
  import { ruleOptions, seatOptions } from './options.ts';
  import PickField from '#client/learning/lessons/form/PickField.svelte';
  import StepFields from './StepFields.svelte';

  let { editing }: { editing: EditedLesson } = $props();

  const officers = $derived(proposersOf(editing.settings.armies));
  const listed = $derived(editing.listAt('scene.officers'));
  const parts = $derived([
    ['scene.prologue', m.own_scene_prologue(), m.own_scene_prologue_hint(), m.own_scene_prologue_step] as const,
    ['scene.steps', m.own_scene_steps(), m.own_scene_steps_hint(), m.own_scene_step] as const,
  ]);

  function chooseSaboteur(seat: string): void {
    editing.set('saboteur', seat === '' ? undefined : { seat, rule: editing.at('saboteur.rule') ?? SABOTAGE_RULES[0] });
  }
</script>

<section class="stack-4" aria-labelledby="scene-heading">
  <h2 class="heading-5" id="scene-heading">{m.own_scene()}</h2>
  <ListOf
    {editing}
    path="scene.officers"
    heading={m.own_scene_officers()}
    entry={(number: number) => m.own_scene_officer({ number })}
    fresh={officers.find((seat) => !listed.includes(seat)) ?? 'P1'}
  >
    {#snippet children(path: string, i: number)}
      <PickField {editing} {path} label={m.own_scene_officer({ number: i + 1 })} options={seatOptions(officers)} />
    {/snippet}
  </ListOf>
  {#each parts as [path, heading, hint, name] (path)}
    <ListOf
      {editing}
      {path}
      {heading}
      {hint}
      entry={(number: number) => name({ number })}
      fresh={editing.freshStep}
      movable
    >
      {#snippet children(itemPath: string, i: number)}
        <StepFields {editing} path={itemPath} name={name({ number: i + 1 })} />
      {/snippet}
    </ListOf>
  {/each}
  <PickField
    {editing}
    path="saboteur.seat"
    label={m.own_scene_saboteur()}
    options={[['', m.own_scene_nobody()], ...seatOptions(officers)]}
    onchoose={chooseSaboteur}
  />
  {#if editing.at('saboteur') !== undefined}
    <PickField {editing} path="saboteur.rule" label={m.own_scene_sabotage()} options={ruleOptions(SABOTAGE_RULES)} />
    {#if editing.faultAt('saboteur') !== null}<p class="fault-text">{editing.faultAt('saboteur')}</p>{/if}
  {/if}
  <div class="stack-1">
    <FlagField {editing} path="scene.together" label={m.own_scene_together()} />
    <FlagField {editing} path="letters" value="announcements" label={m.own_scene_announcements()} />
  </div>
</section>
