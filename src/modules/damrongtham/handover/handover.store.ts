import {type Ability, type Reader, visible, withEvents} from '#core'
import {matterSubject} from '../matter/matter.ts'
import type {} from './handover.ts'

export const handovers = withEvents('handover', {
  subject: matterSubject,
  event: 'damrongtham.matter',
  of: 'matterId',
  own: ['recordedAt', 'recordedByName'],
  unlogged: 'all',
})

export const listDocketHandovers = (db: Reader, docketId: string) =>
  db.selectFrom('handover').selectAll().where('docketId', '=', docketId).orderBy('id').execute()

/**
 * Finds a matter that was handed over to HR, with the only details that the centre retains: its number, its dates and
 * who handed it over.
 */
export const findHandedOverMatter = (db: Reader, ability: Ability, id: string) =>
  db
    .selectFrom('matter')
    .leftJoin('handover', 'handover.matterId', 'matter.id')
    .select(['matter.id', 'matter.unitId', 'matter.number', 'matter.fiscalYear', 'matter.receivedOn', 'matter.toldOn'])
    .select(['handover.handedOn', 'handover.recordedByName as handedBy'])
    .where('matter.id', '=', id)
    .where('matter.state', '=', 'handed-over')
    .where(visible(ability, 'list', matterSubject, 'matter'))
    .orderBy('handover.id', 'desc')
    .executeTakeFirst()
