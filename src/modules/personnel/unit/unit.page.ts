import {type Ability, type Action, can, type Translate} from '#core'
import {sumKnownCounts} from '#lib'
import type {OverviewCard} from '#services/briefing'
import {type RecordTimeline, toHistoryViewModel} from '#services/history'
import {formatDay, type Lang} from '#thai'
import {fact, type Panel} from '#web'
import type {UnitStateTable} from '../tables.ts'
import {type Unit, unitsPath} from './unit.ts'
import {sortSiblingUnits} from './unit-directory.ts'

export type UnitPageData = {
  unit: Unit
  units: readonly Unit[]
  states: UnitStateTable[]
  cards: OverviewCard[]
  panels: Panel[]
  history: RecordTimeline
  /** The number of staff in each unit whose people the user may see, or null if the user may see none. */
  people: ReadonlyMap<string, number> | null
}

const pathOf = (id: string): string => `${unitsPath}/${id}`

export function unitPage(read: UnitPageData, ability: Ability, lang: Lang, t: Translate) {
  const {unit, units, states, history} = read
  const may = (action: Action<'Unit'>) => unit.closedOn === null && can(ability, action, 'Unit', unit)
  const named = (id: string | null) => units.find((each) => each.id === id) ?? null
  const verbs = unit.kind === 'province' ? (['rename'] as const) : (['rename', 'move', 'merge', 'close'] as const)
  return {
    title: unit.name,
    crumbs: crumbsOf(units, unit, t),
    id: unit.id,
    href: pathOf(unit.id),
    unit,
    state: statusBadge(unit, states[0], named, t),
    abbreviation: unit.abbreviation,
    facts: factsOf(unit, named, lang, t),
    cards: read.cards,
    parts: {
      title: t('personnel.unit.parts'),
      rows: subunitsOf(read, t),
      none: t('personnel.unit.noParts'),
    },
    states: describeStates(states, named, lang, t),
    mistake: states[0]?.validFrom && can(ability, 'move', 'Unit', unit) ? `${pathOf(unit.id)}/mistake` : null,
    panels: read.panels,
    ...toHistoryViewModel(history),
    open: may('open') ? {href: `${unitsPath}/new?parent=${unit.id}`, label: t('personnel.unit.open')} : null,
    menu: verbs.flatMap((verb) =>
      may(verb)
        ? [
            {
              label: t(`personnel.unit.verb.${verb}`),
              href: `${pathOf(unit.id)}/${resourceOf[verb]}`,
              icon: iconOf[verb],
            },
          ]
        : [],
    ),
  }
}

const resourceOf = {rename: 'naming', move: 'placing', merge: 'merger', close: 'closure'} as const
const iconOf = {rename: 'pencil', move: 'chevron-right', merge: 'link', close: 'lock'} as const

function crumbsOf(units: readonly Unit[], unit: Unit, t: Translate) {
  const above: {label: string; href: string | null}[] = []
  for (let each = units.find(({id}) => id === unit.parentId); each;) {
    const {id, name, parentId} = each
    above.unshift({label: name, href: pathOf(id)})
    each = above.length > units.length ? undefined : units.find((next) => next.id === parentId)
  }
  return [{label: t('personnel.unit.many'), href: unitsPath}, ...above, {label: unit.name, href: null}]
}

type FindUnit = (id: string | null) => Unit | null

/** Builds the 'closed' or 'merged' badge of a unit. Returns null for an open unit. */
function statusBadge(unit: Unit, last: UnitStateTable | undefined, named: FindUnit, t: Translate) {
  if (unit.closedOn === null) return null
  const into = named(last?.mergedIntoId ?? null)
  const label = into ? t('personnel.unit.mergedInto', {unit: into.name}) : t('personnel.unit.closed')
  return {label, tone: 'neutral'}
}

