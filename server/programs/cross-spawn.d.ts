/** The package has no types of its own. It is a drop-in replacement for Node's `spawn`. */
declare module 'cross-spawn' {
  export { spawn as default } from 'node:child_process';
}
