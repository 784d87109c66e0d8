// The table on paper: alone, under the memo to the governor, or under the letter to the ministry.

import {type Deps, type Reader, translator} from '#core'
import {provinceUnit} from '#modules/compliance'
import {holderName, memo, postOf, text} from '#services/approvals'
import type {DocumentTemplate} from '#services/documents'
import {readSetting} from '#services/settings'
import {type Day, formatDay, formatNumber} from '#thai'
import {notesOf, periodName, type ReportPageData, tablesOf, titleOf} from './report.page.ts'
import {unrecordedIn} from './report.store.ts'
import {reportPath} from './report.ts'
import {sentReportById} from './reporting.store.ts'
import {countsSent, periodSent, type SentReport} from './sent-report.ts'

export const reportDocumentKinds = ['print', 'memo', 'letter'] as const

export type ReportDocumentKind = (typeof reportDocumentKinds)[number]

const matters = (count: number) => `${formatNumber(count)} เรื่อง`

function summaryOf({period, counts: {total, rows, handedOver}, unrecorded}: ReportPageData): string[] {
  if (unrecorded?.isWhole) return [unrecorded.text]
  const most = rows
    .filter(({topic, received}) => topic !== null && received > 0)
    .toSorted((one, other) => other.received - one.received)
    .slice(0, 3)
    .map(({topic, received}) => `${topic} ${matters(received)}`)
  return [
    `มีเรื่องยกมา ${matters(total.carried)} รับใหม่ ${matters(total.received)} รวม ${matters(total.all)} ` +
      `ณ วันที่ ${formatDay(period.until, 'th', 'long')} ยุติเรื่องแล้ว ${matters(total.closed)} ` +
      `หน่วยงานรายงานผลแล้ว ${matters(total.reported)} และอยู่ระหว่างดำเนินการ ${matters(total.working)}`,
    ...(most.length > 0 ? [`ประเภทเรื่องที่รับใหม่มากที่สุด ได้แก่ ${most.join(' ')}`] : []),
    ...(handedOver > 0 ? [`นอกจากนี้มีเรื่องที่ส่งกลุ่มงานบริหารทรัพยากรบุคคลดำเนินการ ${matters(handedOver)}`] : []),
  ]
}

/** Without `sent` it is a draft, whose number is blank. */
export function reportDocument(
  kind: ReportDocumentKind,
  read: ReportPageData,
  office: string,
  day: Day,
  sent?: SentReport,
) {
  const t = translator('th')
  const names = {office, unit: office}
  const province = office.replace(/^สำนักงาน/, '')
  const title = titleOf(read.period, 'th', t)
  const isMemo = kind === 'memo'
  const centre = `ศูนย์ดำรงธรรม${province}`
  const document = {
    opening:
      `${isMemo ? centre : province}ขอรายงานผลการดำเนินงาน${isMemo ? '' : `ของ${centre} `}` +
      `ประจำ${periodName(read.period, 'th', t)} ${sent?.reason ? `แทนรายงานฉบับก่อน เนื่องจาก${sent.reason} ` : ''}รายละเอียดตามตารางที่แนบ สรุปได้ดังนี้`,
    blocks: summaryOf(read).map((wording) => text(wording)),
    closing: 'จึงเรียนมาเพื่อโปรดทราบ',
  }
  const head = isMemo
    ? {from: `${office} กลุ่มงานศูนย์ดำรงธรรมจังหวัด`, to: postOf('governor', names)}
    : {from: `ศาลากลาง${province}`, to: 'ปลัดกระทรวงมหาดไทย'}
  return {
    ...memo({title, day, document, ...head, letter: (isMemo ? sent?.memoNumber : sent?.letterNumber) ?? null}),
    isMemo,
    isLetter: kind === 'letter',
    signer: postOf(isMemo ? 'head-of-office' : 'governor', names),
    back: reportPath(read.period),
    office,
    tables: tablesOf(read.counts, t).map((table, at) => ({...table, ownPage: at > 0})),
    notes: notesOf(read, t),
  }
}

export const reportSigner = async (deps: Deps, db: Reader, kind: ReportDocumentKind, day: Day) =>
  holderName(deps, db, kind === 'memo' ? 'head-of-office' : 'governor', (await provinceUnit(db)) ?? '', day)

const formOf = (kind: ReportDocumentKind): DocumentTemplate => ({
  name: `centre-report-${kind}`,
  view: 'damrongtham/report/print',
  async draw(deps, db, id) {
    const sent = await sentReportById(db, id)
    if (!sent) return null
    const office = await readSetting(db, 'office.name', sent.sentOn)
    const read = {
      period: periodSent(sent),
      counts: countsSent(sent),
      unrecorded: await unrecordedIn(db, periodSent(sent), sent.sentOn),
    }
    const signerName = await reportSigner(deps, db, kind, sent.sentOn)
    return {model: {...reportDocument(kind, read, office, sent.sentOn, sent), signerName}, named: []}
  },
  unkept: async () => [],
})

export const reportForms = {print: formOf('print'), memo: formOf('memo'), letter: formOf('letter')}
