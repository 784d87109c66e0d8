// Loads and checks the rule files, and evaluates rules against the facts of a record.

export {type RuleCasesResult, runRuleCases} from './cases.ts'
export {type Catalogue, loadCatalogue, readOneRule} from './catalogue.ts'
export {getCompiledConditions} from './closures.ts'
export {computeRuleConditionsFingerprint, upgradeRuleFile} from './compatibility.ts'
export {computeRuleOutcome, evaluateCompiledRule, requireCatalogueRule} from './evaluate.ts'
export {evaluateSubjects, type SubjectEvaluation} from './evaluate-many.ts'
export {computeJsonFingerprint} from './fingerprint.ts'
export {noMissingRuleData} from './judge.ts'
export {isBreachWithoutLegalViolation, listUnconfirmedRuleParameters, toDisplayedOutcome} from './missed.ts'
export {
  findPeriodsInForce,
  listRulePeriods,
  type OfficeDefinedParameterValue,
  type RuleEvaluationInput,
  type RulePeriod,
  resolveConditionalRuleDate,
} from './periods.ts'
export {parseSubjectFacts} from './read-facts.ts'
export {equivalentRuleFingerprints, legacyRuleParameterValues} from './released-rules.ts'
export {
  type CompletedEvaluation,
  type FailedRuleEvaluation,
  listRules,
  runEvaluateRuleBatchCommand,
  runEvaluateRuleCommand,
  testRules,
} from './rules-command.ts'
