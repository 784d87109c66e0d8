// The letter that notifies an agency of changed audit dates. The original notice stays unchanged.

import type {Reader} from '#core'
import {orNotFound} from '#lib'
import {buildMemorandumModel} from '#services/approvals'
import {buildBodyFromStandardWording, type DocumentTemplate, loadLastEditionModel} from '#services/documents'
import {loadOfficeNames} from '#services/signatures'
import {type Day, formatDay} from '#thai'
import {withQuery} from '#web'
import {loadAuditLetterSigning} from '../../letter-signing.ts'
import {findEngagementAgency, listAuditedAgencies} from '../agency/engagement-agency.store.ts'
import {type EngagementAgency, findVisitSpan} from '../agency/engagement-agency.ts'
import {listDistributions} from '../report/report.store.ts'
import {buildEngagementEventSubject, requireEngagementAuthor} from './authorship.ts'
import {engagementPath, isEngagementClosedOrCancelled} from './engagement.ts'
import {
  auditNoticeLetter,
  findNoticeAddressee,
  formatAuditPeriod,
  loadAuditeeAddressee,
  loadAuditLetterParties,
} from './notice.page.ts'
import type {DistributionTable, EngagementTable} from './tables.ts'

export const rescheduleLetterPath = (id: string): string => `${engagementPath(id)}/notice/new-days`
const rescheduleLetterKind = 'audit-new-days'

/** The earliest notices have their opening paragraph outside `document`. */
type ArchivedNotice = {period?: string | null; document?: {opening: string}; opening?: string}

/**
 * Compares the currently scheduled audit dates with the dates that the agency was last told. Returns null if no audit
 * notice was issued. `periods` holds the dates announced by each rescheduling letter, keyed by the letter's entry in
 * the distribution list. A letter whose entry was withdrawn is ignored.
 */
export async function compareScheduledAndNotifiedDates(
  db: Reader,
  engagement: EngagementTable,
  agency: EngagementAgency,
  today: Day,
) {
  const {id, notifiedOn} = agency
  const notice = notifiedOn && (await loadLastEditionModel<ArchivedNotice>(db, auditNoticeLetter.name, id))
  if (!notice) return null
  const period = await formatAuditPeriod(db, engagement, today, findVisitSpan(agency))
  const {periods} = (await loadLastEditionModel<{periods: Record<string, string>}>(db, rescheduleLetterKind, id)) ?? {}
  const last = periods && (await listDistributions(db, engagement.id)).findLast((entry) => entry.id in periods)
  // Check whether the audit dates differ from those in the archived notice. Notices from earlier Mukda releases have no
  // `period` property, so their opening paragraph is searched instead.
  const isMoved =
    period !== null && !(notice.period ?? notice.document?.opening ?? notice.opening ?? '').includes(period)
  const edition = last ? Object.keys(periods).indexOf(last.id) + 1 : null
  return {
    period,
    /** The dates as the last letter states them. */
    notified: (last ? periods[last.id] : notice.period) ?? null,
    periods,
    last,
    edition,
    differs: last ? period !== null && periods[last.id] !== period : isMoved,
  }
}

/** Lists the agencies whose dates differ from those that they were last told. */
export async function listRescheduledAgencies(db: Reader, row: EngagementTable, today: Day) {
  const agencies = row.notifiedOn ? await listAuditedAgencies(db, row.id) : []
  const dates = await Array.fromAsync(agencies, (agency) => compareScheduledAndNotifiedDates(db, row, agency, today))
  return agencies.filter((_, at) => dates[at]?.differs)
}

/**
 * Whether an agency must be notified of changed audit dates. No letter is needed once the auditors have arrived there,
 * because dates are then agreed on site.
 */
export const isRescheduleLetterDue = async (db: Reader, row: EngagementTable, today: Day): Promise<boolean> =>
  !isEngagementClosedOrCancelled(row) &&
  row.fieldworkEndedOn === null &&
  (await listRescheduledAgencies(db, row, today)).some(({fromDay}) => row.startedOn === null || (fromDay ?? '') > today)

export const rescheduleLetterPrintPath = (
  {id, engagementId}: Pick<EngagementAgency, 'id' | 'engagementId'>,
  query = {},
): string =>
  withQuery(`${rescheduleLetterPath(engagementId)}/print`, {about: id === engagementId ? null : id, ...query})

const defaultWording = `
  ตามหนังสือที่ {เลขที่หนังสือเดิม} ลงวันที่ {วันที่ของหนังสือเดิม} แจ้งกำหนดการเข้าปฏิบัติงาน “{เรื่องที่ตรวจสอบ}” นั้น
  {หน่วยตรวจสอบ} ขอแจ้งกำหนดการเข้าตรวจสอบใหม่ เป็น{ช่วงวันที่เข้าตรวจสอบ}
  จึงเรียนมาเพื่อโปรดทราบ`

/**
 * The template of the letter about changed audit dates. Without a distribution entry, the letter is a draft with no
 * number or date.
 */
export const rescheduleLetter = (entry?: Pick<DistributionTable, 'id' | 'letter' | 'sentOn'>): DocumentTemplate => ({
  name: rescheduleLetterKind,
  view: 'audit/letter',
  async draw(deps, db, id) {
    const read = await findNoticeAddressee(db, id, deps.clock.today())
    if (!read) return null
    const {letter: row, agency} = read
    const days = await compareScheduledAndNotifiedDates(db, row, agency, deps.clock.today())
    if (!agency.notifiedOn || !days?.differs) return null
    const names = await loadOfficeNames(deps, db, row.unitId)
    const {letter, sentOn} = days.last ?? {letter: agency.noticeLetter, sentOn: agency.notifiedOn}
    const day = entry?.sentOn ?? deps.clock.today()
    const {document, wording} = buildBodyFromStandardWording({
      kind: rescheduleLetterKind,
      unitId: row.unitId,
      shipped: defaultWording,
      required: {เรื่องที่ตรวจสอบ: row.title, ช่วงวันที่เข้าตรวจสอบ: days.period?.replace(/^ใน/, '') ?? ''},
      optional: {
        หน่วยตรวจสอบ: names.unit,
        เลขที่หนังสือเดิม: letter ?? '',
        วันที่ของหนังสือเดิม: formatDay(sentOn, 'th', 'long').replace('พ.ศ. ', ''),
      },
    })
    const to = await loadAuditeeAddressee(deps, db, row)
    const signing = await loadAuditLetterSigning(deps, db, row, day)
    const model = {
      ...buildMemorandumModel({title: 'แจ้งกำหนดการเข้าตรวจสอบใหม่', day, to, from: names.office, document}),
      ...(entry ? {letter: entry.letter, periods: {...days.periods, [entry.id]: days.period}} : {date: null}),
      responsibleUnit: names.unit,
      ...signing.model,
      back: engagementPath(row.id),
    }
    return {model, wording, signing, named: await loadAuditLetterParties(deps, db, row)}
  },
  async requireAuthor(deps, db, caller, id) {
    const agency = orNotFound(await findEngagementAgency(db, id))
    const engagement = await requireEngagementAuthor(deps, db, caller, agency.engagementId, 'lead')
    const isDraft = (await compareScheduledAndNotifiedDates(db, engagement, agency, deps.clock.today()))?.differs
    return {
      record: buildEngagementEventSubject(engagement),
      href: rescheduleLetterPrintPath(agency),
      signatureForm: rescheduleLetterPath(engagement.id),
      stage: isDraft ? 'draft' : 'frozen',
    }
  },
  unkept: async () => [],
})
