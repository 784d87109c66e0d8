import {can} from '#core'
import {pageHead} from '#web'
import {agreementPath} from '../agreement/agreement.ts'
import {agreementTabs, coveragePath, type YearReader, yearLinks} from '../dashboard/reading.ts'
import {formatWeight} from '../decimal.ts'
import {frameworkName} from '../framework/framework.ts'
import type {CoverageAgreement, CoverageIndicator} from './coverage.store.ts'
import {type Carrier, type Covered, coverageOf, uncarriedWeight} from './coverage.ts'
import {carriersPath} from './hand-on.ts'

export type CoverageRead = {
  agreements: readonly CoverageAgreement[]
  indicators: readonly CoverageIndicator[]
  years: readonly number[]
  /** The agreement that was asked for, or the first of the province. */
  of: string
}

type Shown = Covered<CoverageIndicator, CoverageAgreement>

/** The most carriers shown for one indicator. The workbook has all of them. */
const mostCarriers = 60

export const chosenIn = ({agreements, of}: CoverageRead): CoverageAgreement | null =>
  agreements.find(({id}) => id === of) ?? agreements.find(({level}) => level === 'province') ?? null

export function coveragePage(read: CoverageRead, reader: YearReader) {
  const {ability, year, t, nameOf, lang} = reader
  const {agreements, indicators, years} = read
  const chosen = chosenIn(read)
  const covered = chosen ? coverageOf(chosen.id, indicators, agreements) : []
  const uncarried = covered.filter(({reach}) => reach === null)
  // drafts at lower levels that can still take an indicator
  const takers = agreements.some(
    (each) => each.state === 'draft' && each.level !== 'province' && can(ability, 'draft', 'Agreement', each),
  )
  const provinces = agreements.filter(({level}) => level === 'province')
  return {
    ...pageHead(t('cascade.title')),
    ...agreementTabs('coverage', reader),
    years: yearLinks(coveragePath, year, years),
    lead: t(chosen ? 'cascade.lead' : 'dashboard.none', {year, count: covered.length}),
    others:
      provinces.length < 2
        ? []
        : provinces.map(({id, framework}) => ({
            label: frameworkName(framework, lang),
            href: `${coveragePath}?year=${year}&of=${id}`,
            current: id === chosen?.id,
          })),
    of: chosen && {
      name: nameOf(chosen),
      framework: frameworkName(chosen.framework, lang),
      href: agreementPath(chosen.id),
    },
    uncarried:
      uncarried.length === 0
        ? null
        : {
            tone: 'attention',
            title: t('cascade.uncarried', {count: uncarried.length, weight: formatWeight(uncarriedWeight(covered))}),
            text: null,
            items: uncarried.map(({indicator}) => ({text: `${indicator.number}. ${indicator.name}`, href: null})),
          },
    items: covered.map((each) => coveredRow(each, takers, reader)),
    next: null,
    total: covered.length,
    export: chosen ? {href: `${coveragePath}/export.xlsx?year=${year}&of=${chosen.id}`, count: null} : null,
    empty: {why: t('dashboard.none', {year}), todo: t('dashboard.noneTodo'), action: null},
  }
}

function coveredRow({indicator, carriers, counts, reach}: Shown, takers: boolean, reader: YearReader) {
  const {t} = reader
  const below = flat(carriers, 1)
  return {
    id: indicator.id,
    place: indicator.number,
    name: indicator.name,
    weight: formatWeight(indicator.weight),
    counts,
    badge:
      reach === null
        ? {tone: 'attention', label: t('cascade.reach.nobody')}
        : {tone: 'good', label: t(`cascade.reach.${reach}`)},
    carriers: below.slice(0, mostCarriers).map((each) => carrierRow(each, indicator.name, reader)),
    handOn: takers ? carriersPath(indicator.id) : null,
    more: below.length > mostCarriers ? t('cascade.more', {count: below.length - mostCarriers}) : null,
  }
}

type Flat = Carrier<CoverageIndicator, CoverageAgreement> & {depth: number}

/** A list in which each carrier is followed by those that carry it further. */
export const flat = (carriers: Shown['carriers'], depth: number): Flat[] =>
  carriers.flatMap((each) => [{...each, depth}, ...flat(each.carriers, depth + 1)])

/** `above`: the name of the province's indicator, which is not repeated where a carrier has the same. */
const carrierRow = ({agreement, indicator, depth}: Flat, above: string, {t, nameOf}: YearReader) => ({
  id: indicator.id,
  href: agreementPath(agreement.id),
  by: nameOf(agreement),
  level: t(`cascade.level.${agreement.level}`),
  name: indicator.name === above ? null : indicator.name,
  weight: formatWeight(indicator.weight),
  depth: Math.min(depth, 3),
})
