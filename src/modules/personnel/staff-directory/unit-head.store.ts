// Finds the head of each unit, and who acts for the head, in the way that the signers of documents are found.
import {cached, type Office, type Reader, readInBatches, yieldToEventLoop} from '#core'
import {pluckIds} from '#lib'
import {selectRoleHolders} from '#services/accounts'
import {listMandates, mandateEndDate, mandateState} from '#services/mandates'
import type {Day} from '#thai'
import {getUnitHeadApproverPosition} from '../leave/approver.ts'
import {
  findHoldersByOrder,
  findHoldersByPosition,
  listPermanentlyDepartedIds,
  scorePositionForSigningRole,
} from '../office-holders.store.ts'
import {calculateMandateEndDate} from '../order/acting/acting.ts'
import {filterSecretOrderIds} from '../order/list/list.store.ts'
import {type DirectoryUnit, unitDirectory} from '../unit/unit-directory.ts'

export type UnitHead = {
  /** Null unless exactly one person heads the unit. */
  head: {name: string; post: string | null} | null
  /** `vacant` means that the position register has the head's post and that nobody serves in it. */
  state: 'vacant' | 'unrecorded' | 'several' | 'present'
}

const headOffices: readonly Office[] = ['governor', 'head-of-office', 'unit-head']

/** Whether an office that is held or exercised for `unitId` is that of the unit's head. */
const isHeadOffice = (unit: DirectoryUnit, office: string, unitId: string | null): boolean =>
  office === getUnitHeadApproverPosition(unit) &&
  (unitId === unit.id || (office === 'head-of-office' && unitId === unit.provinceId))

async function listHeadsByRole(db: Reader, today: Day) {
  const rows = await selectRoleHolders(db, headOffices, today)
    .innerJoin('account', 'account.id', 'roleGrant.accountId')
    .select(['roleGrant.role', 'roleGrant.scopeId', 'account.name', 'account.officialId'])
    .where('account.closedAt', 'is', null)
    .distinct()
    .execute()
  const departed = await listPermanentlyDepartedIds(
    db,
    rows.flatMap(({officialId}) => officialId ?? []),
    today,
  )
  return rows.filter(({officialId}) => !departed.includes(officialId ?? ''))
}

/** Loads the head of each open unit: the holder of its highest position, or else the account with the head's role. */
export const loadUnitHeads = cached(async (db: Reader, today: Day): Promise<ReadonlyMap<string, UnitHead>> => {
  const units = [...(await unitDirectory(db)).values()].filter(({closedOn}) => closedOn === null)
  const byRole = await listHeadsByRole(db, today)
  const holders = new Map<string, {officialId: string | null; name: string}[]>()
  for (const unit of units) {
    // The governor's file can be in the Provincial Office.
    const places = units.filter(
      ({id, kind, provinceId}) => id === unit.id || (kind === 'provincial-office' && provinceId === unit.id),
    )
    const office = getUnitHeadApproverPosition(unit)
    const found = (await Array.fromAsync(places, (place) => findHoldersByPosition(db, office, place, today))).flat()
    holders.set(
      unit.id,
      found.length > 0 ? found : byRole.filter(({role, scopeId}) => isHeadOffice(unit, role, scopeId)),
    )
    await yieldToEventLoop()
  }
  const officialIds = [...holders.values()].flat().flatMap(({officialId}) => officialId ?? [])
  const files = await readInBatches(officialIds, (batch) =>
    db.selectFrom('official').select(['id', 'positionTitle']).where('id', 'in', batch),
  )
  const titles = new Map(files.map(({id, positionTitle}) => [id, positionTitle]))
  const positions = await db
    .selectFrom('position')
    .select(['unitId', 'title', 'positionType', 'levelLow as positionLevel'])
    .distinct()
    .where((where) => where('abolishedOn', 'is', null).or('abolishedOn', '>', today))
    .execute()
  const posts = Map.groupBy(positions, ({unitId}) => unitId)
  function toHead(unit: DirectoryUnit): UnitHead {
    const [head, other] = holders.get(unit.id) ?? []
    if (other) return {head: null, state: 'several'}
    if (head) return {head: {name: head.name, post: titles.get(head.officialId ?? '') ?? null}, state: 'present'}
    const office = getUnitHeadApproverPosition(unit)
    const hasPost = posts.get(unit.id)?.some((post) => scorePositionForSigningRole(office, unit, post) > 0)
    return {head: null, state: hasPost ? 'vacant' : 'unrecorded'}
  }
  return new Map(units.map((unit) => [unit.id, toHead(unit)]))
})

/** `until` is null if the order has no end. */
export type ActingHead = {name: string; until: Day | null; isSecret: boolean}

type Acting = ActingHead & {office: Office; unitId: string}

async function listActingByMandate(db: Reader, today: Day): Promise<Acting[]> {
  const rows = (await listMandates(db, {})).filter(
    (row) => row.kind !== 'delegated' && mandateState(row, today) === 'in-force',
  )
  const secret = await filterSecretOrderIds(db, ['', ...rows.flatMap(({orderId}) => orderId ?? [])])
  return rows.map((row) => ({
    office: row.office,
    unitId: row.unitId,
    name: row.accountOwner,
    until: mandateEndDate(row),
    isSecret: secret.has(row.orderId ?? ''),
  }))
}

/** Somebody without an account acts under an order that has no mandate. */
async function listActingByOrder(db: Reader, today: Day, provinceId: string, office: Office): Promise<Acting[]> {
  const holders = await findHoldersByOrder(db, {office, unitId: provinceId, from: today, to: today}, provinceId)
  const acting = holders.flatMap(({name, unitId, mandate}) =>
    mandate && mandate.kind !== 'delegated' ? {id: mandate.id, name, unitId} : [],
  )
  const lines = await readInBatches(pluckIds(acting), (batch) =>
    db
      .selectFrom('personnelOrderLine as line')
      .innerJoin('personnelOrder', 'personnelOrder.id', 'line.orderId')
      .innerJoin('official', 'official.id', 'line.officialId')
      .select(['line.id', 'line.untilOn', 'personnelOrder.secret', 'official.retiresOn'])
      .where('line.id', 'in', batch),
  )
  return acting.flatMap(({id, name, unitId}) =>
    lines
      .filter((line) => line.id === id)
      .map((line) => ({office, unitId, name, until: calculateMandateEndDate(line, line), isSecret: line.secret === 1})),
  )
}

/** Loads those who act for the head of each unit today, without checking permissions. A delegate does not act. */
export const loadActingHeads = cached(async (db: Reader, today: Day): Promise<ReadonlyMap<string, ActingHead[]>> => {
  const units = [...(await unitDirectory(db)).values()]
  const all = await listActingByMandate(db, today)
  for (const {id} of units.filter(({kind}) => kind === 'province'))
    for (const office of headOffices) all.push(...(await listActingByOrder(db, today, id, office)))
  return new Map(units.map((unit) => [unit.id, all.filter(({office, unitId}) => isHeadOffice(unit, office, unitId))]))
})
