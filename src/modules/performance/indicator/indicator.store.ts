import {sql} from 'kysely'
import {type Ability, type Reader, translator, visible, type Writer, withEvents} from '#core'
import {fullName} from '#thai'
import {visibleAgreementIds} from '../agreement/agreement.store.ts'
import {agreementSubject} from '../agreement/agreement.ts'
import {formatIndicatorTargets} from '../agreement/change.ts'
import {formatWeight} from '../decimal.ts'
import type {IndicatorTable} from '../tables.ts'
import {describeIndicatorFormula, describePeriodTargets} from './measurement.ts'

/**
 * Defines how indicators appear in audit trail events. Do not write rows with this object: use `saveDraftIndicators`,
 * because edits to a signed agreement are stored in its pending amendment instead of the indicator table.
 */
export const indicatorAuditDefinition = withEvents('indicator', {
  subject: agreementSubject,
  of: 'agreementId',
  event: 'performance.agreement',
  as: {name: 'indicator', direction: 'indicatorDirection', ownerOfficialId: 'officialId', rollUp: 'combining'},
  known: ['name'],
  say: {
    weight: formatWeight,
    targets: (_, row) => formatIndicatorTargets(row, translator('th')),
    periodTargets: (_, row) => describePeriodTargets(row, translator('th')),
    fraction: (_, row) => describeIndicatorFormula(row, translator('th')),
  },
  // These columns are not logged: the position in the list, the parent (which the cascade event covers) and the link to
  // last year's baseline.
  unlogged: ['number', 'parentId', 'previousId'],
})

/** The indicators of an agreement, in order. */
export const listAgreementIndicators = (db: Reader, agreementId: string): Promise<IndicatorTable[]> =>
  db
    .selectFrom('indicator')
    .selectAll()
    .where('agreementId', '=', agreementId)
    .orderBy('number')
    .orderBy('id')
    .execute()

/**
 * Builds the query for the indicators that the user may read: those in readable agreements, and those the user is
 * responsible for.
 */
const selectReadableIndicators = (db: Reader, ability: Ability) =>
  db
    .selectFrom('indicator')
    .where((where) =>
      where.or([
        where('indicator.agreementId', 'in', visibleAgreementIds(db, ability)),
        visible(ability, 'read', 'Indicator', 'indicator') as never,
      ]),
    )

export const findVisibleIndicator = (db: Reader, ability: Ability, id: string): Promise<IndicatorTable | undefined> =>
  selectReadableIndicators(db, ability).selectAll('indicator').where('indicator.id', '=', id).executeTakeFirst()

export const visibleIndicatorIds = (db: Reader, ability: Ability) =>
  selectReadableIndicators(db, ability).select('indicator.id')

export const insertIndicators = async (db: Writer, rows: IndicatorTable[]): Promise<void> => {
  if (rows.length > 0) await db.insertInto('indicator').values(rows).execute()
}

export const overwriteIndicator = (db: Writer, {id, ...row}: IndicatorTable) =>
  db.updateTable('indicator').set(row).where('id', '=', id).execute()

/** Returns true if this indicator is cascaded to a lower agreement that is not cancelled. */
export const isIndicatorCascaded = async (db: Reader, id: string): Promise<boolean> =>
  (await db
    .selectFrom('indicator')
    .innerJoin('agreement', 'agreement.id', 'indicator.agreementId')
    .select('indicator.id')
    .where('parentId', '=', id)
    .where('agreement.state', '<>', 'cancelled')
    .executeTakeFirst()) !== undefined

/** Deletes an indicator. Use it only for drafts, whose indicators have no results yet. */
export async function deleteIndicator(db: Writer, id: string): Promise<void> {
  // Indicators of cancelled agreements may still refer to this indicator as their parent.
  await db.updateTable('indicator').set({parentId: null}).where('parentId', '=', id).execute()
  await db.deleteFrom('askedIndicator').where('parentId', '=', id).execute()
  await db.deleteFrom('indicator').where('id', '=', id).execute()
}

/** Lists the name and responsible official of every indicator in a unit's agreements, across all years. */
export const listUnitIndicatorOwners = (db: Reader, unitId: string) =>
  db
    .selectFrom('indicator')
    .innerJoin('agreement', 'agreement.id', 'indicator.agreementId')
    .select(['indicator.name', 'indicator.ownerOfficialId'])
    .where('agreement.unitId', '=', unitId)
    .execute()

export async function loadIndicatorNames(db: Reader, ids: string[]): Promise<Map<string, string>> {
  const rows = await db.selectFrom('indicator').select(['id', 'name']).where('id', 'in', ids).execute()
  return new Map(rows.map(({id, name}) => [id, name]))
}

/** Loads the names of the officials responsible for these indicators, by official ID. */
export async function loadIndicatorOwnerNames(db: Reader, rows: readonly Pick<IndicatorTable, 'ownerOfficialId'>[]) {
  const ids = [...new Set(rows.flatMap(({ownerOfficialId}) => ownerOfficialId ?? []))]
  if (ids.length === 0) return new Map<string, string>()
  const found = await db
    .selectFrom('official')
    .select(['id', 'title', 'firstName', 'surname'])
    .where('id', 'in', ids)
    .execute()
  return new Map(found.map((row) => [row.id, fullName(row)]))
}

/**
 * Lists the indicators for which an official is responsible, as their owner or through the official's own agreement.
 * Only agreements in force count, latest year first.
 */
export async function listOwnedIndicators(db: Reader, ability: Ability, officialId: string) {
  const own = await db.selectFrom('agreement').select('id').where('officialId', '=', officialId).execute()
  const ids = own.map(({id}) => id)
  return db
    .selectFrom('indicator')
    .innerJoin('agreement', 'agreement.id', 'indicator.agreementId')
    .innerJoin('unit', 'unit.id', 'agreement.unitId')
    .selectAll('indicator')
    .select(['agreement.fiscalYear', 'agreement.makerName', 'agreement.officialId', 'unit.name as unitName'])
    .where((where) =>
      where.or([
        visible(ability, 'read', 'Indicator', 'indicator') as never,
        ...(ids.length > 0 ? [where('indicator.agreementId', 'in', ids)] : []),
      ]),
    )
    .where('indicator.weight', '>', 0)
    .where('agreement.state', 'in', ['signed', 'half-signed'])
    .orderBy('agreement.fiscalYear', 'desc')
    .orderBy('indicator.agreementId')
    .orderBy('indicator.number')
    .limit(sql.lit(200))
    .execute()
}
