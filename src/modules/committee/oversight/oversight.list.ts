// The projects that a good governance committee oversees in a fiscal year, or in all years.
import {can, canSome, type Deps, type Translate} from '#core'
import {notFound, orNotFound, pluckIds} from '#lib'
import {defineList, type ListColumn, type ListRequest, notApplicable} from '#services/lists'
import {fiscalYearOf} from '#thai'
import {type Ctx, idParam, loadPriorYearBacklogCard} from '#web'
import {readYearFilter} from '#web/fields'
import {committees} from '../committee/committee.store.ts'
import {committeeCrumbs} from '../committee/committee.ts'
import type {CommitteeTable} from '../tables.ts'
import {listSentOversightLetters} from './letter.store.ts'
import {filterVisitsWithUnreportedFindings} from './letter.ts'
import {canEditOversightNow} from './oversight.page.ts'
import {listOversightProjects, listOversightVisits} from './oversight.store.ts'
import {isOversightCommittee, oversightPlanPath, oversightYearPath, projectPath, projectSubject} from './oversight.ts'
import type {OversightProjectTable} from './tables.ts'

/** A project's outstanding work: a visit's finding has to be reported, or a letter still awaits its answer. */
const workLabels: Record<string, string> = {report: 'oversight.mustTell', answer: 'oversight.awaitsAnswer'}

type Row = OversightProjectTable & {visits: number; lastVisitedOn: string | null; work: 'report' | 'answer' | null}

/**
 * Loads the committee in the URL. Throws not-found unless it is a good governance committee whose projects the user may
 * read.
 */
export async function requireOversightCommittee(ctx: Ctx, {db}: Deps): Promise<CommitteeTable> {
  const {ability} = ctx.state.caller
  const committee = orNotFound(await committees.one(db, ability, idParam(ctx)))
  const {id: committeeId, unitId} = committee
  if (!isOversightCommittee(committee) || !can(ability, 'read', projectSubject, {committeeId, unitId})) throw notFound()
  return committee
}

async function withWork({deps: {db}, ability}: ListRequest, projects: OversightProjectTable[]): Promise<Row[]> {
  const visitsOf = Map.groupBy(await listOversightVisits(db, ability, pluckIds(projects)), (it) => it.projectId)
  const lettersOf = Map.groupBy(await listSentOversightLetters(db, pluckIds(projects)), (it) => it.projectId)
  return projects.map((project) => {
    const visits = visitsOf.get(project.id) ?? []
    const letters = lettersOf.get(project.id) ?? []
    const mustReport = filterVisitsWithUnreportedFindings(visits, letters).length > 0
    const work = mustReport ? 'report' : letters.some(({answeredOn}) => answeredOn === null) ? 'answer' : null
    return {...project, visits: visits.length, lastVisitedOn: visits[0]?.visitedOn ?? null, work}
  })
}

const formatWork = (work: string, t: Translate) => (Object.hasOwn(workLabels, work) ? t(workLabels[work] ?? '') : work)

const buildColumns = (t: Translate): ListColumn<Row>[] => [
  {name: 'name', label: t('oversight.project.one'), value: (row) => row.name, sortOnly: true, width: 'widest'},
  {name: 'agency', label: t('oversight.field.agency'), value: (row) => row.agency, under: 'name'},
  {name: 'budgetSource', label: t('oversight.field.budgetSource'), value: (row) => row.budgetSource},
  {name: 'budget', label: t('oversight.field.budget'), kind: 'money', value: (row) => row.budget, summed: true},
  {name: 'visits', label: t('oversight.visits'), kind: 'number', value: (row) => row.visits},
  {
    name: 'lastVisitedOn',
    label: t('oversight.lastVisit'),
    kind: 'day',
    value: (row) => row.lastVisitedOn ?? notApplicable,
    notApplicableLabel: t('oversight.notVisited'),
  },
  {
    name: 'work',
    label: t('oversight.todo'),
    value: (row) => row.work ?? notApplicable,
    valueLabel: (work) => formatWork(work, t),
    notApplicableLabel: t('oversight.nothingToDo'),
    order: Object.keys(workLabels),
    tone: (row) => (row.work === 'report' ? 'attention' : 'info'),
  },
  {
    name: 'fiscalYear',
    label: t('list.fiscalYear'),
    value: (row) => String(row.fiscalYear),
    valueLabel: (year) => (/^\d{4}$/.test(year) ? t('list.ofYear', {year}) : year),
  },
]

export const oversightProjectList = defineList<Row, CommitteeTable>({
  path: oversightPlanPath(':id'),
  title: 'oversight.title',
  allows: (ability) => canSome(ability, 'read', projectSubject),
  load: requireOversightCommittee,
  isGrouped: true,
  exports: true,
  view: 'committee/oversight/plan',
  liftedDefaults: {year: 'dates'},
  async open(request, committee) {
    const {deps, ability, query, today, t} = request
    const isAllYears = query.year === 'all'
    const year = (!isAllYears && readYearFilter(query)) || fiscalYearOf(today)
    const path = oversightPlanPath(committee.id)
    const all = await listOversightProjects(deps.db, ability, {committeeId: committee.id, fiscalYear: null})
    const rows = await withWork(request, isAllYears ? all : all.filter(({fiscalYear}) => fiscalYear === year))
    const add = canEditOversightNow(committee, request)
      ? {label: t('oversight.choose.title'), href: `${path}/new?year=${year}`}
      : null

    async function listUnfinishedEarlier() {
      const earlier = all.filter(({fiscalYear}) => fiscalYear < year)
      return (await withWork(request, earlier)).flatMap(({id, name, fiscalYear, work}) =>
        work
          ? {
              label: name,
              note: `${t('list.ofYear', {year: fiscalYear})} · ${formatWork(work, t)}`,
              href: projectPath(id),
            }
          : [],
      )
    }

    return {
      columns: buildColumns(t),
      shown: ['name', 'agency', 'budgetSource', 'budget', 'visits', 'lastVisitedOn', 'work'],
      readAll: () => rows,
      href: ({id}) => projectPath(id),
      ...(!isAllYears && {title: `${t('oversight.title')} ${t('list.ofYear', {year})}`}),
      page: async () => ({
        above: committeeCrumbs(committee, t),
        lead: isAllYears
          ? null
          : t('oversight.lead', {year, count: rows.length, visited: rows.filter(({visits}) => visits > 0).length}),
        add,
        years: [
          {label: t('meeting.allYears'), href: `${path}?year=all`, current: isAllYears},
          ...[...new Set([year, fiscalYearOf(today), ...all.map(({fiscalYear}) => fiscalYear)])].map((each) => ({
            year: each,
            href: oversightYearPath(committee.id, each),
            current: !isAllYears && each === year,
          })),
        ],
        links: [1, 2].map((half) => ({
          label: t(`oversight.report.half${half}`, {year}),
          href: `${path}/report?year=${year}&half=${half}`,
        })),
        empty: {why: t('oversight.none', {year}), todo: add && t('oversight.noneTodo'), action: add},
        slots: {earlier: isAllYears ? null : await loadPriorYearBacklogCard(year, request, listUnfinishedEarlier)},
      }),
    }
  },
})
