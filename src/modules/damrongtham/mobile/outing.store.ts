import {type Ability, entity, type Reader, visible, withEvents} from '#core'
import {type Day, fiscalYearEnd, fiscalYearStart} from '#thai'
import {matterSubject} from '../matter/matter.ts'
import {outingPath, outingSubject, parseServiceCounts} from './outing.ts'

declare module '#core' {
  interface Permissions {
    Outing: 'read' | 'edit'
  }
}

export const outings = entity('outing', {
  subject: outingSubject,
  event: 'damrongtham.outing',
  name: 'villages',
  say: {served: (served) => parseServiceCounts({served}).map((each) => each.join(' '))},
  page: {
    label: 'outing.one',
    messages: 'outing',
    href: outingPath,
    abilities({allow, provinces}) {
      const keepers = provinces('centre-head', 'centre-officer')
      allow(['read', 'edit'], outingSubject, {unitId: {$in: keepers}})
      allow('read', outingSubject, {unitId: {$in: provinces('governor', 'deputy-governor', 'head-of-office')}})
    },
  },
})

/**
 * Records at which outing of the mobile unit each matter was received. The audit events belong to the matter and do not
 * identify the outing. Otherwise they would still reveal the complainant's village after the matter is handed over to
 * HR.
 */
export const outingMatters = withEvents('outingMatter', {
  subject: matterSubject,
  of: 'matterId',
  event: 'damrongtham.matter',
  own: [],
  unlogged: 'all',
})

export const listOutingsBetween = (db: Reader, ability: Ability, from: Day, to: Day) =>
  outings.all(db, ability).where('onDay', '>=', from).where('onDay', '<=', to).orderBy('onDay').orderBy('id').execute()

export const listEarlierUnreportedOutings = (db: Reader, ability: Ability, year: number) =>
  outings
    .all(db, ability)
    .where('state', '=', 'planned')
    .where('onDay', '<', fiscalYearStart(year))
    .orderBy('onDay')
    .execute()

export const listFiscalYearOutings = (db: Reader, ability: Ability, year: number) =>
  listOutingsBetween(db, ability, fiscalYearStart(year), fiscalYearEnd(year))

/**
 * Lists the matters that the mobile centre received on these village visits. Matters handed over to HR are excluded,
 * because knowing the village could reveal who complained.
 */
export const listOutingMatters = (db: Reader, ability: Ability, outingIds: readonly string[]) =>
  db
    .selectFrom('outingMatter')
    .innerJoin('matter', 'matter.id', 'outingMatter.matterId')
    .select(['outingId', 'matter.id', 'number', 'fiscalYear', 'title', 'topic', 'state', 'outcome'])
    .where('outingId', 'in', ['', ...outingIds])
    .where(visible(ability, 'read', matterSubject, 'matter'))
    .orderBy('matter.id')
    .execute()

export const findMatterOuting = (db: Reader, matterId: string) =>
  db
    .selectFrom('outingMatter')
    .innerJoin('outing', 'outing.id', 'outingMatter.outingId')
    .selectAll('outingMatter')
    .select(['onDay', 'villages'])
    .where('matterId', '=', matterId)
    .executeTakeFirst()
