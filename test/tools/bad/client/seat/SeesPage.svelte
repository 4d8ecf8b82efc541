<script lang="ts">
  import '../pages/page.ts';
</script>
