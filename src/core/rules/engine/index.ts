// Loads and checks the rule files, and evaluates rules against the facts of a record.

export {type CasesResult, runCases} from './cases.ts'
export {type Catalogue, loadCatalogue, readOneRule} from './catalogue.ts'
export {closuresOf} from './closures.ts'
export {conditionsFingerprint, upgradeRuleFile} from './compatibility.ts'
export {evaluateByClosures, outcomeByClosures, ruleOf} from './evaluate.ts'
export {evaluateMany, type SubjectEvaluation} from './evaluate-many.ts'
export {fingerprintOf} from './fingerprint.ts'
export {nothingMissing} from './judge.ts'
export {isMissed, outcomeName, unconfirmedNumbers} from './missed.ts'
export {dayOf, inForce, type OfficeParameter, type Period, periodsOf, type Standing} from './periods.ts'
export {readFacts} from './read-facts.ts'
export {equivalentEditions, formerNumbers} from './released-rules.ts'
export {
  evalRule,
  evalRules,
  listRules,
  type MadeEvaluation,
  type RefusedEvaluation,
  testRules,
} from './rules-command.ts'
