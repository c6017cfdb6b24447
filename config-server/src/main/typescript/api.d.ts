// The answers of the server, as far as the page reads them. openapi.json describes all of them.

/** The own fields of a node, in protobuf's JSON. Only the schema knows their types. */
// biome-ignore lint/suspicious/noExplicitAny: the types differ from tree to tree
type Values = Record<string, any>;

interface Caller {
  name: string;
  role: 'read' | 'write' | 'admin';
  session: boolean;
  /** A fault of the login that can cost rights, such as groups that the issuer left out. */
  warning?: string;
  /** Whether the server has a key, and reveals secrets to this caller. */
  can_reveal?: boolean;
  branch: string;
  /** Whether the server has a policy, and whether its rules decide for this caller instead of the role alone. */
  has_policy: boolean;
  has_rules: boolean;
  /** False if no rule grants anything. */
  has_rights: boolean;
  reads_all: boolean;
  /** Whether the caller may write anywhere. */
  can_write: boolean;
}

/** How much of a place a right reaches: nothing, some nodes below it, its own fields, or everything. */
type Extent = 'none' | 'below' | 'node' | 'all';

type Rights = Record<'read' | 'write' | 'reveal' | 'protect', Extent>;

interface BranchRights {
  may_write_branch: boolean;
  /** Whether the caller may create and delete the branch. */
  may_manage_branch: boolean;
  may_tag: boolean;
}

interface RightsAnswer extends BranchRights {
  rights: Rights;
  children: Record<string, Rights>;
}

interface Commit {
  id: string;
  parents: string[];
  author: string;
  message: string;
  time: string;
  sequence: number;
}

interface Change {
  path: string;
  kind: 'ADD' | 'REMOVE' | 'UPDATE' | 'LIST';
  before?: Values;
  after?: Values;
  fields: string[];
  /** The first leaves that differ, for an UPDATE or a LIST. */
  leaves?: Leaf[];
  leaf_count?: number;
}

/** A part of a node in one state. */
interface FieldValue {
  field: string;
  pointer: string;
  // biome-ignore lint/suspicious/noExplicitAny: the types differ from tree to tree
  value?: any;
  /** For a run of elements that begins at the pointer, its length. */
  count?: number;
}

interface Leaf {
  field: string;
  kind: 'CHANGED' | 'ADDED' | 'REMOVED' | 'MOVED' | 'REENCODED';
  before?: FieldValue;
  after?: FieldValue;
}

interface Blame {
  fields: Record<string, Commit>;
  leaves: {field: string; pointer: string; commit: string}[];
  commits: Record<string, Commit>;
}

interface Changes {
  changes: Change[];
  change_count: number;
  schema_changes?: SchemaChange[];
}

interface SchemaChange {
  text: string;
  /** Whether it weakens a rule or a secret. */
  weakens?: boolean;
}

/** Changes that are read as one: a node with those below it, a rename with all that follows it, or equal edits. */
interface ChangeGroup {
  kind: 'REMOVE' | 'MOVE' | 'UPDATE' | 'ADD';
  count: number;
  /** The first of the changes. */
  change: Change;
  to?: string;
  references?: number;
}

/** The numbers of nodes and of targets that a change touches, and one page of its groups. */
interface ChangeSummary extends Record<'removed' | 'moved' | 'updated' | 'added', number> {
  reconcilers?: {name: string; removed: number; added: number; moved: number}[];
  group_count: number;
  groups: ChangeGroup[];
}

interface Conflict {
  path: string;
  field?: string;
  /** The members of the oneof that the field belongs to. */
  oneof?: string[];
  base?: Values;
  ours?: Values;
  theirs?: Values;
  values: Partial<Record<Side | 'base', FieldValue>>;
}

/** An objection of a rule or a check. */
interface Violation {
  path: string;
  field?: string;
  rule: string;
  message: string;
  /** The refused value as JSON, which may be cut short. */
  value?: string;
}

interface Violations {
  violations: Violation[];
  violation_count: number;
}

interface Reference {
  path: string;
  field: string;
  target: string;
  /** The position of the value; only a reference of the node itself has it. */
  pointer?: string;
  dangling?: boolean;
}

interface References {
  to: Reference[];
  to_count: number;
  from: Reference[];
}

/** The answer to a dry run. */
interface Preview extends Changes, Violations {
  /** Absent while there are conflicts. */
  change_id?: string;
  /** The commit that an undo takes back. */
  undone?: Commit;
  conflicts: Conflict[];
  summary?: ChangeSummary;
}

/** The answer to a write. */
interface Outcome extends Changes, Partial<Commit> {
  deadline?: Deadline;
  /** The waiting commits by which alone some of the written values stand. */
  relies_on?: Deadline[];
  /** The proposal that the write has opened. */
  proposal?: Proposal;
}

interface Proposal {
  id: number;
  /** Empty for a caller who may not read all of the change. */
  title: string;
  branch: string;
  into: string;
  proposer: string;
  time: string;
  confirm_within?: string;
  confirm_when_applied?: string;
  state: 'open' | 'landed' | 'rejected';
  /** More exact than the state. A list has it only on request. */
  status?: 'needs_approval' | 'ready' | 'conflicts' | 'blocked' | 'unconfirmed' | 'taken_back';
  ended_by?: string;
  reason?: string;
  commit?: string;
}

