<script lang="ts">
  import Exam from '../../course/Exam.svelte';
  import WithProtocol from '../../parts/WithProtocol.svelte';
  import { drawExam } from './exam.ts';
</script>

<WithProtocol of={{}} full><Exam draw={drawExam} /></WithProtocol>
