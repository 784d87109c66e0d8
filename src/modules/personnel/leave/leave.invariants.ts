import {defineInvariant, type RecordedEvent, type Violation} from '#core'
import {isConflictingLeave, type Leave} from './days.ts'
import {listOfficialsWithLeaveChanges} from './leave.store.ts'
import {officialLeavePath} from './leave.ts'
import {loadProfilesWithLeave} from './person.store.ts'
import {type OfficialLeaveProfile, validateLeaveWithinService} from './person.ts'

type LeaveOfOfficial = Pick<OfficialLeaveProfile, 'enteredOn' | 'breaks' | 'elsewhere'> & {
  leaves: readonly (Leave & {id: string})[]
}

const serviceFields = ['enteredOn', 'retiresOn', 'birthDate', 'status', 'statusSince', 'formerFileId']

const affectsLeave = ({subject, changedFields = []}: RecordedEvent) =>
  subject === 'OfficialLeave' || changedFields.some((field) => serviceFields.includes(field))

/**
 * An official's pending and approved leave does not overlap, and lies within the official's service. A departure can
 * really cut leave short, so recording one only asks. The record is the leave of one official, and has that official's
 * ID.
 */
export const leaveWithinService = defineInvariant({
  name: 'personnel.leave',
  record: 'OfficialLeave',
  table: 'official',
  correctedBy: 'record',
  href: officialLeavePath,
  touchedBy: {
    hears: ['OfficialLeave', 'Official'],
    ids: async (db, events) => (await listOfficialsWithLeaveChanges(db, events.filter(affectsLeave))) ?? [],
  },
  load: loadProfilesWithLeave,
  check(person: LeaveOfOfficial) {
    const violations: Violation[] = []
    for (const [at, leave] of person.leaves.entries()) {
      const {id: key, fromDay: from, toDay: to} = leave
      for (const other of person.leaves.slice(0, at))
        if (other.toDay >= from && isConflictingLeave(other, leave))
          violations.push({
            key: [key, other.id].sort().join(),
            field: ['from', 'fromDay', 'wrong'],
            message: {key: 'leave.problem.overlap', values: {from: other.fromDay, to: other.toDay}},
          })
      if (from < person.enteredOn)
        violations.push({key, field: ['from', 'fromDay', 'enteredOn'], message: {key: 'leave.problem.beforeEntry'}})
      if (validateLeaveWithinService(person, leave, '').length > 0)
        violations.push({key, asks: true, message: {key: 'leave.problem.outsideService', values: {from, to}}})
    }
    return violations
  },
})
