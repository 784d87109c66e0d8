// The letter that notifies an agency of an audit.

import {type Deps, type Reader, translator} from '#core'
import {type Message, orNotFound} from '#lib'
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
import {withQuery} from '#web'
import {loadAuditLetterSigning} from '../../letter-signing.ts'
import {listSlotsTrimmedAtDeparture} from '../../planning/schedule/slot.store.ts'
import {type DateSpan, enclosingSpan} from '../../planning/schedule/working-time.ts'
import {findEngagementAgency} from '../agency/engagement-agency.store.ts'
import {type EngagementAgency, findVisitSpan, isAgencyAudited} from '../agency/engagement-agency.ts'
import {listAgenciesWithVisits} from '../agency/visit-dates.ts'
import {buildEngagementEventSubject, requireEngagementAuthor} from './authorship.ts'
import {type EngagementRow, engagementById} from './engagement.store.ts'
import {engagementPath, formatAuditWorkPhrase, isEngagementClosedOrCancelled} from './engagement.ts'
import {
  type EngagementWithRelatedRecords,
  listAuditorsNamedInNotice,
  readEngagementWithRelatedRecords,
} from './read-engagement.ts'
import type {EngagementTable} from './tables.ts'

/** Official letters are in Thai, whatever the reader's language. */
const t = translator('th')

type Names = Awaited<ReturnType<typeof loadOfficeNames>>

/** Formats the audit period for letters, in Thai: the dates of the agency's visit, or else those of the whole team. */
export async function formatAuditPeriod(
  db: Reader,
  engagement: EngagementTable,
  today: Day,
  visit: DateSpan | null = null,
): Promise<string | null> {
  const span = visit ?? enclosingSpan(await listSlotsTrimmedAtDeparture(db, engagement, today))
  if (!span) return null
  const from = formatDay(span.fromDay, 'th', 'long')
  return visit?.toDay === span.fromDay
    ? `ในวันที่ ${from}`
    : `ระหว่างวันที่ ${from} ถึงวันที่ ${formatDay(span.toDay, 'th', 'long')}`
}

/** Loads the agency under whose row's ID a notice is archived, with its engagement. */
export async function findNoticeAddressee(db: Reader, id: string, today: Day) {
  const stored = await findEngagementAgency(db, id)
  const engagement = stored?.isAudited ? await engagementById(db, stored.engagementId) : undefined
  if (!stored || !engagement) return undefined
  const agency = (await listAgenciesWithVisits(db, engagement, today)).find((each) => each.id === id) ?? stored
  return {engagement, agency, letter: {...engagement, agencyId: agency.agencyId}}
}

/** Whether an agency's notice can still be sent. That of a further agency can be until the fieldwork ends. */
export const isNoticeUnsent = (engagement: EngagementTable, agency: EngagementAgency): boolean =>
  isAgencyAudited(agency) &&
  !agency.notifiedOn &&
  (engagement.state === 'planned' ||
    (!isEngagementClosedOrCancelled(engagement) && !engagement.fieldworkEndedOn && agency.id !== engagement.id))

export const noticePrintPath = ({id, engagementId}: Pick<EngagementAgency, 'id' | 'engagementId'>): string =>
  withQuery(`${engagementPath(engagementId)}/notice/print`, {about: id === engagementId ? null : id})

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
  {agencyId}: EngagementAgency,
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
  requests: small.request.filter(({more, who}) => more === null && who === agencyId).map(({words}) => words ?? ''),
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
    const read = await findNoticeAddressee(db, id, deps.clock.today())
    if (!read) return null
    const {engagement, agency, letter} = read
    const {unitId} = engagement
    const {notifiedOn} = agency
    if (!notifiedOn && !isNoticeUnsent(engagement, agency)) return null
    const day = notifiedOn ?? deps.clock.today()
    const file = await readEngagementWithRelatedRecords(db, engagement, deps.clock.today())
    const names = await loadOfficeNames(deps, db, unitId)
    const period = await formatAuditPeriod(
      db,
      {...engagement, notifiedOn: day},
      deps.clock.today(),
      findVisitSpan(agency),
    )
    const parts = noticeParts(engagement, file, agency, day, period)
    const {document, wording} = noticeBody(engagement, names, parts)
    const signing = await loadAuditLetterSigning(deps, db, letter, day)
    const model = {
      title: `แจ้งการเข้าตรวจสอบ ${engagement.title}`,
      crumbs: [],
      back: engagementPath(engagement.id),
      letter: agency.noticeLetter ?? '',
      from: names.unit,
      office: names.office,
      date: notifiedOn && formatDay(notifiedOn, 'th', 'long'),
      subject: 'แจ้งการเข้าตรวจสอบ',
      to: await loadAuditeeAddressee(deps, db, letter),
      // `compareScheduledAndNotifiedDates` reads the period from the archived notice.
      period,
      document: toDocumentView(document),
      responsibleUnit: names.unit,
      ...signing.model,
    }
    return {model, wording, signing, named: await loadAuditLetterParties(deps, db, letter)}
  },
  async requireAuthor(deps, db, caller, id) {
    const agency = orNotFound(await findEngagementAgency(db, id))
    const engagement = await requireEngagementAuthor(deps, db, caller, agency.engagementId, 'lead')
    return {
      record: buildEngagementEventSubject(engagement),
      href: noticePrintPath(agency),
      signatureForm: `${engagementPath(engagement.id)}/notice`,
      stage: isNoticeUnsent(engagement, agency) ? 'draft' : 'frozen',
    }
  },
  unkept: unarchivedDocumentsQuery('audit-notice', 'engagement', 'notifiedOn'),
}

/** Returns the reference (อ้างถึง) by which a later letter cites the notice, or null if no numbered notice was issued. */
export const formatNoticeReference = (
  {noticeLetter, notifiedOn}: Pick<EngagementAgency, 'noticeLetter' | 'notifiedOn'>,
  office: string,
): string | null =>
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
