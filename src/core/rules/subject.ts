// What the rules may look at. Modules declare their subjects and facts in this form, as plain data.
import type {Calendar} from '#thai'

/** The same words in both languages. */
export type Bilingual = {th: string; en: string}

export type FactType = 'date' | 'instant' | 'int' | 'number' | 'flag' | 'text' | 'list'

/**
 * A recorded value. Null means 'has not happened' for a date, and 'none' for a text that allows it. Days are
 * `YYYY-MM-DD`, Gregorian.
 */
export type Known = string | number | boolean | readonly string[] | null
/** Undefined when it is not recorded; a rule that needs it is then undecided. */
export type Value = Known | undefined
export type Facts = Record<string, Value>

type Kind =
  /** `plan`: the day is a plan, so it counts although it lies ahead. Any other day in the future has not happened. */
  | {type: 'date'; plan?: true; absent?: null}
  /** A moment with its time zone. It has not happened before its day in Bangkok; terms make days and hours of it. */
  | {type: 'instant'}
  /** A count: never negative, nor higher than the count named by `atMost`. `absent`: the value of a missing fact. */
  | {type: 'int'; atMost?: string; absent?: number}
  | {type: 'number'}
  | {type: 'flag'; absent?: boolean}
  /**
   * `values`: the only allowed ones. `none`: null or blank is a value and means 'none'. `absent`: the value of a
   * missing fact.
   */
  | {type: 'text'; values?: readonly string[]; none?: true; absent?: string | null}
  | {type: 'list'; values?: readonly string[]}

/**
 * `confidential`: the value never appears in a stored result or in a sentence. `valueKeys`: the messages that name
 * coded values. `ofOccurrence`: only the occurrences of a duty have the fact, so an office's own rule cannot use it.
 * `disciplinary`: a rule that reads the fact counts only in the secret annex of the statement of compliance.
 */
export type Fact = Kind & {
  label: Bilingual
  confidential?: true
  disciplinary?: true
  ofOccurrence?: true
  valueKeys?: Readonly<Record<string, string>>
}

/** What an argument refers to: one fact (or another term), several facts, or a parameter of the version. */
export type TermParam = {from: 'fact' | 'facts' | 'parameter'; type: FactType; optional?: true}

/**
 * `compute` is given arguments of the declared types, none of them null, and only those in the file. It returns
 * undefined when the answer cannot be known (no holiday table). `exactlyOne` names arguments of which exactly one must
 * be given. `words` describes the term on the page of a rule, with its arguments as `{{names}}`.
 */
export type Term = {
  gives: FactType
  params: Record<string, TermParam>
  exactlyOne?: readonly string[]
  words?: Bilingual
  compute(input: Arguments, calendar: Calendar): Value
}

export type Arguments = Record<string, Known | readonly Known[]>

/**
 * A kind of thing that the rules judge. `terms` are values that its rules may compute from facts and parameters,
 * besides the built-in ones.
 */
export type Subject = {name: string; label: Bilingual; facts: Record<string, Fact>; terms?: Record<string, Term>}

/** The day of the check, which every rule may name like a fact. */
const asOfFact: Fact = {type: 'date', plan: true, label: {th: 'วันที่ตรวจสอบ', en: 'day of the check'}}

/** What every subject has besides its facts; no rule may look at it. */
export const carried: readonly string[] = ['id', 'label', 'unitId']

/** The declaration of a fact by its name, `asOf` included. */
export const factOf = (subject: Subject, name: string): Fact | undefined =>
  name === 'asOf' ? asOfFact : Object.hasOwn(subject.facts, name) ? subject.facts[name] : undefined

/** Whether null is among the values of a fact. */
export const mayBeNull = (fact: Fact): boolean =>
  fact.type === 'date' || fact.type === 'instant' || (fact.type === 'text' && fact.none === true)

/** The allowed values of a fact, if they are limited. */
export const valuesOf = (fact: Fact): readonly string[] | undefined =>
  fact.type === 'text' || fact.type === 'list' ? fact.values : undefined
