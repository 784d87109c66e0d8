import {can} from '#core'
import {type RuleSubject, readFilteredBatch, type Subject} from '#core/rules'
import {pluckIds} from '#lib'
import {bangkokDay, type Day} from '#thai'
import {committeeRequirementsOn} from '../committee/committee-kind.ts'
import {loadMinutesConfirmationDates} from '../from-paper/past-meeting.store.ts'
import {wordMinutesDeadline} from '../minutes/minutes.tasks.ts'
import {minutesSubject} from '../minutes/minutes.ts'
import {
  electronicMeetingSafeguards,
  isMeetingFromPaper,
  meetingSubject,
  readMeetingSafeguards,
  storedMeetingSafeguards,
  wasRecordedLiveAtMeeting,
} from './meeting.ts'
import {
  findAffectedMeetingIds,
  type HeldMeeting,
  listHeldMeetings,
  listMeetingDates,
  loadPresentOrExcusedMembers,
} from './meeting-facts.store.ts'
import {findFormToFixMeetingBreach, minutesConfirmationRuleId, minutesFormRuleId} from './resolving-forms.ts'
import {meetingRuleFunctions} from './shares.ts'

export const meetingFactDefinitions: Subject = {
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
      ofEntries: true,
      label: {th: 'ส่วนที่ขาดของรายงานการประชุม', en: 'parts the minutes lack'},
    },
    absentWithoutReason: {
      type: 'int',
      ofEntries: true,
      label: {th: 'จำนวนผู้ไม่มาประชุมที่ไม่มีเหตุผล', en: 'members absent without a reason'},
    },
    minutesCompletedOn: {type: 'date', label: {th: 'วันที่รายงานการประชุมครบถ้วน', en: 'day the minutes were completed'}},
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
      valueKeys: Object.fromEntries(storedMeetingSafeguards.map((name) => [name, `meeting.control.${name}`])),
      label: {th: 'สิ่งที่ยังไม่ได้จัดให้มีในการประชุมผ่านสื่ออิเล็กทรอนิกส์', en: 'electronic controls that are missing'},
      question: {
        th: 'การประชุมผ่านสื่ออิเล็กทรอนิกส์ได้จัดให้มีมาตรการครบทุกข้อหรือไม่',
        en: 'whether the online meeting had each required control',
      },
    },
  },
  terms: meetingRuleFunctions,
}

/**
 * Lists the sections that the official layout for minutes (form 11) requires but these minutes lack. Sections that are
 * filled from data which every held meeting must have are not checked.
 */
const listMissingMinutesParts = (row: HeldMeeting): string[] => [
  ...(row.place === null && row.electronic === 0 ? ['place'] : []),
  ...(wasRecordedLiveAtMeeting(row, row.openedAt) ? [] : ['start-time']),
  ...(wasRecordedLiveAtMeeting(row, row.endedAt) ? [] : ['end-time']),
  ...(row.takenBy === null ? ['taken-by'] : []),
]

/**
 * Returns the date on which the minutes were completed. Earlier Mukda releases did not store this date. For their
 * minutes a stored timestamp is used instead, but only if it shows that the minutes were complete by the due date.
 */
function completionDate({completedOn, minutesBegunAt, lastReplyAt}: HeldMeeting, dueOn: Day | null): Day | undefined {
  if (completedOn !== null) return completedOn
  const typedOn = [minutesBegunAt, lastReplyAt]
    .flatMap((at) => (at ? bangkokDay(at) : []))
    .sort()
    .at(-1)
  return typedOn && dueOn && typedOn <= dueOn ? typedOn : undefined
}

/** The missing controls are unknown unless one was stated to be missing, or all are known to have been in place. */
function electronicControlFacts(row: HeldMeeting) {
  const {controls, missingControls} = readMeetingSafeguards(row)
  const hasMinutes = row.minutesState === 'sent' || row.minutesState === 'confirmed'
  const hasAll = electronicMeetingSafeguards.every(
    (each) => controls.includes(each) || (each === 'minutes' && hasMinutes),
  )
  if (row.electronic === 0)
    return {electronic: false, procurementItem: false, electronicControlsMissing: [...electronicMeetingSafeguards]}
  return {
    electronic: true,
    // No shipped rule reads this fact, but an office's own rule may.
    ...(controls.includes('no-procurement') && {procurementItem: false}),
    ...((hasAll || missingControls.length > 0) && {electronicControlsMissing: missingControls}),
  }
}

