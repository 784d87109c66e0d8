// The register of external assessors, with the independence of each as of today.
import {canSome} from '#core'
import {defineList} from '#services/lists'
import {qualityPath, qualityTabs} from '../quality-tabs.ts'
import {loadAssessorConflicts, visibleAssessors} from './assessor.store.ts'
import {assessorPath, assessorSubject, assessorsPath} from './assessor.ts'
import {assessorIndependenceBadge, qualificationLabels} from './assessor-text.page.ts'
import type {AssessorTable} from './tables.ts'

export const assessorList = defineList<AssessorTable>({
  path: assessorsPath,
  title: 'assessor.many',
  allows: (ability) => canSome(ability, 'read', assessorSubject),
  isGrouped: false,
  exports: false,
  async open({deps: {db}, ability, today, t}) {
    const rows = await visibleAssessors(db, ability)
    const conflicts = new Map<string, Awaited<ReturnType<typeof loadAssessorConflicts>>>()
    for (const [unitId, own] of Map.groupBy(rows, (row) => row.unitId))
      conflicts.set(unitId, await loadAssessorConflicts(db, unitId, own, today))
    const badgeOf = ({id, unitId}: AssessorTable) => assessorIndependenceBadge(conflicts.get(unitId)?.get(id) ?? [], t)
    const named = (name: string) => ({name, label: t(`assessor.field.${name}`), sortOnly: true})
    const add = canSome(ability, 'edit', assessorSubject)
      ? {label: t('assessor.form.new.title'), href: `${assessorsPath}/new`}
      : null
    return {
      columns: [
        {...named('name'), value: (row) => row.name},
        {...named('office'), value: (row) => row.office},
        {...named('post'), value: (row) => row.post, under: 'office'},
        {...named('qualifications'), value: (row) => qualificationLabels(row, t).join(' · ')},
        {
          name: 'independence',
          label: t('assessor.standingTitle'),
          value: (row) => badgeOf(row).label,
          tone: (row) => badgeOf(row).tone,
        },
      ],
      readAll: () => rows,
      href: ({id}) => assessorPath(id),
      page: () => ({
        above: [{label: t('quality.nav'), href: qualityPath}],
        tabs: qualityTabs('assessors', ability, t).tabs,
        lead: t('assessor.lead', {count: rows.length}),
        add,
        empty: {why: t('assessor.none'), todo: add && t('assessor.noneTodo'), action: add},
      }),
    }
  },
})