function factsOf(unit: Unit, named: FindUnit, lang: Lang, t: Translate) {
  const linked = (label: string, above: Unit | null, note: string | null = null) =>
    fact(t(label), above?.name ?? null, {href: above ? pathOf(above.id) : null, note})
  const plain = (label: string, value: string | null) => fact(t(label), value)
  const direct = unit.reportsToId === unit.parentId ? null : t('personnel.unit.reportsElsewhere')
  return [
    plain('personnel.unit.kind', t(`personnel.unit.kinds.${unit.kind}`)),
    plain('personnel.unit.abbreviation', unit.abbreviation),
    plain('personnel.unit.ministry', unit.ministry),
    ...(unit.kind === 'province'
      ? []
      : [
          linked('personnel.unit.belongsTo', named(unit.parentId)),
          linked('personnel.unit.reportsTo', named(unit.reportsToId), direct),
        ]),
    ...(unit.openedOn ? [plain('personnel.unit.openedOn', formatDay(unit.openedOn, lang, 'long'))] : []),
    ...(unit.closedOn ? [plain('personnel.unit.closedOn', formatDay(unit.closedOn, lang, 'long'))] : []),
  ]
}

/** The units that belong to this one, and those that belong elsewhere but report to it. */
function subunitsOf({unit, units, people}: UnitPageData, t: Translate) {
  const open = units.filter((each) => each.closedOn === null && each.id !== unit.id)
  const own = open.filter(({parentId}) => parentId === unit.id)
  const answering = open.filter(({parentId, reportsToId}) => parentId !== unit.id && reportsToId === unit.id)
  // A row must agree with the page that it opens, which counts the work groups too.
  function countWithSubunits(id: string): number | null {
    const below = open.filter(({parentId}) => parentId === id).map((each) => countWithSubunits(each.id))
    return sumKnownCounts([people?.get(id) ?? null, ...below])
  }
  return [...sortSiblingUnits(own), ...sortSiblingUnits(answering)].map((each) => ({
    href: pathOf(each.id),
    name: each.name,
    kindName: t(`personnel.unit.kinds.${each.kind}`),
    people: countWithSubunits(each.id),
    note: noteOf(each, unit, units, t),
  }))
}

function noteOf(each: Unit, unit: Unit, units: readonly Unit[], t: Translate): string | null {
  const nameOf = (id: string | null) => units.find((other) => other.id === id)?.name ?? ''
  if (each.parentId !== unit.id) return t('personnel.unit.elsewhere.reports-to', {unit: nameOf(each.parentId)})
  if (each.reportsToId !== unit.id) return t('personnel.unit.elsewhere.belongs-to', {unit: nameOf(each.reportsToId)})
  return null
}

/**
 * Builds the unit's history, newest first. Each entry has a date and sentences on what changed, such as a renaming or a
 * merger.
 */
function describeStates(states: readonly UnitStateTable[], named: FindUnit, lang: Lang, t: Translate) {
  return states.map((state, at) => ({
    since: state.validFrom ? formatDay(state.validFrom, lang, 'short') : t('personnel.unit.sinceUnknown'),
    said: describeChange(state, states[at + 1], named, t),
  }))
}

function describeChange(
  state: UnitStateTable,
  before: UnitStateTable | undefined,
  named: FindUnit,
  t: Translate,
): string[] {
  const name = (id: string | null) => named(id)?.name ?? ''
  if (!before) return [t('personnel.unit.told.first', {name: state.name})]
  if (state.mergedIntoId) return [t('personnel.unit.told.merged', {unit: name(state.mergedIntoId)})]
  if (state.closed === 1) return [t('personnel.unit.told.closed')]
  const sentences: string[] = []
  if (state.name !== before.name)
    sentences.push(t('personnel.unit.told.renamed', {before: before.name, after: state.name}))
  if (state.abbreviation !== before.abbreviation)
    sentences.push(t('personnel.unit.told.abbreviated', {after: state.abbreviation ?? '-'}))
  if (state.ministry !== before.ministry) sentences.push(t('personnel.unit.told.ministry', {after: state.ministry}))
  if (state.parentId !== before.parentId)
    sentences.push(t('personnel.unit.told.moved', {before: name(before.parentId), after: name(state.parentId)}))
  if (state.reportsToId !== before.reportsToId && state.reportsToId !== state.parentId)
    sentences.push(t('personnel.unit.told.reports', {after: name(state.reportsToId)}))
  return sentences.length > 0 ? sentences : [t('personnel.unit.told.same')]
}
