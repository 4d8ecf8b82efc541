<script lang="ts" generics="Value extends string">
  interface Props {
    label: string;
    value: string;
    options: readonly (readonly [value: Value, words: string])[];
    path?: string;
    error?: string | null;
    onchoose: (value: Value) => void;
  }
  let { label, value, options, path, error = null, onchoose }: Props = $props();

  const uid = $props.id();
  const known = $derived(options.some(([one]) => one === value));
</script>

<div class="stack-1">
  <label class="muted small" for={uid}>{label}</label>
  <select
    {value}
    class="select wide-select"
    id={uid}
    data-path={path}
    aria-invalid={error !== null}
    aria-describedby={error === null ? null : `${uid}-error`}
    onchange={(event) => {
      const chosen = options.find(([one]) => one === event.currentTarget.value);
      if (chosen !== undefined) onchoose(chosen[0]);
    }}
  >
    <!-- A hand-written value that matches no option stays until the author selects another. -->
    {#if !known}<option {value} disabled>{value}</option>{/if}
    {#each options as [one, words] (one)}<option value={one}>{words}</option>{/each}
  </select>
  {#if error !== null}<p class="fault-text small" id="{uid}-error">{error}</p>{/if}
</div>

<style>
  div {
    align-content: start;
  }
</style>
