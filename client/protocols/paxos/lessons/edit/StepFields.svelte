<script lang="ts">
  import { TURN_GOALS } from '#shared/protocols/paxos/play/scene/scene.ts';
  import { acceptorsOf, proposersOf, seatsOf, type Seat } from '#shared/engine/game/seats.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { seatLabel } from '#client/ui/words/seats.ts';
  import type { EditedLesson } from './edited-lesson.svelte.ts';
  import FlagField from '#client/learning/lessons/form/FlagField.svelte';
  import { focusField } from '#client/learning/lessons/form/focus-field.ts';
  import ListOf from '#client/learning/lessons/form/ListOf.svelte';
  import { anyLetter, seatOptionsWithAny, seatOptions, stepOptions, topicOptions } from './options.ts';
  import PickField from '#client/learning/lessons/form/PickField.svelte';
  import SelectField from '#client/learning/lessons/form/SelectField.svelte';
  import TextPair from '#client/learning/lessons/form/TextPair.svelte';
  import TicksField from '#client/learning/lessons/form/TicksField.svelte';

  let { editing, path, name }: { editing: EditedLesson; path: string; name: string } = $props();

  const armies = $derived(editing.settings.armies);
  const kind = $derived(editing.textAt(`${path}.do`));
  const isTurn = $derived(TURN_GOALS.some((turn) => turn === kind));
  const narrated = $derived(Object.keys(editing.at(`${path}.say`) ?? {}) as Seat[]);
  const hasOptions = $derived(['open', 'unless', 'letters'].some((key) => editing.at(`${path}.${key}`) !== undefined));
  /** The options stay unfolded when the last one is switched off. */
  let unfolded = $state(false);

  /** The fields that a step of this kind needs. The current ones are kept if they fit. */
  function fieldsOf(next: string): Readonly<Record<string, unknown>> {
    const { by, reach, open, on } = (editing.at(path) ?? {}) as Readonly<Record<string, unknown>>;
    if (TURN_GOALS.some((turn) => turn === next)) return { by: by ?? editing.freshStep.by, reach, open };
    if (next === 'ask') return { topic: editing.hasPaxos ? 'is-chosen' : 'two-generals' };
    if (next === 'rain') return { on: acceptorsOf(armies).find((seat) => seat === on) ?? 'A1' };
    return next === 'raid' || next === 'recover' ? { on: on ?? by ?? 'A1' } : {};
  }

  function chooseKind(next: string): void {
    const { say, letters, unless } = (editing.at(path) ?? {}) as Readonly<Record<string, unknown>>;
    editing.set(path, { do: next, ...fieldsOf(next), letters, say, unless });
  }

  function chooseOfficer(seat: string): void {
    editing.set(`${path}.by`, seat);
    if (!editing.listAt('scene.officers').includes(seat)) editing.add('scene.officers', seat);
  }
</script>

<div class="stack-2" role="group" aria-label={name}>
  <div class="fields side-by-side">
    <PickField {editing} path="{path}.do" label={name} options={stepOptions()} onchoose={chooseKind} />
    {#if isTurn}
      <PickField
        {editing}
        path="{path}.by"
        label={m.own_step_by()}
        options={seatOptions(proposersOf(armies))}
        onchoose={chooseOfficer}
      />
    {:else if kind === 'ask'}
      <PickField {editing} path="{path}.topic" label={m.own_step_topic()} options={topicOptions()} />
    {:else if kind === 'rain' || kind === 'raid' || kind === 'recover'}
      {const seats = $derived(kind === 'rain' ? acceptorsOf(armies) : seatsOf(armies))}
      <PickField {editing} path="{path}.on" label={m.own_step_on()} options={seatOptions(seats)} />
    {/if}
  </div>
  {#if isTurn && editing.hasPaxos}
    <TicksField
      {editing}
      path="{path}.reach"
      legend={m.own_step_reach()}
      options={acceptorsOf(armies)}
      words={seatLabel}
      allByDefault
    />
  {/if}
  {#if editing.faultAt(path) !== null}<p class="fault-text">{editing.faultAt(path)}</p>{/if}
  {#each narrated as seat (seat)}
    {const label = $derived(m.own_step_say({ who: seatLabel(seat) }))}
    <div class="narration stack-1">
      <TextPair {editing} path="{path}.say.{seat}" {label} rows={2} />
      <button
        type="button"
        class="button plain square"
        aria-label={m.own_lesson_take_away({ what: label })}
        onclick={() => editing.set(narrated.length === 1 ? `${path}.say` : `${path}.say.${seat}`, undefined)}
      >
        <Icon name="close" />
      </button>
    </div>
  {/each}
  <details open={unfolded || hasOptions} ontoggle={(event) => (unfolded = event.currentTarget.open)}>
    <summary class="unfolds small">{m.own_step_more()}</summary>
    <div class="stack-2">
      {#key narrated.length}
        <SelectField
          label={m.own_step_add_say()}
          value=""
          options={seatOptions(seatsOf(armies).filter((seat) => !narrated.includes(seat)))}
          onchoose={(seat: string) => {
            editing.set(`${path}.say.${seat}`, {});
            void focusField(`${path}.say.${seat}`);
          }}
        />
      {/key}
      {#if isTurn}<FlagField {editing} path="{path}.open" label={m.own_step_open()} />{/if}
      <FlagField {editing} path="{path}.unless" value="broken" label={m.own_step_unless()} />
      <ListOf
        {editing}
        path="{path}.letters"
        heading={m.own_step_letters()}
        entry={(number: number) => m.own_step_rule({ number })}
        fresh={{ match: { kind: editing.hasPaxos ? 'promise' : 'announce' }, do: 'capture' }}
      >
        {#snippet children(rule: string, i: number)}
          <div class="fields side-by-side">
            <PickField
              {editing}
              path="{rule}.match.kind"
              label={m.own_step_rule({ number: i + 1 })}
              options={anyLetter()}
            />
            <PickField
              {editing}
              path="{rule}.match.from"
              label={m.own_moment_from()}
              options={seatOptionsWithAny(armies)}
            />
            <PickField
              {editing}
              path="{rule}.match.to"
              label={m.own_moment_to()}
              options={seatOptionsWithAny(armies)}
            />
            <PickField
              {editing}
              path="{rule}.do"
              label={m.own_step_fate()}
              options={[
                ['capture', m.own_step_capture()],
                ['hold', m.own_step_hold()],
                ['copy', m.own_step_copy()],
              ]}
            />
          </div>
          {#if editing.faultAt(`${rule}.match`) !== null}
            <p class="fault-text">
              {editing.faultAt(`${rule}.match`)}
            </p>
          {/if}
        {/snippet}
      </ListOf>
    </div>
  </details>
</div>

<style>
  .fields {
    --side: 13rem;
    gap: var(--s-2);
  }
  .narration {
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: start;
  }
</style>
