import {type Ability, lockRow, type Reader, updateRow, upsert, visible, type Writer} from '#core'
import {newId} from '#lib'
import {loadExternallyIssuedProvinceDocuments, skipExternallyUsedNumbers} from './outside.store.ts'
import {orderRegisterCode} from './register.ts'
import type {NumberState, RegisterKindTable, RegisterNumberTable, RegisterTable} from './tables.ts'

export type RegisterRow = RegisterTable & Pick<RegisterKindTable, 'code' | 'nameTh' | 'nameEn'>

const withKind = (db: Reader) =>
  db
    .selectFrom('register')
    .innerJoin('registerKind', 'registerKind.id', 'register.kindId')
    .selectAll('register')
    .select(['registerKind.code', 'registerKind.nameTh', 'registerKind.nameEn'])

/**
 * Returns the next `count` unused document numbers. Numbers above `lastNumber` are normally all free. Some may be in
 * use if the register was started at too high a number and that number was later lowered, so those are skipped.
 */
export async function findNextFreeNumbers(
  db: Reader,
  {id, lastNumber}: RegisterTable,
  count: number,
): Promise<number[]> {
  const rows = await db
    .selectFrom('registerNumber')
    .select('number')
    .where('registerId', '=', id)
    .where('number', '>', lastNumber)
    .execute()
  const ahead = new Set(rows.map(({number}) => number))
  const free: number[] = []
  for (let number = lastNumber + 1; free.length < count; number += 1) if (!ahead.has(number)) free.push(number)
  return free
}

/** Returns the register with `lastNumber` raised until the next number is unused. */
async function withEffectiveLastNumber<R extends RegisterTable>(db: Reader, row: R): Promise<R> {
  const register = await skipExternallyUsedNumbers(db, row)
  const [next = 1] = await findNextFreeNumbers(db, register, 1)
  return {...register, lastNumber: next - 1}
}

export const hasRegisterEntries = async (db: Reader, registerId: string): Promise<boolean> =>
  (await listRegisterNumbers(db, registerId, {state: null, below: null, limit: 1})).length > 0

/** Registers the reader may see, latest year first. */
export const visibleRegisters = (db: Reader, ability: Ability): Promise<RegisterRow[]> =>
  withKind(db)
    .where(visible(ability, 'read', 'Register', 'register'))
    .orderBy('register.year', 'desc')
    .orderBy('registerKind.id')
    .execute()
    .then((rows) => Promise.all(rows.map((row) => withEffectiveLastNumber(db, row))))

export const visibleRegister = (db: Reader, ability: Ability, id: string): Promise<RegisterRow | undefined> =>
  withKind(db)
    .where('register.id', '=', id)
    .where(visible(ability, 'read', 'Register', 'register'))
    .executeTakeFirst()
    .then((row) => row && withEffectiveLastNumber(db, row))

export const visibleRegisterIds = (db: Reader, ability: Ability) =>
  db
    .selectFrom('register')
    .select('register.id')
    .where(visible(ability, 'read', 'Register', 'register'))

export const listRegisterKinds = (db: Reader, unitId: string): Promise<RegisterKindTable[]> =>
  db.selectFrom('registerKind').selectAll().where('unitId', '=', unitId).orderBy('id').execute()

export const insertRegisterKind = (db: Writer, row: RegisterKindTable) => db.insertInto('registerKind').values(row)

/** Returns the register type with this code, and creates it if missing. Concurrent calls return the same row. */
export async function findOrInsertRegisterKind(
  db: Writer,
  row: Omit<RegisterKindTable, 'id' | 'closed' | 'version'>,
): Promise<RegisterKindTable> {
  const {unitId, code} = row
  const find = () =>
    db.selectFrom('registerKind').selectAll().where('unitId', '=', unitId).where('code', '=', code).executeTakeFirst()
  const known = await find()
  if (known) return known
  await upsert(db, 'registerKind', {...row, id: newId(), closed: 0, version: 1}, ['unitId', 'code'], {
    code,
  }).execute()
  return (await find()) as RegisterKindTable
}

/**
 * The register of a kind and year, created if there is none, and locked so that numbers are given one after another.
 */
export async function lockRegister(
  db: Writer,
  {id, unitId, code}: RegisterKindTable,
  year: number,
): Promise<RegisterTable> {
  const row = {id: newId(), kindId: id, unitId, year, begunAfter: 0, lastNumber: 0, version: 1}
  await upsert(db, 'register', row, ['kindId', 'year'], {year}).execute()
  const locked = await lockRow(
    db,
    db.selectFrom('register').selectAll().where('kindId', '=', id).where('year', '=', year),
  ).executeTakeFirstOrThrow()
  return withEffectiveLastNumber(db, {...locked, code})
}

