// Finds who holds an office according to the personnel register, or acts in it under an order, including people without
// an account.
import type {Office, Reader} from '#core'
import type {OfficeHolder, OfficeHolderQuery} from '#services/signatures'
import {type Day, fullName} from '#thai'
import {loadServiceTimelines} from './departure/departure.store.ts'
import {listOfficialDepartures} from './departure/departure.ts'
import {applyPostingsOnDate} from './official/moment/moment.store.ts'
import {leftServiceStatus, suspendedStatus} from './official/official-status.ts'
import {parseGrantedAuthority, toMandateKind} from './order/acting/acting.ts'
import {grantsMandate, orderActions} from './order/order.ts'
import {extractOfficeTitle, type PositionTitleAndLevel, scoreUnitHeadLikelihood} from './position/head-title.ts'
import {isSubunitWithinOffice} from './unit/unit.ts'
import {type DirectoryUnit, loadUnitDirectoryOnDate} from './unit/unit-directory.ts'

const titles: Record<Office, RegExp> = {
  governor: /^ผู้ว่าราชการ/,
  'deputy-governor': /^รองผู้ว่าราชการ/,
  'head-of-office': /^(หัวหน้า|ผู้อำนวยการ)สำนักงานจังหวัด/,
  'unit-head': /^(หัวหน้า|ผู้อำนวยการ)(กลุ่ม|ฝ่าย|ส่วน|หน่วย)/,
}

/**
 * Scores how well a job position matches a signing role (`office`), such as governor or unit head; 0 means no match.
 * The holder of the unit's highest-scoring position is taken to have that role.
 */
export function scorePositionForSigningRole(
  office: Office,
  unit: Pick<DirectoryUnit, 'kind' | 'name'>,
  post: PositionTitleAndLevel,
): number {
  const title = extractOfficeTitle(post.title)
  if (office === 'unit-head' && !isSubunitWithinOffice(unit)) return scoreUnitHeadLikelihood(unit.name, post)
  if (titles[office].test(title)) return 10
  // The register may list the Chief of the Provincial Office simply as a director.
  const directs = office === 'head-of-office' && unit.kind === 'provincial-office' && title === 'ผู้อำนวยการ'
  return directs ? scoreUnitHeadLikelihood(unit.name, post) : 0
}

export async function listOfficeHoldersFromRegister(db: Reader, sought: OfficeHolderQuery): Promise<OfficeHolder[]> {
  const {office, unitId, from, to} = sought
  const directory = await loadUnitDirectoryOnDate(db)
  const unit = directory.get(unitId)
  if (!unit) return []
  const isTop = ({kind}: DirectoryUnit) => kind === 'province' || kind === 'provincial-office'
  const units = [...directory.values()].filter((each) =>
    office === 'unit-head'
      ? !isTop(each) && (each.id === unit.id || each.id === unit.officeId)
      : isTop(each) && each.provinceId === unit.provinceId,
  )
  const chiefsUnit = units.find(({kind}) => kind === 'provincial-office')?.id ?? unit.provinceId
  const found: OfficeHolder[] = []
  // Start with the innermost unit, so that a work group's head is listed before the head of the office that contains
  // it.
  for (const each of units.toReversed()) {
    const over = office === 'unit-head' ? each.id : office === 'head-of-office' ? chiefsUnit : unit.provinceId
    for (const day of new Set([to, from]))
      for (const holder of await findHoldersByPosition(db, office, each, day))
        found.push({...holder, unitId: over, mandate: null})
  }
  return [...found, ...(await findHoldersByOrder(db, sought, unit.provinceId))]
}

/**
 * Finds the holders of an office on a date by position title, taken from the position register or from the official's
 * own file.
 */
