import type {Translate} from '#core'
import {can} from '#core'
import {createObjectCache} from '#lib'
import type {PageViewerContext} from '#web'
import {buildPager, formModel, withQuery} from '#web'
import type {EngagementHeader} from '../engagement/engagement.store.ts'
import {engagementPath, engagementsPath} from '../engagement/engagement.ts'
import {engagementTabs} from '../engagement/engagement-tabs.page.ts'
import type {EngagementTable, WorkingPaperTable} from '../engagement/tables.ts'
import {type ListedWorkingPaper, workingPapersPageSize} from './paper-list.store.ts'
import {
  getWorkingPaperReadOnlyReason,
  paperReviewsPath,
  workingPaperPath,
  workingPaperStates,
  workingPapersPath,
} from './working-paper.ts'

/** The filter of the working paper list, as it appears in the query string. `notes` and `mine` are `yes` or absent. */
export type WorkingPaperFilter = {state?: WorkingPaperTable['state']; notes?: 'yes'; mine?: 'yes'; procedure?: string}

type IndexRead = {
  engagement: EngagementHeader
  writes: boolean
  rows: ListedWorkingPaper[]
  counts: Record<WorkingPaperTable['state'], number>
  filter: WorkingPaperFilter
  onFirst: boolean
}

const tones = {draft: 'neutral', prepared: 'attention', reviewed: 'good'} as const

export const workingPaperBadge = (state: WorkingPaperTable['state'], t: Translate) => ({
  label: t(`paper.state.${state}`),
  tone: tones[state],
})

/** The breadcrumbs above every page about an engagement's papers. */
export const workingPaperListCrumbs = ({id, title}: Pick<EngagementTable, 'id' | 'title'>, t: Translate) => [
  {label: t('paper.engagements'), href: engagementsPath},
  {label: title, href: engagementPath(id)},
  {label: t('paper.title'), href: workingPapersPath(id)},
]

/** The working papers of an engagement, ordered by reference. */
export function workingPapersPage(
  {engagement, writes, rows, counts, filter, onFirst}: IndexRead,
  reader: PageViewerContext,
) {
  const {t} = reader
  const path = workingPapersPath(engagement.id)
  const fields = Object.entries(filter)
  const shown = rows.slice(0, workingPapersPageSize)
  const last = shown.at(-1)
  const next =
    rows.length > workingPapersPageSize && last ? withQuery(path, {...filter, after: last.referenceKey}) : null
  const why = getWorkingPaperReadOnlyReason(engagement)
  const total = workingPaperStates.reduce((sum, state) => sum + counts[state], 0)
  return {
    title: t('paper.title'),
    tabs: engagementTabs(engagement, reader, 'papers'),
    crumbs: workingPaperListCrumbs(engagement, t).map((crumb, at) => (at === 2 ? {...crumb, href: null} : crumb)),
    lead: t('paper.lead', {total, ...counts}),
    why: why ? t(why.key) : null,
    filters: buildFilters(path, filter, t),
    chips: fields.map(([name, value]) => ({
      label: name === 'state' ? t(`paper.state.${value}`) : t(`paper.filter.${name}`),
      href: `${path}?${new URLSearchParams(fields.filter(([each]) => each !== name))}`,
    })),
    clear: path,
    items: buildRows(shown, t),
    next,
    total: fields.length === 0 ? total : null,
    pager: buildPager(onFirst ? null : withQuery(path, filter), next),
    review:
      counts.prepared > 0 && !why && can(reader.ability, 'review', 'Engagement', engagement)
        ? paperReviewsPath(engagement.id)
        : null,
    add: writes ? `${path}/new` : null,
    print: total > 0 ? `${path}/print` : null,
    empty: {
      why: t(fields.length > 0 ? 'paper.noneFound' : 'paper.none'),
      todo: fields.length === 0 && writes ? t('paper.noneTodo') : null,
      action:
        fields.length > 0
          ? {label: t('list.clear'), href: path}
          : writes
            ? {label: t('paper.new'), href: `${path}/new`}
            : null,
    },
  }
}

/** Caches the filter form's fields, which have few variants and are identical for all users. */
const cachedFields = createObjectCache<Translate, ReturnType<typeof makeFields>>(50)

function buildFilters(action: string, filter: WorkingPaperFilter, t: Translate) {
  const {procedure, ...chosen} = filter
  const hiddenFields = procedure ? [{name: 'procedure', value: procedure}] : []
  const fields = cachedFields(t, Object.entries(chosen).join(), () => makeFields(chosen, t))
  return {action, count: Object.keys(filter).length, keep: hiddenFields, fields}
}

const makeFields = (chosen: Omit<WorkingPaperFilter, 'procedure'>, t: Translate) =>
  formModel(
    {
      submission: null,
      fields: [
        {
          name: 'state',
          kind: 'select',
          label: 'paper.stateLabel',
          optional: true,
          blank: 'list.all',
          options: workingPaperStates.map((state) => ({value: state, label: t(`paper.state.${state}`)})),
        },
        {name: 'notes', kind: 'checkbox', label: 'paper.filter.notes', optional: true},
        {name: 'mine', kind: 'checkbox', label: 'paper.filter.mine', optional: true},
      ],
    },
    chosen,
    [],
    t,
  ).list

function buildRows(rows: ListedWorkingPaper[], t: Translate) {
  const badges = rowBadges(t)
  return rows.map((row) => ({
    id: row.id,
    href: workingPaperPath(row),
    reference: row.reference,
    title: row.title,
    state: badges[row.state],
    procedure: row.procedurePosition === null ? null : t('paper.procedureNumber', {number: row.procedurePosition}),
    preparer: row.preparerName,
    preparedOn: row.preparedOn,
    reviewer: row.reviewerName,
    openNotes: row.openNotes,
  }))
}

type Badges = Record<WorkingPaperTable['state'], ReturnType<typeof workingPaperBadge>>

const cachedBadges = createObjectCache<Translate, Badges>(1)

const rowBadges = (t: Translate): Badges =>
  cachedBadges(t, '', () => ({
    draft: workingPaperBadge('draft', t),
    prepared: workingPaperBadge('prepared', t),
    reviewed: workingPaperBadge('reviewed', t),
  }))
