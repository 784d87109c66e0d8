// Keeps the first unpaid date of a leave equal to what the official's service and earlier leave give.
import type {Listener, RecordedEvent} from '#core'
import {findFirstUnpaidDate} from './balance.ts'
import {type LeaveLawDeps, loadLeaveLaw} from './law.ts'
import {leaves, listOfficialsWithLeaveChanges} from './leave.store.ts'
import {loadOfficialLeaveProfiles} from './person.store.ts'
import {filterLeaveInProfile} from './person.ts'
import {listLeavePaidByService} from './unpaid.store.ts'

const mayChangeUnpaidDates = ({subject, type, changedFields = []}: RecordedEvent): boolean =>
  subject === 'Official'
    ? changedFields.includes('enteredOn') || changedFields.includes('formerFileId')
    : type !== 'personnel.leave.pay-recalculated'

export const followUnpaidLeaveSources = (deps: LeaveLawDeps): Listener => ({
  hears: ['Official', 'OfficialLeave', 'OfficialLeaveTotal'],
  async listen(tx, events) {
    const officialIds = await listOfficialsWithLeaveChanges(tx.db, events.filter(mayChangeUnpaidDates))
    const rows = await listLeavePaidByService(tx.db, officialIds ?? [])
    if (rows.length === 0) return
    const law = await loadLeaveLaw(deps, tx.db)
    const people = await loadOfficialLeaveProfiles(
      tx.db,
      rows.map(({officialId}) => officialId),
    )
    for (const row of rows) {
      const person = people.get(row.officialId)
      if (!person) continue
      const before = filterLeaveInProfile(person, ({id, fromDay}) => id !== row.id && fromDay <= row.fromDay)
      const unpaidFrom = findFirstUnpaidDate(before, row, law)
      if (unpaidFrom !== row.unpaidFrom)
        await leaves.change(tx, row, {unpaidFrom}, 'pay-recalculated', {unitId: person.unitId})
    }
    await tx.flush()
  },
})
