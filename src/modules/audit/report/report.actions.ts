import {assertUnchanged, type Deps, type Work} from '#core'
import {conflict, invalidField, notFound} from '#lib'
import {type Ended, propose} from '#services/approvals'
import {readSetting} from '#services/settings'
import {agencies} from '../agencies.ts'
import {atReportOf} from '../engagement/at-report.ts'
import {engagementFor} from '../engagement/engagement.actions.ts'
import {engagements} from '../engagement/engagement.store.ts'
import {isConsulting} from '../engagement/engagement.ts'
import {readEngagementFile} from '../engagement/read-engagement.ts'
import {comeBack, comeInto} from '../engagement/step.actions.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import {answersReported} from '../finding/answer/answer.actions.ts'
import {beginRemedies} from '../finding/follow-up/follow-up.actions.ts'
import type {EngagementReportTable} from '../tables.ts'
import {requireTeam} from '../team/team.ts'
import {orders, ordersOf, reports, reportsOf} from './report.store.ts'
import {disclosureOf, type ReportOrder, type ReportText, reportMatter} from './report.ts'
import {reportDocument} from './report-document.ts'

const undecided = {state: 'draft', governorWords: null, decisionId: null} as const

/**
 * The edition being written, or undefined if there is none yet.
 * @throws Refusal; conflict: it has gone up, or is decided
 */
async function draftOf(work: Work, engagementId: string, action: 'work' | 'propose') {
  const engagement = await engagementFor(work, engagementId, action, null)
  await requireTeam(work, engagement)
  const [latest] = await reportsOf(work.db, engagementId)
  if (latest && latest.state !== 'draft') throw conflict('report.problem.notADraft')
  return {engagement, report: latest && (await reports.locked(work, latest.id, null))}
}

/** Saves the text of the report. The first time, this creates its first edition. */
export async function writeReport(work: Work, engagementId: string, given: ReportText): Promise<void> {
  const {engagement, report} = await draftOf(work, engagementId, 'work')
  const {summary, rating, version} = given
  const ratings = await readSetting(work.db, 'audit.ratings', work.today)
  if (rating !== null && !ratings.includes(rating) && rating !== report?.rating)
    throw invalidField('rating', 'form.choiceUnknown')
  if (report) {
    assertUnchanged(report, version)
    return reports.change(work, report, {summary, rating}, 'report-written')
  }
  const first = {engagementId, unitId: engagement.unitId, edition: 1, summary, rating, state: 'draft'} as const
  await reports.add(work, first, 'report-written')
}

/** The edition whose orders change. @throws Refusal conflict: nothing is written yet */
async function writtenDraft(work: Work, engagementId: string) {
  const {engagement, report} = await draftOf(work, engagementId, 'work')
  if (!report) throw conflict('report.problem.notWritten')
  return {engagement, report}
}

export async function putOrder(work: Work, engagementId: string, given: ReportOrder, orderId: string | null) {
  const {engagement, report} = await writtenDraft(work, engagementId)
  const agency = (await agencies(work.db, work.ability)).find(({id}) => id === given.agencyId)
  if (!agency) throw invalidField('agencyId', 'form.choiceUnknown')
  if (agency.closedOn !== null) throw invalidField('agencyId', 'audit.problem.agencyClosed')
  if (given.byWhen !== null && given.byWhen < work.today) throw invalidField('byWhen', 'report.problem.past')
  const {id: reportId} = report
  const its = {subjectId: engagementId, unitId: engagement.unitId}
  if (orderId !== null)
    return orders.change(work, await orders.locked(work, orderId, null, {reportId}), given, 'order-changed', its)
  const position = ((await ordersOf(work.db, reportId)).at(-1)?.position ?? 0) + 1
  await orders.add(work, {reportId, position, ...given}, 'order-added', its)
}

export async function removeOrder(work: Work, engagementId: string, orderId: string): Promise<void> {
  const {engagement, report} = await writtenDraft(work, engagementId)
  const order = await orders.locked(work, orderId, null, {reportId: report.id})
  await orders.remove(work, order, 'order-removed', {subjectId: engagementId, unitId: engagement.unitId})
}

/**
 * Sends the report to the governor. The engagement enters the state of the final report, and the facts the rules check
 * are frozen.
 * @throws Refusal conflict: nothing is written, fieldwork has not ended, or a gate prevents it
 */
export async function proposeReport(
  work: Work,
  deps: Deps,
  engagementId: string,
  given: {route: string | null; note: string | null},
): Promise<string> {
  const {engagement, report} = await draftOf(work, engagementId, 'propose')
  if (!report) throw conflict('report.problem.notWritten')
  const ended = isConsulting(engagement) ? engagement.startedOn : engagement.fieldworkEndedOn
  if (ended === null || work.today < ended) throw conflict('report.problem.beforeFieldworkEnded')
  const file = await readEngagementFile(work.db, engagement, work.today)
  const disclosure = disclosureOf(file)
  await answersReported(work, engagement)
  const document = await reportDocument(work.db, file, {...report, disclosure, state: 'proposed'})
  await reports.update(work, report, {state: 'proposed', disclosure, document: JSON.stringify(document)})
  await comeInto(work, engagement, 'final-report', work.today, {
    reportSubmittedOn: work.today,
    atReport: JSON.stringify(
      atReportOf({...file, objectives: file.small.objective.length, disclosed: disclosure !== null}),
    ),
  })
  const decisionId = await propose(work, deps, {matter: reportMatter, subjectId: engagementId, ...given})
  engagements.tell(work, engagement, 'report-proposed', {after: {edition: report.edition, decisionId}})
  return decisionId
}

/** Applies what the governor did with the report, or its recall, to the engagement. */
export async function reportEnded(work: Work, engagementId: string, ended: Ended): Promise<void> {
  const engagement = await engagements.locked(work, engagementId, null)
  const [latest] = await reportsOf(work.db, engagementId)
  if (latest?.state !== 'proposed') throw notFound()
  const report = await reports.locked(work, latest.id, null)
  const {state, decisionId} = ended
  if (state === 'noted' || state === 'ordered') {
    await reports.update(work, report, {state, governorWords: ended.words, decisionId})
    await decided(work, engagement, ended)
  } else {
    await comeBack(work, engagement, ended.words)
    if (state === 'recalled') await reports.update(work, report, {...undecided, disclosure: null, document: null})
    else await nextEdition(work, report, ended)
  }
  engagements.tell(work, engagement, `report-${state}`, {after: {edition: report.edition, day: ended.on}})
}

async function decided(work: Work, engagement: EngagementTable, {on}: Ended): Promise<void> {
  await engagements.update(work, engagement, {reportDecidedOn: on})
  if (isConsulting(engagement)) return
  const now = {...engagement, reportDecidedOn: on, version: engagement.version + 1}
  await comeInto(work, now, 'follow-up', on)
  await beginRemedies(work, engagement.id)
}

/** A report that was sent back is kept as it was. The next edition starts with its text and orders. */
async function nextEdition(work: Work, report: EngagementReportTable, {decisionId}: Ended): Promise<void> {
  await reports.update(work, report, {state: 'superseded', decisionId})
  const {engagementId, unitId, edition, summary, rating} = report
  const next = {engagementId, unitId, edition: edition + 1, summary, rating, state: 'draft'} as const
  const {id: reportId} = await reports.insert(work, next)
  const kept = await ordersOf(work.db, report.id)
  await orders.insertAll(
    work,
    kept.map(({position, agencyId, what, byWhen}) => ({reportId, position, agencyId, what, byWhen})),
  )
}
