<script lang="ts">
  import type { Pair, Request } from '../../../shared/paxos/letters.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Term from '../../parts/Term.svelte';
  import { pairLabel } from '../words/letters.ts';
  import { NOTHING, PAIR, SILENCE, type AnswerTexts } from './answer-sheet.ts';
  import Choice from '../../table/Choice.svelte';
  import ReplyByHand from './ReplyByHand.svelte';

  /** Offers the possible replies to a letter, each with its content. The player can also edit a reply by hand. */
  interface Props {
    letter: Request;
    /** The notebook's current entries. */
    promised: number;
    accepted: Pair | null;
    texts: AnswerTexts;
    /** The player tried to submit, so missing fields are marked. */
    tried: boolean;
    disabled: boolean;
    onwrite: (changed: Partial<AnswerTexts>) => void;
  }
  let { letter, promised, accepted, texts, tried, disabled, onwrite }: Props = $props();

  interface Reply {
    readonly words: string;
    readonly hint: string;
    readonly texts: Partial<AnswerTexts>;
  }

  const id = $props.id();
  const missing = $derived(tried && texts.reply === '');

  const nothing = { reply: 'promise', report: NOTHING, reportNumber: '', reportTime: '' };
  const replies = $derived.by((): readonly Reply[] => {
    const { n } = letter;
    const no = {
      words: m.general_no(),
      hint: m.general_no_hint(),
      texts: { reply: 'reject', named: String(promised) },
    };
    const none = { words: m.general_silence(), hint: '', texts: { reply: SILENCE } };
    if (letter.kind === 'accept') {
      const hint = pairLabel(letter);
      return [{ words: m.general_yes(), hint, texts: { reply: 'accepted' } }, no, none];
    }
    const ok = m.letter_short_promise({ n });
    if (accepted === null) return [{ words: ok, hint: m.general_ok_hint(), texts: nothing }, no, none];
    const report = { reply: 'promise', report: PAIR, reportNumber: String(accepted.n), reportTime: accepted.value };
    return [
      { words: ok, hint: m.general_had_nothing(), texts: nothing },
      { words: ok, hint: m.general_had({ n: accepted.n, value: accepted.value }), texts: report },
      no,
      none,
    ];
  });

  /** If the general has accepted nothing, every promise counts as the same option, regardless of its report. */
  const isChosen = ({ texts: { reply, report } }: Reply): boolean =>
    texts.reply === reply && (accepted === null || report === undefined || report === texts.report);
</script>

<fieldset role="radiogroup" aria-invalid={missing} aria-describedby={missing ? `${id}-missing` : undefined}>
  <legend class="eyebrow">{m.general_reply()}<Term of={letter.kind === 'prepare' ? 'promise' : 'accepted'} /></legend>
  {#if missing}<p class="fault-text" id="{id}-missing">{m.general_reply_missing()}</p>{/if}
  <div class="choices" class:four={replies.length > 3}>
    {#each replies as reply (reply.words + reply.hint)}
      <Choice
        group={id}
        checked={isChosen(reply)}
        words={reply.words}
        hint={reply.hint}
        {disabled}
        onchoose={() => onwrite(reply.texts)}
      />
    {/each}
  </div>
  {#if texts.reply === 'promise' || texts.reply === 'reject'}
    {#key texts.reply}<ReplyByHand {letter} {texts} {tried} {disabled} {onwrite} />{/key}
  {/if}
</fieldset>

<style>
  legend {
    padding: 0 0 0.4rem;
  }
  .choices {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    gap: 0.5rem;
  }
  .four {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
</style>
