// Disposal of permit applications. A destroyed application keeps its number, dates and decision.

import type {Ability, Reader} from '#core'
import {deleteResultFollowUps} from '#modules/compliance'
import {type DisposableRecordType, wipeDataAttachedToRecords} from '#services/disposal'
import {parseMatterNumber} from '../list/list.ts'
import {matterNumber} from '../matter/matter.ts'
import {translateToThai} from '../notification/notification.ts'
import {permitRequests} from '../permission/permission.store.ts'
import {permitRequestSubject} from '../permission/permission.ts'

const selectUndestroyedRequests = (db: Reader, ability: Ability) =>
  permitRequests.all(db, ability).where('destroyedOn', 'is', null)

export const disposablePermitRequests: DisposableRecordType = {
  subject: permitRequestSubject,
  async ended(db, ability, until, id) {
    const rows = await selectUndestroyedRequests(db, ability)
      .where('state', '=', 'ended')
      .where('toldOn', '<=', until)
      .$if(id !== undefined, (query) => query.where('id', '=', id ?? ''))
      .orderBy('toldOn')
      .orderBy('id')
      .execute()
    return rows.map((row) => ({id: row.id, reference: matterNumber(row), endedOn: row.toldOn ?? until}))
  },
  async numbered(db, ability, reference) {
    const number = parseMatterNumber(reference)
    const found = number && selectUndestroyedRequests(db, ability).where((where) => where.and(number))
    return found ? (await found.executeTakeFirst())?.id : undefined
  },
  async contents({db}, ids) {
    const rows = await db.selectFrom('permissionRequest').selectAll().where('id', 'in', ids).execute()
    return rows.map(({id, applicant, grounds}) => ({id, ids: [id], words: [applicant, grounds]}))
  },
  lock: (tx, id) => permitRequests.locked(tx, id, null),
  async destroy(tx, id) {
    const delays = await tx.db.selectFrom('permissionDelay').select('id').where('requestId', '=', id).execute()
    await deleteResultFollowUps(tx, [id])
    await wipeDataAttachedToRecords(tx, {
      [permitRequestSubject]: [id],
      PermissionDelay: delays.map((delay) => delay.id),
    })
    await tx.db.updateTable('permissionDelay').set({why: ''}).where('requestId', '=', id).execute()
    const emptied = {
      applicant: translateToThai('disposal.placeholder'),
      contactSealed: '',
      grounds: null,
      gaps: '[]',
      lacking: '[]',
    }
    await permitRequests.update(tx, await permitRequests.locked(tx, id, null), {...emptied, destroyedOn: tx.today})
  },
}
