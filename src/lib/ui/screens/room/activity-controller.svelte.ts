/** The screens' half of an activity (runtime/room/activity.ts), and what runs it for one member. */
import type { Component, Snippet } from 'svelte';
import type { ClusterScene } from '#runtime/hall/cluster-scene.ts';
import {
  activityConfigOf,
  type Activity,
  type ActivityConfigChange,
} from '#runtime/room/activity.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import type { RoomHandle } from '#runtime/room/handle.ts';

/** Every member loads this at once, so it must import the rest only in `load` and `loadScreen`. */
export interface ActivityUi<Config, Instance extends ActivityInstance> {
  readonly activity: Activity<Config>;
  /** Its name inside a sentence, with the article: `the game`. */
  readonly noun: string;
  /** A config with another key closes the instance, and opens a new one. */
  keyOf(config: Config): string;
  /** It stands wherever a facilitator of a running room starts things. */
  readonly StartButton: Component<StartButtonProps<Config, Instance>>;
  /** Resolves to the function that opens an instance. Every member calls it while the activity runs, bots too. */
  load(): Promise<(controller: ActivityController<Config, Instance>, config: Config) => Instance>;
  loadScreen(): Promise<{ readonly default: Component<ActivityScreenProps<Config, Instance>> }>;
}

/** One member's part in an activity that runs. */
export interface ActivityInstance {
  close(): void;
  /** What the hall sees in the place of the seats. */
  hallScene?(): ClusterScene;
}

export interface StartButtonProps<Config, Instance extends ActivityInstance> {
  readonly controller: ActivityController<Config, Instance>;
  /** To be called when the person starts it. This tab then leaves the controls. */
  readonly onStart?: (() => void) | undefined;
}

export interface ActivityScreenProps<Config, Instance extends ActivityInstance> {
  /** Its `instance` is `null` until that has loaded. */
  readonly controller: ActivityController<Config, Instance>;
  /** The room's own parts of a slide. */
  readonly frame: Record<'corner' | 'notes', Snippet> & {
    readonly isWall: boolean;
    /** The foot. `items`: the activity's buttons for the menu of a facilitator. */
    readonly tools: Snippet<[items?: Snippet]>;
  };
}

/** Opens, updates and closes a member's instance of one activity, as the room config says. */
export class ActivityController<
  Config = unknown,
  Instance extends ActivityInstance = ActivityInstance,
> {
  /** `null` while the activity does not run. */
  config = $state.raw<Config | null>(null);
  /** `null` also while its code loads. */
  instance = $state.raw<Instance | null>(null);
  /** Whether its code did not load. */
  hasFailed = $state(false);
  readonly ui: ActivityUi<Config, Instance>;
  /** The room that this member's screen shows. */
  readonly room: RoomHandle;
  readonly #facilitator: JoinedRoom['facilitator'];
  readonly #stopListening: () => void;

  constructor(ui: ActivityUi<Config, Instance>, { session, facilitator }: JoinedRoom) {
    this.ui = ui;
    this.room = session;
    this.#facilitator = facilitator;
    const follow = (): void => this.#follow(activityConfigOf(session.roomConfig, ui.activity));
    this.#stopListening = session.listen(({ type }) => type === 'roomConfig' && follow());
    follow();
  }

  /** The sentence for a part of this activity that did not load. */
  get failureText(): string {
    const noun = this.ui.noun.replace(/^./, (first) => first.toUpperCase());
    return `${noun} did not load. Check your network, and reload.`;
  }

  /** Starts, changes or ends the activity for everybody: see `Facilitator.setActivity`. Does nothing for a guest. */
  set(change: ActivityConfigChange<Config>): Promise<void> {
    return this.#facilitator.setActivity(this.ui.activity, change);
  }

  close(): void {
    this.#stopListening();
    this.#follow(null);
  }

  #follow(config: Config | null): void {
    const { ui, config: before } = this;
    this.config = config;
    if (config !== null && before !== null && ui.keyOf(config) === ui.keyOf(before)) return;
    this.instance?.close();
    this.instance = null;
    if (config === null) return;
    this.room.platform
      .load(() => ui.load())
      .then(
        (open) => {
          // The config may have changed meanwhile.
          if (this.config !== null) this.instance ??= open(this, this.config);
        },
        () => (this.hasFailed = true),
      );
  }
}