/** Supplies the compliance rules with facts about meetings that were held. */
export const meetingRuleSubject: RuleSubject = {
  subject: meetingFactDefinitions,
  record: meetingSubject,
  keeper: 'committee-secretary',
  async facts({db}, which, on = null) {
    const rows = await readFilteredBatch(
      which,
      (some) => listHeldMeetings(db, some),
      (all) => all.filter(({heldOn}) => on === null || heldOn <= on),
    )
    const days = await listMeetingDates(db, [...new Set(rows.map(({committeeId}) => committeeId))])
    const accounted = await loadPresentOrExcusedMembers(db, pluckIds(rows))
    // Sent minutes count as confirmed from the resolution, even while its corrections are still to be entered.
    const confirmed = await loadMinutesConfirmationDates(
      db,
      pluckIds(rows.filter((row) => isMeetingFromPaper(row) || row.minutesState === 'sent')),
    )
    return rows.map((row) => {
      const members = row.members ?? 0
      const later = days.filter(
        ({committeeId, heldOn, id}) =>
          committeeId === row.committeeId && (heldOn > row.heldOn || (heldOn === row.heldOn && id > row.id)),
      )
      const next = later.find(({state}) => state === 'ended')
      const record = {id: row.id, unitId: row.unitId, label: `${row.committeeName} ครั้งที่ ${row.number}/${row.year}`}
      const dates = {
        heldOn: row.heldOn,
        nextMeetingHeldOn: next?.heldOn ?? null,
        nextMeetingPlannedOn: later[0]?.heldOn ?? null,
      }
      const confirmedOn = row.confirmedOn ?? confirmed.get(row.id) ?? null
      // Minutes are normally confirmed at the next meeting. Mukda has no record of that if the next meeting was entered
      // from paper. The same is true if this meeting was entered from paper after the next one was held. In both cases,
      // a missing confirmation counts as unknown.
      const isUnrecorded =
        next && (isMeetingFromPaper(next) || (isMeetingFromPaper(row) && (next.openedAt ?? '') <= row.recordedAt))
      const confirmation = confirmedOn === null && isUnrecorded ? {} : {minutesConfirmedOn: confirmedOn}
      // A committee that has been closed holds no meeting at which it could complete or confirm its minutes.
      const isClosed = row.committeeClosedOn !== null && (on === null || row.committeeClosedOn <= on)
      const occurrences = {[minutesConfirmationRuleId]: [{key: '', name: '', facts: {}, hasLapsed: isClosed}]}
      // A meeting from paper has no place for its notice, attendance or minutes. Only its confirmation can be checked.
      if (isMeetingFromPaper(row))
        return {
          ...record,
          onlyOccurrences: true,
          occurrences: 'minutesConfirmedOn' in confirmation ? occurrences : {},
          facts: {...dates, ...confirmation},
        }
      // Minutes that nobody has begun are outstanding. In other minutes, an empty part is unknown.
      const isBegun = row.takenBy !== null
      const emptyParts = listMissingMinutesParts(row)
      return {
        ...record,
        // Once minutes are confirmed, missing sections can no longer be added, so a breach of the rule on their layout
        // can no longer be fixed.
        occurrences: {
          ...occurrences,
          [minutesFormRuleId]: [
            {key: '', name: '', facts: {}, hasLapsed: isClosed || row.minutesState === 'confirmed'},
          ],
        },
        facts: {
          ...dates,
          ...confirmation,
          members,
          present: row.present ?? 0,
          noticeSentOn: row.noticeSentOn,
          urgent: row.urgentReason !== null,
          announcedAtPreviousMeeting: row.announcedBefore === 1,
          recallOf: row.failedOn,
          recallStated: row.recallStated === 1,
          decidesDisputes: committeeRequirementsOn(row.committeeKind, row.heldOn).decidesDisputes,
          absentWithoutReason: members > (accounted.get(row.id)?.size ?? 0) ? undefined : 0,
          minutesPartsMissing: isBegun && emptyParts.length > 0 ? undefined : emptyParts,
          minutesCompletedOn: isBegun ? completionDate(row, dates.nextMeetingPlannedOn) : null,
          ...electronicControlFacts(row),
        },
      }
    })
  },
  mend: findFormToFixMeetingBreach,
  mayMend: (ability, record) => can(ability, 'edit', meetingSubject, record),
  deadlineTask: wordMinutesDeadline,
  // A chair who manages one item of a meeting may edit the meeting, but does not keep its minutes.
  owesDeadline: ({ability}, {unitId}) => can(ability, 'edit', minutesSubject, {unitId}),
  touchedBy: {hears: [meetingSubject, 'Minutes', 'Committee'], ids: findAffectedMeetingIds},
}