export const lockRegisterById = (db: Writer, id: string): Promise<RegisterTable | undefined> =>
  lockRow(db, db.selectFrom('register').selectAll().where('id', '=', id))
    .executeTakeFirst()
    .then((row) => row && withEffectiveLastNumber(db, row))

export const updateRegisterKind = (db: Writer, row: RegisterKindTable, changes: Partial<RegisterKindTable>) =>
  updateRow(db, 'registerKind', row, changes)

export const updateRegister = (db: Writer, row: RegisterTable, changes: Partial<RegisterTable>) =>
  updateRow(db, 'register', row, {begunAfter: row.begunAfter, ...changes})

export const findRegisterNumber = (
  db: Reader,
  registerId: string,
  number: number,
): Promise<RegisterNumberTable | undefined> =>
  db
    .selectFrom('registerNumber')
    .selectAll()
    .where('registerId', '=', registerId)
    .where('number', '=', number)
    .executeTakeFirst()

export const insertRegisterNumbers = (db: Writer, rows: RegisterNumberTable[]) =>
  db.insertInto('registerNumber').values(rows).execute()

export const updateRegisterNumber = (db: Writer, row: RegisterNumberTable, changes: Partial<RegisterNumberTable>) =>
  updateRow(db, 'registerNumber', row, changes)

type NumberFilter = {state: NumberState | null; below: number | null; limit: number}

/** Lists a register's entries, highest number first, optionally limited to one status and to numbers under `below`. */
export function listRegisterNumbers(db: Reader, registerId: string, {state, below, limit}: NumberFilter) {
  let query = db.selectFrom('registerNumber').selectAll().where('registerId', '=', registerId)
  if (state !== null) query = query.where('state', '=', state)
  if (below !== null) query = query.where('number', '<', below)
  return query.orderBy('number', 'desc').limit(limit).execute()
}

/** How many numbers are in each state, by register. */
export async function countRegisterNumbers(db: Reader, ids: string[]): Promise<Map<string, Map<string, number>>> {
  const counts = new Map<string, Map<string, number>>()
  if (ids.length === 0) return counts
  const rows = await db
    .selectFrom('registerNumber')
    .select(({fn}) => ['registerId', 'state', fn.countAll().as('count')])
    .where('registerId', 'in', ids)
    .groupBy(['registerId', 'state'])
    .execute()
  for (const {registerId, state, count} of rows)
    counts.set(registerId, (counts.get(registerId) ?? new Map()).set(state, Number(count)))
  return counts
}

export const findRegisterForYear = (db: Reader, {provinceId, code}: {provinceId: string; code: string}, year: number) =>
  withKind(db)
    .where('register.unitId', '=', provinceId)
    .where('code', '=', code)
    .where('year', '=', year)
    .executeTakeFirst()
    .then((row) => row && withEffectiveLastNumber(db, row))

export const provinceName = async (db: Reader, id: string): Promise<string> =>
  (await db.selectFrom('unit').select('name').where('id', '=', id).executeTakeFirstOrThrow()).name

/** The number that the province's next order of a year would get. */
export async function nextOrderNumber(db: Reader, unitId: string, year: number): Promise<number> {
  const register = await findRegisterForYear(db, {provinceId: unitId, code: orderRegisterCode}, year)
  return (
    Math.max(register?.lastNumber ?? 0, ...(await loadExternallyIssuedProvinceDocuments(db, unitId, year)).keys()) + 1
  )
}

/** The province whose registers an ability may edit; null where there is none. */
export async function findEditableRegisterProvince(db: Reader, ability: Ability): Promise<string | null> {
  const provinces = db
    .selectFrom('unit')
    .select('id as unitId')
    .where('parentId', 'is', null)
    .whereRef('id', '=', 'provinceId')
    .as('register')
  const found = await db
    .selectFrom(provinces)
    .select('register.unitId')
    .where(visible(ability, 'edit', 'Register', 'register'))
    .orderBy('register.unitId')
    .executeTakeFirst()
  return found?.unitId ?? null
}

export const listRegistersByIds = async (db: Reader, ids: string[]): Promise<RegisterRow[]> =>
  ids.length === 0 ? [] : withKind(db).where('register.id', 'in', ids).execute()

/** Lists the dates of the numbers that were entered by hand for documents outside Mukda. */
export const listManualEntryDates = (db: Reader, registerIds: string[]) =>
  db
    .selectFrom('registerNumber')
    .innerJoin('register', 'register.id', 'registerNumber.registerId')
    .select(['registerId', 'register.year', 'registerNumber.number', 'takenOn'])
    .where('registerId', 'in', registerIds)
    .where('registerNumber.state', '=', 'taken')
    .where('registerNumber.subject', 'is', null)
    .execute()
