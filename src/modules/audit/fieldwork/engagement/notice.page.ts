// The letter that notifies an agency of an audit.

import {type Deps, type Reader, translator} from '#core'
import type {Message} from '#lib'
import {headingBlock, loadLetterhead, textBlock} from '#services/approvals'
import {
  buildBodyFromStandardWording,
  type DocumentTemplate,
  type NamedEntity,
  toDocumentView,
  unarchivedDocumentsQuery,
} from '#services/documents'
import {formatOfficePosition, loadOfficeNames} from '#services/signatures'
import {type Day, formatDay} from '#thai'
import {loadAuditLetterSigning} from '../../letter-signing.ts'
import {listSlotsTrimmedAtDeparture} from '../../planning/schedule/slot.store.ts'
import {buildEngagementEventSubject, requireEngagementAuthor} from './authorship.ts'
import {type EngagementRow, engagementById} from './engagement.store.ts'
import {engagementPath, formatAuditWorkPhrase} from './engagement.ts'
import {
  type EngagementWithRelatedRecords,
  listAuditorsNamedInNotice,
  readEngagementWithRelatedRecords,
} from './read-engagement.ts'
import type {EngagementTable} from './tables.ts'

/** Official letters are in Thai, whatever the reader's language. */
const t = translator('th')

type Names = Awaited<ReturnType<typeof loadOfficeNames>>

/** Formats the audit period for letters, in Thai. */
export async function formatAuditPeriod(db: Reader, engagement: EngagementTable, today: Day): Promise<string | null> {
  const slots = await listSlotsTrimmedAtDeparture(db, engagement, today)
  const days = slots.flatMap(({fromDay, toDay}) => [fromDay, toDay]).sort()
  return days[0] ? `ระหว่างวันที่ ${formatDay(days[0], 'th', 'long')} ถึงวันที่ ${formatDay(days.at(-1)!, 'th', 'long')}` : null
}

const defaultWording = `
  ด้วย{หน่วยตรวจสอบ} จะเข้า{เรื่องที่ตรวจสอบ} ประเภท{ประเภทการตรวจสอบ} ปีงบประมาณ พ.ศ. {ปีงบประมาณ} {ช่วงวันที่เข้าตรวจสอบ} โดยมีวัตถุประสงค์ ดังนี้
  {วัตถุประสงค์}
  {ขอบเขต}
  {คณะผู้ตรวจสอบ}
  {เอกสารที่ขอให้จัดเตรียม}
  จึงเรียนมาเพื่อโปรดทราบ และขอความอนุเคราะห์จัดเตรียมเอกสารและผู้ประสานงานต่อไป`

const section = (title: string, paragraphs: string[]) =>
  paragraphs.length === 0 ? [] : [headingBlock(title), ...paragraphs.map(textBlock)]

const noticeParts = (
  engagement: EngagementRow,
  {small}: EngagementWithRelatedRecords,
  day: Day,
  period: string | null,
) => ({
  period,
  objectives: small.objective.map(({words}, at) => `${at + 1}. ${words ?? ''}`),
  scope: engagement.scope,
  team: listAuditorsNamedInNotice({engagement, small}, day).map(
    ({whoName, more, toDay}) =>
      `${whoName ?? ''}${more === 'lead' ? ' (หัวหน้าคณะ)' : ''}${toDay ? ` ถึงวันที่ ${formatDay(toDay, 'th', 'long')}` : ''}`,
  ),
  requests: small.request.filter(({more}) => more === null).map(({words}) => words ?? ''),
})

const noticeBody = (
  {unitId, title, kind, fiscalYear}: EngagementRow,
  names: Names,
  parts: ReturnType<typeof noticeParts>,
) =>
  buildBodyFromStandardWording({
    kind: 'audit-notice',
    unitId,
    shipped: defaultWording,
    required: {
      เรื่องที่ตรวจสอบ: formatAuditWorkPhrase(title),
      ช่วงวันที่เข้าตรวจสอบ: parts.period ?? '',
      คณะผู้ตรวจสอบ: section('คณะผู้ตรวจสอบ', parts.team),
      เอกสารที่ขอให้จัดเตรียม: section('เอกสารที่ขอให้จัดเตรียม', parts.requests),
    },
    optional: {
      หน่วยตรวจสอบ: names.unit,
      ประเภทการตรวจสอบ: t(`audit.kind.${kind}`),
      ปีงบประมาณ: String(fiscalYear),
      วัตถุประสงค์: parts.objectives.map(textBlock),
      ขอบเขต: section('ขอบเขต', parts.scope ? [parts.scope] : []),
    },
  })

