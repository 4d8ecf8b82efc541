<script lang="ts">
  import { m } from '#messages';
  import { onEnter } from '#client/platform/browser/keyboard.ts';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import { capitalised, sentenceGap } from '#client/ui/words/text.ts';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import type { PersonInRoom } from './people.ts';
  import type { RoomCardModel } from './room-card-model.svelte.ts';
  import { HINT_NOTE_LENGTH } from '#shared/wire/class-view.ts';

  /** What the instructor can do for one student. The most useful action comes first, and the rest are folded away. */
  interface Props {
    model: ClassModel;
    one: PersonInRoom;
    name: string;
    /** What to ask them. Empty if there is nothing to ask. */
    question: string;
    /** Undefined unless they sit in a room, at a step that plays games. */
    card: RoomCardModel | undefined;
    onroom: ((code: string) => void) | undefined;
  }
  let { model, one, name, question, card, onroom }: Props = $props();

  type Action = 'hint' | 'nudge' | 'bot' | 'unbot';

  /** How long a button shows that it has worked, during which it can't be pressed again. */
  const DONE_MS = 10_000;
  const LABELS = { hint: m.people_hint, nudge: m.board_nudge, bot: m.board_bot_on, unbot: m.board_bot_off };

  /** The instructor's own words in place of the question. */
  let typed = $state<string | null>(null);
  let showsMore = $state(false);
  let busy = $state<Action | null>(null);
  let done = $state<Action | null>(null);
  let said = $state.raw<(() => string) | null>(null);

  const room = $derived(card?.model.view);
  const place = $derived(one.plays ? room?.seats.find(({ seat }) => seat === one.seat) : undefined);
  const inGame = $derived.by((): readonly Action[] => {
    if (card === undefined || room?.phase !== 'playing') return [];
    if (one.trouble?.kind === 'away')
      return one.trouble.seat === 'awaited' || one.trouble.seat === 'empty' ? ['bot'] : [];
    if (place === undefined) return [];
    if (place.bot) return ['nudge', 'unbot'];
    const hasHint = card.protocol.dashboard.rooms.hasHints && room.game?.header.level !== 'exam';
    return hasHint ? ['hint', 'nudge', 'bot'] : ['nudge', 'bot'];
  });
  /** A raised hand can always be answered, and so can anybody who is connected and has no game to get on with. */
  const isReachable = $derived(one.hand !== null || (one.isHere && inGame.length === 0));
  const actions = $derived(isReachable ? [...new Set<Action>(['hint', ...inGame])] : inGame);
  const note = $derived(typed ?? question);
  const [first, ...others] = $derived(actions);

  $effect(() => {
    const timer =
      said === null
        ? undefined
        : setTimeout(() => {
            done = null;
            said = null;
          }, DONE_MS);
    return () => clearTimeout(timer);
  });

  async function send(action: Action): Promise<Failure | null> {
    const { student, seat } = one;
    if (action === 'bot' || action === 'unbot')
      return card && seat ? card.model.arrange({ type: 'bot', seat, on: action === 'bot' }) : null;
    const reply = await (action === 'hint'
      ? model.request(action, { student, note, noteOnly: true, ...(card?.summary && { after: card.summary.seq }) })
      : model.request(action, { student }));
    return reply.ok ? null : reply;
  }

  function doneWords(action: Action): string {
    if (action === 'hint' || action === 'nudge') return '';
    const who = capitalised(card && one.seat ? card.protocol.cast.label(one.seat) : '');
    return (action === 'bot' ? m.board_seat_bot_for : m.board_seat_person)({ who, name });
  }

  const isEmpty = (action: Action): boolean => action === 'hint' && note.trim() === '';

  async function act(action: Action): Promise<void> {
    if (busy !== null || done === action || isEmpty(action)) return;
    busy = action;
    const refusal = await send(action);
    busy = null;
    done = refusal === null && (action === 'hint' || action === 'nudge') ? action : null;
    said = () => (refusal === null ? doneWords(action) : refusalWords(refusal));
  }
</script>

{#snippet button(action: Action, primary: boolean)}
  {const isDone = $derived(done === action)}
  <button
    class={['button', { primary }]}
    aria-busy={busy === action}
    aria-disabled={isDone || isEmpty(action)}
    onclick={() => void act(action)}
  >
    {#if isDone}
      <Icon name="check" />{action === 'hint' ? m.people_hint_sent() : m.people_reminded()}
    {:else}
      {LABELS[action]()}
    {/if}
  </button>
{/snippet}

{#if first === 'hint'}
  <label class="stack-1">
    <b>{question === '' ? m.people_write() : m.people_ask()}</b>
    <textarea
      dir="auto"
      class="framed"
      rows="3"
      maxlength={HINT_NOTE_LENGTH}
      enterkeyhint="send"
      onkeydown={onEnter(() => void act('hint'))}
      bind:value={
        () => note,
        (words: string) => {
          typed = words;
          done = null;
        }
      }
    ></textarea>
  </label>
{:else if question !== ''}
  <p><b>{m.people_ask()}</b>{sentenceGap()}{question}</p>
{/if}
<div class="line-1">
  {#if first !== undefined}{@render button(first, true)}{/if}
  {#if card !== undefined && onroom !== undefined}
    {const { code } = $derived(card)}
    <button class="button" onclick={() => onroom(code)}>{m.people_open()}</button>
  {/if}
  {#if others.length > 0}
    <button
      class="button square"
      aria-label={m.people_actions({ name })}
      aria-expanded={showsMore}
      onclick={() => (showsMore = !showsMore)}
    >
      ⋯
    </button>
    {#if showsMore}{#each others as action (action)}{@render button(action, false)}{/each}{/if}
  {/if}
</div>
<p class="small muted breaks no-gap" role="status">{said?.() ?? ''}</p>

<style>
  textarea {
    width: 100%;
    min-height: 0;
    padding: var(--s-1) var(--s-2);
    line-height: 1.25;
    resize: none;
    field-sizing: content;
  }
  .button:not(.square) {
    padding: 0 var(--s-2);
  }
  .button:first-child {
    flex: 1 0 auto;
  }
</style>