interface Review {
  proposal: Proposal;
  /** The newest commit of its branch; absent if that is gone. */
  head?: string;
  change: Preview;
  /** Absent if the change is too large to group. */
  summary?: ChangeSummary;
  /** The commits that the merge brings, newest first. The oldest one is always among them. */
  commits?: Commit[];
  commit_count?: number;
  has_hidden: boolean;
  approvals: {approver: string; time: string; change_id: string; why_void?: string}[];
  approvals_missing: number;
  why_not_approve?: string;
  why_not_land?: string;
  may_reject: boolean;
}

interface Log<Entry = Commit> {
  commits: Entry[];
  next?: string;
}

/** One page of a long answer. */
interface Items<Item> {
  items: Item[];
  next?: string;
}

interface ChildItem {
  key: string;
  value: Values;
}

interface FoundItem {
  path: string;
  value: Values;
}

/** A node that has a text, with the field that has it; that is empty for a key of several fields. */
interface TextMatch {
  path: string;
  field: string;
  value: string;
  /** The number of the node's fields that have the text. */
  count: number;
}

interface TextMatches {
  items: TextMatch[];
  searched: number;
  /** The last node that was searched; absent at the end of the tree. */
  after?: string;
}

/** The commits by which a revision is ahead of a base and behind it. A number that is not exact is a lower bound. */
interface Divergence {
  rev: string;
  ahead: number;
  behind: number;
  ahead_exact: boolean;
  behind_exact: boolean;
  merged: boolean;
}

type FieldType = 'text' | 'number' | 'bool' | 'enum' | 'bytes' | 'time' | 'message' | 'map';

interface Field {
  name: string;
  type: FieldType;
  wraps?: FieldType;
  example: unknown;
  key?: true;
  access?: 'READ_ONLY' | 'REAL_TIME';
  oneof?: string;
  repeated?: true;
  values?: string[];
  /** The containers that the field, or a field inside it, refers to. */
  refers_to?: string[];
  /** Whether the texts and bytes in the field are sealed. */
  secret?: true;
}

/** What the schema says of a path. */
interface Place {
  path: string;
  container: boolean;
  in_container: boolean;
  /** The outermost container without keys in which the path names a position. */
  list?: string;
  /** The names of the fields of the key, in their order. */
  key?: string[];
  /** Whether the tree has rules, and whether it has fields that refer to nodes. */
  rules?: true;
  references?: true;
  /** Whether the tree has secret fields. */
  secrets?: true;
  fields: Field[];
  children: {name: string; container: boolean; count?: number; set?: boolean}[];
}

/** The members of a problem with the text in a request's body. */
interface TextError {
  line: number;
  column?: number;
  /** What is wrong there, without the position. */
  problem: string;
}

/** The status of a reconciler. */
interface Reconciler {
  name: string;
  pattern: string;
  branch: string;
  commit?: string;
  targets: number;
  applied: number;
  /** The number of targets that need a call, also the failing ones. */
  due: number;
  failing: number;
  drifted: number;
  arrived: boolean;
  oldest_due?: string;
  /** Why it is paused. */
  paused?: string;
  /** The process that works; absent if no instance is running. */
  instance?: string;
  last_seen?: string;
  /** Why the targets cannot be compared with the tree. */
  problem?: string;
  marks?: Mark[];
}

interface Reconcilers {
  now: string;
  items: Reconciler[];
}

type TargetState = 'APPLIED' | 'DUE' | 'RUNNING' | 'RETRYING' | 'FAILED' | 'DRIFTED';

/** The status of a place: that of the target which it is or lies in, or else the numbers of the targets below it. */
interface Mark {
  path: string;
  due: number;
  failing: number;
  drifted: number;
  /** False if the numbers are lower bounds. */
  exact: boolean;
  target?: string;
  state?: TargetState;
  error?: string;
}

interface TargetStatus {
  path: string;
  state: TargetState;
  removed: boolean;
  applied_commit?: string;
  applied_at?: string;
  due_since?: string;
  attempts: number;
  /** The end of the last call that failed. */
  last_attempt?: string;
  error?: string;
  next_try?: string;
}

/** A target with the difference between its applied state and the newest one. */
interface UnsentTarget extends TargetStatus, Changes {
  changed_reads: string[];
  changed_read_count: number;
}

/** The progress of a commit towards the targets of a reconciler. */
interface Arrival {
  commit: string;
  on_branch: boolean;
  targets: number;
  waiting: number;
  failing: number;
  complete: boolean;
  taken_back_by?: string;
}

/** The state of a commit that is taken back unless it is confirmed. */
interface Deadline {
  commit: string;
  branch: string;
  author: string;
  subject: string;
  state: 'WAITING' | 'CONFIRMING' | 'TAKING_BACK' | 'CONFIRMED' | 'TAKEN_BACK';
  /** The seconds until the deadline. */
  left: number;
  /** Whether the caller may confirm it and take it back. Only the list of unconfirmed commits has this. */
  may_decide?: boolean;
  /** The reconciler that confirms the commit. */
  reconciler?: string;
  /** Why the commit was decided. */
  reason?: string;
  /** The commit that took it back, or the merge commit that its confirmation added. */
  result?: string;
  /** Why the decision could not be carried out yet. */
  problem?: string;
}
