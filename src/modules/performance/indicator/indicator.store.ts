import {sql} from 'kysely'
import {type Ability, type Reader, translator, visible, type Writer, withEvents} from '#core'
import {fullName} from '#thai'
import {visibleAgreementIds} from '../agreement/agreement.store.ts'
import {agreementSubject} from '../agreement/agreement.ts'
import {targetsText} from '../agreement/change.ts'
import {formatWeight} from '../decimal.ts'
import type {IndicatorTable} from '../tables.ts'
import {fractionText, periodTargetsText} from './measurement.ts'

/** Events about indicators. Drafts of a signed agreement are kept elsewhere, so `saveDraft` writes the rows. */
export const indicators = withEvents('indicator', {
  subject: agreementSubject,
  of: 'agreementId',
  event: 'performance.agreement',
  as: {name: 'indicator', direction: 'indicatorDirection', ownerOfficialId: 'officialId', rollUp: 'combining'},
  known: ['name'],
  say: {
    weight: formatWeight,
    targets: (_, row) => targetsText(row, translator('th')),
    periodTargets: (_, row) => periodTargetsText(row, translator('th')),
    fraction: (_, row) => fractionText(row, translator('th')),
  },
  // where it stands in the list, what the event of handing it on tells, and where its baseline is read
  unlogged: ['number', 'parentId', 'previousId'],
})

/** The indicators of an agreement, in order. */
export const indicatorsOf = (db: Reader, agreementId: string): Promise<IndicatorTable[]> =>
  db
    .selectFrom('indicator')
    .selectAll()
    .where('agreementId', '=', agreementId)
    .orderBy('number')
    .orderBy('id')
    .execute()

/** An indicator of an agreement that the reader may read, or one the reader answers for. */
const readable = (db: Reader, ability: Ability) =>
  db
    .selectFrom('indicator')
    .where((where) =>
      where.or([
        where('indicator.agreementId', 'in', visibleAgreementIds(db, ability)),
        visible(ability, 'read', 'Indicator', 'indicator') as never,
      ]),
    )

export const visibleIndicator = (db: Reader, ability: Ability, id: string): Promise<IndicatorTable | undefined> =>
  readable(db, ability).selectAll('indicator').where('indicator.id', '=', id).executeTakeFirst()

export const visibleIndicatorIds = (db: Reader, ability: Ability) => readable(db, ability).select('indicator.id')

export const insertIndicators = async (db: Writer, rows: IndicatorTable[]): Promise<void> => {
  if (rows.length > 0) await db.insertInto('indicator').values(rows).execute()
}

export const overwriteIndicator = (db: Writer, {id, ...row}: IndicatorTable) =>
  db.updateTable('indicator').set(row).where('id', '=', id).execute()

/** Whether an indicator of a lower agreement carries this one. */
export const isCarried = async (db: Reader, id: string): Promise<boolean> =>
  (await db
    .selectFrom('indicator')
    .innerJoin('agreement', 'agreement.id', 'indicator.agreementId')
    .select('indicator.id')
    .where('parentId', '=', id)
    .where('agreement.state', '<>', 'cancelled')
    .executeTakeFirst()) !== undefined

/** Only for drafts, whose indicators have no results yet. */
export async function deleteIndicator(db: Writer, id: string): Promise<void> {
  // those of cancelled agreements may still point to it
  await db.updateTable('indicator').set({parentId: null}).where('parentId', '=', id).execute()
  await db.deleteFrom('askedIndicator').where('parentId', '=', id).execute()
  await db.deleteFrom('indicator').where('id', '=', id).execute()
}

/** Who answers for which indicators in the agreements of a unit, in any year. */
export const ownersInUnit = (db: Reader, unitId: string) =>
  db
    .selectFrom('indicator')
    .innerJoin('agreement', 'agreement.id', 'indicator.agreementId')
    .select(['indicator.name', 'indicator.ownerOfficialId'])
    .where('agreement.unitId', '=', unitId)
    .execute()

export async function indicatorNames(db: Reader, ids: string[]): Promise<Map<string, string>> {
  const rows = await db.selectFrom('indicator').select(['id', 'name']).where('id', 'in', ids).execute()
  return new Map(rows.map(({id, name}) => [id, name]))
}

/** The names of the officials who answer for these indicators, by official id. */
export async function ownersOf(db: Reader, rows: readonly Pick<IndicatorTable, 'ownerOfficialId'>[]) {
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
 * The indicators an official answers for, by name or through an agreement of their own. Only agreements in force count;
 * the latest year comes first.
 */
export async function indicatorsOwned(db: Reader, ability: Ability, officialId: string) {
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
