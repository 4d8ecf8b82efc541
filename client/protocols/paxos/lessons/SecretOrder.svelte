<script lang="ts">
  import type { PlayerView } from '../../../../shared/protocols/paxos/play/view.ts';
  import type { RuleId } from '../../../../shared/protocols/paxos/rules.ts';
  import Note from '../../../ui/board/Note.svelte';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { castHere } from '../../../ui/parts/cast.ts';
  import type { PlayerGame } from '../player-game.ts';
  import { ruleWords } from '../../../ui/words/by-id.ts';

  /** Shows a secret order, which only one seat receives. */
  let { rule, play }: { rule: RuleId; play: PlayerGame } = $props();

  const cast = castHere();

  /** Names the exact action, as far as the player can see what it contradicts. */
  function orderWords(view: PlayerView): string {
    const { wish } = view.header;
    if (wish === null || (rule !== 'O3' && rule !== 'O4')) {
      return m.lesson_secret_order({ name: ruleWords(rule) });
    }
    const reports = [...view.received.values()].flatMap(({ letter }) =>
      letter.kind === 'promise' && letter.n === view.proposer.highest && letter.accepted !== null
        ? [{ who: cast.label(letter.from), ...letter.accepted }]
        : [],
    );
    const [highest] = reports.sort((one, other) => other.n - one.n);
    return highest === undefined || highest.value === wish
      ? m.lesson_secret_wish({ value: wish })
      : m.lesson_secret_send({ value: wish, who: highest.who, other: highest.value });
  }
</script>

<Note tone="warning">
  <details aria-label={m.lesson_secret()}>
    <summary>{orderWords(play.view)}</summary>
    <p>{ruleWords(rule, 'done')}</p>
    <p>{m.lesson_secret_rule({ name: ruleWords(rule) })}</p>
    <p>{m.lesson_secret_words()}</p>
  </details>
</Note>
