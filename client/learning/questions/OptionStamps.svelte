<script lang="ts">
  import type { Snippet } from 'svelte';
  import { isOwn, type PosedClassQuestion } from '../../../shared/class/model/questions.ts';
  import Notebook from '../../ui/board/Notebook.svelte';
  import Stamp from '../../ui/board/Stamp.svelte';
  import { m } from '../../platform/i18n/generated/messages.js';
  import Icon from '../../ui/parts/Icon.svelte';
  import { offeredProtocols } from '../../protocol.ts';
  import { optionLabel, faceWords, optionFaces } from './words.ts';
  import AnswerText from './AnswerText.svelte';
  import { hasFormula } from '../../ui/words/formulas.ts';

  /** A question's options, as the stamps of a desk. */
  interface Props {
    question: PosedClassQuestion;
    picked?: string | null;
    /** The right option, once it may be shown. */
    key?: string | undefined;
    /** Other options that count as right. */
    alsoRight?: readonly string[] | undefined;
    /** Options have letters where a class talks about them. An instructor's always do, since they may refer to each other. */
    lettered?: boolean;
    /** Without it, the stamps can't be pressed. */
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

<ul aria-label={m.question_options()} class:written style:--columns={columns}>
  {#each options as { id, ...face }, i (id)}
    {@const text = isOwn(question) && question.rich ? question.options[i]?.text : undefined}
    {@const letter = lettered ? optionLabel(protocols, question, id) : ''}
    {@const isRight = id === key || alsoRight.includes(id)}
    {@const mark = isRight ? m.question_mark_key() : id === picked && !onpick ? m.question_mark_yours() : ''}
    <li>
      <Stamp
        title={text === undefined ? face.title : ''}
        detail={face.detail}
        label={[letter, faceWords(face), mark && `(${mark})`].filter(Boolean).join(' ')}
        class={{ key: isRight, picked: id === picked, lettered }}
        pressed={onpick && (isDiscussed || picked !== null) ? id === picked : undefined}
        aria-disabled={onpick === undefined}
        data-option={id}
        onpress={() => onpick?.(id)}
      >
        {#if text !== undefined}<b><AnswerText of={question} {text} /></b>{/if}
        {#if face.notebook}<div aria-hidden="true"><Notebook lines={face.notebook} /></div>{/if}
        {#if lettered}<span class="letter heading-3">{letter}</span>{/if}
        {#if key !== undefined && mark !== ''}<Icon name={isRight ? 'check' : 'close'} />{/if}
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
    grid-template: subgrid / minmax(0, 1fr);
    gap: 0;
  }
  li > :global(button.stamp) {
    position: relative;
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
    background: var(--army-3-soft);
  }
  .written {
    --picture-height: 8em;
    max-width: none;
  }
  .written > li > :global(button.stamp) {
    padding: var(--s-2) var(--s-3) var(--s-2) 2.5rem;
    overflow-wrap: anywhere;
    text-align: start;
  }
  .written :global(.stamp > b) {
    font: 600 var(--text-2) / 1.25 var(--font-body);
  }
  /* The notebook is written before the letter is stamped. */
  div {
    order: -1;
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
  .letter,
  li :global(.stamp > .icon) {
    position: absolute;
    top: -0.7rem;
    width: 1.25rem;
    border-radius: 50%;
    background: var(--action);
    color: var(--on-action);
    line-height: 1.25rem;
  }
  .letter {
    left: -0.4rem;
  }
  .written .letter {
    top: calc(50% - 0.75rem);
    left: var(--s-2);
    width: 1.5rem;
    line-height: 1.5rem;
    text-align: center;
  }
  li :global(.stamp > .icon) {
    right: -0.4rem;
    padding: 2px;
  }
  @media (forced-colors: active) {
    /* The letter overhangs the stamp, so it needs colours of its own, even on a stamp that is filled. */
    .letter {
      outline: 1px solid;
      background: Canvas !important;
      color: CanvasText !important;
    }
    li :global(.stamp > .icon) {
      outline: 1px solid;
    }
    li > :global(.stamp.key[aria-disabled='true']) {
      border-width: 4px;
    }
  }
</style>
