// The page's names for the answers of the server. .ci/check-page generates their types from openapi.json.

type Schemas = import('../../../target/openapi').components['schemas'];
type Operations = import('../../../target/openapi').operations;

/** The JSON that an operation answers with. */
type AnswerOf<Id extends keyof Operations> = Operations[Id]['responses'] extends {
  200: {content: {'application/json': infer Json}};
}
  ? Json
  : never;

/** The own fields of a node, in protobuf's JSON. Only the schema knows their types. */
// biome-ignore lint/suspicious/noExplicitAny: the types differ from tree to tree
type Values = Record<string, any>;

// Callers
type Caller = AnswerOf<'getCaller'>;
type Extent = Schemas['Extent'];
type Rights = Omit<Schemas['Rights'], 'approve'>;
type BranchRights = Pick<AnswerOf<'getRights'>, 'may_write_branch' | 'may_manage_branch' | 'may_tag'>;
/** The part of that answer which the page can also derive from a role. */
type RightsAnswer = BranchRights & {rights: Rights; children: Record<string, Rights>};

// Nodes
type Place = Schemas['PathSchema'];
type Field = Schemas['FieldSchema'];
type Items<Item> = Pick<Schemas['Children'], 'next'> & {items: Item[]};
type ChildItem = Schemas['Children']['items'][number];
type FoundItem = Schemas['FoundNode'];
type TextMatch = Schemas['Match'];
type TextMatches = AnswerOf<'searchText'>;
type Reference = Schemas['Reference'];
type References = Required<Omit<AnswerOf<'listReferences'>, 'containers'>>;
type InheritanceAnswer = AnswerOf<'getInheritance'>;
type Heirs = NonNullable<InheritanceAnswer['heirs']>;
type Violation = Schemas['Violation'];
type Violations = Pick<AnswerOf<'listViolations'>, 'violations' | 'violation_count'>;

// History
type Commit = Schemas['Origin'];
type Log<Entry = Commit> = Omit<AnswerOf<'log'>, 'commits'> & {commits: Entry[]};
type Blame = Required<AnswerOf<'blame'>>;
type Divergence = Schemas['ListedDivergence'];
type Changes = Schemas['Changes'];
type Change = Schemas['Change'];
type Leaf = Schemas['LeafChange'];
type SchemaChange = Schemas['SchemaChange'];

// Writes
type Outcome = Schemas['Outcome'];
/** The answer to a dry run. */
type Preview = Outcome & Schemas['NotCommitted'] & Violations;
type Advice = Schemas['Advice'];
type Conflict = Schemas['Conflict'];
type ChangeSummary = Schemas['Summary'];
type ChangeGroup = Schemas['ListedGroup'];
/** A problem with the text in a request's body. */
type TextError = Schemas['Problem'] & Required<Pick<Schemas['Problem'], 'line' | 'problem'>>;
type Deadline = Schemas['Deadline'];
type Proposal = Schemas['Proposal'];
type Review = Schemas['Review'] & {change: Preview};
type ReviewComment = Schemas['Comment'];
type WaitingPaths = Schemas['WaitingPaths'];

// Reconcilers
type Reconciler = Schemas['Reconciler'];
type Reconcilers = AnswerOf<'listReconcilers'>;
type Rollout = Schemas['Rollout'];
type Halt = Schemas['RolloutHalt'];
type CommitSummary = Schemas['CommitSummary'];
type Remedy = Schemas['Remedy'];
type FreedTargets = AnswerOf<'freeTargets'>;
type Mark = Schemas['Mark'];
type TargetStatus = Schemas['Target'];
type TargetState = TargetStatus['state'];
type UnsentTarget = AnswerOf<'getTarget'>;
type Overview = AnswerOf<'getOverview'>;
type Fleet = AnswerOf<'getFleet'>;
type FleetGroup = Schemas['FleetGroup'];
type FleetTarget = Schemas['FleetTarget'];
type StateCounts = Schemas['StateCounts'];
type FailureGroup = Schemas['FailureGroup'];
type Arrival = Schemas['Arrival'];
