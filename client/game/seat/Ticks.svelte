<script lang="ts" generics="Value extends string">
  interface Props {
    legend: string;
    options: readonly Value[];
    name: (value: Value) => string;
    ticked: Value[];
  }
  let { legend, options, name, ticked = $bindable() }: Props = $props();
</script>

<fieldset class="wrap-0-3">
  <legend class="legend">{legend}</legend>
  {#each options as value (value)}
    <label class="option breaks">
      <input class="small-tick-box" type="checkbox" {value} bind:group={ticked} />{name(value)}
    </label>
  {/each}
</fieldset>
