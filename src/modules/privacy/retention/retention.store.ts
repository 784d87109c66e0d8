import {
  type Abilities,
  type Ability,
  buildNameLookup,
  cachedQuery,
  entity,
  type Reader,
  rowById,
  type SqlCondition,
  translator,
  visible,
  withEvents,
} from '#core'
import {buildRequestRecordIdFilter} from '#services/approvals'
import {
  activeDisposalStates,
  directToGovernorRetentionKinds,
  disposalPath,
  disposalSubject,
  formatDisposalNumber,
  formatLegalHoldName,
  legalHoldPath,
  legalHoldSubject,
  retentionKinds,
  retentionPath,
  retentionPeriodSubject,
} from './retention.ts'

declare module '#core' {
  interface Permissions {
    RetentionPeriod: 'read' | 'edit'
    Disposal: 'read' | 'edit'
    LegalHold: 'read' | 'place' | 'release'
  }
}

const approvers = ['governor', 'deputy-governor', 'head-of-office'] as const

/**
 * To dispose of records of these types, a user needs a role that covers the whole province. Disposal lists and legal
 * holds span all agencies, so they would show a user of one agency the records of others.
 */
const unitScopedKinds = ['appraisal', 'development-plan']

/**
 * Defines the permissions for retention periods, disposal lists and legal holds. The data protection officer sets
 * periods and places holds, but sees disposal lists only for the record types that the officer manages. The officer's
 * holds on named people are hidden from all other users. Otherwise, seeing that such a hold blocks a case on a disposal
 * list would reveal whom the case concerns.
 */
function abilities({allow, provinces, units, actor}: Abilities): void {
  const of = (...roles: Parameters<typeof provinces>) => ({unitId: {$in: provinces(...roles)}})
  allow('read', retentionPeriodSubject, of(...approvers, ...retentionKinds.flatMap(({lister}) => lister ?? [])))
  allow('edit', retentionPeriodSubject, of('privacy-officer'))
  for (const role of approvers) {
    const approverScope = {...of(role), ...(role !== 'governor' && {kind: {$nin: directToGovernorRetentionKinds}})}
    allow('read', disposalSubject, approverScope)
    allow('read', legalHoldSubject, {scope: {$ne: 'person'}, ...approverScope})
  }
  allow(['read', 'place', 'release'], legalHoldSubject, of('privacy-officer'))
  for (const {kind, lister} of retentionKinds) {
    if (!lister || provinces(lister).length === 0) continue
    const listerScope = {kind, unitId: {$in: (unitScopedKinds.includes(kind) ? units : provinces)(lister)}}
    allow(['read', 'edit'], disposalSubject, listerScope)
    allow(['read', 'place'], legalHoldSubject, listerScope)
    allow('release', legalHoldSubject, {...listerScope, placedBy: actor.accountId})
  }
}

const kindLabel = (kind: string) => translator('th')(`retention.kind.${kind}`)

export const retentionPeriods = entity('retentionPeriod', {
  subject: retentionPeriodSubject,
  event: 'privacy.retention',
  name: buildNameLookup('retentionPeriod', ({kind}) => kindLabel(kind)),
  known: ['kind'],
  page: {label: 'retention.one', messages: 'retention', href: () => retentionPath, abilities},
})

const eventOptions = {subject: disposalSubject, event: 'privacy.disposal'} as const

export const disposals = entity('disposal', {
  ...eventOptions,
  name: buildNameLookup('disposal', formatDisposalNumber),
  say: {kind: kindLabel},
  page: {
    label: 'disposal.one',
    messages: 'disposal',
    table: 'disposal',
    href: disposalPath,
    ownRequests: (db, ability) =>
      buildRequestRecordIdFilter(
        db
          .selectFrom('disposal')
          .select('id')
          .where(visible(ability, 'edit', disposalSubject, 'disposal')),
      ),
    routine: [`${eventOptions.event}.listed`, `${eventOptions.event}.settled`],
  },
})

export const disposalLines = withEvents('disposalLine', {
  ...eventOptions,
  of: 'disposalId',
  own: [],
  known: ['reference'],
  unlogged: ['recordId'],
})

export const legalHolds = entity('legalHold', {
  subject: legalHoldSubject,
  event: 'privacy.hold',
  name: buildNameLookup('legalHold', (row) => formatLegalHoldName(row, translator('th'))),
  unlogged: ['recordId', 'placedBy'],
  say: {kind: kindLabel},
  page: {label: 'hold.one', messages: 'hold', table: 'legal_hold', href: legalHoldPath},
})

export const listOfficeRetentionPeriods = (db: Reader) => db.selectFrom('retentionPeriod').selectAll().execute()

/**
 * Returns a record type's retention period in years: the office's own period, or else the default. Throws for a type
 * that is kept permanently.
 */
export async function readRetentionYears(db: Reader, kind: string): Promise<number> {
  const years = [...(await listOfficeRetentionPeriods(db)), ...retentionKinds].find((each) => each.kind === kind)?.years
  if (!years) throw new Error(`${kind} has no period`)
  return years
}

export const disposalById = (db: Reader, id: string) => rowById(db, 'disposal', id)

export const listDisposalLines = (db: Reader, id: string) =>
  db
    .selectFrom('disposalLine')
    .selectAll()
    .where('disposalId', '=', id)
    .orderBy('endedOn')
    .orderBy('recordId')
    .execute()

/** Returns the IDs of the records that await destruction on an active disposal list. */
export async function findIdsAwaitingDisposal(db: Reader): Promise<Set<string>> {
  const rows = await db
    .selectFrom('disposal')
    .innerJoin('disposalLine', 'disposalLine.disposalId', 'disposal.id')
    .select('recordId')
    .where('state', 'in', activeDisposalStates)
    .where('fate', '=', 'listed')
    .execute()
  return new Set(rows.map(({recordId}) => recordId))
}

/** Returns the next disposal list number of a year. Call this while holding the province's lock. */
export async function nextDisposalNumber(db: Reader, year: number): Promise<number> {
  const {last} = await db
    .selectFrom('disposal')
    .select(({fn}) => fn.max('number').as('last'))
    .where('year', '=', year)
    .executeTakeFirstOrThrow()
  return Number(last ?? 0) + 1
}

const approvedListsQuery = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  db.selectFrom('disposal').selectAll().where(rows).where('state', '=', 'approved').orderBy('id'),
)

export const listApprovedDisposals = (db: Reader, ability: Ability) =>
  approvedListsQuery(db, {rows: visible(ability, 'read', disposalSubject, 'disposal')})
