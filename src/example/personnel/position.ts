// The posts of the example province: one for everybody who has a position number, and some that are vacant or frozen.
import {type Caller, type Deps, transact} from '#core'
import {toOfficialFormValues} from '#modules/personnel/official/change/index.ts'
import {correctOfficial} from '#modules/personnel/official/official.actions.ts'
import type {PersonnelType} from '#modules/personnel/official/official.ts'
import {findVisibleOfficial} from '#modules/personnel/official/official-file.store.ts'
import {freezePosition} from '#modules/personnel/position/position.actions.ts'
import {addImportedPositions} from '#modules/personnel/position/position-import.actions.ts'
import type {NewImportedPosition} from '#modules/personnel/position/position-import.ts'
import type {PositionLevel, PositionType} from '#modules/personnel/position/position-level.ts'
import {addMonths, formatDay} from '#thai'
import {sortByThaiName} from '../workbook.ts'
import {filesText as text} from './texts/index.ts'

const nextLevel: Partial<Record<string, PositionLevel>> = {ปฏิบัติการ: 'ชำนาญการ', ปฏิบัติงาน: 'ชำนาญงาน'}

const holders = ({db}: Deps) =>
  db
    .selectFrom('official')
    .innerJoin('unit', 'unit.id', 'official.unitId')
    .select([
      'official.id',
      'official.firstName',
      'official.surname',
      'official.personnelType',
      'official.status',
      'official.positionNumber',
      'official.positionTitle',
      'official.positionType',
      'official.positionLevel',
      'official.unitId',
      'unit.ministry',
      'unit.parentId',
      'unit.kind as unitKind',
    ])
    .where('positionNumber', 'is not', null)
    .orderBy('sortKey')
    .orderBy('official.id')
    .execute()

type Holder = Awaited<ReturnType<typeof holders>>[number]

function buildPosition(holder: Holder, at: number): {post: NewImportedPosition} {
  const {personnelType, positionType, positionLevel, ministry, unitId, parentId} = holder
  const isCivil = personnelType === 'ข้าราชการ'
  // Give a few officials a position that is registered to the parent office, although they work in one of its groups.
  const lent = at % 60 === 7 && holder.unitKind === 'group' && parentId !== null
  const post: NewImportedPosition = {
    kind: personnelType as PersonnelType,
    number: holder.positionNumber ?? '',
    title: holder.positionTitle ?? 'ไม่ระบุ',
    positionType: isCivil ? (positionType as PositionType | null) : null,
    levelLow: isCivil ? (positionLevel as PositionLevel | null) : null,
    levelHigh: isCivil ? (nextLevel[positionLevel ?? ''] ?? null) : null,
    unitId: lent ? (parentId ?? unitId) : unitId,
    ministry,
    department: `สำนักงานปลัด${ministry}`.slice(0, 60),
    // For a few positions, the example does not record whether they belong to the provincial or the central
    // administration.
    administration: at % 25 === 3 ? null : 'provincial',
    registerKeeper: null,
    payer: null,
    since: null,
  }
  return {post}
}

const positionsPerVacancy = 20
const reassignmentCount = 3

export async function seedDemoPositions(deps: Deps, caller: Caller): Promise<void> {
  const people = sortByThaiName(await holders(deps))
  const known = new Map(
    people.map((holder, at) => [`${holder.personnelType} ${holder.positionNumber}`, buildPosition(holder, at)]),
  )
  const posts = [...known.values()]
  const models = posts.filter(({post}, at) => at % positionsPerVacancy === 0 && post.kind === 'ข้าราชการ')
  const movers = people.filter(isMovable).slice(-reassignmentCount).reverse()
  // Each official who will be reassigned needs a vacant position to move to. Give it the same title and unit as their
  // current position.
  models.splice(3, reassignmentCount, ...movers.map((mover) => buildPosition(mover, 0)))
  const made = addMonths(deps.clock.today(), -14)
  const vacant = models.map(({post}, at) => ({
    post: {...post, number: text.positions.vacantNumber(at + 1), since: made},
  }))
  await transact(deps, caller, (tx) => addImportedPositions(tx, [...posts, ...vacant]))
  const numbers = vacant.map(({post}) => post.number)
  await moveSome(deps, caller, movers, numbers.slice(3, 3 + reassignmentCount))
  await freezeSome(deps, caller, numbers.slice(0, 3))
}

const isMovable = ({personnelType, status, positionLevel}: Holder) =>
  personnelType === 'ข้าราชการ' && status === 'ปฏิบัติราชการ' && positionLevel === 'ชำนาญงาน'

/** Moves some people to another post in their unit, which leaves their old one vacant from that day. */
async function moveSome(deps: Deps, caller: Caller, people: readonly Holder[], numbers: readonly string[]) {
  for (const [at, number] of numbers.entries()) {
    const row = await findVisibleOfficial(deps.db, caller.ability, people[at]?.id ?? '')
    if (!row) throw new Error('the example workbook has nobody who could move')
    const since = formatDay(addMonths(deps.clock.today(), -3 - 2 * at), 'th', 'numeric')
    const own = {positionNumber: number, postingManner: 'change', postingSince: since, nationalId: ''}
    const body = {
      ...toOfficialFormValues(row, 'th'),
      ...own,
      version: String(row.version),
      reason: text.positions.whyMoved,
    }
    await transact(deps, caller, (tx) => correctOfficial(tx, deps.keys, row.id, body as Record<string, string>))
  }
}

async function freezeSome(deps: Deps, caller: Caller, numbers: string[]): Promise<void> {
  const since = addMonths(deps.clock.today(), -2)
  const rows = await deps.db.selectFrom('position').select(['id', 'version']).where('number', 'in', numbers).execute()
  const input = {since, reason: text.positions.whyFrozen}
  for (const {id, version} of rows) await transact(deps, caller, (tx) => freezePosition(tx, id, {...input, version}))
}
