// The table on paper: alone, under the memo to the governor, or under the letter to the ministry.
import {memo, postOf, text} from '../../platform/decision/index.ts'
import {translator} from '../../platform/messages/index.ts'
import {formatDay} from '../../platform/thai/buddhist-date.ts'
import type {Day} from '../../platform/thai/day.ts'
import {formatNumber} from '../../platform/thai/digits.ts'
import {notesOf, periodName, type Read, tablesOf, titleOf} from './report.page.ts'
import {reportAddress} from './report.ts'

export const papers = ['print', 'memo', 'letter'] as const

const matters = (count: number) => `${formatNumber(count)} เรื่อง`

function summaryOf({period, counts: {total, rows, handedOver}}: Read): string[] {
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

export function reportPaper(kind: (typeof papers)[number], read: Read, office: string, today: Day) {
  const t = translator('th')
  const [names, province] = [{office, unit: office}, office.replace(/^สำนักงาน/, '')]
  const [title, isMemo] = [titleOf(read.period, 'th', t), kind === 'memo']
  const centre = `ศูนย์ดำรงธรรม${province}`
  const document = {
    opening:
      `${isMemo ? centre : province}ขอรายงานผลการดำเนินงาน${isMemo ? '' : `ของ${centre} `}` +
      `ประจำ${periodName(read.period, 'th', t)} รายละเอียดตามตารางที่แนบ สรุปได้ดังนี้`,
    blocks: summaryOf(read).map((words) => text(words)),
    closing: 'จึงเรียนมาเพื่อโปรดทราบ',
  }
  const head = isMemo
    ? {from: `${office} กลุ่มงานศูนย์ดำรงธรรมจังหวัด`, to: postOf('governor', names)}
    : {from: `ศาลากลาง${province}`, to: 'ปลัดกระทรวงมหาดไทย'}
  return {
    ...memo({title, day: today, document, ...head}),
    isMemo,
    isLetter: kind === 'letter',
    signer: postOf(isMemo ? 'head-of-office' : 'governor', names),
    back: reportAddress(read.period),
    office,
    tables: tablesOf(read.counts, t).map((table, at) => ({...table, ownPage: at > 0})),
    notes: notesOf(read, t),
  }
}
