import {type Caller, cached, can, type Deps, type Reader, type Translate} from '#core'
import {forbidden, notFound, orNotFound, pluckIds, sumCounts} from '#lib'
import {listRoutes} from '#services/lists'
import {type Day, fullName, listPhoneNumbers} from '#thai'
import {
  buildPager,
  type Ctx,
  field,
  formGroup,
  pageHead,
  parseQueryParams,
  type Routes,
  show,
  translatorFor,
  withQuery,
} from '#web'
import {loadEnteredOfficialCounts} from '../official/entered.store.ts'
import {
  applyFilterToOfficialScope,
  encodeOfficialListCursor,
  type OfficialListParams,
  officialListPageSize,
  parseOfficialListCursor,
  parseOfficialListFilter,
  resolveOfficialScope,
} from '../official/list/list.ts'
import {formatPositionName} from '../official/official.ts'
import {findVisibleOfficial} from '../official/official-file.store.ts'
import {isDepartedStatus} from '../official/official-status.ts'
import {scoreUnitHeadLikelihood} from '../position/head-title.ts'
import {findVisibleUnit, unitRows} from '../unit/unit.store.ts'
import {isSubunitWithinOffice} from '../unit/unit.ts'
import {type DirectoryUnit, unitDirectory, unitFilter} from '../unit/unit-directory.ts'
import {listDirectoryStaff, listUnitHeadCandidates} from './staff-directory.store.ts'
import {canReadStaffDirectory, organisationChartPath, staffDirectoryPath, unitPhonePath} from './staff-directory.ts'

/** Lists the active units of the provinces in which the user works or may read personnel files. */
async function unitsFor(db: Reader, {ability, actor}: Caller) {
  const directory = await unitDirectory(db)
  const own = actor.officialId === null ? undefined : await findVisibleOfficial(db, ability, actor.officialId)
  const reached = [own?.unitId ?? '', ...(resolveOfficialScope(ability, 'read').units ?? [])]
  const provinces = new Set(reached.map((id) => directory.get(id)?.provinceId))
  const units = [...directory.values()].filter(
    ({provinceId, closedOn}) => provinces.has(provinceId) && closedOn === null,
  )
  return {directory, units}
}

const frameOf = (current: string, t: Translate) => ({
  ...pageHead(t('staffDirectory.title')),
  tabs: [
    {label: t('staffDirectory.people'), href: staffDirectoryPath, current: current === staffDirectoryPath},
    {label: t('staffDirectory.chart'), href: organisationChartPath, current: current === organisationChartPath},
  ],
})

async function staffDirectoryPage({db, clock}: Deps, caller: Caller, query: OfficialListParams, t: Translate) {
  const {directory, units} = await unitsFor(db, caller)
  const filter = parseOfficialListFilter({q: query.q, unit: query.unit})
  const narrowed = applyFilterToOfficialScope(
    {units: pluckIds(units), own: null, nowOnly: true, key: 0},
    filter,
    directory,
  )
  const {from} = parseOfficialListCursor({after: query.after})
  const found = await listDirectoryStaff(
    db,
    narrowed.units ?? [],
    narrowed.text,
    query.after,
    officialListPageSize + 1,
    clock.today(),
  )
  const last = found.length > officialListPageSize ? found[officialListPageSize - 1] : undefined
  const params = {q: filter.text, unit: filter.unit}
  const chosen = units.find(({id}) => id === filter.unit)
  const clear = withQuery(staffDirectoryPath, {q: filter.text})
  return {
    ...frameOf(staffDirectoryPath, t),
    search: {
      action: staffDirectoryPath,
      q: filter.text,
      label: t('personnel.official.list.searchLabel'),
      placeholder: t('staffDirectory.sought'),
      keep: chosen ? [{name: 'unit', value: chosen.id}] : [],
    },
    filters: {href: withQuery(`${staffDirectoryPath}/filters`, params), count: chosen ? 1 : 0},
    chips: chosen ? [{label: chosen.label, href: clear}] : [],
    clear,
    items: found.slice(0, officialListPageSize).map((row) => {
      const unit = directory.get(row.unitId)
      const phone = unit?.phone ?? directory.get(unit?.officeId ?? '')?.phone ?? null
      return {name: row.name, post: formatPositionName(row), unit: unit?.label ?? '', phone}
    }),
    pager: buildPager(
      from && withQuery(staffDirectoryPath, params),
      last ? withQuery(staffDirectoryPath, {...params, after: encodeOfficialListCursor(last)}) : null,
    ),
    empty: {
      why: t('personnel.official.list.noneFound'),
      todo: t('personnel.official.list.searchOtherwise'),
      action: null,
    },
  }
}

type Candidate = Awaited<ReturnType<typeof listUnitHeadCandidates>>[number]

