<script lang="ts">
  import type { Request } from '../../../shared/paxos/letters.ts';
  import { m } from '../../i18n/generated/messages.js';
  import NumberField from './NumberField.svelte';
  import TimeField from './TimeField.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { letterWords } from '../words/letters.ts';
  import { toReply } from '../../../shared/paxos/answer.ts';
  import { PAIR, replyIn, type AnswerTexts } from './answer-sheet.ts';

  /** Shows the text of the reply, and lets the player edit it. */
  interface Props {
    letter: Request;
    texts: AnswerTexts;
    tried: boolean;
    disabled: boolean;
    onwrite: (changed: Partial<AnswerTexts>) => void;
  }
  let { letter, texts, tried, disabled, onwrite }: Props = $props();

  let asked = $state(false);

  /** Null while the reply is incomplete. The fields are shown in that case. */
  const words = $derived.by(() => {
    const reply = replyIn(texts);
    // The reply gets its id only when it is sent. Its text does not include the id.
    return reply === null || reply === 'wrong' ? null : letterWords(toReply(reply, letter, ''));
  });
  const writing = $derived(asked || words === null);

  /** Keeps the fields visible while the player types. */
  function write(changed: Partial<AnswerTexts>): void {
    asked = true;
    onwrite(changed);
  }
</script>

<div class="hand-written">
  {#if !writing}
    <span>{m.general_says({ words: words ?? '' })}</span>
    <button class="bare-button" type="button" aria-label={m.general_says_else()} onclick={() => (asked = true)}>
      <Icon name="write" />
    </button>
  {:else if texts.reply === 'reject'}
    <span>{m.general_named()}</span>
    <NumberField
      bind:value={() => texts.named, (named: string) => write({ named })}
      label={m.general_named_field()}
      placeholder=""
      least={0}
      missing={tried}
      {disabled}
    />
  {:else}
    <span>{m.general_report_pair()}</span>
    <NumberField
      bind:value={() => texts.reportNumber, (reportNumber: string) => write({ reportNumber, report: PAIR })}
      label={m.general_report_number_field()}
      placeholder=""
      missing={tried && texts.report === PAIR}
      {disabled}
    />
    <TimeField
      bind:value={() => texts.reportTime, (reportTime: string) => write({ reportTime, report: PAIR })}
      label={m.general_report_time_field()}
      placeholder=""
      missing={tried && texts.report === PAIR}
      {disabled}
    />
  {/if}
</div>

<style>
  .hand-written {
    display: flex;
    align-items: center;
    gap: 0.4rem;
    min-height: var(--touch);
    padding-left: 0.3rem;
    color: var(--ink-2);
  }
  span {
    flex: 1 1 auto;
    min-width: 0;
  }
  button {
    display: grid;
    place-items: center;
    width: var(--touch);
    height: var(--touch);
  }
</style>
