// The letter that notifies an agency of changed audit dates. The original notice stays unchanged.
import type {Reader} from '#core'
import {buildMemorandumModel} from '#services/approvals'
import {buildBodyFromStandardWording, type DocumentTemplate, loadLastEditionModel} from '#services/documents'
import {loadOfficeNames} from '#services/signatures'
import {type Day, formatDay} from '#thai'
import {loadAuditLetterSigning} from '../../letter-signing.ts'
import {listDistributions} from '../report/report.store.ts'
import {buildEngagementEventSubject, requireEngagementAuthor} from './authorship.ts'
import {engagementById} from './engagement.store.ts'
import {engagementPath, isEngagementClosedOrCancelled} from './engagement.ts'
import {auditNoticeLetter, formatAuditPeriod, loadAuditeeAddressee, loadAuditLetterParties} from './notice.page.ts'
import type {DistributionTable, EngagementTable} from './tables.ts'

export const rescheduleLetterPath = (id: string): string => `${engagementPath(id)}/notice/new-days`
export const rescheduleLetterKind = 'audit-new-days'

/** The earliest notices have their opening paragraph outside `document`. */
type ArchivedNotice = {period?: string | null; document?: {opening: string}; opening?: string}

/**
 * Compares the currently scheduled audit dates with the dates that the agency was last told. Returns null if no audit
 * notice was issued. `periods` holds the dates announced by each rescheduling letter, keyed by the letter's entry in
 * the distribution list. A letter whose entry was withdrawn is ignored.
 */
export async function compareScheduledAndNotifiedDates(db: Reader, engagement: EngagementTable, today: Day) {
  const {id, notifiedOn} = engagement
  const notice = notifiedOn && (await loadLastEditionModel<ArchivedNotice>(db, auditNoticeLetter.name, id))
  if (!notice) return null
  const period = await formatAuditPeriod(db, engagement, today)
  const {periods} = (await loadLastEditionModel<{periods: Record<string, string>}>(db, rescheduleLetterKind, id)) ?? {}
  const last = periods && (await listDistributions(db, id)).findLast((entry) => entry.id in periods)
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

/**
 * Whether the agency must be notified of changed audit dates. No letter is needed once fieldwork has started, because
 * dates are then agreed on site.
 */
export const isRescheduleLetterDue = async (db: Reader, row: EngagementTable, today: Day): Promise<boolean> =>
  row.startedOn === null &&
  !isEngagementClosedOrCancelled(row) &&
  (await compareScheduledAndNotifiedDates(db, row, today))?.differs === true

const defaultWording = `
  ตามหนังสือที่ {เลขที่หนังสือเดิม} ลงวันที่ {วันที่ของหนังสือเดิม} แจ้งกำหนดการเข้าปฏิบัติงาน “{เรื่องที่ตรวจสอบ}” นั้น
  {หน่วยตรวจสอบ} ขอแจ้งกำหนดการเข้าตรวจสอบใหม่ เป็น{ช่วงวันที่เข้าตรวจสอบ}
  จึงเรียนมาเพื่อโปรดทราบ`

/**
 * The template of the letter about changed audit dates. Without a distribution entry, the letter is a draft with no
 * number or date.
 */
export const rescheduleLetter = (entry?: DistributionTable): DocumentTemplate => ({
  name: rescheduleLetterKind,
  view: 'audit/letter',
  async draw(deps, db, id) {
    const row = await engagementById(db, id)
    const days = row && (await compareScheduledAndNotifiedDates(db, row, deps.clock.today()))
    if (!row?.notifiedOn || !days?.differs) return null
    const names = await loadOfficeNames(deps, db, row.unitId)
    const {letter, sentOn} = days.last ?? {letter: row.noticeLetter, sentOn: row.notifiedOn}
    const day = entry?.sentOn ?? deps.clock.today()
    const {document, wording} = buildBodyFromStandardWording({
      kind: rescheduleLetterKind,
      unitId: row.unitId,
      shipped: defaultWording,
      required: {เรื่องที่ตรวจสอบ: row.title, ช่วงวันที่เข้าตรวจสอบ: days.period ?? ''},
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
      back: engagementPath(id),
    }
    return {model, wording, signing, named: await loadAuditLetterParties(deps, db, row)}
  },
  async requireAuthor(deps, db, caller, id) {
    const engagement = await requireEngagementAuthor(deps, db, caller, id, 'lead')
    const isDraft = (await compareScheduledAndNotifiedDates(db, engagement, deps.clock.today()))?.differs
    return {
      record: buildEngagementEventSubject(engagement),
      href: `${rescheduleLetterPath(id)}/print`,
      signatureForm: rescheduleLetterPath(id),
      stage: isDraft ? 'draft' : 'frozen',
    }
  },
  unkept: async () => [],
})
