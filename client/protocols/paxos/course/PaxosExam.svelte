<script lang="ts">
  import Exam from '../../../learning/course/Exam.svelte';
  import WithProtocol from '../../../ui/parts/WithProtocol.svelte';
  import { drawExam } from './exam.ts';
</script>

<WithProtocol of={{}} full><Exam draw={drawExam} /></WithProtocol>
