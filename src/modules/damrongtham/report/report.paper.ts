// The printed versions of the centre's report: the table alone, with the memorandum to the governor, or with the letter
// to the ministry.

import {can, type Deps, type Reader, translator} from '#core'
import {notFound} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import {buildMemorandumModel, textBlock} from '#services/approvals'
import {applyWording, buildBodyFromStandardWording, type DocumentTemplate} from '#services/documents'
import {readSetting} from '#services/settings'
import {formatOfficePosition} from '#services/signatures'
import {type Day, formatDay, formatNumber} from '#thai'
import {loadCentreLetterSigning} from '../letters/signing.ts'
import {loadCentreOptionLists} from '../option-lists.ts'
import {findOpeningBalanceMismatch} from './opening-balance.ts'
import {
  buildCentreReportNotes,
  buildCentreReportTables,
  type CentreReportData,
  centreReportTitle,
  describeMatterInflowsAndOutflows,
  describeOpeningBalanceMismatch,
  formatReportPeriod,
} from './report.page.ts'
import {countMatters, findPeriodWithoutCentreRecords} from './report.store.ts'
import {
  buildMatterCounts,
  type CentreReportPeriod,
  centreReportPath,
  countPendingMatters,
  parseReportPeriod,
} from './report.ts'
import {centreReportingSubject, sentReportById} from './reporting.store.ts'
import {
  parseOpeningBalanceMismatch,
  parseSentReportMatterCounts,
  reportPeriodKey,
  type SentReport,
  sentReportPeriod,
  sentReportSubject,
} from './sent-report.ts'

export const reportDocumentKinds = ['print', 'memo', 'letter'] as const

export type ReportDocumentKind = (typeof reportDocumentKinds)[number]

const formatMatterCount = (count: number) => `${formatNumber(count)} เรื่อง`

function buildSummaryParagraphs({period, counts, openingDifference, unrecorded}: CentreReportData): string[] {
  const {total, rows, handedOver} = counts
  const t = translator('th')
  if (unrecorded?.isWhole) return [unrecorded.text]
  const ranked = rows
    .filter(({topic, received}) => topic !== null && received > 0)
    .toSorted((one, other) => other.received - one.received)
  // The summary names up to three topics with the most matters. A topic that ties with the fourth-largest is omitted,
  // so that no topic is picked arbitrarily.
  const topTopics = ranked
    .filter(({received}) => received > (ranked[3]?.received ?? 0))
    .map(({topic, received}) => `${topic} ${formatMatterCount(received)}`)
  const returned = total.returned > 0 ? ` นำกลับมาดำเนินการ ${formatMatterCount(total.returned)}` : ''
  const left = total.left > 0 ? ` จำหน่ายออก ${formatMatterCount(total.left)}` : ''
  return [
    `มีเรื่องยกมา ${formatMatterCount(total.carried)} รับใหม่ ${formatMatterCount(total.received)}${returned} รวม ${formatMatterCount(total.all)} ` +
      `ณ วันที่ ${formatDay(period.until, 'th', 'long')} ยุติเรื่องแล้ว ${formatMatterCount(total.closed)}${left} ` +
      `หน่วยงานรายงานผลแล้ว ${formatMatterCount(total.reported)} และอยู่ระหว่างดำเนินการ ${formatMatterCount(total.working)} ` +
      `รวมคงเหลือยกไป ${formatMatterCount(countPendingMatters(total))}`,
    ...describeOpeningBalanceMismatch(openingDifference, t),
    ...describeMatterInflowsAndOutflows(counts, t),
    ...(topTopics.length > 0 ? [`ประเภทเรื่องที่รับใหม่มากที่สุด ได้แก่ ${topTopics.join(' ')}`] : []),
    ...(handedOver > 0
      ? [`นอกจากนี้มีเรื่องที่รับในงวดนี้และส่งกลุ่มงานบริหารทรัพยากรบุคคลดำเนินการ ${formatMatterCount(handedOver)}`]
      : []),
  ]
}

const summaryText = `ประจำ{รอบรายงาน} {เหตุที่ส่งแทนฉบับก่อน} รายละเอียดตามตารางที่แนบ สรุปได้ดังนี้
  {สรุปจำนวนเรื่อง}
  จึงเรียนมาเพื่อโปรดทราบ`
const memoText = `ศูนย์ดำรงธรรม{จังหวัด}ขอรายงานผลการดำเนินงาน${summaryText}`
const letterText = `{จังหวัด}ขอรายงานผลการดำเนินงานของศูนย์ดำรงธรรม{จังหวัด} ${summaryText}`

/**
 * Derives an ID for a draft report from its period. A report has no row until it is sent, so its custom wording is
 * stored under this ID.
 */
export const centreReportDraftId = (period: CentreReportPeriod): string =>
  reportPeriodKey(period).replace('-', '').padStart(26, '0')

function parseDraftId(id: string, today: Day): CentreReportPeriod | null {
  const [, year = '', month] = /^0+([1-9]\d{3})(\d\d)?$/.exec(id) ?? []
  const period = parseReportPeriod(month ? {month: `${year}-${month}`} : {year}, today)
  return centreReportDraftId(period) === id ? period : null
}

