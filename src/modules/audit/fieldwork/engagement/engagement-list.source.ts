// The columns by which the engagements can be sorted and counted.
import type {Reader} from '#core'
import type {ListSource} from '#services/lists'
import type {PageViewerContext} from '#web'
import {loadAgenciesOfYear} from '../../agencies.ts'
import {engagementBadge, formatEngagementNumber} from './engagement.page.ts'
import {
  type EngagementFilter,
  type ListedEngagement,
  listCarriedOverEngagements,
  listEngagements,
} from './engagement-list.store.ts'
import {engagementStates, engagementsPageSize} from './engagements.page.ts'

type Row = ListedEngagement & {carriedFrom?: number}

export async function buildEngagementListSource(
  db: Reader,
  {ability, t}: PageViewerContext,
  unitIds: readonly string[],
  filter: EngagementFilter,
): Promise<ListSource<Row>> {
  const agencies = await loadAgenciesOfYear(db, filter.year)
  return {
    columns: [
      {name: 'title', label: t('engagement.one'), value: (row) => row.title, sortOnly: true},
      {
        name: 'number',
        label: t('engagement.number'),
        kind: 'number',
        value: (row) => row.fiscalYear * 10_000 + row.number,
        exported: (row) => formatEngagementNumber(row, t),
        sortOnly: true,
      },
      {
        name: 'agency',
        label: t('followUp.column.agency'),
        value: (row) => row.agencyId,
        valueLabel: (id) => agencies.get(id)?.name ?? t('layout.none'),
      },
      {name: 'kind', label: t('audit.planForm.item.kind'), value: (row) => t(`audit.kind.${row.kind}`)},
      {
        name: 'state',
        label: t('audit.state.title'),
        value: (row) => row.state,
        valueLabel(value) {
          const state = engagementStates.find((each) => each === value)
          return state ? engagementBadge({state}, t).label : value
        },
        order: engagementStates,
      },
      {name: 'steppedOn', label: t('engagement.latest'), kind: 'day', value: (row) => row.steppedOn, sortOnly: true},
    ],
    async readAll() {
      const rows: Row[] = filter.isAllYears ? [] : [...(await listCarriedOverEngagements(db, ability, filter))]
      const limit = engagementsPageSize + 1
      for (let before: string | null = null; ; ) {
        const batch: Row[] = await listEngagements(db, ability, unitIds, filter, {before, limit, planning: null})
        rows.push(...batch)
        if (batch.length < limit) return rows
        before = batch.at(-1)?.id ?? null
      }
    },
  }
}
