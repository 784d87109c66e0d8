// The working papers of an engagement, ordered by reference.
import {can, type Translate} from '#core'
import {defineList, type ListColumn, type ListFilter, type ListQuery, readPages} from '#services/lists'
import {buildTranslatedOptions} from '#web'
import {choiceFilter, idFilter, readFilters} from '#web/fields'
import {engagementTabs} from '../engagement/engagement-tabs.page.ts'
import {workingPaperBadge, workingPaperListCrumbs} from './paper-index.page.ts'
import {
  countWorkingPapersByState,
  type ListedWorkingPaper,
  listWorkingPapers,
  selectWorkingPaperCounts,
} from './paper-list.store.ts'
import {loadEngagementHeaderWithAccess} from './read-paper.ts'
import {listProcedureOptions} from './working-paper.store.ts'
import {
  getWorkingPaperReadOnlyReason,
  paperReviewsPath,
  workingPaperPath,
  workingPaperStates,
  workingPapersPath,
} from './working-paper.ts'

const cursorPattern = /^[A-Z]{1,4}-\d{4}\.\d{3}$/

const buildColumns = (t: Translate): ListColumn<ListedWorkingPaper>[] => [
  {
    name: 'paper',
    label: t('paper.one'),
    value: (row) => row.referenceKey,
    text: (row) => `${row.reference} ${row.title}`,
    sortOnly: true,
  },
  {
    name: 'procedure',
    label: t('paper.procedure'),
    kind: 'number',
    value: (row) => row.procedurePosition,
    text: (row) => t('paper.procedureNumber', {number: row.procedurePosition ?? 0}),
    under: 'paper',
  },
  {
    name: 'state',
    label: t('paper.stateLabel'),
    value: (row) => row.state,
    text: (row) => t(`paper.state.${row.state}`),
    order: workingPaperStates,
    tone: (row) => workingPaperBadge(row.state, t).tone,
    width: 'nowrap',
  },
  {name: 'preparer', label: t('paper.preparer'), value: (row) => row.preparerName},
  {name: 'preparedOn', label: t('paper.signedOn'), kind: 'day', value: (row) => row.preparedOn, under: 'preparer'},
  {name: 'reviewer', label: t('paper.reviewer'), value: (row) => row.reviewerName},
  {name: 'openNotes', label: t('paper.openNotes'), kind: 'number', value: (row) => row.openNotes},
]

type Parent = Awaited<ReturnType<typeof loadEngagementHeaderWithAccess>>

export const workingPaperList = defineList<ListedWorkingPaper, Parent>({
  path: workingPapersPath(':id'),
  title: 'paper.title',
  allows: () => true,
  load: loadEngagementHeaderWithAccess,
  isGrouped: false,
  exports: false,
  view: 'audit/paper/index',
  open(request, {engagement, writes}) {
    const {deps, ability, actor, query, t} = request
    const path = workingPapersPath(engagement.id)
    const filter = readFilters(query, {
      state: choiceFilter(workingPaperStates),
      notes: choiceFilter(['yes']),
      mine: choiceFilter(['yes']),
      procedure: idFilter,
    })
    const mine = filter.mine ? (actor.accountId ?? '') : undefined
    const selection = {...filter, engagementId: engagement.id, unitId: engagement.unitId, mine}

    async function readPage(position: ListQuery, limit: number) {
      const after = cursorPattern.test(position.after ?? '') ? position.after : undefined
      const rows = await listWorkingPapers(deps.db, ability, {...selection, after}, limit + 1)
      const last = rows.length > limit ? rows[limit - 1] : undefined
      const total = after === undefined && !last ? rows.length : null
      return {rows: rows.slice(0, limit), next: last ? {after: last.referenceKey} : null, total}
    }

    async function loadFilters(): Promise<ListFilter[]> {
      const yes = [{value: 'yes', label: t('paper.filter.onlyThose')}]
      const procedures = (await listProcedureOptions(deps.db, engagement.id)).map(({id, position, subject}) => ({
        value: id,
        label: `${t('paper.procedureNumber', {number: position})} ${subject}`,
      }))
      return [
        {
          name: 'state',
          label: 'paper.stateLabel',
          options: buildTranslatedOptions(workingPaperStates, 'paper.state', t),
        },
        {name: 'notes', label: 'paper.filter.notes', options: yes},
        {name: 'mine', label: 'paper.filter.mine', options: yes},
        {name: 'procedure', label: 'paper.filter.procedure', options: procedures},
      ]
    }

    return {
      columns: buildColumns(t),
      readPage,
      readAll: async () => (await Array.fromAsync(readPages(readPage))).flat(),
      href: workingPaperPath,
      filters: loadFilters,
      async page({rows, total: listed, isPlain}) {
        const counts =
          isPlain && listed === rows.length
            ? countWorkingPapersByState(rows)
            : await selectWorkingPaperCounts(deps.db, engagement.id)
        const total = counts.draft + counts.prepared + counts.reviewed
        const why = getWorkingPaperReadOnlyReason(engagement)
        const add = writes ? {label: t('paper.new'), href: `${path}/new`} : null
        const reviews = counts.prepared > 0 && !why && can(ability, 'review', 'Engagement', engagement)
        return {
          above: workingPaperListCrumbs(engagement, t).slice(0, -1),
          lead: t('paper.lead', {total, ...counts}),
          add,
          links: [
            reviews && {label: t('stage.form.paperReviews.title'), href: paperReviewsPath(engagement.id)},
            total > 0 && {label: t('paper.printIndex'), href: `${path}/print`},
          ],
          empty: {why: t('paper.none'), todo: writes ? t('paper.noneTodo') : null, action: add},
          slots: {why: why && t(why.key), engagementTabs: engagementTabs(engagement, request, 'papers')},
        }
      },
    }
  },
})
