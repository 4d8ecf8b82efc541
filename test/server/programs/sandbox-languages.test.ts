/** Correct programs get full marks in the sandbox, wherever their interpreter or compiler is installed. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { isInstalled } from '../../../tools/programs.ts';
import { gradedAt } from '../../support/programs/graded.ts';
import { folderWith } from '../../support/programs/uploads.ts';

const POM = `<project>
  <modelVersion>4.0.0</modelVersion><groupId>lab</groupId><artifactId>paxos</artifactId><version>1</version>
</project>`;

const homeWith = (file, others = {}) =>
  folderWith({
    ...others,
    [`in/ann/${path.basename(file)}`]: readFileSync(path.join(import.meta.dirname, '../../support/programs', file)),
  });

describe.runIf(isInstalled('a working bubblewrap'))('a correct acceptor gets full marks in the sandbox', () => {
  test('in JavaScript', async () => {
    expect((await gradedAt(homeWith('javascript/acceptor.mjs'))).ann).toMatchObject({ total: '5' });
  });

  test.runIf(isInstalled('C'))('in C, which the command compiles', async () => {
    const options = ['--acceptor', 'cc -o acceptor acceptor.c && ./acceptor'];
    expect((await gradedAt(homeWith('c/acceptor.c'), options)).ann).toMatchObject({ total: '5' });
  });

  test.runIf(isInstalled('Java'))('in Java, which the command compiles', async () => {
    const options = ['--acceptor', '(test -f Paxos.class || javac Paxos.java) && java Paxos acceptor'];
    expect((await gradedAt(homeWith('java/Paxos.java'), options)).ann).toMatchObject({ total: '5' });
  });

  test.runIf(isInstalled('Java') && isInstalled('Maven'))('with Maven, which reads its settings in /etc', async () => {
    const home = homeWith('java/Paxos.java', { 'in/ann/pom.xml': POM });
    const build = 'test -f Paxos.class || (mvn --offline validate >&2 && javac Paxos.java)';
    const options = ['--acceptor', `(${build}) && java Paxos acceptor`];
    expect((await gradedAt(home, options)).ann).toMatchObject({ total: '5' });
  });

  test.runIf(isInstalled('Python')).each(['--symlinks', '--copies'])(
    'in Python, from a virtual environment in the home folder that was made with %s',
    async (kind) => {
      const home = homeWith('python/acceptor.py');
      execFileSync('python3', ['-m', 'venv', '--without-pip', kind, path.join(home, 'venv')]);
      const options = ['--acceptor', '. ~/venv/bin/activate && test -x ~/venv/bin/python && python acceptor.py'];
      expect((await gradedAt(home, options, { PATH: '/usr/bin:/bin' })).ann).toMatchObject({ total: '5' });
    },
  );
});
