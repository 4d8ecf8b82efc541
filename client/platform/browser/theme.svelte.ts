/** The light or dark theme, which follows the system until the player chooses. early.js sets it on <html> first. */
import { remember } from './storage.ts';

type Name = 'light' | 'dark';

class Theme {
  name = $state<Name>('light');

  constructor() {
    const system = matchMedia('(prefers-color-scheme: dark)');
    const follow = (): void => {
      const { dataset } = document.documentElement;
      const wanted = dataset['chosenTheme'] ?? (system.matches ? 'dark' : 'light');
      this.#show(wanted === 'dark' ? 'dark' : 'light');
    };
    system.addEventListener('change', follow);
    follow();
  }

  get other(): Name {
    return this.name === 'dark' ? 'light' : 'dark';
  }

  switch(): void {
    this.#show(this.other);
    document.documentElement.dataset['chosenTheme'] = this.name;
    remember('theme', this.name);
  }

  #show(name: Name): void {
    this.name = name;
    document.documentElement.dataset['theme'] = name;
  }
}

export const theme = new Theme();
