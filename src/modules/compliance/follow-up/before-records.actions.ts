// Asks the office once whether a duty was done before its records begin. `records-begin.ts` applies the answer.
import type {Deps, Translate, Tx} from '#core'
import type {Rule} from '#core/rules'
import {conflict} from '#lib'
import type {Day, Lang} from '#thai'
import {parseGrounds} from '../grounds.ts'
import {scheduleRecheck} from '../listener.ts'
import type {RuleResultTable} from '../tables.ts'
import {lockFollowUp} from './follow-up.actions.ts'
import {resultFollowUps} from './follow-up.ts'

export const beforeRecordsChoices = ['yes', 'no', 'unknown'] as const

type Grounds = Pick<RuleResultTable, 'grounds' | 'asOf'>

/** Returns the date on which the records begin, if the result's duty may have been done before that date. */
export const findRecordsBeginDate = ({grounds, asOf}: Grounds): Day | undefined =>
  parseGrounds(grounds, asOf).missing.recordsBeginOn

/** Names the dates that the question is about, and their deadline. A duty of several deadlines is asked about step by step. */
export function describeAskedStep(rule: Rule, result: RuleResultTable, lang: Lang, t: Translate): string {
  const labels = parseGrounds(result.grounds, result.asOf).reasons.flatMap(({fact, actual, holds}) => {
    const declared = rule.subject.facts[fact]
    return holds === false && actual === null && declared?.type === 'date' ? declared.label[lang] : []
  })
  const hasSteps = rule.versions.some(({dueOn}) => dueOn.length > 1)
  const dates = [...new Set(hasSteps ? labels.slice(0, 1) : labels)].join(', ')
  return [
    dates && t('resultFollowUp.form.beforeRecords.dates', {dates}),
    result.dueOn && t('resultFollowUp.form.beforeRecords.dueOn', {day: result.dueOn}),
  ]
    .filter(Boolean)
    .join(' ')
}

/** @throws Refusal conflict if the records decide the result */
export function assertMayPredateRecords(result: Grounds): void {
  if (!findRecordsBeginDate(result)) throw conflict('resultFollowUp.problem.withinRecords')
}

export async function answerDoneBeforeRecords(
  tx: Tx,
  deps: Deps,
  resultId: string,
  doneBeforeRecords: (typeof beforeRecordsChoices)[number],
  version: number,
) {
  const {result, followUp} = await lockFollowUp(tx, deps, resultId, 'direct', version)
  assertMayPredateRecords(result)
  await resultFollowUps.change(tx, followUp, {doneBeforeRecords, answeredDueOn: result.dueOn}, 'answered')
  await scheduleRecheck(tx, deps.modules, [{subject: result.subject, subjectId: result.subjectId}])
}
