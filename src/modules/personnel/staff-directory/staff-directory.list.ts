import type {Caller, Reader, Translate} from '#core'
import {pluckIds} from '#lib'
import {defineList, type ListQuery} from '#services/lists'
import {
  applyFilterToOfficialScope,
  encodeOfficialListCursor,
  parseOfficialListFilter,
  resolveOfficialScope,
} from '../official/list/list.ts'
import {formatPositionName} from '../official/official.ts'
import {findVisibleOfficial} from '../official/official-file.store.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {listDirectoryStaff} from './staff-directory.store.ts'
import {canReadStaffDirectory, organisationChartPath, staffDirectoryPath, unitHeadsPath} from './staff-directory.ts'

/** Lists the active units of the provinces in which the user works or may read personnel files. */
export async function loadDirectoryUnits(db: Reader, {ability, actor}: Caller) {
  const directory = await unitDirectory(db)
  const own = actor.officialId === null ? undefined : await findVisibleOfficial(db, ability, actor.officialId)
  const reached = [own?.unitId ?? '', ...(resolveOfficialScope(ability, 'read').units ?? [])]
  const provinces = new Set(reached.map((id) => directory.get(id)?.provinceId))
  const units = [...directory.values()].filter(
    ({provinceId, closedOn}) => provinces.has(provinceId) && closedOn === null,
  )
  return {directory, units}
}

export const listDirectoryTabs = (current: string, t: Translate) => [
  {label: t('staffDirectory.people'), href: staffDirectoryPath, current: current === staffDirectoryPath},
  {label: t('staffDirectory.chart'), href: organisationChartPath, current: current === organisationChartPath},
  {label: t('staffDirectory.heads.title'), href: unitHeadsPath, current: current === unitHeadsPath},
]

type Row = Record<'name' | 'post' | 'unit' | 'phone', string | null>

export const staffDirectoryList = defineList<Row>({
  path: staffDirectoryPath,
  title: 'staffDirectory.title',
  allows: canReadStaffDirectory,
  isGrouped: false,
  exports: false,
  async open({deps: {db}, caller, query, today, t}) {
    const {directory, units} = await loadDirectoryUnits(db, caller)
    const filter = parseOfficialListFilter({q: query.q, unit: query.unit})
    const scope = {units: pluckIds(units), own: null, nowOnly: true, key: 0}
    const narrowed = applyFilterToOfficialScope(scope, filter, directory)

    async function readPage({after}: ListQuery, limit: number) {
      const found = await listDirectoryStaff(db, narrowed.units ?? [], narrowed.text, after, limit + 1, today)
      const last = found.length > limit ? found[limit - 1] : undefined
      const rows = found.slice(0, limit).map((row) => {
        const unit = directory.get(row.unitId)
        const phone = unit?.phone ?? directory.get(unit?.officeId ?? '')?.phone ?? null
        return {name: row.name, post: formatPositionName(row), unit: unit?.label ?? null, phone}
      })
      return {rows, next: last ? {after: encodeOfficialListCursor(last)} : null}
    }

    return {
      columns: [
        {name: 'name', label: t('personnel.official.name'), value: (row) => row.name},
        {name: 'post', label: t('personnel.official.position'), value: (row) => row.post, isSelfExplanatory: true},
        {name: 'unit', label: t('personnel.official.unit'), value: (row) => row.unit, isSelfExplanatory: true},
        {
          name: 'phone',
          label: t('staffDirectory.field.phone'),
          value: (row) => row.phone,
          width: 'nowrap',
        },
      ],
      readPage,
      search: {hint: 'staffDirectory.sought', isOwn: true},
      filters: () => [
        {name: 'unit', label: 'personnel.official.unit', options: units.map(({id, label}) => ({value: id, label}))},
      ],
      page: () => ({lead: t('staffDirectory.lead'), tabs: listDirectoryTabs(staffDirectoryPath, t)}),
    }
  },
})
