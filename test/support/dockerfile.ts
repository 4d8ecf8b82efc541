/** A Dockerfile without Docker: each stage is a plain folder, and each line does there what it would do in a container. */
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { chmodSync, cpSync, mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';

export interface Container {
  readonly user: string;
  readonly volume: string;
  /** Starts what CMD or HEALTHCHECK names, where and as they would. */
  readonly start: (word: 'CMD' | 'HEALTHCHECK', env: Readonly<Record<string, string>>) => ChildProcess;
}

class Stage {
  readonly root: string;
  readonly env: Record<string, string>;
  readonly said = new Map<string, string>();
  folder: string;

  constructor(root: string, env: Readonly<Record<string, string>>) {
    this.root = root;
    this.folder = root;
    this.env = { ...env };
  }

  /** Where something lies that the stage knows by that name. */
  at(name: string): string {
    return name.startsWith('/') ? path.join(this.root, name) : path.join(this.folder, name);
  }

  environment(more: Readonly<Record<string, string>> = {}): NodeJS.ProcessEnv {
    return { ...process.env, ...this.env, ...more };
  }

  run(command: string): void {
    const { status, stderr } = spawnSync(command, { cwd: this.folder, shell: true, env: this.environment() });
    if (status !== 0) throw new Error(`RUN ${command}\n${stderr.toString()}`);
  }
}

export interface Surroundings {
  /** An empty folder for everything. */
  readonly folder: string;
  /** Puts what is built from there. */
  readonly copyContext: (to: string) => void;
  /** What the machine says that builds. */
  readonly env: Readonly<Record<string, string>>;
}

/** The last stage, after all lines. A word that is not known here is an error: the test would miss what it does. */
export function build(file: string, { folder, copyContext, env }: Surroundings): Container {
  const stages = new Map<string, Stage>();
  let stage = new Stage(folder, env);
  for (const line of readFileSync(file, 'utf8').split('\n')) {
    if (line === '' || line.startsWith('#')) continue;
    const [, word = '', rest = ''] = /^([A-Z]+) (.*)$/.exec(line) ?? [];
    if (word === 'FROM') {
      const name = / AS (\w+)$/.exec(rest)?.[1] ?? 'last';
      stage = new Stage(path.join(folder, name), env);
      stages.set(name, stage);
      // Node's image has this folder, with the mode that Debian 13 gives it.
      mkdirSync(stage.at('/home/node'), { recursive: true });
      chmodSync(stage.at('/home/node'), 0o700);
    } else if (word === 'WORKDIR') {
      stage.folder = stage.at(rest);
      mkdirSync(stage.folder, { recursive: true });
    } else if (word === 'COPY') copy(stage, rest);
    else if (word === 'ENV') {
      const [name = '', value = ''] = rest.split('=');
      stage.env[name] = value.startsWith('/') ? stage.at(value) : value;
    } else if (word === 'RUN') stage.run(rest);
    else if (['USER', 'VOLUME', 'EXPOSE', 'HEALTHCHECK', 'CMD'].includes(word)) stage.said.set(word, rest);
    else throw new Error(`what does this line do? ${line}`);
  }

  function copy(to: Stage, what: string): void {
    const [, from, source = '', target = ''] = /^(?:--from=(\w+) )?(\S+) (\S+)$/.exec(what) ?? [];
    if (from === undefined) copyContext(to.at(target));
    else cpSync(stages.get(from)?.at(source) ?? '', to.at(target), { recursive: true, verbatimSymlinks: true });
  }

  const last = stage;
  return {
    user: last.said.get('USER') ?? 'root',
    volume: last.at(last.said.get('VOLUME') ?? ''),
    start: (word, more) => {
      const list = (last.said.get(word) ?? '').replace(/^CMD /, '');
      const [command = '', ...args] = JSON.parse(list) as readonly string[];
      return spawn(command, args, { cwd: last.folder, env: last.environment(more) });
    },
  };
}
