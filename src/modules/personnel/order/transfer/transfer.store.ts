import {inBatches, type Reader, readInBatches} from '#core'
import type {Message} from '#lib'
import {loadValidEntriesByOfficial} from '../../entry/entry.store.ts'
import {loadUnitDirectoryOnDate} from '../../unit/unit-directory.ts'
import {linkOrderLinesToPositions} from '../line/line.posts.store.ts'
import {listOrderLines, officialsByIds} from '../order.store.ts'
import {appointmentOrderActions} from '../order.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {type DepartmentAffiliation, type DepartmentTransfer, resolveDepartmentTransfer} from './transfer.ts'

type Lines = readonly OrderLineTable[]

const appointing = (lines: Lines) => lines.filter(({action}) => appointmentOrderActions.includes(action))
const belongingsOf = (db: Reader, lines: Lines) =>
  loadValidEntriesByOfficial(
    db,
    lines.map(({officialId}) => officialId),
    'belonging',
  )

/** Calculates the change of department that each unapplied entry would cause, by entry id. */
export async function planDepartmentTransfers(
  db: Reader,
  order: OrderTable,
  all: Lines,
): Promise<Map<string, DepartmentTransfer>> {
  const found = new Map<string, DepartmentTransfer>()
  const people = await officialsByIds(
    db,
    appointing(all).map(({officialId}) => officialId),
  )
  if (people.size === 0) return found
  const lines = await linkOrderLinesToPositions(db, appointing(all), people)
  const entries = await belongingsOf(db, lines)
  const undone = new Set(
    (order.correctsOrderId ? await listOrderLines(db, order.correctsOrderId) : []).map(({id}) => id),
  )
  const posts = await postsById(
    db,
    lines.flatMap((line) => [line.toPositionId ?? '', people.get(line.officialId)?.positionId ?? '']),
  )
  const {ministryOf, postsAround} = await officesOf(db, lines)
  for (const line of lines) {
    const row = people.get(line.officialId)
    const own = entries
      .get(line.officialId)
      ?.findLast(({entryId, validFrom}) => !undone.has(entryId) && (validFrom ?? '') <= order.effectiveOn)
    // Skip this official if HR has already recorded which department they belong to from the order's effective date.
    // That entry must not be overwritten.
    if (!row || own?.validFrom === order.effectiveOn) continue
    const named = posts.get(line.toPositionId)
    const transfer = resolveDepartmentTransfer(line, {
      was: resolveAffiliation(own?.details, posts.get(row.positionId)),
      posts: named ? [named] : postsAround(line.toUnitId),
      ministries: {from: ministryOf(row.unitId), to: ministryOf(line.toUnitId ?? row.unitId)},
    })
    if (transfer) found.set(line.id, transfer)
  }
  return found
}

const columns = ['ministry', 'department', 'administration', 'registerKeeper', 'payer'] as const

/** Resolves an official's affiliation, preferring the values in the personnel file to those of the position. */
const resolveAffiliation = (own?: Record<string, unknown>, post?: DepartmentAffiliation) =>
  Object.fromEntries(columns.map((name) => [name, own?.[name] ?? post?.[name] ?? null])) as DepartmentAffiliation

async function postsById(db: Reader, ids: string[]) {
  const rows = await readInBatches(new Set(ids), (batch) =>
    db
      .selectFrom('position')
      .select(['id', ...columns])
      .where('id', 'in', batch),
  )
  return new Map<string | null, DepartmentAffiliation>(rows.map((row) => [row.id, row]))
}

/**
 * Loads two lookups by unit ID: the unit's ministry, and the positions in the unit's office. The positions are needed
 * to find the department, which is not stored on units.
 */
async function officesOf(db: Reader, lines: Lines) {
  const units = await loadUnitDirectoryOnDate(db)
  const officeOf = (unitId: string | null) => units.get(unitId ?? '')?.officeId
  const offices = new Set(lines.map(({toUnitId}) => officeOf(toUnitId)))
  const posts: (DepartmentAffiliation & {unitId: string})[] = []
  await inBatches(
    [...units.keys()].filter((id) => offices.has(officeOf(id))),
    async (batch) => {
      const open = db.selectFrom('position').where('unitId', 'in', batch).where('abolishedOn', 'is', null)
      posts.push(
        ...(await open
          .select(['unitId', ...columns])
          .distinct()
          .execute()),
      )
    },
  )
  const byOffice = Map.groupBy(posts, ({unitId}) => officeOf(unitId))
  return {
    ministryOf: (unitId: string) => units.get(unitId)?.ministry ?? null,
    postsAround: (unitId: string | null) => byOffice.get(officeOf(unitId)) ?? [],
  }
}

/** Lists the details that HR must still enter before each transfer can proceed, by entry id. */
export async function listMissingTransferDetails(
  db: Reader,
  order: OrderTable,
  lines: Lines,
): Promise<Map<string, Message[]>> {
  const transfers = await planDepartmentTransfers(
    db,
    order,
    lines.filter(({action}) => action === 'transfer'),
  )
  return new Map([...transfers].map(([id, {open}]) => [id, open.map((name) => ({key: `order.problem.open.${name}`}))]))
}

/**
 * Loads the personnel file entries that these order lines created to record an official's department (entry type
 * `belonging`). Only valid entries are returned. Each one's `entryId` is the ID of its order line.
 */
export async function listAffiliationsFromOrderLines(db: Reader, lines: Lines) {
  const entries = await belongingsOf(db, appointing(lines))
  return lines.flatMap(({id, officialId}) => entries.get(officialId)?.find(({entryId}) => entryId === id) ?? [])
}

/** Loads the new affiliation that each order entry has recorded or will record, by entry id. */
export async function loadAffiliationsAfterOrder(
  db: Reader,
  order: OrderTable,
  lines: Lines,
): Promise<Map<string, DepartmentAffiliation>> {
  return order.appliedAt === null
    ? new Map([...(await planDepartmentTransfers(db, order, lines))].map(([id, {to}]) => [id, to]))
    : new Map(
        (await listAffiliationsFromOrderLines(db, lines)).map(({entryId, details}) => [
          entryId,
          resolveAffiliation(details),
        ]),
      )
}
