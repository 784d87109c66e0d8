// The list of all open offices, with those that have waited longest for an audit first.
import {canSome} from '#core'
import {unitColumn, unitDirectory} from '#modules/personnel'
import {defineList, type ListColumn, type ListRequest, notApplicable, translatedCodes} from '#services/lists'
import {auditTabs, toListNavigation} from '../../audit-tabs.ts'
import {engagementPath} from '../../fieldwork/engagement/engagement.ts'
import {requireOwnAuditUnit} from '../../own-unit.ts'
import {listOfficeCoverage, type OfficeCoverage, officeKinds} from './coverage.store.ts'
import {auditSources, coverageGroups, coveragePath, coverageYears} from './coverage.ts'

const groupTones = {never: 'attention', long: 'attention', recent: 'good'}

const groupOf = ({yearsSince}: OfficeCoverage) =>
  yearsSince === null ? 'never' : yearsSince < coverageYears ? 'recent' : 'long'

async function buildColumns({deps, t}: ListRequest): Promise<ListColumn<OfficeCoverage>[]> {
  const named = (name: string) => ({name, label: t(`auditCoverage.column.${name}`)})
  const notApplicableLabel = t('auditCoverage.group.never')
  const yesOrNo = (name: string, test: (row: OfficeCoverage) => boolean): ListColumn<OfficeCoverage> => ({
    ...named(name),
    value: (row) => (test(row) ? 'yes' : 'no'),
    ...translatedCodes(['yes', 'no'], 'auditCoverage.answer', t),
  })
  const {groupings = [], ...agency} = unitColumn<OfficeCoverage>(await unitDirectory(deps.db), t, {
    name: 'agency',
    label: t('audit.agency'),
    unitOf: (row) => row.id,
  })
  return [
    {...agency, groupings: groupings.filter(({name}) => name === 'ministry')},
    {
      ...named('coverage'),
      value: groupOf,
      ...translatedCodes(coverageGroups, 'auditCoverage.group', t),
      tone: (row) => groupTones[groupOf(row)],
      remarks: (row) => [row.isUnderWay && t('auditCoverage.column.underWay')],
      width: 'nowrap',
    },
    {
      name: 'lastAuditedOn',
      label: t('audit.auditable.lastAuditedOn'),
      kind: 'day',
      value: ({last}) => last?.day ?? notApplicable,
      notApplicableLabel,
      href: ({last}) => (last?.engagementId ? engagementPath(last.engagementId) : null),
    },
    {
      ...named('source'),
      value: ({last}) => last?.source ?? notApplicable,
      notApplicableLabel,
      ...translatedCodes(auditSources, 'auditCoverage.source', t),
      under: 'lastAuditedOn',
    },
    {
      ...named('yearsSince'),
      kind: 'number',
      value: (row) => row.yearsSince ?? notApplicable,
      notApplicableLabel,
      sortOnly: true,
      averagedOnly: true,
      bands: [1, 2, 3, 5],
    },
    {...named('recentAudits'), kind: 'number', value: (row) => row.recentAudits},
    yesOrNo('inUniverse', (row) => row.isInUniverse),
    yesOrNo('underWay', (row) => row.isUnderWay),
    {
      name: 'kind',
      label: t('personnel.unit.kind'),
      value: (row) => row.kind,
      ...translatedCodes(officeKinds, 'personnel.unit.kinds', t),
    },
  ]
}

const keywords = 'ไม่เคยตรวจ ความครอบคลุม 3 ปี coverage never unaudited'

export const coverageList = defineList<OfficeCoverage>({
  path: coveragePath,
  title: 'auditCoverage.title',
  // An assessor reads the universe, but not the engagements outside the sample.
  allows: (ability) => canSome(ability, 'read', 'AuditUnit'),
  isGrouped: true,
  exports: true,
  area: 'audit',
  reports: [
    {title: 'auditCoverage.reports.notAudited', query: {'not.coverage': 'recent'}, keywords},
    {title: 'auditCoverage.reports.share', query: {countBy: 'coverage'}, keywords},
  ],
  async open(request) {
    const {deps, ability, today, t} = request
    const unit = await requireOwnAuditUnit(deps.db, ability, 'read', 'Auditable')
    const rows = (await listOfficeCoverage(deps.db, unit, today)).sort((one, other) =>
      (one.last?.day ?? '').localeCompare(other.last?.day ?? ''),
    )
    const count = (group: string) => rows.filter((row) => groupOf(row) === group).length
    return {
      columns: await buildColumns(request),
      shown: ['agency', 'coverage', 'lastAuditedOn', 'source', 'yearsSince', 'recentAudits', 'inUniverse'],
      readAll: () => rows,
      search: {},
      notes: [t('auditCoverage.note', {count: rows.length})],
      page: () => ({
        ...toListNavigation(auditTabs('coverage', ability, t)),
        lead: t('auditCoverage.lead', {
          count: rows.length,
          recent: count('recent'),
          long: count('long'),
          never: count('never'),
        }),
        empty: {why: t('auditCoverage.none')},
      }),
    }
  },
})
