/**
 * Settings that are being edited. Each change is sent at once. Later changes build on it before the response arrives.
 */
import type { Outline, Outlined } from '../../shared/game/outline.ts';
import { protocolIn, type Named } from '../../shared/game/protocol-id.ts';
import { campaignSettings } from '../../shared/room/campaign.ts';
import { defaultSettings, type RoomSettings } from '../../shared/room/settings.ts';
import type { RoomModel } from '../play/room-model.svelte.ts';

/** The settings of one room, of several rooms, or of a class. */
export interface EditableSettings<Settings = RoomSettings> {
  readonly settings: Settings;
  change(part: Partial<Settings>): void;
  changeValley(part: Partial<RoomSettings['valley']>): void;
}

/** The owner of the settings. */
export interface Settled {
  /** The current settings. Null if they are unknown. */
  readonly settings: () => RoomSettings | null;
  /** True while a request is unanswered. */
  readonly waits: () => boolean;
  readonly settle: (settings: RoomSettings) => void;
}

export function settledRoom(model: RoomModel): Settled {
  return {
    settings: () => model.view?.settings ?? null,
    waits: () => model.pending.length > 0,
    settle: (settings) => void model.arrange({ type: 'settle', settings }),
  };
}

export class SettingsEditor implements EditableSettings {
  readonly #protocols: Outlined;
  readonly #of: Settled;
  #own = $state.raw<RoomSettings | null>(null);

  constructor(protocols: Outlined, of: Settled) {
    this.#protocols = protocols;
    this.#of = of;
    // Drops the local copy once all requests are answered.
    $effect(() => {
      if (of.settings() !== null && !of.waits()) this.#own = null;
    });
  }

  get #current(): RoomSettings {
    return this.#own ?? this.#of.settings() ?? defaultSettings(this.#outline({}));
  }

  /** A night's settings aren't edited. Any change starts from the defaults, and sets up a single game instead. */
  get settings(): RoomSettings {
    const settings = this.#current;
    return settings.mission === undefined
      ? settings
      : { ...defaultSettings(this.#outline(settings)), armies: settings.armies };
  }

  get isCampaign(): boolean {
    return this.#current.campaign === true;
  }

  playCampaign(): void {
    this.#settle(campaignSettings(this.#outline(this.settings), this.settings.armies));
  }

  change(part: Partial<RoomSettings>): void {
    this.#settle({ ...this.settings, ...part });
  }

  /** Keeps the settings that mean the same in every protocol. A script names kinds of letters, so it is dropped. */
  switchTo(protocol: string): void {
    const { armies, level, valley, pace, dawn } = this.settings;
    const outline = this.#outline({ protocol });
    const { least, most } = outline.armies;
    const kept = {
      armies: Math.max(least, Math.min(armies, most)),
      level,
      valley: { ...valley, script: [] },
      pace,
      dawn,
    };
    const staysCampaign = this.isCampaign && outline.nights !== undefined;
    this.#settle(staysCampaign ? campaignSettings(outline, kept.armies) : { ...defaultSettings(outline), ...kept });
  }

  #outline(named: Named): Outline {
    return protocolIn(this.#protocols, named).outline;
  }

  #settle(settings: RoomSettings): void {
    this.#own = settings;
    this.#of.settle(settings);
  }

  changeValley(part: Partial<RoomSettings['valley']>): void {
    this.change({ valley: { ...this.settings.valley, ...part } });
  }
}
