import type {Subject} from '#core/rules'
import {meetingTerms} from './shares.ts'

export const meetingFacts: Subject = {
  name: 'meeting',
  label: {th: 'การประชุม', en: 'meeting'},
  facts: {
    members: {type: 'int', label: {th: 'จำนวนกรรมการ', en: 'members'}},
    present: {type: 'int', atMost: 'members', label: {th: 'จำนวนกรรมการที่มาประชุม', en: 'members present'}},
    heldOn: {type: 'date', label: {th: 'วันที่ประชุม', en: 'day of the meeting'}},
    noticeSentOn: {type: 'date', label: {th: 'วันที่ส่งหนังสือเชิญ', en: 'day the notice was sent'}},
    urgent: {type: 'flag', label: {th: 'การเรียกประชุมเร่งด่วน', en: 'the meeting was urgent'}},
    announcedAtPreviousMeeting: {
      type: 'flag',
      label: {th: 'การแจ้งนัดในการประชุมครั้งก่อน', en: 'the day was announced at the previous meeting'},
    },
    recallOf: {
      type: 'date',
      label: {th: 'วันประชุมที่ไม่ครบองค์ประชุม', en: 'day of the meeting that failed'},
    },
    recallStated: {
      type: 'flag',
      label: {th: 'หนังสือเชิญระบุองค์ประชุมหนึ่งในสาม', en: 'the notice says that a third is a quorum'},
    },
    decidesDisputes: {
      type: 'flag',
      label: {th: 'เป็นคณะกรรมการวินิจฉัยข้อพิพาท', en: 'the committee decides disputes'},
    },
    minutesPartsMissing: {
      type: 'list',
      label: {th: 'ส่วนที่ขาดของรายงานการประชุม', en: 'parts the minutes lack'},
    },
    absentWithoutReason: {
      type: 'int',
      label: {th: 'จำนวนผู้ไม่มาประชุมที่ไม่มีเหตุผล', en: 'members absent without a reason'},
    },
    minutesConfirmedOn: {
      type: 'date',
      label: {th: 'วันที่รับรองรายงานการประชุม', en: 'day the minutes were confirmed'},
    },
    nextMeetingHeldOn: {type: 'date', label: {th: 'วันประชุมครั้งถัดไป', en: 'day of the next meeting'}},
    nextMeetingPlannedOn: {
      type: 'date',
      plan: true,
      label: {th: 'วันที่กำหนดประชุมครั้งถัดไป', en: 'day for which the next meeting is planned'},
    },
    electronic: {
      type: 'flag',
      label: {th: 'การประชุมผ่านสื่ออิเล็กทรอนิกส์', en: 'the meeting is electronic'},
    },
    procurementItem: {
      type: 'flag',
      label: {th: 'มีเรื่องในกระบวนการจัดซื้อจัดจ้าง', en: 'procurement was dealt with'},
    },
    electronicControlsMissing: {
      type: 'list',
      label: {th: 'สิ่งที่ยังไม่ได้จัดให้มีในการประชุมผ่านสื่ออิเล็กทรอนิกส์', en: 'electronic controls that are missing'},
    },
  },
  terms: meetingTerms,
}
