<script lang="ts">
  export function packed(x: number, y: number): unknown {
    let [a, b] = [x, y];
    [a, b] = [b, a];
    [a, b] = [a + 1, b + 1];
    if (a > b) return void console.log(a);
    return [...[a, b], { ...{ a }, b }];
  }
</script>
