// Law as data: the format of rule files, the facts that modules declare for them, and results as sentences.

export {breachState} from './breach-state.ts'
export {
  CatalogueError,
  type CatalogueProblem,
  nearest,
  type Report,
  reportOn,
} from './catalogue-problem.ts'
export {
  type Argument,
  type Condition,
  factsOf,
  holdsWith,
  isParameter,
  isReference,
  type Leaf,
  leavesOf,
  type Operand,
  type Reference,
  type Step,
} from './condition.ts'
export {percentRoundedDown} from './decimal.ts'
export type {Evaluation, Missing, Reason} from './evaluation.ts'
export type {LawNumbers} from './law-numbers.ts'
export {type Occurrence, occurrenceFacts} from './occurrence.ts'
export {
  authorities,
  type Certainty,
  casesSchema,
  certainties,
  conditionsOf,
  isUnsure,
  type Outcome,
  outcomes,
  type Parameters,
  type Rule,
  type RuleCase,
  type RuleFile,
  ruleSchema,
  type Sentence,
  type Severity,
  severities,
  stepsOf,
  type Version,
} from './rule.ts'
export {
  fullBatch,
  type MendContext,
  type ResolvingForm,
  type RuleRecord,
  type RuleSubject,
  type TurningDay,
} from './rule-subject.ts'
export {findStatedDeadline, fittingSentence, hole, inText, isSame, sentenceOf} from './sentence.ts'
export {shapeProblems} from './shape-problems.ts'
export {
  type Arguments,
  type Bilingual,
  carried,
  type Fact,
  type Facts,
  type FactType,
  factOf,
  type Known,
  mayBeNull,
  type Subject,
  type Term,
  type TermParam,
  type Value,
  valuesOf,
} from './subject.ts'
export {builtInTerms} from './terms.ts'
