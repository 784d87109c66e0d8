import {
  type Abilities,
  type Ability,
  buildNameLookup,
  cached,
  entity,
  type Reader,
  type RecordBatchSelector,
  readBatch,
  rowById,
  withEvents,
} from '#core'
import {matterNumber} from '../matter/matter.ts'
import {permitManualPath, permitManualSubject, permitRequestPath, permitRequestSubject} from './permission.ts'
import type {PermitRequestTable} from './tables.ts'

declare module '#core' {
  interface Permissions {
    PermissionManual: 'read' | 'edit'
    PermissionRequest: 'read' | 'edit'
  }
}

const defineCentreAbilities =
  (subject: 'PermissionManual' | 'PermissionRequest') =>
  ({allow, provinces}: Abilities) => {
    allow('read', subject, {unitId: {$in: provinces('governor', 'deputy-governor', 'head-of-office')}})
    allow(['read', 'edit'], subject, {unitId: {$in: provinces('centre-head', 'centre-officer')}})
  }

export const permitManuals = entity('permissionManual', {
  subject: permitManualSubject,
  event: 'damrongtham.manual',
  name: 'title',
  lists: ['steps', 'papers'],
  as: {firstId: 'permissionManualId', fee: 'feeAmount'},
  page: {
    label: 'manual.one',
    messages: 'manual',
    href: permitManualPath,
    abilities: defineCentreAbilities(permitManualSubject),
  },
})

const eventOptions = {subject: permitRequestSubject, event: 'damrongtham.permission'} as const

export const permitRequests = entity('permissionRequest', {
  ...eventOptions,
  name: buildNameLookup('permissionRequest', matterNumber),
  lists: ['gaps', 'lacking'],
  as: {manualId: 'permissionManualId'},
  unlogged: ['contactSealed'],
  page: {
    label: 'permission.one',
    messages: 'permission',
    href: permitRequestPath,
    abilities: defineCentreAbilities(permitRequestSubject),
  },
})

export const permitDelays = withEvents('permissionDelay', {
  ...eventOptions,
  of: 'requestId',
  own: ['recordedAt', 'recordedByName'],
})

/** Lists the current citizens' manuals. They are public, so no permission is checked. */
export const listCurrentPermitManuals = (db: Reader) =>
  db.selectFrom('permissionManual').selectAll().where('state', '=', 'current').execute()

export const loadPermitManual = (db: Reader, id: string) =>
  db.selectFrom('permissionManual').selectAll().where('id', '=', id).executeTakeFirstOrThrow()

export const listPermitManualEditions = (db: Reader, firstId: string) =>
  db
    .selectFrom('permissionManual')
    .selectAll()
    .where((where) => where.or([where('id', '=', firstId), where('firstId', '=', firstId)]))
    .orderBy('edition', 'desc')
    .execute()

export const permitRequestById = (db: Reader, id: string) => rowById(db, 'permissionRequest', id)

export const permitDelayById = (db: Reader, id: string) => rowById(db, 'permissionDelay', id)

/**
 * Lists the delay letters of these applications by date, which can differ from the order of entry. Withdrawn letters
 * are excluded.
 */
export const listPermitDelays = (db: Reader, ids: readonly string[]) =>
  db
    .selectFrom('permissionDelay')
    .selectAll()
    .where('requestId', 'in', ['', ...ids])
    .where('withdrawnOn', 'is', null)
    .orderBy('explainedOn')
    .orderBy('id')
    .execute()

/** Loads applications with their delay letters. Destroyed applications, and those entered by mistake, are left out. */
export async function loadPermitRequestsWithDelays(db: Reader, ids: string[]) {
  const rows = await db.selectFrom('permissionRequest').selectAll().where('id', 'in', ids).execute()
  const delays = Map.groupBy(await listPermitDelays(db, ids), ({requestId}) => requestId)
  return rows
    .filter(({decision, destroyedOn}) => decision !== 'mistaken' && !destroyedOn)
    .map((row) => ({...row, delays: delays.get(row.id) ?? []}))
}

/** Returns the fiscal year's next application number. The caller must hold the province lock. */
export async function nextPermitRequestNumber(db: Reader, unitId: string, fiscalYear: number): Promise<number> {
  const {last} = await db
    .selectFrom('permissionRequest')
    .select(({fn}) => fn.max('number').as('last'))
    .where('unitId', '=', unitId)
    .where('fiscalYear', '=', fiscalYear)
    .executeTakeFirstOrThrow()
  return Number(last ?? 0) + 1
}

const openStates = ['incomplete', 'complete', 'decided'] as const

export type ListedPermitRequest = PermitRequestTable & {title: string | null; agency: string | null}

/** Selects permit applications, newest first, with the title and the agency of their manual. */
export const selectListedPermitRequests = (db: Reader, ability: Ability, shelf: 'open' | 'ended' | 'all') =>
  permitRequests
    .all(db, ability)
    .select(({selectFrom}) => {
      const manual = selectFrom('permissionManual').whereRef('permissionManual.id', '=', 'permissionRequest.manualId')
      return [manual.select('title').as('title'), manual.select('agency').as('agency')]
    })
    .$if(shelf !== 'all', (query) => query.where('state', 'in', shelf === 'ended' ? ['ended'] : openStates))
    .orderBy('id', 'desc')

/** Maps the IDs of the whole office's open applications to the columns that their tasks need. */
export const mapOpenPermitRequests = cached(async (db) => {
  const requests = await db
    .selectFrom('permissionRequest')
    .select(['id', 'unitId', 'number', 'fiscalYear', 'state', 'supplyBy'])
    .where('state', 'in', openStates)
    .orderBy('id')
    .execute()
  return new Map(requests.map((request) => [request.id, request]))
})

export function loadPermitRequestsForRuleCheck(db: Reader, which: RecordBatchSelector) {
  const all = db
    .selectFrom('permissionRequest')
    .selectAll()
    .where((where) => where('decision', 'is', null).or('decision', '<>', 'mistaken'))
  return readBatch(all, 'id', which)
}

/** Maps each manual's ID to the unit ID of its licensing agency, if a registered unit has that agency's name. */
export async function mapPermitManualsToAgencies(db: Reader, ids: readonly string[]): Promise<Map<string, string>> {
  const rows = await db
    .selectFrom('permissionManual as manual')
    .innerJoin('unit', 'unit.name', 'manual.agency')
    .select(['manual.id', 'unit.id as agencyId'])
    .where('manual.id', 'in', ['', ...new Set(ids)])
    .orderBy('unit.id')
    .execute()
  return new Map(rows.map(({id, agencyId}) => [id, agencyId]))
}
