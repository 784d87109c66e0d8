import type {Deps} from '#core'
import type {Rule, RuleRecord, RuleSubject} from '#core/rules'
import {
  type Catalogue,
  evaluateByClosures,
  evaluateMany,
  isMissed,
  type OfficeParameter,
  type Period,
  periodsOf,
  type Standing,
  type SubjectEvaluation,
} from '#core/rules/engine'
import type {Calendar, Day} from '#thai'
import {againOn, nextEvent, standingOf} from './again-on.ts'
import {asUnrecorded} from './records-begin.ts'
import {type Found, foundOf, undecidable} from './result.ts'

/** Everything that records are judged by on a day. */
export type Law = {
  asOf: Day
  catalogue: Catalogue
  calendar: Calendar
  numbers: readonly OfficeParameter[]
  periods: ReadonlyMap<string, readonly Period[]>
  /** The day on which the records of a subject begin, by its name, where the office has named one. */
  recordsBegin: ReadonlyMap<string, Day>
}

/** Judges records by some rules of their subject. */
export async function judge(
  check: Law & {deps: Pick<Deps, 'log'>},
  {subject}: RuleSubject,
  rules: readonly Rule[],
  records: readonly RuleRecord[],
): Promise<Found[]> {
  const {catalogue, asOf, calendar, numbers: officeParameters} = check
  const params = {asOf, calendar, officeParameters, rules: rules.map(({id}) => id)}
  const {evaluations, refused} = await evaluateMany(catalogue, (rules[0]?.subject ?? subject).name, records, params)
  for (const {id, problems} of refused) {
    const facts = problems.map(({field}) => field)
    check.deps.log.error({subject: subject.name, id, facts}, 'facts that cannot be')
    evaluations.push(...undecidable(id, rules, facts))
  }
  return findingsOf(check, subject, evaluations, records)
}

function findingsOf(
  {asOf, calendar, periods, catalogue, recordsBegin}: Law,
  subject: RuleSubject['subject'],
  evaluations: readonly SubjectEvaluation[],
  records: readonly RuleRecord[],
): Found[] {
  const known = new Map(
    records.map((record) => {
      const standing = standingOf(subject, record.facts, asOf, calendar)
      return [record.id, {record, standing, event: standing && nextEvent(subject, standing)}]
    }),
  )
  return evaluations.flatMap((evaluation) => {
    const of = known.get(evaluation.id)
    const rule = catalogue.rules.get(evaluation.rule)
    if (!of || !rule) return []
    const again = of.standing && againOn(periods.get(rule.id) ?? [], of.standing, of.event)
    const beginsOn = recordsBegin.get(subject.name)
    const unrecorded =
      beginsOn && of.standing && asUnrecorded(rule, periods.get(rule.id) ?? [], evaluation, of.standing, beginsOn)
    if (unrecorded) {
      const [next = null] = [again, unrecorded.endsOn].filter((day) => day !== null).sort()
      return [{...foundOf(rule, of.record, unrecorded.evaluation, next, false), subject: subject.name}]
    }
    const missed = isMissed(rule, evaluation) || missesOwnNumber(rule, evaluation, of.standing)
    return [{...foundOf(rule, of.record, evaluation, again, missed), subject: subject.name}]
  })
}

/** Whether a breach would be none by the shipped numbers, so that only a number that the office set is missed. */
function missesOwnNumber(rule: Rule, {outcome, fingerprint}: SubjectEvaluation, standing: Standing | null): boolean {
  if (outcome !== 'breached' || standing === null) return false
  if (rule.versions.some((version) => version.fingerprint === fingerprint)) return false
  const shipped = evaluateByClosures(rule, periodsOf(rule, []), standing)
  return shipped.outcome !== 'breached' || isMissed(rule, shipped)
}
