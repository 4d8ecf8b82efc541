<script lang="ts">
  import type { Snippet } from 'svelte';
  import { isOwn, type PosedClassQuestion } from '#shared/class/base/questions.ts';
  import Notebook from '../../ui/board/Notebook.svelte';
  import Stamp from '../../ui/board/Stamp.svelte';
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';
  import { offeredProtocols } from '../../protocol.ts';
  import { optionLabel, optionFaces } from './words.ts';
  import AnswerText from './AnswerText.svelte';
  import { hasFormula } from '../../ui/words/formulas.ts';

  interface Props {
    question: PosedClassQuestion;
    picked?: string | null;
    /** The right option, once it may be shown. */
    key?: string | undefined;
    alsoRight?: readonly string[] | undefined;
    /** Labels the options with letters. An instructor's always have them, since they may refer to each other. */
    lettered?: boolean;
    /** If omitted, the stamps can't be pressed. */
    onpick?: ((id: string) => void) | undefined;
    below?: Snippet<[id: string]>;
  }
  let { question, picked = null, key, alsoRight = [], lettered: isDiscussed = false, onpick, below }: Props = $props();

  const protocols = offeredProtocols();
  /** Titles up to this length fit in one row on a phone. */
  const SHORT = 12;

  const written = $derived(isOwn(question));
  const lettered = $derived(isDiscussed || written);
  const options = $derived(optionFaces(protocols, question));
  const columns = $derived.by(() => {
    const longest = Math.max(...options.map((face) => (face.notebook ? Infinity : face.title.length)));
    if (written) return longest <= SHORT ? 2 : 1;
    return below === undefined && longest <= (options.length > 3 ? 2 : SHORT) ? options.length : 2;
  });
</script>

<ul aria-label={m.question_options()} class={{ written }} style:--columns={columns}>
  {#each options as { id, ...face }, i (id)}
    {const text = $derived(isOwn(question) && question.rich ? question.options[i]?.text : undefined)}
    {const letter = $derived(lettered ? optionLabel(protocols, question, id) : '')}
    {const isRight = $derived(id === key || alsoRight.includes(id))}
    {const mark = $derived(isRight ? m.question_mark_key() : id === picked && !onpick ? m.question_mark_yours() : '')}
    <li>
      <Stamp
        title=""
        class={{ key: isRight, picked: id === picked }}
        pressed={onpick && (isDiscussed || picked !== null) ? id === picked : undefined}
        aria-disabled={onpick === undefined}
        data-option={id}
        onpress={() => onpick?.(id)}
      >
        <span class="head">
          {#if lettered}<span class="letter">{letter}</span>{/if}
          <span class="words">
            <b>
              {#if text === undefined}{face.title}{:else}<AnswerText of={question} {text} />{/if}
            </b>
            {#if face.detail}<small class="small">{face.detail}</small>{/if}
          </span>
          {#if key !== undefined && mark !== ''}<Icon name={isRight ? 'check' : 'close'} />{/if}
        </span>
        {#if face.notebook}
          <div><Notebook lines={face.notebook} isInButton /></div>
        {/if}
        {#if mark !== ''}<span class="hidden">({mark})</span>{/if}
      </Stamp>
      {#if text !== undefined && hasFormula(text)}
        <!-- A button hides its MathML from screen readers. -->
        <span class="hidden"><AnswerText of={question} {text} /></span>
      {/if}
      {@render below?.(id)}
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    gap: var(--s-2);
    max-width: 44rem;
  }
  li {
    position: relative;
    display: grid;
    grid-row: span 2;
    grid-template-columns: minmax(0, 1fr);
    grid-template-rows: subgrid;
    gap: 0;
  }
  li > :global(button.stamp) {
    gap: 2px;
    min-width: 0;
    padding: var(--s-1);
    color: var(--ink);
  }
  li > :global(button.stamp[aria-pressed='true']) {
    color: var(--on-action);
  }
  li > :global(.stamp.picked[aria-disabled='true']) {
    border: 2px dashed var(--ink);
    background: var(--sunk);
  }
  li > :global(.stamp.key[aria-disabled='true']) {
    border: 2px solid var(--army-3);
    background: var(--army-3);
    color: var(--on-army);
  }
  .head {
    display: flex;
    align-items: center;
    gap: var(--s-1);
  }
  .words {
    display: grid;
    flex: 1;
    min-width: 0;
    line-height: 1.15;
  }
  b {
    font-size: var(--text-3);
    font-weight: 600;
    line-height: 1.1;
  }
  .letter {
    flex: none;
    width: 1.5rem;
    border-radius: 50%;
    box-shadow: inset 0 0 0 1.5px;
    font-weight: 700;
    line-height: 1.5rem;
    text-align: center;
  }
  .written {
    --picture-height: 8em;
    max-width: none;
  }
  .written .head {
    gap: var(--s-2);
    padding: var(--s-1);
    text-align: start;
  }
  .written b {
    font-size: var(--text-2);
    line-height: 1.25;
  }
  div {
    color: var(--ink);
    text-align: start;
  }
  div :global(section) {
    padding: 0 var(--s-1);
  }
  div :global(dd) {
    font-size: var(--text-2);
  }
  div :global(.eyebrow) {
    display: none;
  }
  @media (forced-colors: active) {
    li > :global(.stamp.key[aria-disabled='true']) {
      border-width: 4px;
    }
  }
</style>
