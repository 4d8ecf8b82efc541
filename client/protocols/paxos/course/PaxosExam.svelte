<script lang="ts">
  import Exam from '#client/learning/course/Exam.svelte';
  import WithProtocol from '#client/ui/parts/WithProtocol.svelte';
  import { drawExam } from './exam.ts';
</script>

<WithProtocol of={{}} full><Exam draw={drawExam} /></WithProtocol>
