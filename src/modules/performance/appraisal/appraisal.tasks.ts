import {canSome, type Deps} from '#core'
import {
  audienceWithPermission,
  buildTaskItemsIfSingle,
  type CallerWithAccount,
  combineTaskAudiences,
  defineDeadlineSource,
  type Task,
} from '#services/tasks'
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
  listOpenAppraisalSteps,
  type PendingAppraisalCount,
} from './tasks.store.ts'

type OpenSteps = Awaited<ReturnType<typeof listOpenAppraisalSteps>>[number]

/**
 * Lists the user's appraisal tasks as official, appraiser, reviewer or HR. A step is one counted row, because a
 * round has thousands of appraisals. Only the steps that are `open` anywhere in the office are counted.
 */
async function listAppraisalTasks(deps: Deps, caller: CallerWithAccount, open: readonly OpenSteps[]) {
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
  const isOpen = (...states: string[]) => open.some(({state}) => states.includes(state))
  const hasOpenSegments = isOpen('agreeing', 'under-way')
  const assesses = canSome(ability, 'assess', appraisalSegmentSubject)
  const assessed = canSome(ability, 'self-assess', appraisalSegmentSubject)
  const tasks = await Promise.all([
    hasOpenSegments &&
      assesses &&
      countAppraisalSegmentsAwaitingAssessor(db, ability, today).then(({agreeing, ended}) => [
        task('agree', agreeing, appraisalsToAssessPath),
        task('score', ended, appraisalsToAssessPath),
      ]),
    isOpen('scored', 'forwarded') &&
      canSome(ability, 'review', appraisalSubject) &&
      countPendingAppraisals(db, ability, 'review').then((waiting) => task('review', waiting, appraisalsToReviewPath)),
    hasOpenSegments &&
      assessed &&
      countAppraisalSegmentsAwaitingOfficial(db, caller, today).then(({agreeing, ended}) => [
        task('write', agreeing, appraisalsPath, 'indicators'),
        task('self', ended, appraisalsPath, 'self-assessment'),
      ]),
    isOpen('told') &&
      assessed &&
      countPendingAppraisals(db, ability, 'acknowledge').then((waiting) =>
        task('acknowledge', waiting, appraisalsPath),
      ),
    isOpen('reviewed') &&
      canSome(ability, 'edit', roundSubject) &&
      countReleasableResults(db, ability).then((rounds) => {
        const count = rounds.reduce((sum, round) => sum + Number(round.count), 0)
        const [first, ...others] = rounds
        const href = first && others.length === 0 ? roundPath(first.roundId) : appraisalsPath
        return task('tell', {count, dueOn: first?.acknowledgedBy ?? null}, href)
      }),
  ])
  const own = tasks.flatMap((some) => some || []).filter(({count}) => count !== 0)
  return own.length === 0 ? [] : [...own, ...(await appraisalReminderTasks(deps, caller))]
}

export const appraisalDeadlines = defineDeadlineSource(
  combineTaskAudiences(
    audienceWithPermission('assess', appraisalSegmentSubject),
    audienceWithPermission('self-assess', appraisalSegmentSubject),
    audienceWithPermission('review', appraisalSubject),
    audienceWithPermission('edit', roundSubject),
  ),
  {
    list: ({db, clock}) => listOpenAppraisalSteps(db, clock.today()),
    toTasks: listAppraisalTasks,
    // The briefing leaves out the steps of single appraisals, because hundreds of them would swamp its total.
  },
)
