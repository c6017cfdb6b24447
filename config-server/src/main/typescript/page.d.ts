// The types that the page's scripts share.

/** The parameters of a URL. */
type Query = Record<string, string | number | string[] | null | undefined>;

/** Shared context of the views: the user, and functions for navigation. */
interface Page {
  readonly caller: Caller;
  /** The name of the branch that is shown and changed. `caller.branch` is the server's own. */
  readonly branch: string;
  /** Whether the view has lost the server. */
  readonly isOffline: boolean;

  /** Shows another place. Asks first if a form has input, unless that is to be discarded. */
  go(url: string, options?: {discards?: boolean}): Promise<void>;
  /** Shows the same place again, as it is now. */
  again(): Promise<void>;
  /** Shows a change before it is made. Resolves to the commit, or to null if there is none, as after a proposal. */
  preview(change: PendingChange): Promise<Changes | null>;
  /** Returns the handler of a button, which shows why an action was not done. */
  action(run: () => Promise<unknown>): () => Promise<void>;
}

/** What is shown for a URL. */
interface View {
  title: string;
  content: unknown;
  /** The places whose changes update the view. */
  pattern?: string;
  /** Narrows these places to a subtree and the layers of its top, which no single pattern can name. */
  focus?: {node: string; layers: string[]};
  /** The commit from which they are watched. */
  commit?: string;
  isFailure?: boolean;
  /** Whether the view itself shows the deadlines and the warnings of reconcilers. */
  hasBanners?: boolean;
  /** Is called once the view is drawn. The signal tells when another one takes its place. */
  start?(left: AbortSignal): void;
}

/** Loads a view, or names another URL to show instead. */
type ViewLoader = (page: Page, url: URL, isUpdate: boolean) => Promise<View | {instead: string}>;

/** A place of the tree as the user sees it. */
interface Seen {
  place: Place;
  /** The revision that the URL names; empty for the newest state. */
  at: string;
  /** The commit of that revision. */
  commit: Commit | null;
  /** The id of the newest commit when the place was read. Changes are made from this state. */
  head: string;
  /** The user's rights at the place, on the page's branch. */
  rights: Rights;
  /** The tags of the place in that state; null for a user who cannot change it. */
  tags: Tags | null;
}

/** The nodes of a table: the children of a container, or the matches of a search. */
interface TableSource {
  pattern: string;
  where: string[];
  /** The path that all nodes are at or below. */
  top: string;
  container?: Place;
  /** The number of the container's children. */
  count?: number;
  /** The revision that the URL names; empty for the newest state. */
  at: string;
  /** The commit that all requests read. */
  rev: string;
  /** Returns the URL of the view with the parameters of its table. */
  href(parameters: Query): string;
}

/** The nodes of a table with the user's filter and order. */
interface TableQuery extends TableSource {
  branch: string;
  /** The parameter that adds inherited values to rows and conditions; empty for own values. */
  effective: string;
  /** The beginning of the keys. */
  key: string;
  status: string;
  /** A column; with a minus before it, in descending order. */
  sort: string;
}

/** The entity tags of a place: for its own fields, and with everything below it. */
interface Tags {
  own: string | null;
  whole: string | null;
}

/** Where an edit is made. */
interface Target {
  path: string;
  base: string;
  /** The fields of the node in the base commit, if they are not those that the user has seen. */
  values?: Values;
}

/** A POST that makes a commit. */
interface Write {
  url: string;
  body?: unknown;
}

/** A change that the user sees before it is made. */
interface PendingChange {
  title: string;
  /** The text of the button. */
  action: string;
  /** Whether the change removes a node, so that the dialog warns and counts what goes with it. */
  isRemoval?: boolean;
  /** Whether many nodes get the same edit, so that the dialog groups them. */
  isBulk?: boolean;
  /** The suggested message of the commit. */
  message: string;
  /** The place that is changed, if the change is made from a state that the user has seen. */
  seen?: Seen;
  /** The names of the two sides of a conflict: the branch, and this change. Absent if it cannot have conflicts. */
  sides?: [string, string];
  /** Returns the request for the id of the newest commit. */
  request(newest: string): Write | Promise<Write>;
  /** Is called if the user leaves the change while it has violations. */
  refused?(preview: Preview): void;
}

/** The way of a change to its branch. The last two are the names of parameters. */
type Passage = 'direct' | 'propose' | 'override';

type Side = 'ours' | 'theirs';

/** A step into JSON: the name of a member, or the index of an element. */
type Step = string | number;
