import {canSome, type Deps, type Translate} from '#core'
import {invalid, notFound, orNotFound, sumKnownCounts} from '#lib'
import {loadTimeline} from '#services/history'
import {buildListRequest} from '#services/lists'
import {type Day, readThaiDate} from '#thai'
import {
  type Ctx,
  idParam,
  loadRecordPanels,
  pageHead,
  type Routes,
  show,
  translatorFor,
  wantsJson,
  withQuery,
} from '#web'
import {choiceFilter, readFilters} from '#web/fields'
import {buildActingAppointmentsPanel} from '../order/acting/acting.panel.ts'
import {unitPage} from './unit.page.ts'
import {allUnits, findVisibleUnit, listUnitStates} from './unit.store.ts'
import {parentColumnByHierarchy, type Unit, type UnitHierarchy, unitHierarchies, unitsPath} from './unit.ts'
import {buildUnitScope, loadUnitCards} from './unit-cards.ts'
import {sortSiblingUnits, unitDirectory} from './unit-directory.ts'
import {unitFormRoutes} from './unit-form.routes.ts'
import {countVisibleStaff, loadOpenUnits, matchesUnitSearch} from './unit-list.ts'

type UnitsParams = {tree: UnitHierarchy; on: Day | null; text: string}

/**
 * The data for the list of units. `people` is the staff count of each unit whose people the user may see; it is null if
 * there is no such unit or a past date is shown.
 */
type UnitsPageData = {
  units: readonly Unit[]
  people: ReadonlyMap<string, number> | null
  asked: UnitsParams
  today: Day
  /** The error message if the date in the URL could not be parsed. */
  dayProblem: string | null
  typedDay: string
}

type Can = {open: boolean; import: boolean}

function unitsPage(read: UnitsPageData, can: Can, t: Translate) {
  const {units, asked: params, today} = read
  const roots = treeOf(read, t)
  const shown = flatten(roots)
  return {
    ...pageHead(t('personnel.unit.many')),
    sentence: sentenceOf(read, shown.length, t),
    search: {
      action: unitsPath,
      q: params.text,
      label: t('personnel.unit.search'),
      placeholder: t('personnel.unit.searchPlaceholder'),
      keep: fields(params, ['q']).map(([name, value]) => ({name, value})),
    },
    tabs: unitHierarchies.map((tree) => ({
      label: t(`personnel.unit.tree.${tree}`),
      href: withQuery(unitsPath, fields({...params, tree})),
      current: tree === params.tree,
    })),
    tree: params.tree,
    explained: t(`personnel.unit.treeMeans.${params.tree}`),
    day: {
      on: params.on ?? today,
      past: params.on !== null && params.on !== today,
      typed: read.typedDay,
      problem: read.dayProblem,
      keep: fields(params, ['on']).map(([name, value]) => ({name, value})),
      back: withQuery(unitsPath, fields(params, ['on'])),
    },
    roots,
    items: shown.map(({children: _, isOpen: __, belowLabel: ___, ...unit}) => unit),
    next: null,
    total: shown.length,
    can,
    empty: shown.length > 0 ? null : emptyOf(units.length === 0, can, t),
  }
}

/** Converts the list's parameters to query parameters, omitting defaults and the names in `without`. */
function fields({tree, on, text}: UnitsParams, without: string[] = []): [string, string][] {
  const all: [string, string][] = [
    ['q', text],
    ['tree', tree === 'belongs-to' ? '' : tree],
    ['on', on ?? ''],
  ]
  return all.filter(([name, value]) => value !== '' && !without.includes(name))
}

type UnitNode = {
  id: string
  href: string
  name: string
  abbreviation: string | null
  kind: string
  kindName: string
  ministry: string
  parentId: string | null
  reportsToId: string | null
  people: number | null
  /** The number of staff including all subunits. */
  peopleInAll: number | null
  /**
   * A unit can belong to one parent but report to another. The page shows one of these two hierarchies. This note names
   * the unit's parent in the other one, or is null if they are the same.
   */
  elsewhere: string | null
  belowLabel: string
  isOpen: boolean
  children: UnitNode[]
}

/**
 * Builds the tree of units for the page. With a search text, it contains only the matching units and their ancestors.
 * The province's node starts expanded.
 */
