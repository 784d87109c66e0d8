import {type Expression, type ExpressionBuilder, type SqlBool, sql} from 'kysely'
import type {Ability} from '../../../platform/access/ability.ts'
import type {Database, Reader} from '../../../platform/db/database.ts'
import {contains, matches} from '../../../platform/db/dialect.ts'
import {arabicDigits} from '../../../platform/thai/digits.ts'
import {fiscalYearEnd, fiscalYearStart} from '../../../platform/thai/fiscal-year.ts'
import {docketsFor} from '../access.store.ts'
import {type Asked, atOnce} from './list.ts'

function bears({or, selectFrom}: ExpressionBuilder<Database, 'docket'>, text: string): Expression<SqlBool> {
  const accused = selectFrom('accused')
    .select('accused.docketId')
    .where('accused.removedReason', 'is', null)
    .where(matches(sql.ref('accused.name'), text))
  return or([
    contains(sql.ref('docket.reference'), arabicDigits(text).toUpperCase()),
    matches(sql.ref('docket.title'), text),
    matches(sql.ref('docket.against'), text),
    sql<SqlBool>`docket.id in ${accused}`,
  ])
}

/** One more than a page shows, the latest first. */
export function listQuery(db: Reader, ability: Ability, {list, state, q, year, after}: Asked) {
  let query = docketsFor(db, ability).where('caseOn', list === 'cases' ? 'is not' : 'is', null)
  if (state !== 'all') query = query.where('closedOn', state === 'open' ? 'is' : 'is not', null)
  if (year !== null)
    query = query.where('receivedOn', '>=', fiscalYearStart(year)).where('receivedOn', '<=', fiscalYearEnd(year))
  if (after)
    query = query
      .where('receivedOn', '<=', after.day)
      .where((where) => where.or([where('receivedOn', '<', after.day), where('docket.id', '<', after.id)]))
  for (const word of q.split(' ').filter(Boolean)) query = query.where((where) => bears(where, word))
  return query
    .select(['id', 'reference', 'kind', 'title', 'against', 'category', 'receivedOn', 'state'])
    .orderBy('receivedOn', 'desc')
    .orderBy('id', 'desc')
    .limit(sql.lit(atOnce + 1))
}

export const accusedQuery = (db: Reader, docketIds: string[]) =>
  db
    .selectFrom('accused')
    .select(['docketId', 'name'])
    .where('docketId', 'in', docketIds)
    .where('removedReason', 'is', null)
    .orderBy('docketId')
    .orderBy('id')

/** A page of the dockets that he may know of, in two queries. */
export async function listed(db: Reader, ability: Ability, asked: Asked) {
  const found = await listQuery(db, ability, asked).execute()
  const rows = found.slice(0, atOnce)
  const ids = rows.map(({id}) => id)
  const accused = Map.groupBy(ids.length > 0 ? await accusedQuery(db, ids).execute() : [], ({docketId}) => docketId)
  return {
    rows: rows.map((row) => ({...row, accused: (accused.get(row.id) ?? []).map(({name}) => name)})),
    more: found.length > atOnce,
  }
}

export type Listed = Awaited<ReturnType<typeof listed>>
