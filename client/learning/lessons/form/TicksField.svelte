<script lang="ts" generics="Value extends string">
  import type { LessonForm } from './form.ts';

  interface Props {
    editing: LessonForm;
    path: string;
    legend: string;
    options: readonly Value[];
    words: (value: Value) => string;
    /** An omitted list stands for all the options. */
    allByDefault?: boolean;
  }
  let { editing, path, legend, options, words, allByDefault = false }: Props = $props();

  const chosen = $derived(
    allByDefault && editing.at(path) === undefined
      ? options
      : editing.listAt(path).filter((one): one is Value => typeof one === 'string'),
  );
  /** Includes values that are no longer options, such as the seats of a removed army, so that they can be unticked. */
  const shown = $derived([...new Set([...options, ...chosen])]);

  function toggle(value: Value, on: boolean): void {
    const next = on ? [...chosen, value] : chosen.filter((other) => other !== value);
    const isAll = next.length === options.length && options.every((one) => next.includes(one));
    editing.set(path, allByDefault && isAll ? undefined : next);
  }
</script>

<fieldset>
  <legend class="legend">{legend}</legend>
  <div class="wrap-0-3">
    {#each shown as value (value)}
      <label class="option">
        <input
          class="tick-box"
          type="checkbox"
          data-path={path}
          checked={chosen.includes(value)}
          onchange={(event) => toggle(value, event.currentTarget.checked)}
        />{words(value)}
      </label>
    {/each}
  </div>
  {#each editing.faultsWithin(path) as fault (fault)}<p class="fault-text">{fault}</p>{/each}
</fieldset>
