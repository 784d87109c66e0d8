import {canSome} from '#core'
import {type ReadTasks, soleItem, type Task} from '#services/tasks'
import {reminderTasks} from '../calibration/progress/index.ts'
import {appraisalsPath, roundPath, roundSubject} from '../round/round.ts'
import {resultsToTell} from './appraisal.store.ts'
import {appraisalSubject, assessmentsPath, reviewsPath, sharePath, shareSubject} from './appraisal.ts'
import {assessorsShares, formsWaiting, ownShares, type Waiting} from './tasks.store.ts'

/**
 * Lists the user's appraisal tasks as official, appraiser, reviewer or HR. A task is marked late from the day after its
 * due date.
 */
export const appraisalTasks: ReadTasks = async (deps, caller) => {
  const {db, clock} = deps
  const {ability} = caller
  const today = clock.today()
  const task = (name: string, {count, dueOn, sole}: Waiting, href: string, ownForm?: string): Task => ({
    label: {key: `appraisal.tile.${name}`},
    count,
    href,
    tone: dueOn !== null && dueOn < today ? 'breached' : 'due',
    dueOn,
    hasCalendarEntry: name !== 'tell',
    ...(sole &&
      ownForm &&
      soleItem(count, {
        about: {key: 'appraisal.tile.round', values: {number: sole.number, year: sole.fiscalYear}},
        form: `${sharePath(sole)}/${ownForm}`,
      })),
  })
  const assesses = canSome(ability, 'assess', shareSubject)
  const assessed = canSome(ability, 'self-assess', shareSubject)
  const tasks = await Promise.all([
    assesses &&
      assessorsShares(db, ability, today).then(({agreeing, ended}) => [
        task('agree', agreeing, assessmentsPath),
        task('score', ended, assessmentsPath),
      ]),
    canSome(ability, 'review', appraisalSubject) &&
      formsWaiting(db, ability, 'review').then((waiting) => task('review', waiting, reviewsPath)),
    assessed &&
      ownShares(db, caller, today).then(({agreeing, ended}) => [
        task('write', agreeing, appraisalsPath, 'indicators'),
        task('self', ended, appraisalsPath, 'self-assessment'),
      ]),
    assessed &&
      formsWaiting(db, ability, 'acknowledge').then((waiting) => task('acknowledge', waiting, appraisalsPath)),
    canSome(ability, 'edit', roundSubject) &&
      resultsToTell(db, ability).then((rounds) => {
        const count = rounds.reduce((sum, round) => sum + Number(round.count), 0)
        const [first, ...others] = rounds
        const href = first && others.length === 0 ? roundPath(first.roundId) : appraisalsPath
        return task('tell', {count, dueOn: first?.acknowledgedBy ?? null}, href)
      }),
  ])
  const open = tasks.flatMap((some) => some || []).filter(({count}) => count !== 0)
  return open.length === 0 ? [] : [...open, ...(await reminderTasks(deps, caller))]
}
