/** The UI side of an activity (see runtime/room/activity.ts), and the controller that runs it for one member. */
import type { Component, Snippet } from 'svelte';
import type { ClusterScene } from '#runtime/hall/cluster-scene.ts';
import {
  activityConfigOf,
  type Activity,
  type ActivityConfigChange,
} from '#runtime/room/activity.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import type { RoomHandle } from '#runtime/room/handle.ts';

/** The UI of an activity. Every member loads it eagerly, so import all other code lazily, in `load` and `loadScreen`. */
export interface ActivityUi<Config, Instance extends ActivityInstance> {
  readonly activity: Activity<Config>;
  /** The activity's name for use inside a sentence, with its article: `the game`. */
  readonly noun: string;
  /** Identifies one run of the activity. When the key changes, the instance is closed and a new one is opened. */
  keyOf(config: Config): string;
  /** The button that starts the activity, shown to the facilitator of a running room. */
  readonly StartButton: Component<StartButtonProps<Config, Instance>>;
  /** Resolves to the function that opens an instance. Every member calls it while the activity runs, bots too. */
  load(): Promise<(controller: ActivityController<Config, Instance>, config: Config) => Instance>;
  loadScreen(): Promise<{ readonly default: Component<ActivityScreenProps<Config, Instance>> }>;
}

/** One member's part in an activity that runs. */
export interface ActivityInstance {
  close(): void;
  /** The scene that the hall's guests see instead of the cluster's seats. */
  hallScene?(): ClusterScene;
}

export interface StartButtonProps<Config, Instance extends ActivityInstance> {
  readonly controller: ActivityController<Config, Instance>;
  /** The button calls this when the user starts the activity. The tab then leaves the screen with the controls. */
  readonly onStart?: (() => void) | undefined;
}

export interface ActivityScreenProps<Config, Instance extends ActivityInstance> {
  /** The activity's controller. Its `instance` is `null` until the activity's code has loaded. */
  readonly controller: ActivityController<Config, Instance>;
  /** The parts of the slide that the room supplies. */
  readonly frame: Record<'corner' | 'notes', Snippet> & {
    readonly isWall: boolean;
    /** Renders the slide's footer. `items` are the activity's buttons for the facilitator's menu. */
    readonly tools: Snippet<[items?: Snippet]>;
  };
}

/** Opens, updates and closes a member's instance of one activity, as the room config says. */
export class ActivityController<
  Config = unknown,
  Instance extends ActivityInstance = ActivityInstance,
> {
  /** The activity's settings from the room config; `null` while the activity is not running. */
  config = $state.raw<Config | null>(null);
  /** This member's instance; `null` while the activity is not running, or its code is still loading. */
  instance = $state.raw<Instance | null>(null);
  /** Whether the activity's code failed to load. */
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
          // Read the config again, because it may have changed while the code was loading.
          if (this.config !== null) this.instance ??= open(this, this.config);
        },
        () => (this.hasFailed = true),
      );
  }
}
