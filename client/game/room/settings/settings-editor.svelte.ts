/**
 * Settings that are being edited. Each change is sent at once. Later changes build on it before the response arrives.
 */
import { campaignOutline, subjectOf, type Outline, type Outlined } from '#shared/engine/game/outline.ts';
import { isBattle, isContested, isNight, modeOf } from '#shared/engine/game/mode.ts';
import { protocolIn, type Named } from '#shared/engine/game/protocol-id.ts';
import { pickSettings } from '#shared/engine/game/setting-table.ts';
import { battleSettings, friendsSettings, storySettings } from '#shared/engine/room/battle.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import { COMMON_SETTINGS, defaultSettings, type RoomSettings } from '#shared/engine/room/settings.ts';
import type { RoomModel } from '../../model/room-model.svelte.ts';

export interface EditableSettings<Settings = RoomSettings> {
  readonly settings: Settings;
  change(part: Partial<Settings>): void;
  changeValley(part: Partial<RoomSettings['valley']>): void;
}

interface Settled {
  /** The current settings. Null if they are unknown. */
  readonly settings: () => RoomSettings | null;
  /** True while a request is unanswered. */
  readonly waits: () => boolean;
  readonly settle: (settings: RoomSettings) => void;
}

/** The editor of a room's own settings. Call it while a component is being created. */
export function roomSettingsEditor(protocols: Outlined, model: () => RoomModel): SettingsEditor {
  return new SettingsEditor(protocols, {
    settings: () => model().view?.settings ?? null,
    waits: () => model().pending.length > 0,
    settle: (settings) => void model().arrange({ type: 'settle', settings }),
  });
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

  /** The settings of a single game. In a campaign, these are the defaults of the protocol whose campaign it is. */
  get settings(): RoomSettings {
    const settings = this.#current;
    if (!isNight(settings)) return settings;
    return { ...defaultSettings(this.#subject), armies: settings.armies };
  }

  /** Null unless the room plays a campaign. */
  get campaign(): RoomSettings | null {
    return modeOf(this.#current) === 'campaign' ? this.#current : null;
  }

  /** Sets up a single game. An undefined value removes its setting. */
  change(part: Partial<RoomSettings>): void {
    const entries = Object.entries<unknown>({ ...this.settings, ...part }).filter(([, value]) => value !== undefined);
    this.#settle(Object.fromEntries(entries) as unknown as RoomSettings);
  }

  /** The campaign stays at its night, unless another `nightNumber` is given. */
  changeCampaign(part: object, nightNumber = this.#current.mission): void {
    const now = this.#current;
    this.#settle(campaignSettings(this.#outline(now), now.armies, nightNumber, { ...now, ...part }));
  }

  /** A battle keeps what the host has set for the last one. A script names kinds of letters, so another protocol drops it. */
  chooseBattle(outline = this.#subject, added: Partial<RoomSettings> = {}): void {
    const now = this.#current;
    // A fork's battle, or one that a program set up, has no cunning red army.
    if (isContested(now) && outline === this.#subject)
      return this.#settle({ ...battleSettings(outline), ...now, ...added });
    const common = pickSettings(COMMON_SETTINGS, now, (row) => !row.plot);
    const kept = isBattle(now) && { ...common, valley: { ...now.valley, script: [] } };
    this.#settle({ ...friendsSettings(outline), ...kept, armies: this.#armiesIn(outline) });
  }

  chooseScene(scene: string, outline = this.#subject): void {
    this.#settle(storySettings(outline, scene));
  }

  chooseCampaign(of = this.#subject): void {
    const outline = campaignOutline(this.#protocols, of);
    if (outline.nights === undefined) this.chooseBattle(of);
    else this.#settle(campaignSettings(outline, this.#armiesIn(outline)));
  }

  /** A campaign stays a campaign, and any other game becomes a battle. */
  switchTo(protocol: string): void {
    if (this.campaign === null) this.chooseBattle(this.#outline({ protocol }));
    else this.chooseCampaign(this.#outline({ protocol }));
  }

  get #subject(): Outline {
    return subjectOf(this.#protocols, this.#current).outline;
  }

  #armiesIn({ armies: { least, most } }: Outline): number {
    return Math.max(least, Math.min(this.#current.armies, most));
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
