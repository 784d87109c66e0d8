// The cards at the top of a unit's page. Each module says what it knows about the unit, as far as the reader may see it.
import {listEnabledModules} from '#core'
import {buildOverviewCard, type OverviewCard} from '#services/briefing'
import type {ListQuery, ListRequest} from '#services/lists'
import {formatNumber} from '#thai'
import {isSubunitWithinOffice} from './unit.ts'
import {buildSuccessorLookup, type DirectoryUnit, type UnitDirectory} from './unit-directory.ts'

/** The unit that a page is about. An agency stands also for its work groups, and the province for everything. */
export type UnitScope = {
  unit: DirectoryUnit
  covers(unitId: string): boolean
  /** Selects the unit's rows in a list whose column `agency` is a `unitColumn`. */
  selection: ListQuery
  /** The same for open work, which includes that of the units that were merged into this one. */
  withInherited: Pick<UnitScope, 'covers' | 'selection'>
}

export type UnitCardsReader = Omit<ListRequest, 'query'>

export type UnitCardsLoader = (scope: UnitScope, reader: UnitCardsReader) => Promise<OverviewCard[]>

declare module '#core' {
  interface Module {
    /** Returns the module's cards for a unit's page. What the reader may not see has no card. */
    unitCards?: UnitCardsLoader
  }
}

function buildOwnScope(directory: UnitDirectory, unit: DirectoryUnit): UnitScope['withInherited'] {
  if (unit.kind === 'province') return {covers: () => true, selection: {}}
  if (isSubunitWithinOffice(unit)) return {covers: (id) => id === unit.id, selection: {'is.agency': unit.id}}
  return {covers: (id) => directory.get(id)?.officeId === unit.id, selection: {'is.agency:office': unit.id}}
}

export function buildUnitScope(directory: UnitDirectory, unit: DirectoryUnit): UnitScope {
  const own = buildOwnScope(directory, unit)
  const successors = buildSuccessorLookup(directory)
  const [parameter, successorOf] = isSubunitWithinOffice(unit)
    ? ['is.agency:successor', successors?.unitOf]
    : ['is.agency:successorOffice', successors?.officeOf]
  const covers = (id: string) => successorOf?.(id) === unit.id
  const hasInherited = directory.keys().some((id) => covers(id) && !own.covers(id))
  return {unit, ...own, withInherited: hasInherited ? {covers, selection: {[parameter]: unit.id}} : own}
}

/**
 * Builds the card of something that the unit has not answered in time. There is none if nothing is overdue, so a
 * reader who sees only some units is never shown a false 0.
 */
export const buildOverdueCards = (
  heading: Pick<OverviewCard, 'id' | 'title' | 'unit'>,
  overdue: {href: string; count: number} | null,
): OverviewCard[] =>
  overdue?.count
    ? [buildOverviewCard({...heading, href: overdue.href, figure: formatNumber(overdue.count), isBreach: true})]
    : []

/** Loads the cards in the order of the modules, but what is overdue comes first, and a wide card last. */
export async function loadUnitCards(scope: UnitScope, reader: UnitCardsReader): Promise<OverviewCard[]> {
  const modules = listEnabledModules(reader.deps, reader.caller)
  const cards = await Promise.all(modules.map((module) => module.unitCards?.(scope, reader) ?? []))
  const rank = ({isBreach, isWide}: OverviewCard) => Number(isWide) - Number(isBreach)
  return cards.flat().sort((one, other) => rank(one) - rank(other))
}
