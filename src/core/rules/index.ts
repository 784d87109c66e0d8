// Compliance rules, which express legal requirements as data files. Covers the files' format, the facts that modules
// provide for the rules to check, and the wording of the results.

export {breachState, listDecisiveFailures} from './breach-state.ts'
export {
  CatalogueError,
  type CatalogueProblem,
  createProblemReporter,
  findClosestName,
  type ReportCatalogueProblem,
} from './catalogue-problem.ts'
export {
  type ConditionalRuleDate,
  evaluateConditionWithPredicate,
  type FactReference,
  isFactReference,
  isParameterReference,
  listReferencedFacts,
  listRuleComparisons,
  type Operand,
  type RuleComparison,
  type RuleCondition,
  type RuleFunctionArgument,
} from './condition.ts'
export {percentRoundedDown} from './decimal.ts'
export type {Evaluation, EvaluationReason, MissingRuleData} from './evaluation.ts'
export type {RuleParametersAndEvaluator} from './law-numbers.ts'
export {type Occurrence, recurringDutyDateFields} from './occurrence.ts'
export {formatResultKey} from './result-key.ts'
export {
  isLegalBasisUnconfirmed,
  type LegalBasisCertainty,
  listRuleDateCalculations,
  listVersionConditions,
  type Outcome,
  type Rule,
  type RuleBreachSentence,
  type RuleFile,
  type RuleParameters,
  type RuleTestCase,
  type RuleVersion,
  ruleAuthorities,
  ruleCertainties,
  ruleOutcomes,
  ruleSchema,
  ruleSeverities,
  ruleTestCasesSchema,
  type Severity,
} from './rule.ts'
export {
  type FactChangeDate,
  type FormToFixBreach,
  type FormToFixBreachContext,
  type RuleRecord,
  type RuleSubject,
  readFilteredBatch,
} from './rule-subject.ts'
export {
  findDeadlineQuotedInMessage,
  formatFactValue,
  formatResultSentence,
  isSameComparison,
  selectRuleSentence,
  sentencePlaceholderPattern,
} from './sentence.ts'
export {reportSchemaIssues} from './shape-problems.ts'
export {
  type Bilingual,
  type Fact,
  type Facts,
  type FactType,
  type FactValue,
  findFactDeclaration,
  isNullableFact,
  listAllowedFactValues,
  type RecordedFactValue,
  type RuleFunctionArgumentValues,
  type RuleFunctionDefinition,
  type RuleFunctionParameter,
  type Subject,
  subjectMetadataKeys,
} from './subject.ts'
export {builtInRuleFunctions} from './terms.ts'
