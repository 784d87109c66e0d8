import {canSome} from '#core'
import {buildTaskItemsIfSingle, type Task, type TaskLoader} from '#services/tasks'
import {appraisalReminderTasks} from '../calibration/progress/index.ts'
import {appraisalsPath, roundPath, roundSubject} from '../round/round.ts'
import {countReleasableResults} from './appraisal.store.ts'
import {
  appraisalSegmentPath,
  appraisalSegmentSubject,
  appraisalSubject,
  appraisalsToAssessPath,
  appraisalsToReviewPath,
} from './appraisal.ts'
import {
  countAppraisalSegmentsAwaitingAssessor,
  countAppraisalSegmentsAwaitingOfficial,
  countPendingAppraisals,
  type PendingAppraisalCount,
} from './tasks.store.ts'

/**
 * Lists the user's appraisal tasks as official, appraiser, reviewer or HR. A task is marked late from the day after its
 * due date.
 */
export const appraisalTasks: TaskLoader = async (deps, caller) => {
  const {db, clock} = deps
  const {ability} = caller
  const today = clock.today()
  const task = (name: string, {count, dueOn, sole}: PendingAppraisalCount, href: string, ownForm?: string): Task => ({
    label: {key: `appraisal.tile.${name}`},
    count,
    href,
    tone: dueOn !== null && dueOn < today ? 'breached' : 'due',
    dueOn,
    hasCalendarEntry: name !== 'tell',
    ...(sole &&
      ownForm &&
      buildTaskItemsIfSingle(count, {
        about: {key: 'appraisal.tile.round', values: {number: sole.number, year: sole.fiscalYear}},
        form: `${appraisalSegmentPath(sole)}/${ownForm}`,
      })),
  })
  const assesses = canSome(ability, 'assess', appraisalSegmentSubject)
  const assessed = canSome(ability, 'self-assess', appraisalSegmentSubject)
  const tasks = await Promise.all([
    assesses &&
      countAppraisalSegmentsAwaitingAssessor(db, ability, today).then(({agreeing, ended}) => [
        task('agree', agreeing, appraisalsToAssessPath),
        task('score', ended, appraisalsToAssessPath),
      ]),
    canSome(ability, 'review', appraisalSubject) &&
      countPendingAppraisals(db, ability, 'review').then((waiting) => task('review', waiting, appraisalsToReviewPath)),
    assessed &&
      countAppraisalSegmentsAwaitingOfficial(db, caller, today).then(({agreeing, ended}) => [
        task('write', agreeing, appraisalsPath, 'indicators'),
        task('self', ended, appraisalsPath, 'self-assessment'),
      ]),
    assessed &&
      countPendingAppraisals(db, ability, 'acknowledge').then((waiting) =>
        task('acknowledge', waiting, appraisalsPath),
      ),
    canSome(ability, 'edit', roundSubject) &&
      countReleasableResults(db, ability).then((rounds) => {
        const count = rounds.reduce((sum, round) => sum + Number(round.count), 0)
        const [first, ...others] = rounds
        const href = first && others.length === 0 ? roundPath(first.roundId) : appraisalsPath
        return task('tell', {count, dueOn: first?.acknowledgedBy ?? null}, href)
      }),
  ])
  const open = tasks.flatMap((some) => some || []).filter(({count}) => count !== 0)
  return open.length === 0 ? [] : [...open, ...(await appraisalReminderTasks(deps, caller))]
}
