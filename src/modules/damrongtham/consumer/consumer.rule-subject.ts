import {can} from '#core'
import {type RuleSubject, readFilteredBatch, type Subject} from '#core/rules'
import {pluckIds, readJson} from '#lib'
import {bangkokDay} from '#thai'
import {loadServiceCounterDeadlines, serviceCounterRuleIds} from '../counter/law.ts'
import {wordDisputeDeadline} from '../counter/tasks.ts'
import {matterNumber, matterSubject} from '../matter/matter.ts'
import {
  type DisputeWithMatterNumber,
  listMediations,
  loadComplaintSheetEditTimes,
  loadDisputesForRuleCheck,
  selectExistingDisputeIds,
} from './consumer.store.ts'
import {
  consumerNotices,
  disputeEndingOutcomes,
  disputeSubject,
  isReferralRequiredAfterClosing,
  listUnsentConsumerNotices,
} from './consumer.ts'
import {findFormToFixDisputeBreach} from './resolving-forms.ts'

const dateFact = (th: string, en: string) => ({type: 'date', label: {th, en}}) as const

const subject: Subject = {
  name: 'consumer-dispute',
  label: {th: 'เรื่องร้องทุกข์ของผู้บริโภค', en: 'consumer’s dispute'},
  facts: {
    noticesMissing: {
      type: 'list',
      values: consumerNotices,
      valueKeys: Object.fromEntries(consumerNotices.map((notice) => [notice, `consumer.notices.${notice}`])),
      label: {th: 'ข้อที่ยังไม่ได้แจ้งผู้บริโภค', en: 'notices not given'},
      question: {th: 'ได้แจ้งสิทธิและหน้าที่แก่ผู้บริโภคครบทุกข้อหรือไม่', en: 'whether the consumer was given each notice'},
    },
    noticesToldOn: dateFact('วันที่แจ้งสิทธิและหน้าที่ครบทุกข้อ', 'day by which all notices were given'),
    receivedOn: dateFact('วันที่รับเรื่อง', 'day of receipt'),
    firstMediationOn: dateFact('วันไกล่เกลี่ยครั้งแรก', 'day of the first mediation'),
    mediations: {type: 'int', label: {th: 'จำนวนครั้งที่ไกล่เกลี่ย', en: 'meetings held'}},
    settledOn: dateFact('วันที่ตกลงกันได้', 'day of the agreement'),
    unsettledKnownOn: dateFact('วันที่ทราบว่าตกลงกันไม่ได้', 'day it was known to be unsettled'),
    referredOn: dateFact('วันที่ส่งคณะอนุกรรมการ', 'day of the referral'),
    droppedOn: dateFact('วันที่ยุติเพราะแก้ไขแล้ว ถอนเรื่อง หรือฟ้องคดีเอง', 'day it was closed as solved, withdrawn or in court'),
  },
}

const hasUndatedNotices = (row: DisputeWithMatterNumber) =>
  row.noticesToldOn === null && listUnsentConsumerNotices(row).length === 0

const lapsed = [{key: '', name: '', facts: {}, hasLapsed: true}]

/** The legal duties in a consumer dispute that can no longer be fulfilled once the matter is closed. */
const lapsedByClosing = (row: DisputeWithMatterNumber) => ({
  [serviceCounterRuleIds.notices]: lapsed,
  [serviceCounterRuleIds.mediation]: lapsed,
  [serviceCounterRuleIds.referral]: isReferralRequiredAfterClosing(row) ? [] : lapsed,
})

export const disputeRuleSubject: RuleSubject = {
  subject,
  record: disputeSubject,
  keeper: 'centre-head',
  async facts(deps, which, on = null) {
    const {db} = deps
    const rows = await readFilteredBatch(
      which,
      (some) => loadDisputesForRuleCheck(db, some),
      (all) => all.filter(({receivedOn}) => on === null || receivedOn <= on),
    )
    if (rows.length === 0) return []
    const law = await loadServiceCounterDeadlines(deps, db)
    const changedAt = await loadComplaintSheetEditTimes(db, pluckIds(rows.filter(hasUndatedNotices)))
    // Some complaint forms show that the consumer was given the required notices, but not when. If the form was last
    // saved by the deadline, the notices must have been on time, so return the date of that save. A later save proves
    // nothing, so return undefined.
    function provenNoticeDay({id, recordedAt, receivedOn}: DisputeWithMatterNumber) {
      const savedOn = bangkokDay(changedAt.get(id) ?? recordedAt)
      return savedOn <= (law.dueOn('notices', {receivedOn}) ?? '') ? savedOn : undefined
    }
    const meetings = await listMediations(db, pluckIds(rows))
    const meetingsByDispute = Map.groupBy(
      meetings.filter(({heldOn}) => heldOn !== null && (on === null || heldOn <= on)),
      ({disputeId}) => disputeId,
    )
    return rows.map((row) => ({
      id: row.id,
      unitId: row.unitId,
      label: `เรื่องที่ ${matterNumber(row)}`,
      facts: {
        ...(readJson(row.notices).length > 0 && {
          noticesMissing: listUnsentConsumerNotices(row),
          noticesToldOn: hasUndatedNotices(row) ? provenNoticeDay(row) : row.noticesToldOn,
        }),
        receivedOn: row.receivedOn,
        firstMediationOn: meetingsByDispute.get(row.id)?.[0]?.heldOn ?? null,
        mediations: meetingsByDispute.get(row.id)?.length ?? 0,
        settledOn: row.settledOn,
        unsettledKnownOn: row.unsettledKnownOn,
        referredOn: row.referredOn,
        droppedOn: disputeEndingOutcomes.includes(row.outcome) ? row.closedOn : null,
      },
      occurrences: row.closedOn !== null && (on === null || row.closedOn <= on) ? lapsedByClosing(row) : {},
    }))
  },
  deadlineTask: wordDisputeDeadline,
  mend: findFormToFixDisputeBreach,
  mayMend: (ability, record) => can(ability, 'edit', matterSubject, record),
  touchedBy: {
    hears: [matterSubject],
    ids: async (db, events) =>
      (
        await selectExistingDisputeIds(
          db,
          events.map(({subjectId}) => subjectId),
        ).execute()
      ).map(({id}) => id),
  },
}
