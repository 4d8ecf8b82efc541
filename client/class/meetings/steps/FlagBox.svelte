<script lang="ts" generics="Flag extends string, Step extends Partial<Record<Flag, true>>">
  import TickBox from '#client/ui/parts/TickBox.svelte';

  /** A tick box for a field of a step that is either true or missing. */
  interface Props {
    step: Step;
    flag: Flag;
    label: string;
    onchange: (step: Step) => void;
  }
  let { step, flag, label, onchange }: Props = $props();

  function toggle(on: boolean): void {
    const changed = { ...step, [flag]: true };
    if (!on) Reflect.deleteProperty(changed, flag);
    onchange(changed);
  }
</script>

<TickBox {label} checked={step[flag] === true} onchange={toggle} />
