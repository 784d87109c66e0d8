import {type Ability, cached, can, canSome, type Reader} from '#core'
import {findRootUnitId} from '#modules/compliance'
import type {Task, TaskLoader} from '#services/tasks'
import {addDays, type Day, fiscalYearOf} from '#thai'
import {agreementsPath, parseAgreementPeriods} from '../agreement/agreement.ts'
import {findAgreementClosing, listClosingApprovalRequests, listRecentResultNotices} from './closing.store.ts'
import {readAgencyScores} from './closing.text.ts'
import {closingPath, closingSubject, newClosingPath, resultNoticePath} from './closing.ts'

/** The number of days after approval for which a result notice stays on the agency's Today page. */
const noticeDays = 60

/**
 * Returns HR's tasks for the closing sheet, which lists the agencies' final scores for the year. HR must submit the
 * sheet once an agency has reported on the whole year. HR must amend it if a score later differs from the approved one.
 */
const readSheetTasks = cached(async (db: Reader, unitId: string, fiscalYear: number): Promise<Task[]> => {
  const key = {unitId, fiscalYear}
  const closing = await findAgreementClosing(db, key)
  const requests = closing && (await listClosingApprovalRequests(db, closing.id))
  if (requests?.open) return []
  const {agencies} = await readAgencyScores(db, key)
  const href = closing ? closingPath(closing.id) : newClosingPath(fiscalYear)
  const task = (label: string, about: string, count: number): Task[] =>
    count > 0
      ? [
          {
            label: {key: label},
            about: {key: about, values: {year: fiscalYear, count, total: agencies.length}},
            href,
            count: 1,
          },
        ]
      : []
  if (requests?.approved.length) {
    const changed = agencies.filter(({final, isChangedSinceClosing}) => !final || isChangedSinceClosing)
    return task('agreementClosing.tile.amend', 'agreementClosing.tile.amendAbout', changed.length)
  }
  const reported = agencies.filter(({agreement, period}) => period === parseAgreementPeriods(agreement).at(-1))
  return task('agreementClosing.tile.propose', 'agreementClosing.tile.proposeAbout', reported.length)
})

async function readNoticeTasks(db: Reader, ability: Ability, today: Day): Promise<Task[]> {
  const notices = await listRecentResultNotices(db, ability, addDays(today, -noticeDays))
  return notices.slice(0, 1).map(({agreementId, fiscalYear, decisionId}) => ({
    label: {key: 'agreementClosing.tile.notice'},
    about: {key: 'agreementClosing.tile.noticeAbout', values: {year: fiscalYear}},
    href: notices.every((each) => each.agreementId === agreementId)
      ? resultNoticePath(agreementId)
      : `${agreementsPath}?year=${fiscalYear}`,
    count: new Set(notices.map((each) => each.agreementId)).size,
    latest: decisionId,
    isReminder: true,
  }))
}

/**
 * Returns the tasks about year-end agreement scores. The province's HR is reminded to submit last fiscal year's scores
 * for approval, and an agency is informed that the notice of its final score is ready.
 */
export const closingTasks: TaskLoader = async ({db, clock}, {ability}) => {
  const today = clock.today()
  const unitId = canSome(ability, 'propose', closingSubject) ? await findRootUnitId(db) : null
  if (unitId !== null && can(ability, 'propose', closingSubject, {unitId}))
    return [...(await readSheetTasks(db, unitId, fiscalYearOf(today) - 1))]
  return readNoticeTasks(db, ability, today)
}
