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
   * A timestamp with a time zone. A check made as of an earlier date (Bangkok time) treats it as not having happened
   * yet. Rules use it through computed values (terms), which derive dates and hours from it.
   */
  | {type: 'instant'}
  /**
   * A count, which cannot be negative. `atMost` names another count that it must not exceed. `absent` is the default if
   * no value is supplied.
   */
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
 * Declares a value of a record (a fact) that compliance rules can check. If `confidential`, the value never appears in
 * a stored result or message. If `disciplinary`, rules that use it are reported only in the compliance statement's
 * confidential annex. If `ofOccurrence`, it exists only for each repetition of a duty, so office-defined rules cannot
 * use it. `valueKeys` maps coded values to the message keys of their labels. If `ofEntries`, the value only tells what
 * has been entered so far, so a failing value may mean that the work is on paper. `question` replaces the label in the
 * list of what is not recorded.
 */
export type Fact = Kind & {
  label: Bilingual
  question?: Bilingual
  ofEntries?: true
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
 * A function that rule conditions can use to calculate a value, such as a deadline. `compute` receives the arguments
 * from the rule file, with their declared types and never null. It returns undefined if the value is unknown, for
 * example because the holiday table is missing. `exactlyOne` lists alternative arguments, of which a rule must pass
 * exactly one. `words` is the description shown on the rule's page, with a `{{name}}` placeholder for each argument.
 */
export type RuleFunctionDefinition = {
  gives: FactType
  params: Record<string, RuleFunctionParameter>
  exactlyOne?: readonly string[]
  words?: Bilingual
  compute(input: RuleFunctionArgumentValues, calendar: Calendar): FactValue
}

export type RuleFunctionArgumentValues = Record<string, RecordedFactValue | readonly RecordedFactValue[]>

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

/**
 * Declares `asOf`, the date of the compliance check. Any rule can refer to it as if it were one of the record's own
 * facts.
 */
const asOfFact: Fact = {type: 'date', plan: true, label: {th: 'วันที่ตรวจสอบ', en: 'day of the check'}}

/** Metadata keys that may accompany any subject's facts. Rules cannot refer to them. */
export const subjectMetadataKeys: readonly string[] = ['id', 'label', 'unitId']

/** Looks up a fact's declaration by name. Also finds the built-in fact `asOf`, the date of the check. */
export const findFactDeclaration = (subject: Subject, name: string): Fact | undefined =>
  name === 'asOf' ? asOfFact : Object.hasOwn(subject.facts, name) ? subject.facts[name] : undefined

/** Whether null is a valid value of the fact. */
export const isNullableFact = (fact: Fact): boolean =>
  fact.type === 'date' || fact.type === 'instant' || (fact.type === 'text' && fact.none === true)

/** The allowed values of a fact, if they are limited. */
export const listAllowedFactValues = (fact: Fact): readonly string[] | undefined =>
  fact.type === 'text' || fact.type === 'list' ? fact.values : undefined
