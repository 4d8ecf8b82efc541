<script lang="ts">
  import { tick } from 'svelte';
  import { SLIDE_LIMITS } from '#shared/class/meetings/agenda/agenda.ts';
  import { m } from '#messages';
  import { showFormulaErrors } from '#client/ui/parts/Formula.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import LimitedField from '#client/ui/parts/LimitedField.svelte';
  import MoveButtons from '#client/ui/parts/MoveButtons.svelte';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import OwnSlide from './OwnSlide.svelte';
  import RichFields from '#client/learning/questions/RichFields.svelte';

  interface Props {
    slides: readonly string[];
    rich: boolean | undefined;
    onchange: (slides: readonly string[]) => void;
    onrich: () => void;
  }
  let { slides, rich, onchange, onrich }: Props = $props();

  showFormulaErrors();

  let list = $state<HTMLElement>();
  const readable = $state<boolean[]>([]);

  const spliced = (at: number, count: number, ...texts: readonly string[]): readonly string[] => [
    ...slides.slice(0, at),
    ...texts,
    ...slides.slice(at + count),
  ];

  async function change(changed: readonly string[], at: number): Promise<void> {
    onchange(changed);
    await tick();
    list?.children[at]?.querySelector('textarea')?.focus();
  }
</script>

<p class="small muted">{m.slides_help()}</p>
<ol class="stack-4" bind:this={list}>
  {#each slides as text, at (at)}
    {const number = $derived(at + 1)}
    <li class="side-by-side" style:--side="18rem">
      <RichFields {rich} {onrich}>
        <LimitedField
          code
          label={m.slides_number({ number })}
          rows={7}
          most={SLIDE_LIMITS.text}
          placeholder={m.slides_example()}
          value={text}
          oninput={(typed: string) => onchange(spliced(at, 1, typed))}
        />
      </RichFields>
      <div class="stack-1">
        <span class="muted small">{m.slides_preview()}</span>
        <div inert>
          <OwnSlide
            preview
            {rich}
            text={text.slice(0, SLIDE_LIMITS.text)}
            onfit={(fits: boolean) => (readable[at] = fits)}
          />
        </div>
        <p class="fault-text small no-gap" role="status">{readable[at] === false ? m.slides_too_small() : ''}</p>
        {#if slides.length > 1}
          <p class="line-1">
            <MoveButtons name={m.slides_number({ number })} items={slides} {at} onmove={onchange} />
            <SureButton
              icon
              label={m.slides_remove({ number })}
              sure={m.keep_delete_sure()}
              onsure={() => void change(spliced(at, 1), Math.max(0, at - 1))}
            >
              <Icon name="bin" />
            </SureButton>
          </p>
        {/if}
      </div>
    </li>
  {/each}
</ol>
{#if slides.length < SLIDE_LIMITS.slides}
  <p>
    <button class="button" type="button" onclick={() => void change([...slides, ''], slides.length)}>
      {m.slides_add()}
    </button>
  </p>
{:else}
  <p class="small muted">{m.slides_full({ most: SLIDE_LIMITS.slides })}</p>
{/if}
