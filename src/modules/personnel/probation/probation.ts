// Civil servants on probation (ทดลองปฏิบัติหน้าที่ราชการ): when each evaluation is due, and who is waiting for the
// order with the result.

import type {Deps, Reader} from '#core'
import type {RuleParametersAndEvaluator} from '#core/rules'
import {readSetting} from '#services/settings'
import {addMonths, type Day} from '#thai'
import {choiceFilter, readFilters} from '#web/fields'
import type {OfficialListParams} from '../official/list/list.ts'
import {officialPath, officialsPath} from '../official/official.ts'

export const probationsPath = `${officialsPath}/probations`
export const unstartedProbationsPath = `${probationsPath}/unstarted`
export const probationEvaluationPath = (officialId: string): string =>
  `${officialPath(officialId)}/probation-evaluation`

export const probationRuleId = 'civil-service/probation-evaluated'

/** The probation itself and each extension end with an evaluation. */
export const evaluationStages = ['initial', 'extension', 'second-extension'] as const

/**
 * The tabs of the probation list. `evaluated` lists people who have had every evaluation and await the order on the
 * result.
 */
export const probationTabs = ['all', 'overdue', 'coming', 'evaluated'] as const
export type ProbationTab = (typeof probationTabs)[number]

type ProbationFilter = {tab: ProbationTab; unit: string}

export const readProbationFilter = (query: OfficialListParams): ProbationFilter => ({
  tab: readFilters(query, {tab: choiceFilter(probationTabs)}).tab ?? 'all',
  unit: (query.unit ?? '').slice(0, 26),
})

/**
 * The parameters for probation due dates. `all` holds the legal rule on completing the evaluations, and `firstMonths`
 * is the office's setting for the months until the first evaluation.
 */
export type ProbationDeadlineRules = {firstMonths: number; all: RuleParametersAndEvaluator}

export function loadPersonnelRuleParameters(
  deps: Omit<Deps, 'db'> & {db: Reader},
  ruleId: string,
): Promise<RuleParametersAndEvaluator> {
  const ask = deps.modules.map(({lawNumbers}) => lawNumbers).find(Boolean)
  if (!ask) throw new Error('no module knows the law')
  return ask(deps, ruleId)
}

export const readFirstEvaluationMonths = ({db, clock}: Deps): Promise<number> =>
  readSetting(db, 'probation.firstMonths', clock.today())

export async function loadProbationRules(deps: Deps): Promise<ProbationDeadlineRules> {
  const [firstMonths, all] = await Promise.all([
    readFirstEvaluationMonths(deps),
    loadPersonnelRuleParameters(deps, probationRuleId),
  ])
  return {firstMonths, all}
}

/** Returns how many evaluations the law requires for a probation that started on `day`. */
export function countRequiredEvaluations({periods}: RuleParametersAndEvaluator, day: Day): number {
  const period = periods.findLast(({from}) => from <= day) ?? periods[0]
  return Number(period?.parameters.evaluations)
}

export type ProbationProgress = {
  onProbationSince: string | null
  probationEvaluations: number
  probationExtended: number
  probationExtendedAgain: number
}

/**
 * The due dates of a probation's first and last evaluation. `next` is the due date of the next evaluation, or null if
 * all are done.
 */
export type ProbationSchedule = {
  first: {dueOn: Day; done: boolean}
  last: {dueOn: Day; done: boolean}
  next: Day | null
}

export function calculateProbationSchedule(
  {onProbationSince, ...row}: ProbationProgress,
  {firstMonths, all}: ProbationDeadlineRules,
): ProbationSchedule {
  const since = onProbationSince ?? ''
  const extensions = row.probationExtended + row.probationExtendedAgain
  const evaluations = countRequiredEvaluations(all, since)
  const stages = evaluationStages.slice(0, extensions + 1).flatMap((probationStage, extension) => {
    const dueOn = all.dueOn({onProbationSince, probationStage})
    return dueOn ? [{dueOn, done: row.probationEvaluations >= evaluations + extension}] : []
  })
  const first = {dueOn: addMonths(since, firstMonths), done: row.probationEvaluations > 0}
  return {first, last: stages.at(-1) ?? first, next: [first, ...stages].find(({done}) => !done)?.dueOn ?? null}
}

/** The state of a probation on a day. An evaluation on the last day is still in time. */
export function resolveProbationStatus(
  {next}: Pick<ProbationSchedule, 'next'>,
  today: Day,
): Exclude<ProbationTab, 'all'> {
  if (next === null) return 'evaluated'
  return next < today ? 'overdue' : 'coming'
}
