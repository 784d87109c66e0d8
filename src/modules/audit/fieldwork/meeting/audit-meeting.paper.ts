// The minutes of an opening or closing meeting as an A4 paper, with the headings of the Regulation on Correspondence
// (SB-02).

import type {Deps} from '#core'
import {heading, officeNames, text} from '#services/approvals'
import {formatDay} from '#thai'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import type {Sheet} from '../engagement/engagement-plan.paper.ts'
import type {AuditMeetingTable} from '../engagement/tables.ts'
import {meetingsPath} from './audit-meeting.ts'

const titles = {opening: 'รายงานการประชุมเปิดการตรวจสอบ', closing: 'รายงานการประชุมปิดการตรวจสอบ'}

export async function meetingSheet(deps: Deps, engagement: EngagementRow, row: AuditMeetingTable): Promise<Sheet> {
  const {unit, office} = await officeNames(deps, deps.db, engagement.unitId)
  const place = row.place === null ? '' : ` ณ ${row.place}`
  return {
    title: titles[row.kind],
    crumbs: [],
    annex: null,
    office: [...new Set([unit, office])].filter(Boolean).join(' '),
    under: `เรื่อง ${engagement.title} หน่วยรับตรวจ ${engagement.agencyName} เมื่อวันที่ ${formatDay(row.heldOn, 'th', 'long')}${place}`,
    back: meetingsPath(engagement.id),
    blocks: [heading('ผู้มาประชุม'), text(row.attendees), heading('เรื่องที่ประชุม'), text(row.minutes)],
    signers: [
      {name: blank, post: 'ผู้จดรายงานการประชุม', when: null, how: null},
      {name: blank, post: 'ผู้ตรวจรายงานการประชุม', when: null, how: null},
    ],
  }
}

const blank = '                                              '
