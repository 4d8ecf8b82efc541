<script lang="ts">
  import 'node:fs';
</script>
