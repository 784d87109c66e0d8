// The types with which modules declare, as plain data, the subjects and facts that rules can check.
import type {Calendar} from '#thai'

/** A text in Thai and in English. */
export type Bilingual = {th: string; en: string}

export type FactType = 'date' | 'instant' | 'int' | 'number' | 'flag' | 'text' | 'list'

/**
 * A recorded value. Null means 'has not happened' for a date, and 'none' for a text that allows it. Days are
 * `YYYY-MM-DD`, Gregorian.
 */
export type RecordedFactValue = string | number | boolean | readonly string[] | null
/** A fact's value, or undefined if it is not recorded. A rule that needs an unrecorded fact is undecided. */
export type FactValue = RecordedFactValue | undefined
export type Facts = Record<string, FactValue>

type Kind =
  /** A date. A future date counts as not having happened, unless `plan` marks it as a planned date. */
  | {type: 'date'; plan?: true; absent?: null}
  /**
   * A timestamp with a time zone. It counts as not having happened before its date in Bangkok. Terms derive dates and
   * hours from it.
   */
  | {type: 'instant'}
  /** A count: never negative, nor higher than the count named by `atMost`. `absent`: the value of a missing fact. */
  | {type: 'int'; atMost?: string; absent?: number}
  | {type: 'number'}
  | {type: 'flag'; absent?: boolean}
  /**
   * A text. `values` lists the allowed values. With `none`, null or blank is valid and means 'none'. `absent` is the
   * default for a missing fact.
   */
  | {type: 'text'; values?: readonly string[]; none?: true; absent?: string | null}
  | {type: 'list'; values?: readonly string[]}

/**
 * The declaration of a fact that rules can check. `confidential`: the value never appears in a stored result or
 * sentence. `valueKeys`: the message keys that label coded values. `ofOccurrence`: only the occurrences of a duty have
 * the fact, so an office's own rule cannot use it. `disciplinary`: a rule that reads the fact counts only in the
 * confidential annex of the compliance statement.
 */
export type Fact = Kind & {
  label: Bilingual
  confidential?: true
  disciplinary?: true
  ofOccurrence?: true
  valueKeys?: Readonly<Record<string, string>>
}

/**
 * Declares one argument of a function that rule conditions can call (`RuleFunctionDefinition`). `from` says where the value comes
 * from: one fact or another function's result, several facts, or a parameter of the rule.
 */
export type RuleFunctionParameter = {from: 'fact' | 'facts' | 'parameter'; type: FactType; optional?: true}

/**
 * A function that rule conditions can use to compute a value. `compute` receives the arguments written in the rule
 * file, with their declared types and never null. It returns undefined if the result cannot be known, as without a
 * holiday table. `exactlyOne` lists arguments of which exactly one is required. `words` describes the term on a rule's
 * page, with arguments as `{{names}}`.
 */
export type RuleFunctionDefinition = {
  gives: FactType
  params: Record<string, RuleFunctionParameter>
  exactlyOne?: readonly string[]
  words?: Bilingual
  compute(input: TermArgumentValues, calendar: Calendar): FactValue
}

export type TermArgumentValues = Record<string, RecordedFactValue | readonly RecordedFactValue[]>

/**
 * A type of record that rules check, with its facts. `terms` are the computed values that its rules may use in addition
 * to the built-in ones.
 */
export type Subject = {
  name: string
  label: Bilingual
  facts: Record<string, Fact>
  terms?: Record<string, RuleFunctionDefinition>
}

/** The day of the check, which every rule may name like a fact. */
const asOfFact: Fact = {type: 'date', plan: true, label: {th: 'วันที่ตรวจสอบ', en: 'day of the check'}}

/** Metadata keys that may accompany any subject's facts. Rules cannot refer to them. */
export const subjectMetadataKeys: readonly string[] = ['id', 'label', 'unitId']

/** The declaration of a fact by its name, `asOf` included. */
export const findFactDeclaration = (subject: Subject, name: string): Fact | undefined =>
  name === 'asOf' ? asOfFact : Object.hasOwn(subject.facts, name) ? subject.facts[name] : undefined

/** Whether null is a valid value of the fact. */
export const isNullableFact = (fact: Fact): boolean =>
  fact.type === 'date' || fact.type === 'instant' || (fact.type === 'text' && fact.none === true)

/** The allowed values of a fact, if they are limited. */
export const listAllowedFactValues = (fact: Fact): readonly string[] | undefined =>
  fact.type === 'text' || fact.type === 'list' ? fact.values : undefined
