<script lang="ts">
  import type { RuleId } from '../../../shared/paxos/rules.ts';
  import Note from '../../board/Note.svelte';
  import { m } from '../../i18n/generated/messages.js';
  import { castHere } from '../../parts/cast.ts';
  import type { PlayerGame } from '../player-game.ts';
  import { secretWords } from './secret-words.ts';
  import { ruleWords } from '../../words/by-id.ts';

  /** Shows a secret order, which only one seat receives. */
  let { rule, play }: { rule: RuleId; play: PlayerGame } = $props();

  const cast = castHere();
</script>

<Note tone="warning">
  <details aria-label={m.lesson_secret()}>
    <summary>{secretWords(rule, play.view, cast)}</summary>
    <p>{ruleWords(rule, 'done')}</p>
    <p>{m.lesson_secret_rule({ name: ruleWords(rule) })}</p>
    <p>{m.lesson_secret_words()}</p>
  </details>
</Note>
