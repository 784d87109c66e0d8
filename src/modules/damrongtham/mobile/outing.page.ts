import {type Translate, translator} from '#core'
import {sum} from '#lib'
import type {ShownFile} from '#services/files'
import {type Day, fiscalYearOf, formatDay, type Lang, linesOf} from '#thai'
import {fact} from '#web'
import {picturesOf} from '../field/pictures.ts'
import {placeOf} from '../matter/matter.page.ts'
import {matterNumber, matterPath, mattersPath, stateBadge} from '../matter/matter.ts'
import type {Section} from '../matter/section.ts'
import {type mattersTaken, takenAt} from './outing.store.ts'
import {mobilePath, type OutingTable, outingBadge, outingPath, type Served, servedIn, servedInAll} from './outing.ts'

type Taken = Awaited<ReturnType<typeof mattersTaken>>
type Reader = {today: Day; lang: Lang; keeps: boolean}

export const yearPath = (year: number): string => `${mobilePath}?year=${year}`

export const outingName = ({onDay, villages}: Pick<OutingTable, 'onDay' | 'villages'>, lang: Lang): string =>
  `${formatDay(onDay, lang, 'short')} ${villages}`

export const outingCrumbs = ({onDay}: OutingTable, t: Translate) => [
  {label: t('outing.many'), href: yearPath(fiscalYearOf(onDay))},
]

const servicesOf = (served: Served) => ({
  services: served.map(([service, count]) => ({service, count})),
  servings: sum(served.map(([, count]) => count)),
})

function actionsOf({id, state, onDay}: OutingTable, today: Day, t: Translate) {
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
export function outingPage(outing: OutingTable, taken: Taken, files: ShownFile[], {today, lang, keeps}: Reader) {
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
    ...(keeps ? actionsOf(outing, today, t) : {next: [], otherWays: []}),
    print: `${outingPath(id)}/print`,
    facts: [
      ...fieldFact('onDay', formatDay(onDay, lang, 'long')),
      ...fieldFact('postponedFrom', postponedFrom && formatDay(postponedFrom, lang, 'long')),
      ...fieldFact('why', outing.why),
      ...fieldFact('villages', placeOf({...outing, spot: villages})),
    ],
    officers: linesOf(outing.officers),
    held: state === 'held',
    people,
    ...servicesOf(servedIn(outing)),
    remarks: linesOf(outing.remarks),
    pictures: picturesOf(files),
    matters: taken.map((matter) => ({
      href: matterPath(matter.id),
      named: matterNumber(matter),
      about: matter.title,
      topic: matter.topic,
      badge: stateBadge(matter, t),
    })),
  }
}

/** Builds the list and totals of a fiscal year's outings, for the page and its printout. */
export function yearPage(year: number, all: OutingTable[], taken: Taken, {today, lang}: Reader) {
  const t = translator(lang)
  const matters = Map.groupBy(taken, ({outingId}) => outingId)
  const count = (state: string) => all.filter((outing) => outing.state === state).length
  return {
    year,
    title: t('outing.year', {year}),
    items: all.map((outing) => ({
      href: outingPath(outing.id),
      onDay: outing.onDay,
      villages: outing.villages,
      place: placeOf({...outing, spot: null}),
      badge: outingBadge(outing, today, t),
      people: outing.people,
      matters: matters.get(outing.id)?.length ?? 0,
    })),
    totals: {
      all: all.length,
      held: count('held'),
      cancelled: count('cancelled'),
      people: sum(all.map(({people}) => people ?? 0)),
      matters: taken.length,
    },
    ...servicesOf(servedInAll(all)),
  }
}

export const outingSection: Section = async ({deps, matter, may, lang, t}) => {
  const there = await takenAt(deps.db, matter.id)
  const tie = {name: 'outing', label: t('outing.way.tie'), href: `${matterPath(matter.id)}/outing`, next: false}
  const links = may.keep && (there || matter.channel.includes('เคลื่อนที่')) ? [tie] : []
  if (!there) return {ways: links}
  const outing = fact(t('outing.takenAt'), outingName(there, lang), {href: outingPath(there.outingId)})
  return {ways: links, aside: {view: 'damrongtham/mobile/_taken', model: {facts: [outing]}}}
}
