import type {Translate} from '#core'
import {type Day, searchText} from '#thai'
import {pageHead, withQuery} from '#web'
import {linkOf, type Tree, trees, type Unit, unitsPath} from './unit.ts'
import {inOfficeOrder} from './unit-directory.ts'

export type UnitsParams = {tree: Tree; on: Day | null; text: string}

/** `people` is the number in each unit that the reader may see; null if he sees nobody, or for a past day. */
export type UnitsRead = {
  units: readonly Unit[]
  people: ReadonlyMap<string, number> | null
  asked: UnitsParams
  today: Day
  /** Why the day in the address could not be read. */
  dayProblem: string | null
  typedDay: string
}

type Can = {open: boolean; import: boolean}

export function unitsPage(read: UnitsRead, can: Can, t: Translate) {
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
    tabs: trees.map((tree) => ({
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

/** The question as fields of an address, without default values. */
function fields({tree, on, text}: UnitsParams, without: string[] = []): [string, string][] {
  const all: [string, string][] = [
    ['q', text],
    ['tree', tree === 'belongs-to' ? '' : tree],
    ['on', on ?? ''],
  ]
  return all.filter(([name, value]) => value !== '' && !without.includes(name))
}

export type UnitNode = {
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
  /** Including all units below it. */
  peopleInAll: number | null
  /** The unit's place in the other tree, if it differs. */
  elsewhere: string | null
  belowLabel: string
  isOpen: boolean
  children: UnitNode[]
}

/** The units that match the text, and those above them; without a text, all units. The province is unfolded. */
function treeOf({units, people, asked: params}: UnitsRead, t: Translate): UnitNode[] {
  const link = linkOf[params.tree]
  const byId = new Map(units.map((unit) => [unit.id, unit]))
  const children = Map.groupBy(units, (unit) => (unit[link] !== null && byId.has(unit[link]) ? unit[link] : null))
  const sought = searchText(params.text)
  const other = params.tree === 'belongs-to' ? 'reportsToId' : 'parentId'
  const nodeOf = (unit: Unit, depth: number): UnitNode | null => {
    const below = inOfficeOrder(children.get(unit.id) ?? []).flatMap((child) => nodeOf(child, depth + 1) ?? [])
    const isFound = sought === '' || searchText(unit.name, unit.abbreviation ?? '').includes(sought)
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
      peopleInAll: sought === '' ? inAll(own, below) : own,
      elsewhere: elsewhere === null ? null : t(`personnel.unit.elsewhere.${params.tree}`, {unit: elsewhere}),
      belowLabel: t('personnel.unit.below', {count: below.length}),
      isOpen: depth === 0 || sought !== '',
      children: below,
    }
  }
  return inOfficeOrder(children.get(null) ?? []).flatMap((root) => nodeOf(root, 0) ?? [])
}

function inAll(own: number | null, below: readonly UnitNode[]): number | null {
  const known = [own, ...below.map(({peopleInAll}) => peopleInAll)].filter((count) => count !== null)
  return known.length === 0 ? null : known.reduce((sum, count) => sum + count, 0)
}

const flatten = (nodes: readonly UnitNode[]): UnitNode[] => nodes.flatMap((node) => [node, ...flatten(node.children)])

function sentenceOf({asked: params, today}: UnitsRead, count: number, t: Translate): string {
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
