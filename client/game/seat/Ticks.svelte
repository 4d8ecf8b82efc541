<script lang="ts" generics="Value extends string">
  import { withTick } from '../../ui/parts/ticks.ts';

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
      <input
        class="small-tick-box"
        type="checkbox"
        {value}
        bind:checked={() => ticked.includes(value), (isOn) => (ticked = withTick(options, ticked, value, isOn))}
      />{name(value)}
    </label>
  {/each}
</fieldset>
