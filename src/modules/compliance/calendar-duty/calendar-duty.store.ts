import {type Expression, type SqlBool, sql} from 'kysely'
import {
  type Ability,
  canSome,
  compileSqlCondition,
  isDatabaseServer,
  type Reader,
  type SqlCondition,
  type Subject,
  visible,
} from '#core'
import {createObjectCache} from '#lib'
import type {CalendarDuty} from './calendar-duty.ts'

export const selectPartiesResponsibleForDuty = (db: Reader, {owedBy}: CalendarDuty) =>
  db.selectFrom(
    typeof owedBy === 'string'
      ? db
          .selectFrom('unit')
          .select(['id', 'id as unitId', 'name', 'openedOn', 'closedOn'])
          .where('kind', '=', owedBy)
          .as('owing')
      : db
          .selectFrom('committee')
          .select(['id', 'unitId', 'name', 'establishedOn as openedOn', 'closedOn'])
          .where('kind', '=', owedBy.committee)
          .as('owing'),
  )

/**
 * Builds the SQL condition that `id` identifies a period of a recurring duty, such as one year's audit plan, that the
 * user may see. The period may have no record yet, so the test is whether the user could read an empty record for that
 * period.
 */
export function buildReadableDutyPeriodCondition(
  db: Reader,
  ability: Ability,
  record: Subject,
  duty: CalendarDuty,
  id: Expression<unknown>,
) {
  if (!canSome(ability, 'read', record)) return null
  const conditionColumns = new Set(ability.rulesFor('read', record).flatMap(({conditions}) => columnsIn(conditions)))
  const names = [...conditionColumns.difference(new Set(['id', 'unitId']))]
  const blanks = cachedBlanks(duty, `${isDatabaseServer(db)} ${names}`, () => {
    const columns = names.map((name) => sql.lit(duty.columns?.[name] ?? null).as(name))
    return compileSqlCondition(db, selectPartiesResponsibleForDuty(db, duty).select(['id', 'unitId']).select(columns))
  })
  return sql<SqlBool>`substr(${id}, 7) in (select substr(blank.id, 7)
    from ${blanks} as blank where ${visible(ability, 'read', record, 'blank')})`
}

const cachedBlanks = createObjectCache<CalendarDuty, SqlCondition>(20)

const columnsIn = (conditions: object = {}): string[] =>
  Object.entries(conditions).flatMap(([key, value]) => (key.startsWith('$') ? [value].flat().flatMap(columnsIn) : key))
