// Stores settings as append-only rows. Among the rows in force on a date, the latest version applies.

import {type SelectQueryBuilder, sql} from 'kysely'
import {cachedQuery, type Reader, type Writer} from '#core'
import {conflict, readJson} from '#lib'
import type {Day} from '#thai'
import {bangkokDay, isDay} from '#thai'
import {knownSettings, type SettingKey, type SettingValue} from './setting.ts'
import type {SettingTable} from './tables.ts'

const inForce = (db: Reader, day: Day) =>
  db
    .selectFrom('setting')
    .where('fromDay', '<=', day)
    .where((where) => where.or([where('toDay', 'is', null), where('toDay', '>=', day)]))

/** Selects a setting's stored value on a date, usable as a subquery. Pass the result to `parseSettingValue`. */
export const selectSettingValue = (db: Reader, key: SettingKey, day: Day) =>
  inForce(db, day).select('value').where('settingKey', '=', key).orderBy('version', 'desc').limit(sql.lit(1))

/** Parses a setting's stored JSON value, or returns the default if nothing is stored. */
export const parseSettingValue = <K extends SettingKey>(key: K, text: string | null | undefined): SettingValue<K> =>
  (text == null ? knownSettings[key].default : readJson(text)) as SettingValue<K>

const stored = cachedQuery((db: Reader, {key, day}: {key: SettingKey; day: Day}) => selectSettingValue(db, key, day))

/** Reads a setting's value on a date, or the default if the office has not set one. */
export async function readSetting<K extends SettingKey>(db: Reader, key: K, day: Day): Promise<SettingValue<K>> {
  return parseSettingValue(key, (await stored(db, {key, day}))[0]?.value)
}

/**
 * Returns whether the office has confirmed that a built-in text, such as the wording of a form, matches the official
 * publication. The confirmation is stored as the setting `key`. It applies to all dates, so the latest value without an
 * end date is read.
 */
export const isBuiltInTextVerified = async (
  db: Reader,
  key: Extract<SettingKey, `${string}Checked`>,
): Promise<boolean> => (await readSetting(db, key, '9999-12-31')) === 'on'

/**
 * Reads the prefix of the office's letter numbers.
 * @throws Refusal conflict if no prefix is set, because an issued number is permanent
 */
export async function requireLetterNumberPrefix(db: Reader, day: Day): Promise<string> {
  const prefix = await readSetting(db, 'centre.letterPrefix', day)
  if (prefix === '') throw conflict('setting.problem.noLetterPrefix')
  return prefix
}

/** Several settings on a day, in one query. */
export async function readSettings(db: Reader, keys: readonly SettingKey[], day: Day) {
  const rows = await inForce(db, day)
    .select(['settingKey', 'value'])
    .where('settingKey', 'in', keys)
    .orderBy('version')
    .execute()
  const payload = new Map(rows.map(({settingKey, value}) => [settingKey, value]))
  return <K extends SettingKey>(key: K): SettingValue<K> => parseSettingValue(key, payload.get(key))
}

/** All rows of one setting or of all, latest first. */
export const listSettingVersions = (db: Reader, key?: SettingKey): Promise<SettingTable[]> =>
  db
    .selectFrom('setting')
    .selectAll()
    .$if(key !== undefined, (query) => query.where('settingKey', '=', key ?? ''))
    .orderBy('settingKey')
    .orderBy('version', 'desc')
    .execute()

/**
 * Inserts a new version of a setting.
 * @throws a duplicate error if someone else changed the setting in the meantime, because versions are consecutive
 */
export const insertSetting = (db: Writer, row: SettingTable) => db.insertInto('setting').values(row).execute()

/** Returns whether the office has ever stored a value for the setting. */
export const isSettingStored = async (db: Reader, key: SettingKey): Promise<boolean> =>
  (await listSettingVersions(db, key)).length > 0

/**
 * Returns whether any role other than administrator has been assigned. Until then, the office counts as still being set
 * up.
 */
export const hasNonAdministratorRoleGrant = async (db: Reader): Promise<boolean> =>
  (await db.selectFrom('roleGrant').select('id').where('role', '<>', 'administrator').limit(1).execute()).length > 0

/**
 * How many of the earliest record dates are read to estimate when record keeping began. Several are needed, because the
 * first few may belong to old cases that were entered later.
 */
const maxEarliestDates = 30

/** Returns the earliest distinct dates in one column of a query, up to `maxEarliestDates` of them. */
export async function listEarliestDates<DB, Table extends keyof DB>(
  rows: SelectQueryBuilder<DB, Table, object>,
  column: keyof DB[Table] & string,
): Promise<Day[]> {
  const day = sql.ref<Day>(column)
  const found = await rows
    .select(day.as('day'))
    .distinct()
    .where(day, 'is not', null)
    .orderBy(day)
    .limit(maxEarliestDates)
    .$castTo<{day: Day}>()
    .execute()
  return found.map(({day}) => (isDay(day) ? day : bangkokDay(day)))
}
