// Loads and checks the rule files, and evaluates rules against the facts of a record.

export {type RuleCasesResult, runRuleCases} from './cases.ts'
export {type Catalogue, loadCatalogue, readOneRule} from './catalogue.ts'
export {getCompiledConditions} from './closures.ts'
export {conditionsFingerprint, upgradeRuleFile} from './compatibility.ts'
export {evaluateByClosures, outcomeByClosures, requireCatalogueRule} from './evaluate.ts'
export {evaluateSubjects, type SubjectEvaluation} from './evaluate-many.ts'
export {computeJsonFingerprint} from './fingerprint.ts'
export {nothingMissing} from './judge.ts'
export {isPracticeDeparture, outcomeName, unconfirmedNumbers} from './missed.ts'
export {
  findPeriodsInForce,
  listRulePeriods,
  type OfficeParameter,
  type RulePeriod,
  resolveStepDate,
  type SubjectSituation,
} from './periods.ts'
export {parseSubjectFacts} from './read-facts.ts'
export {equivalentEditions, formerNumbers} from './released-rules.ts'
export {
  type CompletedEvaluation,
  evalRule,
  evalRules,
  listRules,
  type RefusedEvaluation,
  testRules,
} from './rules-command.ts'
