// The engagements that a list covers, and the columns by which they can be sorted and counted.

import {can, canSome, type Reader} from '#core'
import {notFound} from '#lib'
import type {FormerListSource} from '#services/lists'
import type {PageViewerContext} from '#web'
import {auditUnitIds, loadAgenciesOfYear} from '../../agencies.ts'
import {listOwnAuditUnits} from '../../own-unit.ts'
import {loadRoundAgencyIds} from '../agency/engagement-agency.store.ts'
import {engagementBadge, formatEngagementNumber} from './engagement.page.ts'
import {
  type EngagementFilter,
  type ListedEngagement,
  listCarriedOverEngagements,
  listEngagementFiscalYears,
  listEngagements,
} from './engagement-list.store.ts'
import {engagementStates, engagementsPageSize, readEngagementFilter} from './engagements.page.ts'

type Row = ListedEngagement & {carriedFrom?: number}

/**
 * Finds the reader's audit units and reads the list's filter from a query. For a peer reviewer, the year defaults to the
 * latest year with an engagement to review.
 * @throws Refusal not-found
 */
export async function resolveEngagementList(
  db: Reader,
  {ability, today}: PageViewerContext,
  query: Record<string, string>,
) {
  if (!canSome(ability, 'read', 'Engagement')) throw notFound()
  const [unit] = await listOwnAuditUnits(db, ability, 'read', 'Engagement')
  const unitIds = (await auditUnitIds(db)).filter((unitId) => can(ability, 'read', 'Engagement', {unitId}))
  const {filter, before} = readEngagementFilter(query, today)
  if (!unit && query.year === undefined)
    filter.year = (await listEngagementFiscalYears(db, ability, unitIds))[0] ?? filter.year
  return {unit, unitIds, filter, before}
}

export async function buildEngagementListSource(
  db: Reader,
  {ability, t}: PageViewerContext,
  unitIds: readonly string[],
  filter: EngagementFilter,
): Promise<FormerListSource<Row>> {
  const agencies = await loadAgenciesOfYear(db, filter.year)
  const rounds = await loadRoundAgencyIds(db)
  return {
    columns: [
      {name: 'title', label: t('engagement.one'), value: (row) => row.title, sortOnly: true},
      {
        name: 'number',
        label: t('engagement.number'),
        kind: 'number',
        value: (row) => row.fiscalYear * 10_000 + row.number,
        text: (row) => formatEngagementNumber(row, t),
        sortOnly: true,
      },
      {
        name: 'agency',
        label: t('followUp.column.agency'),
        value: (row) => rounds.get(row.id)?.join() ?? row.agencyId,
        valueLabel: (ids) =>
          ids
            .split(',')
            .map((id) => agencies.get(id)?.name ?? t('layout.none'))
            .join(', '),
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
      for (let before: string | null = null; ;) {
        const batch: Row[] = await listEngagements(db, ability, unitIds, filter, {before, limit, planning: null})
        rows.push(...batch)
        if (batch.length < limit) return rows
        before = batch.at(-1)?.id ?? null
      }
    },
  }
}
