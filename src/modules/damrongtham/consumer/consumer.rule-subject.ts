import {can} from '#core'
import {fullBatch, type RuleSubject, type Subject} from '#core/rules'
import {idsOf} from '#lib'
import {matterNumber, matterPath, matterSubject} from '../matter/matter.ts'
import {disputeIds, disputesToEvaluate, meetingsOf} from './consumer.store.ts'
import {disputeSubject, drops, notices, noticesMissing} from './consumer.ts'

const day = (th: string, en: string) => ({type: 'date', label: {th, en}}) as const

const subject: Subject = {
  name: 'consumer-dispute',
  label: {th: 'เรื่องร้องทุกข์ของผู้บริโภค', en: 'consumer’s dispute'},
  facts: {
    noticesMissing: {
      type: 'list',
      values: notices,
      valueKeys: Object.fromEntries(notices.map((notice) => [notice, `consumer.notices.${notice}`])),
      label: {th: 'ข้อที่ยังไม่ได้แจ้งผู้บริโภค', en: 'notices not given'},
    },
    receivedOn: day('วันที่รับเรื่อง', 'day of receipt'),
    firstMediationOn: day('วันไกล่เกลี่ยครั้งแรก', 'day of the first mediation'),
    mediations: {type: 'int', label: {th: 'จำนวนครั้งที่ไกล่เกลี่ย', en: 'meetings held'}},
    settledOn: day('วันที่ตกลงกันได้', 'day of the agreement'),
    unsettledKnownOn: day('วันที่ทราบว่าตกลงกันไม่ได้', 'day it was known to be unsettled'),
    referredOn: day('วันที่ส่งคณะอนุกรรมการ', 'day of the referral'),
    droppedOn: day('วันที่ยุติเพราะแก้ไขแล้ว ถอนเรื่อง หรือฟ้องคดีเอง', 'day it was closed as solved, withdrawn or in court'),
  },
}

export const disputeRuleSubject: RuleSubject = {
  subject,
  record: disputeSubject,
  keeper: 'centre-head',
  async facts({db}, which, on = null) {
    const rows = await fullBatch(
      which,
      (some) => disputesToEvaluate(db, some),
      (all) => all.filter(({receivedOn}) => on === null || receivedOn <= on),
    )
    const meetings = await meetingsOf(db, idsOf(rows))
    const meetingsByDispute = Map.groupBy(
      meetings.filter(({heldOn}) => heldOn !== null && (on === null || heldOn <= on)),
      ({disputeId}) => disputeId,
    )
    return rows.map((row) => ({
      id: row.id,
      unitId: row.unitId,
      label: `เรื่องที่ ${matterNumber(row)}`,
      facts: {
        noticesMissing: noticesMissing(row),
        receivedOn: row.receivedOn,
        firstMediationOn: meetingsByDispute.get(row.id)?.[0]?.heldOn ?? null,
        mediations: meetingsByDispute.get(row.id)?.length ?? 0,
        settledOn: row.settledOn,
        unsettledKnownOn: row.unsettledKnownOn,
        referredOn: row.referredOn,
        droppedOn: drops.includes(row.outcome) ? row.closedOn : null,
      },
    }))
  },
  mend: matterPath,
  mayMend: (ability, record) => can(ability, 'edit', matterSubject, record),
  touchedBy: {
    hears: [matterSubject],
    ids: async (db, events) =>
      (
        await disputeIds(
          db,
          events.map(({subjectId}) => subjectId),
        ).execute()
      ).map(({id}) => id),
  },
}