function citeReport(kind: ReportDocumentKind, {memoNumber, letterNumber, sentOn}: SentReport): string {
  const document = kind === 'memo' ? `บันทึกข้อความที่ ${memoNumber}` : `หนังสือที่ ${letterNumber}`
  return `ตาม${document} ลงวันที่ ${formatDay(sentOn, 'th', 'long')} `
}

/** Builds the print model of the centre's report. Without `sent`, the document is a draft with a blank number. */
export async function buildCentreReportDocument(
  deps: Deps,
  db: Reader,
  kind: ReportDocumentKind,
  read: CentreReportData,
  sent?: SentReport,
  replaced?: SentReport,
) {
  const day = sent?.sentOn ?? deps.clock.today()
  const office = await readSetting(db, 'office.name', day)
  const unitId = (await findRootUnitId(db)) ?? ''
  const t = translator('th')
  const names = {office, unit: office}
  const province = office.replace(/^สำนักงาน/, '')
  const title = centreReportTitle(read.period, 'th', t)
  const isMemo = kind === 'memo'
  const {document, wording} = buildBodyFromStandardWording({
    kind: `centre-report-${kind}`,
    unitId,
    shipped: isMemo ? memoText : letterText,
    required: {
      รอบรายงาน: formatReportPeriod(read.period, 'th', t),
      เหตุที่ส่งแทนฉบับก่อน: sent?.reason
        ? `แทนรายงานฉบับก่อน ${replaced ? citeReport(kind, replaced) : ''}เนื่องจาก${sent.reason}`
        : '',
      สรุปจำนวนเรื่อง: buildSummaryParagraphs(read).map(textBlock),
    },
    optional: {จังหวัด: province},
  })
  const responsibleUnit = `${office} กลุ่มงานศูนย์ดำรงธรรมจังหวัด`
  const head = isMemo
    ? {from: responsibleUnit, to: formatOfficePosition('governor', names)}
    : {from: `ศาลากลาง${province}`, to: 'ปลัดกระทรวงมหาดไทย'}
  const signing = await loadCentreLetterSigning(deps, db, {unitId, day, office: isMemo ? 'head-of-office' : 'governor'})
  const model = {
    ...buildMemorandumModel({
      title,
      day,
      document,
      ...head,
      letter: (isMemo ? sent?.memoNumber : sent?.letterNumber) ?? null,
    }),
    isMemo,
    isLetter: kind === 'letter',
    ...signing.model,
    responsibleUnit,
    back: centreReportPath(read.period),
    office,
    tables: buildCentreReportTables(read.counts, t).map((table, at) => ({...table, ownPage: at > 0})),
    notes: buildCentreReportNotes(read, t),
  }
  return {model, ...(kind !== 'print' && {wording, signing}), named: []}
}

/**
 * Counts all matters of the province for a period, regardless of the user's permissions. These are the figures that
 * would be sent today.
 */
export const countProvinceMatters = async (db: Reader, provinceId: string, period: CentreReportPeriod, today: Day) =>
  buildMatterCounts(await countMatters(db, {provinceId}, period), (await loadCentreOptionLists(db, today)).topics)

/**
 * Defines the template of one report document. `replaced` is the sent report that a correction supersedes and cites.
 */
export const defineReportTemplate = (kind: ReportDocumentKind, replaced?: SentReport): DocumentTemplate => ({
  name: `centre-report-${kind}`,
  view: 'damrongtham/report/print',
  async draw(deps, db, id) {
    const sent = await sentReportById(db, id)
    const day = sent?.sentOn ?? deps.clock.today()
    const period = sent ? sentReportPeriod(sent) : parseDraftId(id, day)
    if (!period) return null
    const provinceId = (await findRootUnitId(db)) ?? ''
    const counts = sent ? parseSentReportMatterCounts(sent) : await countProvinceMatters(db, provinceId, period, day)
    const openingDifference = sent
      ? parseOpeningBalanceMismatch(sent)
      : await findOpeningBalanceMismatch(db, provinceId, {period, counts})
    const read = {period, counts, openingDifference, unrecorded: await findPeriodWithoutCentreRecords(db, period, day)}
    if (!sent) return buildCentreReportDocument(deps, db, kind, read)
    const {signing, ...drawn} = await buildCentreReportDocument(deps, db, kind, read, sent, replaced)
    return {
      ...(await applyWording(db, `centre-report-${kind}`, centreReportDraftId(period), drawn)),
      wording: undefined,
      signing,
    }
  },
  async requireAuthor({clock}, db, {ability}, id) {
    const unitId = (await findRootUnitId(db)) ?? ''
    const sent = await sentReportById(db, id)
    const period = sent ? sentReportPeriod(sent) : parseDraftId(id, clock.today())
    if (!period || kind === 'print' || !can(ability, 'edit', sentReportSubject, {unitId})) throw notFound()
    const href = centreReportPath(period, `/${kind}`)
    if (sent) return {record: {subject: sentReportSubject, subjectId: id, unitId}, href, stage: 'frozen'}
    return {
      record: {subject: centreReportingSubject, subjectId: unitId, unitId},
      href: `${href}&view=today`,
      signatureForm: centreReportPath(period, '/sending'),
      stage: 'draft',
    }
  },
  unkept: async () => [],
})

export const centreReportTemplates = {
  print: defineReportTemplate('print'),
  memo: defineReportTemplate('memo'),
  letter: defineReportTemplate('letter'),
}
