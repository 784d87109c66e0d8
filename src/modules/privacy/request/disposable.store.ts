// Disposal of data subject requests. A destroyed request keeps its type, dates and outcome.

import {type Ability, type Reader, translator} from '#core'
import {shortIdCode} from '#lib'
import {deleteResultFollowUps} from '#modules/compliance'
import {type DisposableRecordType, wipeDataAttachedToRecords} from '#services/disposal'
import {dataRequests} from './request.store.ts'
import {requestSubject} from './request.ts'

const selectUndestroyedRequests = (db: Reader, ability: Ability) =>
  dataRequests.all(db, ability).where('destroyedOn', 'is', null)

export const dataRequestDisposalOperations: DisposableRecordType = {
  subject: requestSubject,
  async ended(db, ability, until, id) {
    const rows = await selectUndestroyedRequests(db, ability)
      .where((where) =>
        where.or([where('answeredOn', '<=', until), where('state', '=', 'withdrawn').and('receivedOn', '<=', until)]),
      )
      .$if(id !== undefined, (query) => query.where('id', '=', id ?? ''))
      .orderBy('answeredOn')
      .orderBy('id')
      .execute()
    return rows.map((row) => ({id: row.id, reference: shortIdCode(row.id), endedOn: row.answeredOn ?? row.receivedOn}))
  },
  numbered: async (db, ability, code) =>
    (await selectUndestroyedRequests(db, ability).execute()).find(({id}) => shortIdCode(id) === code.toUpperCase())?.id,
  async contents({db}, ids) {
    const rows = await db.selectFrom('dataRequest').selectAll().where('id', 'in', ids).execute()
    return rows.map(({id, applicant, contact, words: text, answer}) => ({
      id,
      ids: [id],
      words: [applicant, contact, text, answer],
    }))
  },
  lock: (tx, id) => dataRequests.locked(tx, id, null),
  async destroy(tx, id) {
    await deleteResultFollowUps(tx, [id])
    await wipeDataAttachedToRecords(tx, {[requestSubject]: [id]})
    const emptied = {officialId: null, contact: null, words: null, identifiedBy: null, answer: null, letter: null}
    const left = {applicant: translator('th')('disposal.placeholder'), destroyedOn: tx.today}
    await dataRequests.update(tx, await dataRequests.locked(tx, id, null), {...emptied, ...left})
  },
}
