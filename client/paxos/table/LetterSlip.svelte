<script lang="ts">
  import type { Letter } from '../../../shared/paxos/letters.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Slip from '../../letters/Slip.svelte';
  import { letterWords } from '../words/letters.ts';
  import type { LetterProps } from '../../letters/letter-props.ts';

  let { letter, arrivals = 1, heading = $bindable() }: LetterProps<Letter> = $props();

  const { kind } = $derived(letter);
  const means = $derived(
    kind === 'prepare' ? m.letter_prepare_means() : kind === 'accept' ? m.letter_accept_means() : '',
  );
  const term = $derived(kind === 'reject' || kind === 'announce' ? undefined : kind);
</script>

<Slip {letter} words={letterWords(letter)} {means} {term} {arrivals} bind:heading />
