// Evaluates many subjects against all rules for their type, without blocking the event loop.
import {setImmediate} from 'node:timers/promises'
import type {Evaluation, Facts, Reason, Rule, Subject} from '#core/rules'
import {invalid, type Problem} from '#lib'
import type {Calendar, Day} from '#thai'
import type {Catalogue} from './catalogue.ts'
import {closuresOf} from './closures.ts'
import {evaluateByEngine} from './evaluate.ts'
import {judge, nothingMissing, reasonsOf, type Verdict} from './judge.ts'
import {type Candidate, inForce, type OfficeParameter, type Period, periodsOf, type Standing} from './periods.ts'
import {readAsOf, readFacts} from './read-facts.ts'

export type SubjectFacts = {id: string; facts: unknown}

/** An evaluation of the subject `id`. It will be stored, so its reasons hide confidential values (`actual` is null). */
export type SubjectEvaluation = Evaluation & {id: string}

export type Checking = {
  asOf: Day
  calendar: Calendar
  officeParameters?: readonly OfficeParameter[]
  /** Only these rules; by default all rules for the subject. */
  rules?: readonly string[]
  onProgress?(done: number, of: number): void
}

/**
 * The result of a bulk evaluation. `evaluations` has one entry per subject and rule, ordered by subject. `refused`
 * lists the subjects whose facts are invalid.
 */
export type Checked = {evaluations: SubjectEvaluation[]; refused: {id: string; problems: Problem[]}[]}

type Judging = {rule: Rule; periods: Period[]}

/** Milliseconds of work before the event loop gets a turn. */
const slice = 20

/**
 * Evaluates many subjects of one type against its rules. Compiled conditions settle the 'met' and 'not-applicable'
 * results, and json-rules-engine produces all others.
 */
export async function evaluateMany(
  catalogue: Catalogue,
  subjectName: string,
  subjects: readonly SubjectFacts[],
  checking: Checking,
): Promise<Checked> {
  const wrongDay = readAsOf(checking.asOf)
  if (wrongDay) throw invalid([wrongDay])
  const subject = catalogue.subjects.get(subjectName)
  if (!subject) throw new Error(`No such subject: ${subjectName}`)
  const judgings = judgingsOf(catalogue, subject, checking)
  const checked: Checked = {evaluations: [], refused: []}
  let since = performance.now()
  for (const [place, {id, facts}] of subjects.entries()) {
    const read = readFacts(subject, facts, checking.asOf)
    if (read.ok) await judgeOne(id, read.facts, judgings, checking, checked.evaluations)
    else checked.refused.push({id, problems: read.problems})
    if (performance.now() - since < slice) continue
    checking.onProgress?.(place + 1, subjects.length)
    await setImmediate()
    since = performance.now()
  }
  checking.onProgress?.(subjects.length, subjects.length)
  return checked
}

function judgingsOf(catalogue: Catalogue, subject: Subject, {rules, officeParameters = []}: Checking): Judging[] {
  return [...catalogue.rules.values()]
    .filter((rule) => rule.subject === subject && (rules?.includes(rule.id) ?? true))
    .map((rule) => ({rule, periods: periodsOf(rule, officeParameters)}))
}

async function judgeOne(
  id: string,
  facts: Facts,
  judgings: Judging[],
  {asOf, calendar}: Checking,
  into: SubjectEvaluation[],
) {
  const standing = {asOf, calendar, facts}
  for (const {rule, periods} of judgings) {
    const plain = plainly(id, rule, periods, standing)
    into.push(plain ?? confirmed(id, rule, await evaluateByEngine(rule, periods, standing)))
  }
}

/**
 * Evaluates a rule with its compiled conditions. Returns the result if it is 'met' or 'not-applicable', and otherwise
 * null.
 */
function plainly(id: string, rule: Rule, periods: Period[], standing: Standing): SubjectEvaluation | null {
  const candidates = inForce(periods, standing)
  const [candidate] = candidates
  if (!candidate || candidates.length > 1) return null
  const verdict = judge(candidate, closuresOf(candidate.period.version))
  if (verdict.outcome !== 'met' && verdict.outcome !== 'not-applicable') return null
  return new Plain(id, rule, candidate, verdict)
}

/**
 * A 'met' or 'not-applicable' result, which most results are. It is a class so that `reasons` can be computed on demand
 * without a closure per result.
 */
class Plain implements SubjectEvaluation {
  readonly id: string
  readonly rule: string
  readonly version: Day
  readonly fingerprint: string
  readonly outcome: Evaluation['outcome']
  readonly dueOn: Day | null
  readonly nextOn: Day | null
  readonly parameters: Evaluation['parameters']
  readonly missing = nothingMissing
  readonly #rule: Rule
  readonly #candidate: Candidate

  constructor(id: string, rule: Rule, candidate: Candidate, {outcome, dueOn, nextOn}: Verdict) {
    const {version, fingerprint, parameters} = candidate.period
    this.id = id
    this.rule = rule.id
    this.version = version.from
    this.fingerprint = fingerprint
    this.outcome = outcome
    this.dueOn = dueOn
    this.nextOn = nextOn
    this.parameters = parameters
    this.#rule = rule
    this.#candidate = candidate
  }

  get reasons(): readonly Reason[] {
    const {version} = this.#candidate.period
    return storedReasons(this.#rule, reasonsOf(this.#candidate, closuresOf(version)))
  }

  /** `reasons` is a getter and not an own property, so JSON would leave it out. */
  toJSON(): SubjectEvaluation {
    return {...this, reasons: this.reasons}
  }
}

const confirmed = (id: string, rule: Rule, evaluation: Evaluation): SubjectEvaluation => ({
  id,
  ...evaluation,
  reasons: storedReasons(rule, evaluation.reasons),
})

const storedReasons = (rule: Rule, reasons: readonly Reason[]): readonly Reason[] =>
  reasons.map((reason) => (rule.subject.facts[reason.fact]?.confidential ? {...reason, actual: null} : reason))
