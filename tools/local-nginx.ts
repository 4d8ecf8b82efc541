/** Runs the real nginx with our own configuration, in a folder. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { programEnv } from './programs.ts';

/** `http` is the content of the `http` block. Returns a function that stops nginx. */
export function nginxIn(folder: string, http: string): () => Promise<void> {
  const paths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
    (name) => `${name}_temp_path ${folder}/${name};`,
  );
  const file = path.join(folder, 'nginx.conf');
  mkdirSync(folder, { recursive: true });
  writeFileSync(
    file,
    `daemon off; master_process off; pid ${folder}/pid; error_log stderr crit;
     events {}
     http { access_log off; ${paths.join(' ')} ${http} }`,
  );
  const child = spawn('nginx', ['-p', folder, '-c', file], {
    env: programEnv(),
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  const ended = once(child, 'exit');
  return async () => {
    child.kill('SIGTERM');
    await ended;
  };
}

/** The first nginx code block in a Markdown page. */
export function recipeIn(page: string): string {
  return /```nginx\n(.*?)```/s.exec(page)?.[1] ?? '';
}
