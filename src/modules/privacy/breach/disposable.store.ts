// Disposal of data breach records. A destroyed breach keeps its types, risk level, number of people and dates, so that
// the annual statistics do not change.

import {type Ability, type Reader, translator} from '#core'
import {shortIdCode} from '#lib'
import {deleteResultsOfRecords} from '#modules/compliance'
import {type DisposableRecordType, wipeDataAttachedToRecords} from '#services/disposal'
import {bangkokDay} from '#thai'
import {breachRuleSubject} from '../rule-subject.store.ts'
import {breaches} from './breach.store.ts'
import {type BreachTable, breachSubject, listPendingBreachNotices} from './breach.ts'

const clearedFields = {
  riskReason: null,
  nature: null,
  contact: null,
  effects: null,
  measures: null,
  letter: null,
  lateReason: null,
  toldHow: null,
  remedy: null,
}

const textColumns = ['title', ...(Object.keys(clearedFields) as (keyof typeof clearedFields)[])] as const

const selectUndestroyedBreaches = (db: Reader, ability: Ability) =>
  breaches.all(db, ability).where('destroyedOn', 'is', null)

/**
 * Returns the last date on which anything was sent, recorded or attached for a breach. This date counts as the end,
 * because a breach is never explicitly closed.
 */
async function findLastActivityDate(db: Reader, {id, knownAt, lastSentOn, toldOn}: BreachTable) {
  const last = async (table: 'event' | 'file', column: 'at' | 'storedAt') => {
    const row = await db
      .selectFrom(table as 'event')
      .select(({fn}) => fn.max(column as 'at').as('at'))
      .where('subject', '=', breachSubject)
      .where('subjectId', '=', id)
      .$if(table === 'event', (events) => events.where('type', 'like', 'privacy.dataBreach.%'))
      .executeTakeFirst()
    return row?.at ?? knownAt
  }
  const days = [knownAt, await last('event', 'at'), await last('file', 'storedAt')].map(bangkokDay)
  return [...days, lastSentOn ?? '', toldOn ?? ''].reduce((one, other) => (other > one ? other : one))
}

export const dataBreachDisposalOperations: DisposableRecordType = {
  subject: breachSubject,
  async ended(db, ability, until, id) {
    const rows = await selectUndestroyedBreaches(db, ability)
      .$if(id !== undefined, (query) => query.where('id', '=', id ?? ''))
      .orderBy('id')
      .execute()
    const ended = []
    for (const row of rows.filter((each) => listPendingBreachNotices(each).length === 0))
      ended.push({id: row.id, reference: shortIdCode(row.id), endedOn: await findLastActivityDate(db, row)})
    return ended.filter(({endedOn}) => endedOn <= until).sort((a, b) => a.endedOn.localeCompare(b.endedOn))
  },
  numbered: async (db, ability, code) =>
    (await selectUndestroyedBreaches(db, ability).execute()).find(({id}) => shortIdCode(id) === code.toUpperCase())?.id,
  async contents({db}, ids) {
    const rows = await db.selectFrom('dataBreach').selectAll().where('id', 'in', ids).execute()
    return rows.map((row) => ({id: row.id, ids: [row.id], words: textColumns.map((name) => row[name])}))
  },
  lock: (tx, id) => breaches.locked(tx, id, null),
  async destroy(tx, id) {
    await wipeDataAttachedToRecords(tx, {[breachSubject]: [id]})
    await deleteResultsOfRecords(tx, breachRuleSubject.subject.name, [id])
    const left = {title: translator('th')('disposal.placeholder'), destroyedOn: tx.today}
    await breaches.update(tx, await breaches.locked(tx, id, null), {...clearedFields, ...left})
  },
}
