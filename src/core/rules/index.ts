// Law as data: the format of rule files, the facts that modules declare for them, and results as sentences.

export {breachState} from './breach-state.ts'
export {
  CatalogueError,
  type CatalogueProblem,
  findClosestName,
  type ReportCatalogueProblem,
  createProblemReporter,
} from './catalogue-problem.ts'
export {
  type TermArgument,
  type RuleCondition,
  listReferencedFacts,
  evaluateConditionWith,
  isParameter,
  isReference,
  type RuleComparison,
  listRuleComparisons,
  type Operand,
  type FactReference,
  type RuleDateStep,
} from './condition.ts'
export {percentRoundedDown} from './decimal.ts'
export type {Evaluation, MissingRuleData, EvaluationReason} from './evaluation.ts'
export type {LawNumbers} from './law-numbers.ts'
export {type Occurrence, occurrenceFacts} from './occurrence.ts'
export {
  ruleAuthorities,
  type Certainty,
  casesSchema,
  ruleCertainties,
  listVersionConditions,
  isUnconfirmedCertainty,
  type Outcome,
  ruleOutcomes,
  type RuleParameters,
  type Rule,
  type RuleCase,
  type RuleFile,
  ruleSchema,
  type RuleSentence,
  type Severity,
  ruleSeverities,
  listVersionDateSteps,
  type RuleVersion,
} from './rule.ts'
export {
  readFilteredBatch,
  type ResolvingFormContext,
  type ResolvingForm,
  type RuleRecord,
  type RuleSubject,
  type FactChangeDate,
} from './rule-subject.ts'
export {findStatedDeadline, selectRuleSentence, sentencePlaceholderPattern, formatFactValue, isSameComparison, formatResultSentence} from './sentence.ts'
export {reportSchemaIssues} from './shape-problems.ts'
export {
  type TermArgumentValues,
  type Bilingual,
  subjectMetadataKeys,
  type Fact,
  type Facts,
  type FactType,
  findFactDeclaration,
  type RecordedFactValue,
  isNullableFact,
  type Subject,
  type RuleTerm,
  type TermParam,
  type FactValue,
  listAllowedFactValues,
} from './subject.ts'
export {builtInTerms} from './terms.ts'
