import type {Translate} from '#core'
import {newId} from '#lib'
import type {ExportCellValue} from '#lib/sheets'
import {readSetting} from '#services/settings'
import {buildPager, type FieldDefinition, type FormState, formModel} from '#web'
import {centreHomePath, matterNumber, matterPath} from '../matter/matter.ts'
import type {MatterSection} from '../matter/section.ts'
import {reportStatusByMatterState} from '../report/report.ts'
import {listExternalNumbers, type UnsyncedMatter} from './outside.store.ts'
import {externalNumberPath, externalSystemPath, type MatterExportField, maxExternalNumberLength} from './outside.ts'

export const unsyncedMattersPageSize = 50

export const externalNumberFieldName = (matterId: string): string => `number-${matterId}`

export const externalSystemCrumbs = (system: string, t: Translate) => [
  {label: t('desk.title'), href: centreHomePath},
  {label: t('outside.many'), href: externalSystemPath(system)},
]

type OutsidePageData = {system: string; systems: string[]; rows: UnsyncedMatter[]; total: number; after: string | null}

export function unsyncedMattersPage(
  {system, systems, rows, total, after}: OutsidePageData,
  formState: FormState,
  t: Translate,
) {
  const shown = rows.slice(0, unsyncedMattersPageSize)
  const fields = shown.map(
    (row): FieldDefinition => ({
      name: externalNumberFieldName(row.id),
      kind: 'text',
      label: 'outside.numberOf',
      values: {number: matterNumber(row)},
      max: maxExternalNumberLength,
    }),
  )
  const values = {
    ...Object.fromEntries(shown.map(({id, reference}) => [externalNumberFieldName(id), reference])),
    ...formState.values,
  }
  const form = formModel({fields, submission: newId()}, values, formState.problems, t)
  const ticked = [formState.values?.keyed ?? []].flat()
  const here = externalSystemPath(system)
  const last = rows.length > unsyncedMattersPageSize ? shown.at(-1) : undefined
  const link = (name: string, end: string, icon: string) => ({
    label: t(name),
    href: externalSystemPath(system, end),
    icon,
  })
  return {
    title: t('outside.many'),
    crumbs: externalSystemCrumbs(system, t).map((crumb, at) => (at === 0 ? crumb : {...crumb, href: null})),
    lead: t('outside.lead', {system, count: total}),
    system,
    total,
    systems: systems.map((name) => ({label: name, href: externalSystemPath(name), current: name === system})),
    export: {href: externalSystemPath(system, '/export.xlsx'), count: total},
    menu: [link('outside.import.title', '/import', 'sheet'), link('outside.layout.title', '/columns', 'pencil')],
    action: after ? `${here}&after=${after}` : here,
    form,
    items: shown.map((row, at) => {
      // When the form is redisplayed after an error, the checkbox keeps the matter version that the user originally
      // saw.
      const submittedTick = ticked.find((each) => each.startsWith(`${row.id}.`))
      return {
        id: row.id,
        href: matterPath(row.id),
        ours: matterNumber(row),
        name: row.title,
        receivedOn: row.receivedOn,
        progress: progressName(row, t),
        why: row.keyedOn ? t('outside.changed', {day: row.keyedOn}) : t('outside.new'),
        tick: submittedTick ?? `${row.id}.${row.version}`,
        ticked: submittedTick !== undefined,
        was: row.reference ?? '',
        field: form.list[at],
      }
    }),
    pager: buildPager(after && here, last ? `${here}&after=${last.id}` : null),
    empty: {why: t('outside.none', {system}), todo: null, action: null},
  }
}

const progressName = ({state}: UnsyncedMatter, t: Translate) =>
  t(state === 'joined' ? 'matter.state.joined' : `centreReport.column.${reportStatusByMatterState[state]}`)

export const buildMatterExportCells = (
  row: UnsyncedMatter,
  t: Translate,
): Record<MatterExportField, ExportCellValue> => ({
  ...row,
  ours: matterNumber(row),
  receivedOn: {date: row.receivedOn},
  nature: t(`matter.nature.${row.nature}`),
  progress: progressName(row, t),
  outcome: row.outcome && t(`matter.outcome.${row.outcome}`),
  closedOn: row.closedOn && {date: row.closedOn},
})

export const externalNumbersSection: MatterSection = async ({deps: {db, clock}, matter, may, t}) => {
  const [numbers, systems] = await Promise.all([
    listExternalNumbers(db, matter.id),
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
        may.keep && systems.includes(system)
          ? `${externalNumberPath(matter.id)}?system=${encodeURIComponent(system)}`
          : null,
    }
  })
  return items.length > 0 ? {aside: {view: 'damrongtham/outside/_numbers', model: {items}}} : {}
}
