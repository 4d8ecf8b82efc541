<script lang="ts" generics="Value">
  /** A group of radio buttons. None is checked if `value` isn't among the options. */
  interface Props {
    legend: string;
    options: readonly (readonly [value: Value, label: string, hint?: string | undefined])[];
    value: Value;
    onchange: (value: Value) => void;
    /** Shares a row with other elements, so there is no room for the legend. */
    inline?: boolean;
  }
  let { legend, options, value, onchange, inline = false }: Props = $props();

  const uid = $props.id();

  const isChecked = (option: Value): boolean => JSON.stringify(option) === JSON.stringify(value);
  const hint = $derived(options.find(([option]) => isChecked(option))?.[2] ?? null);
</script>

<fieldset class={{ inline }} aria-describedby={hint === null ? null : `${uid}-hint`}>
  <legend class={['legend', { hidden: inline }]}>{legend}</legend>
  <div class="options line-1">
    {#each options as [option, label] (label)}
      <label>
        <input
          class="hidden"
          type="radio"
          name={uid}
          checked={isChecked(option)}
          onchange={() => onchange(option)}
        /><span class="tap-line framed">
          {label}
        </span>
      </label>
    {/each}
  </div>
  {#if hint !== null}<p class="small quiet" id="{uid}-hint">{hint}</p>{/if}
</fieldset>

<style>
  label {
    position: relative;
    display: inline-flex;
  }
  span {
    padding: 0 var(--s-3);
    cursor: pointer;
  }
  span:hover {
    background: var(--sunk);
  }
  input:checked + span {
    border-color: var(--action);
    background: var(--action);
    color: var(--on-action);
    font-weight: 600;
  }
  input:focus-visible + span {
    outline: 3px solid var(--focus);
    outline-offset: 2px;
  }
  p {
    padding-top: var(--s-1);
  }
  .inline .options {
    gap: 0;
  }
  .inline span {
    min-height: 2.25rem;
    border-radius: 0;
  }
  @media (max-width: 36rem) {
    .inline label {
      flex: 1 1 auto;
    }
    .inline span {
      flex: 1;
      justify-content: center;
      min-height: var(--touch);
      padding: 0 var(--s-2);
      font-size: var(--text-1);
    }
  }
</style>
