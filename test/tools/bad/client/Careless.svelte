<script lang="ts">
  const army: number = 'one';
</script>

<p>{army}</p>
