<script lang="ts">
  /** A radio button on a line of its own, for options that each need a few words of detail. */
  interface Props {
    name: string;
    label: string;
    hint: string;
    checked: boolean;
    onchoose: () => void;
  }
  let { name, label, hint, checked, onchoose }: Props = $props();

  const uid = $props.id();
</script>

<label class="row-2">
  <input
    class="tick-box"
    type="radio"
    {name}
    aria-labelledby="{uid}-label"
    aria-describedby="{uid}-hint"
    {checked}
    onchange={onchoose}
  />
  <span class="breaks">
    <bdi class="bold" id="{uid}-label">{label}</bdi>
    <span class="small muted" id="{uid}-hint">{hint}</span>
  </span>
</label>

<style>
  label {
    min-height: var(--touch);
    padding-block: var(--s-1);
    cursor: pointer;
  }
  label > span {
    display: grid;
    justify-items: start;
    line-height: 1.3;
  }
</style>
