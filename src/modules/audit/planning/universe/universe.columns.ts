// The columns of the list of a year's audit universe.
import {unitColumn, unitDirectory} from '#modules/personnel'
import {type ListColumn, type ListRequest, notApplicable, translatedCodes} from '#services/lists'
import {fiscalYearEnd} from '#thai'
import {agenciesById} from '../../agencies.ts'
import {budgetSources, classifyRiskScore, type PlanningBasis} from '../plan/planning-basis.ts'
import {riskBadge} from './auditable.page.ts'
import {auditableKinds, riskLevels} from './auditable.ts'
import type {ExportedAuditable, ListedAuditable} from './auditable-list.store.ts'
import {type AuditableAreaAuditHistory, sumExternalFindingAmounts} from './track-record.ts'
import {followedUpFindingsColumn, type UniverseField, universeColumns} from './universe-columns.ts'

export type UniverseRow = ListedAuditable & Partial<ExportedAuditable> & {history: AuditableAreaAuditHistory}

type Column = ListColumn<UniverseRow>

/** The import reads the workbook, so these columns keep their places. */
export const exportedUniverseColumns = [
  ...['agency', 'kind', 'name', 'source', 'budget', 'disbursed', 'contract', 'lastAuditedOn', 'openFindings', 'detail'],
  ...['risk', 'followed', 'others', 'othersMoney', 'atAgency', 'atAgencyMoney'],
]

export async function buildUniverseColumns(
  request: ListRequest,
  year: number,
  basis: PlanningBasis,
): Promise<Column[]> {
  const {deps, query, purpose, lang, t} = request
  const agencies = await agenciesById(deps.db)
  // The import finds its columns by their Thai headings, also in an English workbook.
  const hasImportHeadings = lang === 'th' || (purpose === 'export' && !query.countBy)
  const imported = [...universeColumns, followedUpFindingsColumn]
  const named = (name: string, key: string, field = name as UniverseField) => ({
    name,
    label: (hasImportHeadings && imported.find((column) => column.field === field)?.heading) || t(key),
  })
  const ofOtherBodies = (name: string, part: 'others' | 'othersAtAgency'): Column[] => [
    {
      name,
      label: t(`track.sheet.${name}`),
      kind: 'number',
      value: ({history}) => history[part].length,
      sortOnly: true,
      averagedOnly: part === 'othersAtAgency',
    },
    {
      name: `${name}Money`,
      label: t(`track.sheet.${name}Money`),
      kind: 'money',
      value: ({history}) => sumExternalFindingAmounts(history[part]),
      averagedOnly: part === 'othersAtAgency',
    },
  ]
  return [
    {
      ...named('name', 'audit.auditable.name'),
      value: (row) => row.name,
      remarks: (row) => [agencies.get(row.agencyId)?.closedOn && t('audit.agencyClosed')],
      sortOnly: true,
      width: 'wide',
    },
    {
      ...unitColumn<UniverseRow>(await unitDirectory(deps.db, fiscalYearEnd(year)), t, {
        ...named('agency', 'audit.agency', 'agencyId'),
        unitOf: (row) => row.agencyId,
      }),
      under: 'name',
    },
    {
      ...named('kind', 'audit.auditable.kindLabel'),
      value: (row) => row.kind,
      ...translatedCodes(auditableKinds, 'audit.auditable.kind', t),
      isSelfExplanatory: true,
    },
    {
      ...named('source', 'audit.sourceLabel', 'budgetSource'),
      value: (row) => row.budgetSource,
      ...translatedCodes(budgetSources, 'audit.source', t),
      remarks: (row) => [row.withinRemit !== 1 && t('audit.universe.outside')],
    },
    {...named('budget', 'audit.auditable.budget'), kind: 'money', value: (row) => row.budget, summed: true},
    {...named('disbursed', 'audit.auditable.disbursed'), kind: 'money', value: (row) => row.disbursed ?? null},
    {...named('contract', 'audit.auditable.contract'), value: (row) => row.contract ?? null, sortOnly: true},
    {
      ...named('lastAuditedOn', 'audit.auditable.lastAuditedOn'),
      kind: 'day',
      value: ({history}) => history.lastAuditedOn ?? notApplicable,
      notApplicableLabel: t('audit.auditable.never'),
      remarks: ({history: {openFindings: count}}) => [count > 0 && t('track.open', {count})],
    },
    {
      ...named('openFindings', 'audit.auditable.openFindings'),
      kind: 'number',
      value: ({history}) => history.openFindings,
      sortOnly: true,
    },
    {...named('detail', 'audit.auditable.detail'), value: (row) => row.detail ?? null, sortOnly: true},
    {
      name: 'risk',
      label: t('audit.risk.score'),
      kind: 'number',
      value: ({risk}) => (risk === null ? null : risk / 100),
      format: (score) => riskBadge(Math.round(score * 100), basis, t)?.label ?? '',
      tone: ({risk}) => riskBadge(risk, basis, t)?.tone ?? null,
      unrecordedLabel: t('audit.level.none'),
      sortOnly: true,
      averagedOnly: true,
    },
    {
      ...named('followed', 'audit.universe.followed'),
      kind: 'number',
      value: ({history}) => history.followed,
      sortOnly: true,
    },
    ...ofOtherBodies('others', 'others'),
    ...ofOtherBodies('atAgency', 'othersAtAgency'),
    {
      name: 'level',
      label: t('audit.risk.level'),
      value: ({risk}) => (risk === null ? 'none' : classifyRiskScore(risk, basis)),
      ...translatedCodes(riskLevels, 'audit.level', t),
    },
    {
      name: 'remit',
      label: t('audit.universe.remit'),
      value: (row) => (row.withinRemit === 1 ? 'within' : 'outside'),
      ...translatedCodes(['within', 'outside'], 'audit.universe', t),
    },
  ]
}
