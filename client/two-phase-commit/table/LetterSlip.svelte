<script lang="ts">
  import type { Letter } from '../../../shared/two-phase-commit/letters.ts';
  import Slip from '../../letters/Slip.svelte';
  import { meansWords } from '../words.ts';
  import type { LetterProps } from '../../letters/letter-props.ts';

  let { letter, arrivals = 1, heading = $bindable() }: LetterProps<Letter> = $props();
</script>

<Slip {letter} words={letter.kind} means={meansWords(letter.kind)} {arrivals} bind:heading />