/** Finds a unit's head: the holder of its highest managerial position. Returns null if two people tie. */
function headOf(unit: DirectoryUnit, staff: readonly Candidate[]) {
  const rankOf = ({positionTitle, ...rank}: Candidate) =>
    isSubunitWithinOffice(unit)
      ? Number(/^(หัวหน้า|ผู้อำนวยการ)(กลุ่ม|ฝ่าย|ส่วน|หน่วย)/.test(positionTitle ?? ''))
      : scoreUnitHeadLikelihood(unit.name, {...rank, title: positionTitle ?? ''})
  const highest = Math.max(...staff.map(rankOf))
  const [head, other] = staff.filter((each) => highest > 0 && rankOf(each) === highest)
  return head && !other ? {name: fullName(head), post: head.positionTitle} : null
}

const unitHeads = cached(async (db, today: Day) => {
  const candidates = Map.groupBy(await listUnitHeadCandidates(db, today), ({unitId}) => unitId)
  return new Map([...(await unitDirectory(db))].map(([id, unit]) => [id, headOf(unit, candidates.get(id) ?? [])]))
})

type ChartNode = {
  name: string
  href: string
  head: ReturnType<typeof headOf>
  count: number
  phone: string | null
  change: string | null
  below: ChartNode[]
}

/** Builds the organisation chart along reporting lines. Each unit's count includes the staff of the units below it. */
async function chartPage({db, clock}: Deps, caller: Caller, t: Translate) {
  const {units} = await unitsFor(db, caller)
  const heads = await unitHeads(db, clock.today())
  const {byUnit} = await loadEnteredOfficialCounts(db, clock.today())
  const reporting = Map.groupBy(units, ({reportsToId}) => reportsToId)
  function boxOf(unit: DirectoryUnit): ChartNode {
    const below = (reporting.get(unit.id) ?? []).map(boxOf)
    const own = (byUnit.get(unit.id) ?? []).filter(({status}) => !isDepartedStatus(status))
    return {
      name: unit.name,
      href: withQuery(staffDirectoryPath, {unit: unit.id}),
      head: heads.get(unit.id) ?? null,
      count: sumCounts([...own.map(({officials}) => officials), ...below.map(({count}) => count)]),
      phone: unit.phone ?? null,
      change: can(caller.ability, 'setPhone', 'Unit', unit) ? unitPhonePath(unit.id) : null,
      below,
    }
  }
  return {...frameOf(organisationChartPath, t), provinces: (reporting.get(null) ?? []).map(boxOf)}
}

const isMobile = (number: string): boolean => /^0[689]\d{8}$/.test(number)

export function staffDirectoryRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: staffDirectoryPath,
    view: 'personnel/staff-directory/index',
    page: (ctx) => staffDirectoryPage(deps, allowedCaller(ctx), parseQueryParams(ctx), translatorFor(ctx)),
    async filters(ctx) {
      const {units} = await unitsFor(deps.db, allowedCaller(ctx))
      const {text, unit} = parseOfficialListFilter(parseQueryParams(ctx))
      return {
        list: translatorFor(ctx)('staffDirectory.title'),
        back: withQuery(staffDirectoryPath, {q: text, unit}),
        chosen: {unit},
        count: unit === '' ? 0 : 1,
        keep: text === '' ? [] : [{name: 'q', value: text}],
        filters: [unitFilter(new Map(units.map((each) => [each.id, each])))],
      }
    },
  })
  router.get(organisationChartPath, async (ctx) =>
    show(ctx, deps, 'personnel/staff-directory/chart', await chartPage(deps, allowedCaller(ctx), translatorFor(ctx))),
  )
  formGroup(router, deps, {
    messages: 'staffDirectory',
    above: (_, t) => [{label: t('staffDirectory.chart'), href: organisationChartPath}],
  })('phone', {
    path: unitPhonePath(':id'),
    async load(ctx: Ctx) {
      const {ability} = ctx.state.caller
      const unit = orNotFound(await findVisibleUnit(deps.db, ability, String(ctx.params.id)))
      if (!can(ability, 'setPhone', 'Unit', unit)) throw forbidden()
      return unit
    },
    fields: {phone: field.text(60, {kind: 'tel', width: 'medium', optional: true, help: true})},
    values: (unit) => unit,
    version: (unit) => unit.version,
    lead: ({name}) => ({name}),
    questions: (_, {phone}) => (listPhoneNumbers(phone ?? '').some(isMobile) ? [{key: 'staffDirectory.mobile'}] : []),
    async run(tx, {id}, input, {version}) {
      const unit = await unitRows.locked(tx, id, version)
      tx.require('setPhone', 'Unit', unit)
      await unitRows.change(tx, unit, input, 'corrected', {unitId: id})
    },
  })
}

function allowedCaller({state: {caller}}: Ctx) {
  if (!canReadStaffDirectory(caller.ability, caller.actor)) throw notFound()
  return caller
}
