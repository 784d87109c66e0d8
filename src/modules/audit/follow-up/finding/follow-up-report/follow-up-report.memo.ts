// The follow-up reports as memoranda to the governor. They are generated from the current records, and are not
// archived.

import {type Ability, can, type Deps, type Reader} from '#core'
import {notFound} from '#lib'
import type {DocumentTemplate} from '#services/documents'
import {type Day, fiscalYearOf, fiscalYearStart} from '#thai'
import {withQuery} from '#web'
import {hasDestroyedEngagements} from '../../../disposal/gap.store.ts'
import {isReportedOnPaper} from '../../../fieldwork/engagement/at-report.ts'
import {buildEngagementEventSubject, requireEngagementAuthor} from '../../../fieldwork/engagement/authorship.ts'
import {engagementById} from '../../../fieldwork/engagement/engagement.store.ts'
import {engagementPath} from '../../../fieldwork/engagement/engagement.ts'
import {withAddressees} from '../../../fieldwork/report/agency-letter.ts'
import {buildMemoToGovernor} from '../../../memorandum.ts'
import {listOwnAuditUnits} from '../../../own-unit.ts'
import {loadAuditUnitNames} from '../../../planning/auditor/auditor.store.ts'
import {findPreviousYearEndBalance} from '../../annual-report/annual-report.store.ts'
import {buildFollowUpLettersSection} from '../../round/round.paper.ts'
import {listRoundRowsOfPeriod} from '../../round/round.store.ts'
import {loadTortTotals} from '../../tort/tort-totals.store.ts'
import {findingsPath} from '../finding.ts'
import {readFindingsBalance, readPeriodBalances} from '../opening-balance.store.ts'
import type {PreviouslyReportedBalance} from '../opening-balance.ts'
import {buildFollowUpReport} from './follow-up-report.paper.ts'
import {
  listFollowUpReportFindings,
  listSignedPeriodReports,
  listWithdrawnFindings,
  periodReportName,
} from './follow-up-report.store.ts'

const loadUnitName = async (db: Reader, id: string) => (await loadAuditUnitNames(db, [id])).get(id) ?? ''

/** Draws an engagement's follow-up report. With `agencyId`, it has only the findings that this agency receives. */
export async function drawEngagementFollowUp(deps: Deps, db: Reader, id: string, agencyId?: string) {
  const row = await engagementById(db, id)
  // An audit reported on paper has no linked findings, so the memorandum would wrongly state that it found nothing.
  if (!row || isReportedOnPaper(row)) return null
  const day = deps.clock.today()
  const pick = async <Row extends {agencyId: string}>(rows: Row[]) =>
    agencyId ? (await withAddressees(db, row, rows)).filter(({addresseeId}) => addresseeId === agencyId) : rows
  const found = await pick(await listFollowUpReportFindings(db, {engagementId: id}, day))
  const withdrawn = await pick(await listWithdrawnFindings(db, {engagementId: id}, day))
  if (agencyId && found.length + withdrawn.length === 0) return null
  const of = {unitId: row.unitId, unitName: await loadUnitName(db, row.unitId), day, engagement: row.title}
  return buildMemoToGovernor(deps, db, buildFollowUpReport(found, withdrawn, of), {day, back: engagementPath(id)})
}

export const engagementFollowUpMemo: DocumentTemplate = {
  name: 'follow-up-report',
  view: 'audit/print',
  draw: (deps, db, id) => drawEngagementFollowUp(deps, db, id),
  async requireAuthor(deps, db, caller, id) {
    const engagement = await requireEngagementAuthor(deps, db, caller, id, 'lead')
    return {
      record: buildEngagementEventSubject(engagement),
      href: `${engagementPath(id)}/follow-up/print`,
      stage: 'draft',
    }
  },
  isNeverArchived: true,
  recurringKind: 'follow-up-report',
  unkept: async () => [],
}

/**
 * Finds the most recent figures for open findings and money owed that were reported before a period. They come from a
 * signed follow-up report or an annual report. If several reports end on the same date, follow-up reports are
 * preferred, and among those the one signed last.
 */
async function findLastClosing(db: Reader, unitId: string, from: Day): Promise<PreviouslyReportedBalance | undefined> {
  const ofCopies = (await listSignedPeriodReports(db, unitId)).flatMap(
    ({closingOn: until, closingCount: count, closingAmount: amount}) =>
      until !== null && count !== null && until < from ? {until, count, amount} : [],
  )
  const annual = await findPreviousYearEndBalance(db, unitId, from)
  return [...ofCopies, ...(annual ? [annual] : [])].sort((one, other) => other.until.localeCompare(one.until))[0]
}

/**
 * Builds the template for the report on findings followed up during a period. The report has no database row, so it is
 * identified by the audit unit's ID. Without `request`, it covers the current fiscal year and omits the totals of tort
 * cases.
 */
export const periodFollowUpMemo = (request?: {period: {from: Day; to: Day}; ability: Ability}): DocumentTemplate => ({
  name: periodReportName,
  view: 'audit/print',
  async draw(deps, db, unitId) {
    const today = deps.clock.today()
    const period = request?.period ?? {from: fiscalYearStart(fiscalYearOf(today)), to: today}
    const day = period.to < today ? period.to : today
    const found = await listFollowUpReportFindings(db, {unitId, ...period}, day)
    const readsTorts =
      request && found.every(({id}) => can(request.ability, 'read', 'TortCase', {unitId, findingId: id}))
    const tort = readsTorts ? await loadTortTotals(db, unitId, day, found) : null
    const withdrawn = await listWithdrawnFindings(db, {unitId, ...period}, day)
    const gap = await hasDestroyedEngagements(db, {unitId, from: period.from})
    const sent = await findLastClosing(db, unitId, period.from)
    const balances = await readPeriodBalances(db, {unitId, from: period.from, asOf: day}, sent)
    const letters = buildFollowUpLettersSection(await listRoundRowsOfPeriod(db, unitId, period.from, day))
    const of = {unitId, unitName: await loadUnitName(db, unitId), day, gap, tort, balances, letters, ...period}
    return buildMemoToGovernor(deps, db, buildFollowUpReport(found, withdrawn, of), {day: today, back: findingsPath})
  },
  async requireAuthor(_, db, {ability}, unitId) {
    const units = await listOwnAuditUnits(db, ability, 'issue', 'Finding')
    if (!units.some(({id}) => id === unitId)) throw notFound()
    const href = withQuery(`${findingsPath}/report`, {...request?.period})
    return {record: {subject: 'AuditUnit', subjectId: unitId, unitId}, href, stage: 'draft'}
  },
  async readClosingBalance(db, unitId, closingOn) {
    const {count, amount} = await readFindingsBalance(db, unitId, closingOn)
    return {closingOn, closingCount: count, closingAmount: amount}
  },
  forPeriod: (period, {ability}) => periodFollowUpMemo({period, ability}),
  isNeverArchived: true,
  recurringKind: 'follow-up-report',
  unkept: async () => [],
})
