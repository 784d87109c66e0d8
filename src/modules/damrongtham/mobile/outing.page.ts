import {type Translate, translator} from '#core'
import {sumCounts} from '#lib'
import type {FileView} from '#services/files'
import {type Day, fiscalYearOf, formatDay, type Lang, splitNonEmptyLines} from '#thai'
import {fact} from '#web'
import {buildPictureList} from '../field/pictures.ts'
import {formatMatterLocation} from '../matter/matter.page.ts'
import {matterNumber, matterPath, matterStateBadge, mattersPath} from '../matter/matter.ts'
import type {MatterSection} from '../matter/section.ts'
import {findMatterOuting, type listOutingMatters} from './outing.store.ts'
import {
  mobileUnitPath,
  type OutingTable,
  outingBadge,
  outingPath,
  parseServiceCounts,
  type ServiceCounts,
  sumServiceCounts,
} from './outing.ts'

type OutingMatters = Awaited<ReturnType<typeof listOutingMatters>>
type Reader = {today: Day; lang: Lang; keeps: boolean}

export const outingYearPath = (year: number): string => `${mobileUnitPath}?year=${year}`

export const outingName = ({onDay, villages}: Pick<OutingTable, 'onDay' | 'villages'>, lang: Lang): string =>
  `${formatDay(onDay, lang, 'short')} ${villages}`

export const outingCrumbs = ({onDay}: OutingTable, t: Translate) => [
  {label: t('outing.many'), href: outingYearPath(fiscalYearOf(onDay))},
]

const summariseServices = (served: ServiceCounts) => ({
  services: served.map(([service, count]) => ({service, count})),
  servings: sumCounts(served.map(([, count]) => count)),
})

function listOutingActions({id, state, onDay}: OutingTable, today: Day, t: Translate) {
  const link = (name: string, href = `${outingPath(id)}/${name}`) => ({name, label: t(`outing.way.${name}`), href})
  // The new-matter form is offered before the outing too, so that officers can open it before going to a village with
  // no connection.
  const matter = link('matter', `${mattersPath}/new?mobile=${id}`)
  const edit = link('edit')
  const result = link('result')
  const postponement = link('postponement')
  const cancel = link('cancellation')
  if (state === 'cancelled') return {next: [], otherWays: [postponement]}
  if (state === 'held') return {next: [], otherWays: [matter, result, edit, cancel]}
  return onDay > today
    ? {next: [], otherWays: [matter, edit, postponement, cancel]}
    : {next: [matter, result], otherWays: [edit, postponement, cancel]}
}

/** Builds the model for an outing's page and its printout. */
export function outingPage(outing: OutingTable, taken: OutingMatters, files: FileView[], {today, lang, keeps}: Reader) {
  const t = translator(lang)
  const {id, state, onDay, postponedFrom, villages, people} = outing
  const fieldFact = (name: string, value: string | null) => (value ? [fact(t(`outing.field.${name}`), value)] : [])
  return {
    id,
    state,
    version: outing.version,
    title: `${t('outing.one')} ${outingName(outing, lang)}`,
    crumbs: [...outingCrumbs(outing, t), {label: villages, href: null}],
    badge: outingBadge(outing, today, t),
    ...(keeps ? listOutingActions(outing, today, t) : {next: [], otherWays: []}),
    print: `${outingPath(id)}/print`,
    facts: [
      ...fieldFact('onDay', formatDay(onDay, lang, 'long')),
      ...fieldFact('postponedFrom', postponedFrom && formatDay(postponedFrom, lang, 'long')),
      ...fieldFact('why', outing.why),
      ...fieldFact('villages', formatMatterLocation({...outing, spot: villages})),
    ],
    officers: splitNonEmptyLines(outing.officers),
    held: state === 'held',
    people,
    ...summariseServices(parseServiceCounts(outing)),
    remarks: splitNonEmptyLines(outing.remarks),
    pictures: buildPictureList(files),
    matters: taken.map((matter) => ({
      href: matterPath(matter.id),
      named: matterNumber(matter),
      about: matter.title,
      topic: matter.topic,
      badge: matterStateBadge(matter, t),
    })),
  }
}

export function sumOutings(all: readonly OutingTable[], taken: OutingMatters) {
  const count = (state: string) => all.filter((outing) => outing.state === state).length
  return {
    totals: {
      all: all.length,
      held: count('held'),
      cancelled: count('cancelled'),
      people: sumCounts(all.map(({people}) => people ?? 0)),
      matters: taken.length,
    },
    ...summariseServices(sumServiceCounts(all)),
  }
}

/** Builds the printed plan and totals of a fiscal year's outings. */
export function outingYearPage(year: number, all: OutingTable[], taken: OutingMatters, {today, lang}: Reader) {
  const t = translator(lang)
  const matters = Map.groupBy(taken, ({outingId}) => outingId)
  return {
    year,
    title: t('outing.year', {year}),
    items: all.map((outing) => ({
      onDay: outing.onDay,
      villages: outing.villages,
      place: formatMatterLocation({...outing, spot: null}),
      badge: outingBadge(outing, today, t),
      people: outing.people,
      matters: matters.get(outing.id)?.length ?? 0,
    })),
    ...sumOutings(all, taken),
  }
}

export const mobileServiceOutingSection: MatterSection = async ({deps, matter, may, lang, t}) => {
  const linkedOuting = await findMatterOuting(deps.db, matter.id)
  const changeLink = {name: 'outing', label: t('outing.way.tie'), href: `${matterPath(matter.id)}/outing`, next: false}
  const links = may.keep && (linkedOuting || matter.channel.includes('เคลื่อนที่')) ? [changeLink] : []
  if (!linkedOuting) return {ways: links}
  const outing = fact(t('outing.takenAt'), outingName(linkedOuting, lang), {href: outingPath(linkedOuting.outingId)})
  return {ways: links, aside: {view: 'damrongtham/mobile/_taken', model: {facts: [outing]}}}
}
