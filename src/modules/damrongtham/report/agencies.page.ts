// Matter counts by agency and topic. This is the only data about the centre's matters that internal audit can read.

import {type Ability, canSome, type Reader, type Translate, translator} from '#core'
import {sum} from '#lib'
import {unitDirectory} from '#modules/personnel'
import {type Day, fiscalYearOf, fiscalYearStart, inThaiOrder} from '#thai'
import {type PanelsFor, pageHead} from '#web'
import {matterSubject} from '../matter/matter.ts'
import {shownGrid, yearsUpTo} from './report.page.ts'
import {countByAgency} from './report.store.ts'
import {agenciesPath, type Period} from './report.ts'

type Groups = Awaited<ReturnType<typeof countByAgency>>

const totalsOf = (groups: Groups) => ({
  all: sum(groups.map(({count}) => count)),
  open: sum(groups.map(({state, count}) => (state === 'closed' ? 0 : count))),
  notSolved: sum(groups.map(({outcome, count}) => (outcome === 'not-solved' ? count : 0))),
})

type Named = ReturnType<typeof totalsOf> & {name: string}

const mostFirst = (one: Named, other: Named) => other.all - one.all || inThaiOrder(one.name, other.name)

/**
 * Counts the matters of a period by agency and topic. A matter referred to a group counts towards that group's office.
 */
export async function readAgencies(db: Reader, ability: Ability, days: Pick<Period, 'from' | 'until'>, t: Translate) {
  const [groups, units] = await Promise.all([countByAgency(db, ability, days), unitDirectory(db)])
  return [...Map.groupBy(groups, ({agencyId}) => units.get(agencyId ?? '')?.officeId ?? '')]
    .map(([id, own]) => ({
      id,
      name: units.get(id)?.name ?? '',
      ...totalsOf(own),
      topics: [...Map.groupBy(own, ({topic}) => topic)]
        .map(([topic, some]) => ({name: topic ?? t('centreReport.noTopic'), ...totalsOf(some)}))
        .sort(mostFirst),
    }))
    .sort(mostFirst)
}

type Agencies = Awaited<ReturnType<typeof readAgencies>>

const columns = ['all', 'open', 'notSolved'] as const

const gridOf = (head: string, rows: readonly Named[], t: Translate) =>
  shownGrid({
    head: [t(head), ...columns.map((name) => t(`centreReport.agencies.${name}`))],
    rows: rows.map((row) => [row.name, ...columns.map((name) => row[name])]),
  })

export function agenciesPage(agencies: Agencies, year: number, today: Day, t: Translate) {
  return {
    ...pageHead(t('centreReport.agencies.title')),
    lead: t('centreReport.agencies.lead', {year}),
    years: yearsUpTo(today, year).map((each) => ({
      label: String(each),
      href: `${agenciesPath}?year=${each}`,
      current: each === year,
    })),
    agencies,
    tables: agencies.map(({id, name, all, topics}) => ({
      name: `agency-${id}`,
      title: t('centreReport.agencies.one', {name, count: all}),
      ...gridOf('matter.field.topic', topics, t),
    })),
    empty: {why: t('centreReport.agencies.none'), todo: null, action: null},
  }
}

const mostInPanel = 5

/**
 * Panels for the risk assessment pages. They show one agency's topics, or the agencies with the most matters, since the
 * start of the previous fiscal year.
 */
export const riskPanels: PanelsFor = async ({db, clock}, {ability}, {subject, id}, lang) => {
  if (!canSome(ability, 'count', matterSubject)) return []
  const t = translator(lang)
  const until = clock.today()
  const from = fiscalYearStart(fiscalYearOf(until) - 1)
  const agencies = await readAgencies(db, ability, {from, until}, t)
  const ofOne = subject === 'AuditedAgency'
  const rows = ofOne ? (agencies.find((agency) => agency.id === id)?.topics ?? []) : agencies.slice(0, mostInPanel)
  const model = {
    lead: t(`centreReport.agencies.${rows.length === 0 ? 'noneSince' : ofOne ? 'ofOne' : 'most'}`, {from}),
    table: rows.length === 0 ? null : gridOf(ofOne ? 'matter.field.topic' : 'matter.field.agencyId', rows, t),
    href: agenciesPath,
  }
  return [{view: 'damrongtham/report/_risk', model}]
}
