// The risks in the province's risk plans, with their measures and results.
import {canSome} from '#core'
import {calculateMatrixRiskLevel, matrixRiskThresholds} from '#modules/audit'
import {defineList, fiscalYearColumn, type ListColumn, notApplicable, translatedCodes} from '#services/lists'
import {fiscalYearFilter, listRelativeYearOptions, readFilters} from '#web/fields'
import {improvementProgressStatuses, plannedRisksPath, riskPlanPath, riskPlanSubject} from '../control.ts'
import {controlHomeCrumb} from '../forms.ts'
import {listVisiblePlannedRisks} from './plan.store.ts'
import {riskKinds, riskLevelTones, riskResponses} from './plan.ts'

type Row = Awaited<ReturnType<typeof listVisiblePlannedRisks>>[number]
type Column = ListColumn<Row>

const levels = Object.keys(riskLevelTones)

const levelOf = (likelihood: number | null, impact: number | null) =>
  likelihood === null || impact === null ? null : calculateMatrixRiskLevel({likelihood, impact}).level

export const plannedRiskList = defineList<Row>({
  path: plannedRisksPath,
  title: 'control.risks',
  allows: (ability) => canSome(ability, 'read', riskPlanSubject),
  isGrouped: true,
  exports: true,
  area: 'governance',
  reports: [
    {
      title: 'control.reports.risksByLevel',
      query: {year: 'this', countBy: 'level,progress'},
      keywords: 'ความเสี่ยงสูง มาตรการ ความคืบหน้า high measures',
    },
  ],
  open({deps: {db}, ability, query, today, t}) {
    const {year} = readFilters(query, {year: fiscalYearFilter(today)})
    const named = (name: string) => ({name, label: t(`control.field.${name}`)})
    const level = (name: string, read: (row: Row) => ReturnType<typeof levelOf>): Column => ({
      ...named(name),
      ...translatedCodes(levels, 'matrix.levelName', t),
      value: read,
      tone: (row) => riskLevelTones[read(row) ?? 'low'],
    })
    return {
      columns: [
        {...named('risk'), value: (row) => row.risk, sortOnly: true, width: 'widest'},
        {...named('kind'), ...translatedCodes(riskKinds, 'control.kind', t), value: (row) => row.kind, under: 'risk'},
        fiscalYearColumn(t),
        {...named('process'), value: (row) => row.process, sortOnly: true},
        {...named('likelihood'), kind: 'number', value: (row) => row.likelihood, averagedOnly: true},
        {...named('impact'), kind: 'number', value: (row) => row.impact, averagedOnly: true},
        level('level', (row) => levelOf(row.likelihood, row.impact)),
        {...named('response'), ...translatedCodes(riskResponses, 'control.response', t), value: (row) => row.response},
        {...named('measure'), value: (row) => row.measure, sortOnly: true},
        {...named('owner'), value: (row) => row.owner},
        {...named('dueOn'), kind: 'day', value: (row) => row.dueOn ?? notApplicable},
        {
          ...named('progress'),
          ...translatedCodes(improvementProgressStatuses, 'control.progress', t),
          value: (row) => row.progress,
        },
        level('levelAfter', (row) => levelOf(row.likelihoodAfter, row.impactAfter)),
        {...named('approvedOn'), kind: 'day', value: (row) => row.approvedOn ?? notApplicable},
      ],
      readAll: async () =>
        (await listVisiblePlannedRisks(db, ability)).filter(({fiscalYear}) => !year || fiscalYear === year),
      filters: () => [{name: 'year', label: 'list.relativeYear', options: listRelativeYearOptions(today, t)}],
      shown: ['risk', 'kind', 'fiscalYear', 'level', 'owner', 'dueOn', 'progress'],
      href: ({planId}) => riskPlanPath(planId),
      uncounted: {column: 'approvedOn', label: t('control.unapprovedRisks'), test: (row) => row.approvedOn === null},
      notes: [t('control.levels', matrixRiskThresholds)],
      page: () => ({above: [controlHomeCrumb(t)], empty: {why: t('control.none.risks')}}),
    }
  },
})