export async function findHoldersByPosition(db: Reader, office: Office, unit: DirectoryUnit, day: Day) {
  const postings = db
    .selectFrom('officialPosting')
    .select(['positionId', 'positionTitle', 'positionType', 'positionLevel'])
    .where('unitId', '=', unit.id)
    .where('supersededAt', 'is', null)
    .distinct()
  // The unit's postings grow with every year, but its positions do not. So the positions are ranked first, and only the
  // postings to matching positions are read.
  const posts = await db
    .selectFrom(postings.as('post'))
    .leftJoin('position', 'position.id', 'post.positionId')
    .selectAll('post')
    .select('position.title')
    .execute()
  const registered = new Map(posts.map(({positionId, title}) => [positionId, title]))
  const rank = (
    row: Pick<(typeof posts)[number], 'positionId' | 'positionTitle'> & Omit<PositionTitleAndLevel, 'title'>,
  ) =>
    Math.max(
      ...[registered.get(row.positionId), row.positionTitle].map((title) =>
        scorePositionForSigningRole(office, unit, {...row, title: title ?? ''}),
      ),
    )
  const matching = posts.filter((post) => rank(post) > 0)
  if (matching.length === 0) return []
  const candidates = await postings
    .select('officialId')
    .where(({or, eb}) =>
      or([
        eb('positionTitle', 'in', ['', ...matching.flatMap(({positionTitle}) => positionTitle ?? [])]),
        eb('positionId', 'in', ['', ...matching.flatMap(({positionId}) => positionId ?? [])]),
      ]),
    )
    .execute()
  const ever = candidates.filter((row) => rank(row) > 0).map(({officialId}) => officialId)
  const there = (await servingOn(db, ever, day)).filter((row) => row.unitId === unit.id && rank(row) > 0)
  const highest = Math.max(...there.map(rank))
  // Exclude officials who took up the position after `day`. This needs `positionSince`, because the first posting in a
  // personnel file has no start date.
  const holding = there.filter((row) => rank(row) === highest && (row.positionSince ?? day) <= day)
  // Two people can appear to be governor if the predecessor's departure has not been recorded yet. A province has only
  // one governor, so keep the one who started later.
  const isSucceeded = ({positionSince: since}: (typeof there)[number]) =>
    office === 'governor' && holding.some((other) => since && (other.positionSince ?? '') > since)
  return holding.filter((row) => !isSucceeded(row)).map((row) => ({officialId: row.id, name: fullName(row)}))
}

/** Returns the officials who have retired or left for good by a day, even if their status has not been changed yet. */
export async function listPermanentlyDepartedIds(db: Reader, ids: string[], on: Day): Promise<string[]> {
  const timelineOf = await loadServiceTimelines(db, ids, 'expected')
  return ids.filter((id) =>
    listOfficialDepartures(timelineOf(id)).some(({day, isFinal, until}) => isFinal && !until && day <= on),
  )
}

async function servingOn(db: Reader, ids: string[], day: Day) {
  if (ids.length === 0) return []
  const rows = await db.selectFrom('official').selectAll().where('id', 'in', ids).orderBy('sortKey').execute()
  const departed = await listPermanentlyDepartedIds(db, ids, day)
  return (await applyPostingsOnDate(db, rows, day)).filter(
    ({id, status}) => status !== leftServiceStatus && status !== suspendedStatus && !departed.includes(id),
  )
}

/**
 * Finds the people whom a personnel order authorises to act for an office holder, but who have no mandate record.
 * Mandates are created only for people with an account.
 */
export async function findHoldersByOrder(
  db: Reader,
  {office, from, to}: OfficeHolderQuery,
  provinceId: string,
): Promise<OfficeHolder[]> {
  const lines = await db
    .selectFrom('personnelOrder as paper')
    .innerJoin('personnelOrderLine as line', 'line.orderId', 'paper.id')
    .select(['line.id', 'officialId', 'action', 'details', 'toUnitId', 'effectiveOn'])
    .where('line.action', 'in', orderActions.filter(grantsMandate))
    .where('paper.kind', 'in', ['act-in', 'act-for', 'delegate', 'correct'])
    .where('paper.unitId', '=', provinceId)
    .where('issued', '=', 1)
    .where('effectiveOn', '<=', to)
    .where((where) => where('untilOn', 'is', null).or('untilOn', '>=', from))
    .where(({not, exists, selectFrom}) =>
      not(
        exists(
          selectFrom('personnelOrder as later')
            .select('later.id')
            .whereRef('later.correctsOrderId', '=', 'paper.id')
            .where('later.kind', 'in', ['correct', 'cancel'])
            .where('later.issued', '=', 1)
            .where('later.state', '<>', 'cancelled')
            .where(({or, eb}) =>
              or([
                eb('later.effectiveOn', '<=', from),
                eb('later.kind', '=', 'correct').and('later.orderedOn', '<=', from),
              ]),
            ),
        ),
      ),
    )
    .where('line.id', 'not in', db.selectFrom('mandate').select('id'))
    .execute()
  const found: OfficeHolder[] = []
  // Sorted here, because sorting in SQL makes the embedded database scan the entries of all orders.
  for (const line of lines.sort((one, other) => (one.id < other.id ? -1 : 1))) {
    const {id, officialId, toUnitId, effectiveOn} = line
    const kind = toMandateKind(line.action)
    const power = parseGrantedAuthority(line)
    if (!kind || power?.office !== office || toUnitId === null) continue
    const {position, matters, limit, agencies} = power
    const reach = {matters: matters.length > 0 ? matters : null, agencyIds: agencies.length > 0 ? agencies : [toUnitId]}
    const mandate = {id, kind, office, position, limit, ...reach}
    for (const row of await servingOn(db, [officialId], effectiveOn > from ? effectiveOn : from))
      found.push({officialId, name: fullName(row), unitId: toUnitId, mandate})
  }
  return found
}
