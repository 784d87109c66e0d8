// Stores the numbers of documents issued outside Mukda. If the province itself issued such an order on paper, its
// number must be treated as used in the province's order register. The number is not copied into the register but
// looked up on each read, so correcting a mistyped number frees it at once.
import type {Reader, Writer} from '#core'
import {toIdentifierComparisonKey} from '#thai'
import {formatDocumentNumber, isSameIssuer, orderRegisterCode} from './register.ts'
import type {ExternalDocumentNumberTable, RegisterTable} from './tables.ts'

type OutsideNumberKey = Pick<ExternalDocumentNumberTable, 'unitId' | 'issuer' | 'year' | 'number'>

/** Finds the outside document with this issuer and number, ignoring differences in how they are written. */
export async function findExternalDocumentNumber(
  db: Reader,
  place: OutsideNumberKey,
): Promise<ExternalDocumentNumberTable | undefined> {
  const rows = await db
    .selectFrom('registerOutside')
    .selectAll()
    .where('unitId', '=', place.unitId)
    .where('year', '=', place.year)
    .execute()
  const key = toIdentifierComparisonKey(formatDocumentNumber(place))
  return rows.find(
    (row) => toIdentifierComparisonKey(formatDocumentNumber(row)) === key && isSameIssuer(row.issuer, place.issuer),
  )
}

export const insertExternalDocumentNumber = (db: Writer, row: ExternalDocumentNumberTable) =>
  db.insertInto('registerOutside').values(row)

export const deleteExternalDocumentNumber = (db: Writer, subject: string, subjectId: string) =>
  db.deleteFrom('registerOutside').where('subject', '=', subject).where('subjectId', '=', subjectId).execute()

/**
 * Loads the records of documents that the province issued in a year without using Mukda. They are keyed by serial
 * number, such as 12 for document 12/2570.
 */
export async function loadExternallyIssuedProvinceDocuments(
  db: Reader,
  unitId: string,
  year: number,
): Promise<Map<number, ExternalDocumentNumberTable>> {
  const rows = await db
    .selectFrom('registerOutside')
    .innerJoin('unit', 'unit.id', 'registerOutside.unitId')
    .selectAll('registerOutside')
    .select('unit.name as province')
    .where('unitId', '=', unitId)
    .where('year', '=', year)
    .execute()
  return new Map(
    rows.flatMap((row) => {
      const [, running] = /^(\d{1,6})\/\d{4}$/.exec(formatDocumentNumber(row)) ?? []
      return running && isSameIssuer(row.issuer, row.province) ? [[Number(running), row] as const] : []
    }),
  )
}

type Register = RegisterTable & {code?: string}

/**
 * Loads the province's documents that were numbered outside this register, so that their numbers count as taken. The
 * result is empty for every register except the register of orders.
 */
export async function loadExternalDocumentsForRegister(
  db: Reader,
  {kindId, code, unitId, year}: Register,
): ReturnType<typeof loadExternallyIssuedProvinceDocuments> {
  const kind =
    code ?? (await db.selectFrom('registerKind').select('code').where('id', '=', kindId).executeTakeFirst())?.code
  return kind === orderRegisterCode ? loadExternallyIssuedProvinceDocuments(db, unitId, year) : new Map()
}

/**
 * Returns a copy of a numbering register that skips the numbers already used by documents numbered outside it. For
 * example, if such a document has number 40, `lastNumber` becomes at least 40. If the register has issued no number
 * yet, its starting point (`begunAfter`) moves too.
 */
export async function skipExternallyUsedNumbers<R extends Register>(db: Reader, register: R): Promise<R> {
  const lastNumber = Math.max(register.lastNumber, ...(await loadExternalDocumentsForRegister(db, register)).keys())
  return {...register, lastNumber, ...(register.lastNumber === register.begunAfter && {begunAfter: lastNumber})}
}