/**
 * Returns a confirmation question if the notice would have no audit dates, or dates in the past, because a notice
 * cannot be changed once sent.
 */
export function buildAuditNoticeDateWarnings(
  slots: readonly {fromDay: Day | null; toDay?: Day | null}[],
  onDay: Day,
): Message[] {
  const ahead = slots.filter(({fromDay, toDay}) => fromDay && (toDay ?? onDay) >= onDay)
  const [day] = (ahead.length > 0 ? ahead : slots).flatMap(({fromDay}) => fromDay ?? []).sort()
  if (!day) return [{key: 'stage.question.noDays'}]
  return day < onDay ? [{key: 'stage.question.pastDays', values: {day}}] : []
}

export const auditNoticeLetter: DocumentTemplate = {
  name: 'audit-notice',
  view: 'audit/engagement/letter',
  async draw(deps, db, id) {
    const engagement = await engagementById(db, id)
    if (!engagement || (!engagement.notifiedOn && engagement.state !== 'planned')) return null
    const {unitId, notifiedOn} = engagement
    const day = notifiedOn ?? deps.clock.today()
    const file = await readEngagementWithRelatedRecords(db, engagement, deps.clock.today())
    const names = await loadOfficeNames(deps, db, unitId)
    const period = await formatAuditPeriod(db, {...engagement, notifiedOn: day}, deps.clock.today())
    const parts = noticeParts(engagement, file, day, period)
    const {document, wording} = noticeBody(engagement, names, parts)
    const signing = await loadAuditLetterSigning(deps, db, engagement, day)
    const model = {
      title: `แจ้งการเข้าตรวจสอบ ${engagement.title}`,
      crumbs: [],
      back: engagementPath(id),
      letter: engagement.noticeLetter ?? '',
      from: names.unit,
      office: names.office,
      date: notifiedOn && formatDay(notifiedOn, 'th', 'long'),
      subject: 'แจ้งการเข้าตรวจสอบ',
      to: await loadAuditeeAddressee(deps, db, engagement),
      // `compareScheduledAndNotifiedDates` reads the period from the archived notice.
      period,
      document: toDocumentView(document),
      responsibleUnit: names.unit,
      ...signing.model,
    }
    return {model, wording, signing, named: await loadAuditLetterParties(deps, db, engagement)}
  },
  async requireAuthor(deps, db, caller, id) {
    const engagement = await requireEngagementAuthor(deps, db, caller, id, 'lead')
    const isDraft = engagement.state === 'planned'
    return {
      record: buildEngagementEventSubject(engagement),
      href: `${engagementPath(id)}/notice/print`,
      signatureForm: `${engagementPath(id)}/notice`,
      stage: isDraft ? 'draft' : 'frozen',
    }
  },
  unkept: unarchivedDocumentsQuery('audit-notice', 'engagement', 'notifiedOn'),
}

/** Returns the reference (อ้างถึง) by which a later letter cites the notice, or null if no numbered notice was issued. */
export const formatNoticeReference = ({noticeLetter, notifiedOn}: EngagementRow, office: string): string | null =>
  notifiedOn && noticeLetter && noticeLetter !== '-'
    ? `หนังสือ${office} ที่ ${noticeLetter} ลงวันที่ ${formatDay(notifiedOn, 'th', 'long')}`
    : null

/** Returns the position title of the audited agency's head, to whom letters are addressed. */
export const loadAuditeeAddressee = async (deps: Deps, db: Reader, {agencyId}: Pick<EngagementRow, 'agencyId'>) =>
  formatOfficePosition('unit-head', await loadOfficeNames(deps, db, agencyId))

/** Returns the letterhead names of the audit unit and the audited agency. */
export const loadAuditLetterParties = (
  deps: Pick<Deps, 'modules'>,
  db: Reader,
  {unitId, agencyId}: Pick<EngagementRow, 'unitId' | 'agencyId'>,
): Promise<NamedEntity[]> =>
  Promise.all([unitId, agencyId].map(async (id) => ({kind: 'Unit', id, name: await loadLetterhead(deps, db, id)})))