function treeOf({units, people, asked: params}: UnitsPageData, t: Translate): UnitNode[] {
  const link = parentColumnByHierarchy[params.tree]
  const byId = new Map(units.map((unit) => [unit.id, unit]))
  const children = Map.groupBy(units, (unit) => (unit[link] !== null && byId.has(unit[link]) ? unit[link] : null))
  const sought = params.text
  const other = params.tree === 'belongs-to' ? 'reportsToId' : 'parentId'
  const nodeOf = (unit: Unit, depth: number): UnitNode | null => {
    const below = sortSiblingUnits(children.get(unit.id) ?? []).flatMap((child) => nodeOf(child, depth + 1) ?? [])
    const isFound = matchesUnitSearch(unit, sought)
    if (!isFound && below.length === 0) return null
    const own = people ? (people.get(unit.id) ?? null) : null
    const elsewhere = unit[other] === unit[link] ? null : (byId.get(unit[other] ?? '')?.name ?? null)
    return {
      id: unit.id,
      href: `${unitsPath}/${unit.id}`,
      name: unit.name,
      abbreviation: unit.abbreviation,
      kind: unit.kind,
      kindName: t(`personnel.unit.kinds.${unit.kind}`),
      ministry: unit.ministry,
      parentId: unit.parentId,
      reportsToId: unit.reportsToId,
      people: own,
      peopleInAll: sought === '' ? sumKnownCounts([own, ...below.map(({peopleInAll}) => peopleInAll)]) : own,
      elsewhere: elsewhere === null ? null : t(`personnel.unit.elsewhere.${params.tree}`, {unit: elsewhere}),
      belowLabel: t('personnel.unit.below', {count: below.length}),
      isOpen: depth === 0 || sought !== '',
      children: below,
    }
  }
  return sortSiblingUnits(children.get(null) ?? []).flatMap((root) => nodeOf(root, 0) ?? [])
}

const flatten = (nodes: readonly UnitNode[]): UnitNode[] => nodes.flatMap((node) => [node, ...flatten(node.children)])

function sentenceOf({asked: params, today}: UnitsPageData, count: number, t: Translate): string {
  const on = params.on ?? today
  if (params.text !== '') return t('personnel.unit.found', {count, text: params.text})
  return on === today ? t('personnel.unit.sentence', {count}) : t('personnel.unit.sentenceOn', {count, on})
}

function emptyOf(none: boolean, can: Can, t: Translate) {
  if (!none) return {why: t('personnel.unit.noneFound'), todo: t('personnel.unit.searchOtherwise'), action: null}
  return {
    why: t('personnel.unit.noneYet'),
    todo: t(can.import ? 'personnel.unit.importFirst' : 'personnel.unit.askAdministrator'),
    action: can.import ? {label: t('personnel.unit.import.title'), href: `${unitsPath}/import`} : null,
  }
}

export function unitRoutes(router: Routes, deps: Deps): void {
  router.get(unitsPath, async (ctx) => {
    const model = await loadUnits(ctx, deps)
    show(ctx, deps, 'personnel/unit/index', model, model.day.problem ? 422 : 200)
  })
  unitFormRoutes(router, deps)
  router.get(`${unitsPath}/:id`, (ctx) => showUnit(ctx, deps))
}

async function loadUnits(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Unit')) throw notFound()
  const today = deps.clock.today()
  const typedDay = single(ctx.query.on)
  const read = typedDay === '' ? null : readThaiDate(typedDay)
  const t = translatorFor(ctx)
  if (read && !read.ok && wantsJson(ctx)) throw invalid([{field: 'on', message: read.problem}])
  const on = read?.ok && read.day !== today ? read.day : null
  const params: UnitsParams = {
    tree: readFilters(ctx.query, {tree: choiceFilter(unitHierarchies)}).tree ?? 'belongs-to',
    on,
    text: single(ctx.query.q).trim().slice(0, 255),
  }
  const {units, people} = await loadOpenUnits(deps, ability, on)
  const dayProblem = read && !read.ok ? t(read.problem.key, read.problem.values) : null
  const may = {open: canSome(ability, 'open', 'Unit') && units.length > 0, import: canSome(ability, 'import', 'Unit')}
  return unitsPage({units, people, asked: params, today, dayProblem, typedDay}, may, t)
}

const single = (value: string | string[] | undefined): string => (Array.isArray(value) ? value[0] : value) ?? ''

async function showUnit(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const unit = orNotFound(await findVisibleUnit(deps.db, caller.ability, idParam(ctx)))
  const units = await allUnits(deps.db)
  const unitName = (id: string) => units.find((each) => each.id === id)?.name ?? ''
  const directory = await unitDirectory(deps.db)
  const scope = buildUnitScope(directory, orNotFound(directory.get(unit.id)))
  const read = {
    unit,
    units,
    cards: await loadUnitCards(scope, buildListRequest(deps, caller, {query: {}, lang, purpose: 'page'})),
    panels: [
      ...(await loadRecordPanels(deps, caller, {subject: 'Unit', id: unit.id}, lang)),
      ...(await buildActingAppointmentsPanel(deps, caller, {unitId: unit.id}, unitName, lang)),
    ],
    states: await listUnitStates(deps.db, unit.id),
    history: await loadTimeline(deps, caller, 'Unit', unit.id, lang),
    people: await countVisibleStaff(deps, caller.ability),
  }
  show(ctx, deps, 'personnel/unit/show', unitPage(read, caller.ability, lang, translatorFor(ctx)))
}
