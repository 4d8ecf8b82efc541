<script lang="ts" generics="Value extends string">
  interface Props {
    label: string;
    value: string;
    options: readonly (readonly [value: Value, words: string])[];
    path?: string;
    onchoose: (value: Value) => void;
  }
  let { label, value, options, path, onchoose }: Props = $props();

  const uid = $props.id();
  const known = $derived(options.some(([one]) => one === value));
</script>

<label for={uid}>
  <span class="muted small">{label}</span>
  <select
    class="select wide-select"
    id={uid}
    data-path={path}
    onchange={(event) => {
      const chosen = options.find(([one]) => one === event.currentTarget.value);
      if (chosen !== undefined) onchoose(chosen[0]);
    }}
  >
    <!-- A hand-written value that matches no option stays until the author selects another. -->
    {#if !known}<option {value} selected disabled>{value}</option>{/if}
    {#each options as [one, words] (one)}<option value={one} selected={one === value}>{words}</option>{/each}
  </select>
</label>

<style>
  label {
    display: grid;
    align-content: start;
    gap: 0.35rem;
    min-width: 0;
  }
</style>
