// รายงานผลการติดตาม: a memorandum to the governor on the follow-up of findings. Always in Thai, as official papers are.

import {translator} from '#core'
import {cell, type DocumentBlock, type DocumentBody, figure, heading} from '#services/approvals'
import {type Day, formatBaht, formatDay} from '#thai'
import {standingBadge} from '../board/board.page.ts'
import {isFollowedUp} from '../follow-up/follow-up.ts'
import {whoseFinding} from '../others/others.paper.ts'
import {replyStanding} from '../others/others.ts'
import {mostReported, type ReportedFinding} from './follow-up-report.store.ts'

const t = translator('th')
const long = (day: Day) => formatDay(day, 'th', 'long')
const short = (day: Day | null) => (day === null ? '-' : formatDay(day, 'th', 'short'))

type Of = {unitName: string; day: Day; gap?: boolean} & ({engagement: string} | {from: Day; to: Day})

const aboutOf = (of: Of): string =>
  'engagement' in of ? `การตรวจสอบเรื่อง ${of.engagement}` : `ช่วงวันที่ ${long(of.from)} ถึงวันที่ ${long(of.to)}`

export const followUpReportTitle = (of: Of): string => `รายงานผลการติดตามข้อตรวจพบ ${aboutOf(of)}`

/** The counts, the findings by agency with their progress, and the amounts. */
export function followUpReport(all: readonly ReportedFinding[], of: Of): DocumentBody {
  const rows = all.slice(0, mostReported)
  const open = rows.filter(isFollowedUp)
  const late = open.filter(({dueOn}) => dueOn !== null && dueOn < of.day)
  const sum = (column: 'toReturn' | 'returned' | 'recovered') =>
    rows.reduce((total, row) => total + Number(row[column]), 0)
  const money = (label: string, satang: number) => ({label, value: `${formatBaht(satang)} บาท`})
  const count = (label: string, number: number) => ({label, value: `${number} ข้อ`})
  return {
    opening: `${of.unitName}ได้ติดตามผลการดำเนินการตามข้อตรวจพบและข้อเสนอแนะ ${aboutOf(of)} ข้อมูล ณ วันที่ ${long(of.day)} มีสาระสำคัญดังนี้`,
    blocks: [
      heading('สรุปผลการติดตาม'),
      ...(of.gap ? [{kind: 'text' as const, text: t('engagement.gap')}] : []),
      {
        kind: 'facts',
        rows: [
          count('ข้อตรวจพบทั้งหมด', rows.length),
          count(
            'ยุติการติดตามแล้ว โดยผู้ตรวจสอบยืนยันการแก้ไข',
            rows.filter(({state, closureVerified}) => state === 'closed' && closureVerified === 1).length,
          ),
          count('อยู่ระหว่างติดตาม', open.length),
          count('ในจำนวนนี้เกินกำหนด', late.length),
          count('หน่วยรับตรวจยังไม่ได้ชี้แจง', open.filter(({state}) => state === 'issued').length),
          ...(sum('toReturn') > 0 ? [money('เงินที่ต้องเรียกคืน', sum('toReturn'))] : []),
          ...(sum('toReturn') + sum('recovered') > 0 ? [money('เรียกคืนได้แล้ว', sum('returned') + sum('recovered'))] : []),
          ...(sum('recovered') > 0 ? [money('ในจำนวนนี้เป็นเงินชดใช้ทางละเมิด', sum('recovered'))] : []),
        ],
      },
      ...tablesOf(rows, of.day),
      ...(all.length > mostReported
        ? [{kind: 'text' as const, text: `รายงานนี้แสดง ${mostReported} ข้อแรก ส่วนที่เหลืออยู่ในแฟ้มส่งออกของระบบ`}]
        : []),
    ],
    closing:
      late.length > 0 ? 'จึงเรียนมาเพื่อโปรดทราบ และโปรดสั่งการหน่วยรับตรวจที่เกินกำหนดให้เร่งดำเนินการต่อไป' : 'จึงเรียนมาเพื่อโปรดทราบ',
  }
}

function tablesOf(rows: readonly ReportedFinding[], today: Day): DocumentBlock[] {
  const byAgency = Map.groupBy(rows, ({agencyName}) => agencyName)
  return [...byAgency].flatMap(([agency, own]): DocumentBlock[] => [
    heading(agency),
    {
      kind: 'table',
      head: [
        figure('ที่'),
        cell('ข้อตรวจพบ'),
        cell('ข้อเสนอแนะ'),
        cell('กำหนด'),
        cell('สถานะ'),
        figure('ร้อยละ'),
        cell('ผลการติดตามล่าสุด'),
      ],
      rows: own.map((row, at) => [
        figure(String(at + 1)),
        cell(row.engagementId === null ? `${row.title} (${whoseFinding(row)})` : row.title),
        cell(row.recommendation ?? '-'),
        cell(
          isFollowedUp(row) && row.dueOn !== null && row.dueOn < today
            ? `${short(row.dueOn)} (เกินกำหนด)`
            : short(row.dueOn),
        ),
        cell(standingBadge(row, t).label),
        figure(row.percent === null ? '-' : String(row.percent)),
        cell([row.lastWords, replyStanding(row, undefined, today, t)?.label].filter(Boolean).join(' ') || '-'),
      ]),
    },
  ])
}
