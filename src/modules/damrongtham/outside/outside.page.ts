import type {Translate} from '#core'
import {newId} from '#lib'
import type {WrittenCell} from '#lib/sheets'
import {readSetting} from '#services/settings'
import {type FieldDefinition, type FormState, formModel, pagerOf} from '#web'
import {deskPath, matterNumber, matterPath} from '../matter/matter.ts'
import type {Section} from '../matter/section.ts'
import {progressOf} from '../report/report.ts'
import {numbersOf, type Waiting} from './outside.store.ts'
import {longestReference, numberPath, type SheetField, systemPath} from './outside.ts'

export const pageSize = 50

export const numberField = (matterId: string): string => `number-${matterId}`

export const outsideCrumbs = (system: string, t: Translate) => [
  {label: t('centreReport.centre'), href: deskPath},
  {label: t('outside.many'), href: systemPath(system)},
]

type OutsidePageData = {system: string; systems: string[]; rows: Waiting[]; total: number; after: string | null}

export function waitingPage(
  {system, systems, rows, total, after}: OutsidePageData,
  formState: FormState,
  t: Translate,
) {
  const shown = rows.slice(0, pageSize)
  const fields = shown.map(
    (row): FieldDefinition => ({
      name: numberField(row.id),
      kind: 'text',
      label: 'outside.numberOf',
      values: {number: matterNumber(row)},
      max: longestReference,
    }),
  )
  const values = {
    ...Object.fromEntries(shown.map(({id, reference}) => [numberField(id), reference])),
    ...formState.values,
  }
  const form = formModel({fields, submission: newId()}, values, formState.problems, t)
  const ticked = [formState.values?.keyed ?? []].flat()
  const here = systemPath(system)
  const last = rows.length > pageSize ? shown.at(-1) : undefined
  const link = (name: string, end: string, icon: string) => ({label: t(name), href: systemPath(system, end), icon})
  return {
    title: t('outside.many'),
    crumbs: outsideCrumbs(system, t).map((crumb, at) => (at === 0 ? crumb : {...crumb, href: null})),
    lead: t('outside.lead', {system, count: total}),
    system,
    total,
    systems: systems.map((name) => ({label: name, href: systemPath(name), current: name === system})),
    export: {href: systemPath(system, '/export.xlsx'), count: total},
    menu: [link('outside.import.title', '/import', 'sheet'), link('outside.layout.title', '/columns', 'pencil')],
    action: after ? `${here}&after=${after}` : here,
    form,
    items: shown.map((row, at) => {
      // When the form is redisplayed after an error, the checkbox keeps the matter version that the user originally
      // saw.
      const mine = ticked.find((each) => each.startsWith(`${row.id}.`))
      return {
        id: row.id,
        href: matterPath(row.id),
        ours: matterNumber(row),
        name: row.title,
        receivedOn: row.receivedOn,
        progress: progressName(row, t),
        why: row.keyedOn ? t('outside.changed', {day: row.keyedOn}) : t('outside.new'),
        tick: mine ?? `${row.id}.${row.version}`,
        ticked: mine !== undefined,
        was: row.reference ?? '',
        field: form.list[at],
      }
    }),
    pager: pagerOf(after && here, last ? `${here}&after=${last.id}` : null),
    empty: {why: t('outside.none', {system}), todo: null, action: null},
  }
}

const progressName = ({state}: Waiting, t: Translate) =>
  t(state === 'joined' ? 'matter.state.joined' : `centreReport.column.${progressOf[state]}`)

export const cellsOf = (row: Waiting, t: Translate): Record<SheetField, WrittenCell> => ({
  ...row,
  ours: matterNumber(row),
  receivedOn: {date: row.receivedOn},
  nature: t(`matter.nature.${row.nature}`),
  progress: progressName(row, t),
  outcome: row.outcome && t(`matter.outcome.${row.outcome}`),
  closedOn: row.closedOn && {date: row.closedOn},
})

export const outsideSection: Section = async ({deps: {db, clock}, matter, may, t}) => {
  const [numbers, systems] = await Promise.all([
    numbersOf(db, matter.id),
    readSetting(db, 'centre.outsideSystems', clock.today()),
  ])
  const names = new Set([...(may.keep ? systems : []), ...numbers.map(({systemName}) => systemName)])
  const items = [...names].map((system) => {
    const {reference = null, keyedOn, keyedVersion} = numbers.find(({systemName}) => systemName === system) ?? {}
    const note = keyedVersion === matter.version ? 'outside.keyed' : 'outside.changed'
    return {
      system,
      reference,
      note: keyedOn ? t(note, {day: keyedOn}) : t('outside.new'),
      href:
        may.keep && systems.includes(system) ? `${numberPath(matter.id)}?system=${encodeURIComponent(system)}` : null,
    }
  })
  return items.length > 0 ? {aside: {view: 'damrongtham/outside/_numbers', model: {items}}} : {}
}
