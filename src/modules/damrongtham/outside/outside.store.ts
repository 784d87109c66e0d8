import {type Ability, entity, preventIndexUse, type Reader, visible, withEvents} from '#core'
import {readJson} from '#lib'
import {excludeMistakenMattersCondition} from '../matter/matter.store.ts'
import {matterSubject} from '../matter/matter.ts'
import type {ExternalSystem, MatterExportHeadings} from './outside.ts'

declare module '#core' {
  interface Permissions {
    OutsideLayout: 'read' | 'edit'
  }
}

export const externalNumbers = withEvents('outsideNumber', {
  subject: matterSubject,
  event: 'damrongtham.outside',
  of: 'matterId',
  own: ['version'],
  as: {reference: 'outsideNumber'},
  known: ['systemName'],
  unlogged: ['referenceKey', 'keyedVersion'],
})

export const externalExportLayouts = entity('outsideLayout', {
  subject: 'OutsideLayout',
  event: 'damrongtham.outside-layout',
  name: 'systemName',
  say: {headings: (json) => Object.values(readJson<object>(json)).filter(Boolean).join(', ')},
  page: {
    label: 'outside.layout.one',
    messages: 'outside',
    abilities({allow, provinces, actor}) {
      const centre = {unitId: {$in: provinces('centre-head', 'centre-officer')}}
      allow(['read', 'edit'], 'OutsideLayout', centre)
      allow('read', 'SentTable', {area: 'damrongtham', accountId: actor.accountId, ...centre})
      allow(['read', 'edit'], 'TableAnswer', {area: 'damrongtham', ...centre})
    },
  },
})

export const findExportLayout = (db: Reader, outside: ExternalSystem) =>
  db
    .selectFrom('outsideLayout')
    .selectAll()
    .where((where) => where.and(outside))
    .executeTakeFirst()

export const parseExportHeadings = (layout: {headings: string} | undefined): MatterExportHeadings | null =>
  layout ? readJson<MatterExportHeadings>(layout.headings) : null

export const listExternalNumbers = (db: Reader, matterId: string) =>
  db.selectFrom('outsideNumber').selectAll().where('matterId', '=', matterId).orderBy('id').execute()

export const findExternalNumber = async (db: Reader, matterId: string, system: string) =>
  (await listExternalNumbers(db, matterId)).find(({systemName}) => systemName === system)

export const listExternalNumbersByKey = (db: Reader, outside: ExternalSystem, keys: readonly string[]) =>
  db
    .selectFrom('outsideNumber')
    .selectAll()
    .where((where) => where.and(outside))
    .where('referenceKey', 'in', ['', ...keys])
    .execute()

/**
 * Selects the matters to enter in an external system: new matters, and those changed since they were entered. A matter
 * that was joined to another before being entered is excluded.
 */
const selectUnsyncedMatters = (db: Reader, ability: Ability, {unitId, systemName}: ExternalSystem) =>
  db
    .selectFrom('matter')
    .leftJoin('outsideNumber as there', (join) =>
      join.onRef('there.matterId', '=', 'matter.id').on('there.systemName', '=', systemName),
    )
    .where((where) =>
      preventIndexUse(
        where.and([visible(ability, 'read', matterSubject, 'matter'), where('matter.unitId', '=', unitId)]),
      ),
    )
    .where('matter.destroyedOn', 'is', null)
    .where((where) =>
      where.or([
        where.and([
          where('there.id', 'is', null),
          where('matter.state', '!=', 'joined'),
          excludeMistakenMattersCondition,
        ]),
        where('there.keyedVersion', '!=', where.ref('matter.version')),
      ]),
    )

export async function countUnsyncedMatters(db: Reader, ability: Ability, outside: ExternalSystem): Promise<number> {
  const {count} = await selectUnsyncedMatters(db, ability, outside)
    .select(({fn}) => fn.countAll().as('count'))
    .executeTakeFirstOrThrow()
  return Number(count)
}

/** Lists a page of the matters that still have to be entered or updated in an external system, newest first. */
export const listUnsyncedMatters = (
  db: Reader,
  ability: Ability,
  outside: ExternalSystem,
  after: string | null,
  limit: number,
) =>
  selectUnsyncedMatters(db, ability, outside)
    .selectAll('matter')
    .select(['there.reference', 'there.keyedOn'])
    .$if(after !== null, (query) => query.where('matter.id', '<', after ?? ''))
    .orderBy('matter.id', 'desc')
    .limit(limit)
    .execute()

export type UnsyncedMatter = Awaited<ReturnType<typeof listUnsyncedMatters>>[number]

/** Lists the matters that imported rows might match, by receipt date or by matter number. */
export const listImportMatchCandidates = (
  db: Reader,
  {unitId, systemName}: ExternalSystem,
  days: string[],
  numbers: number[],
) =>
  db
    .selectFrom('matter')
    .innerJoin('petitioner', 'petitioner.matterId', 'matter.id')
    .leftJoin('outsideNumber as there', (join) =>
      join.onRef('there.matterId', '=', 'matter.id').on('there.systemName', '=', systemName),
    )
    .select(['matter.id', 'fiscalYear', 'number', 'receivedOn', 'title', 'district', 'subdistrict'])
    .select(['nameIndex', 'phoneIndex', 'there.referenceKey'])
    .where('matter.unitId', '=', unitId)
    .where((where) =>
      where.or([where('receivedOn', 'in', ['1900-01-01', ...days]), where('number', 'in', [0, ...numbers])]),
    )
    .execute()
