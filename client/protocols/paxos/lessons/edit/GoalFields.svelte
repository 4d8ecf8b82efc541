<script lang="ts">
  import type { Goal } from '#shared/protocols/paxos/lessons/lesson.ts';
  import { RULES } from '#shared/protocols/paxos/rules.ts';
  import { parseTypedTime } from '../../words/typed-time.ts';
  import { m } from '#messages';
  import { lessonGoalWords } from '#client/ui/words/lessons.ts';
  import type { EditedLesson } from './edited-lesson.svelte.ts';
  import ListOf from '#client/learning/lessons/form/ListOf.svelte';
  import { ruleOptions } from './options.ts';
  import PickField from '#client/learning/lessons/form/PickField.svelte';
  import PlainField from '#client/learning/lessons/form/PlainField.svelte';
  import SelectField from '#client/learning/lessons/form/SelectField.svelte';

  let { editing }: { editing: EditedLesson } = $props();

  const PLAIN = ['consensus', 'undecided', 'broken', 'victory', 'clean', 'decide', 'answer', 'know'] as const;
  const KINDS: readonly (readonly [Goal['kind'], string])[] = $derived([
    ...PLAIN.map((kind) => [kind, lessonGoalWords({ kind })] as const),
    ['chosen', m.own_goal_chosen()],
    ['break', m.own_goal_break()],
    ['delay', m.own_goal_delay()],
  ]);
  const RULE_OPTIONS = $derived(ruleOptions(RULES.map(({ id }) => id)));

  function fresh(kind: Goal['kind']): Goal {
    switch (kind) {
      case 'chosen':
        return { kind, value: '06:00' };
      case 'break':
        return { kind, rule: 'G1' };
      case 'delay':
        return { kind, for: 60_000 };
      default:
        return { kind };
    }
  }
</script>

<ListOf
  {editing}
  path="goals"
  heading={m.lesson_goals()}
  entry={(number: number) => m.own_lesson_goal({ number })}
  fresh={fresh('clean')}
>
  {#snippet children(path: string, i: number)}
    {const kind = $derived(editing.textAt(`${path}.kind`))}
    <SelectField
      label={m.own_lesson_goal({ number: i + 1 })}
      path="{path}.kind"
      value={kind}
      options={KINDS}
      onchoose={(next: Goal['kind']) => editing.set(path, fresh(next))}
    />
    {#if kind === 'chosen'}
      <PlainField {editing} path="{path}.value" label={m.own_goal_time()} parse={parseTypedTime} />
    {:else if kind === 'break'}
      <PickField {editing} path="{path}.rule" label={m.own_goal_rule()} options={RULE_OPTIONS} />
    {:else if kind === 'delay'}
      <PlainField {editing} path="{path}.for" label={m.own_goal_seconds()} unit={1000} />
      <PlainField {editing} path="{path}.budget" label={m.own_goal_budget()} unit={1} />
    {/if}
    {#if editing.faultAt(path) !== null}<p class="fault-text">{editing.faultAt(path)}</p>{/if}
  {/snippet}
</ListOf>
