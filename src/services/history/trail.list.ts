// The audit trail: the events of the records that the reader may see, newest first. It is only read page by page.
import {canSome, type RecordKind, recordKinds} from '#core'
import {createObjectCache} from '#lib'
import {defineList, instantValues, type ListColumn, type ListFilter, type ListRequest} from '#services/lists'
import type {Lang} from '#thai'
import type {Option} from '#web'
import {parseBeforeCursor, parseTrailFilter, type TrailFilter, trailFilterParameters, trailPath} from './filter.ts'
import {describeEventType, listFilterableEventTypes} from './text.ts'
import {type ListedEvent, readTrailPage} from './trail.read.ts'

const maxLabelsInRow = 4

function buildColumns({lang, t}: ListRequest): ListColumn<ListedEvent>[] {
  function summariseFields({fields}: ListedEvent): string {
    const count = fields.length - maxLabelsInRow
    return [...fields.slice(0, maxLabelsInRow), ...(count > 0 ? [t('trail.more', {count})] : [])].join(' · ')
  }
  return [
    {name: 'what', label: t('trail.what'), value: (event) => event.what},
    {name: 'fields', label: t('trail.changedFields'), value: summariseFields, under: 'what'},
    {
      name: 'record',
      label: t('trail.record'),
      value: ({record}) => record.name ?? record.kind,
      remarks: ({record}) => [record.name !== null && record.kind],
    },
    {
      name: 'who',
      label: t('trail.who'),
      value: (event) => event.who,
      width: 'wide',
      remarks: ({actingFor}) => [actingFor && t('layout.actingFor', {name: actingFor})],
    },
    {name: 'at', label: t('trail.when'), ...instantValues((event: ListedEvent) => event.at, lang)},
  ]
}

const buildSortedOptions = (values: string[], textOf: (value: string) => string, lang: Lang): Option[] =>
  values.map((value) => ({value, label: textOf(value)})).sort((a, b) => a.label.localeCompare(b.label, lang))

/** Caches the filter options for the hundreds of event types, which are the same for every user. */
const cachedTypes = createObjectCache<Map<string, RecordKind>, Option[]>(2)

/**
 * A chosen record or account is named only after an event that the reader may see.
 * @param isForm whether all options are needed, and not only the labels of the chosen ones
 */
function listFilters(request: ListRequest, filter: TrailFilter, isForm: boolean, event: ListedEvent | undefined) {
  const {deps, ability, actor, lang, t} = request
  const kinds = recordKinds(deps)
  const subjects = isForm ? [...kinds.keys()].filter((subject) => kinds.get(subject)?.readable(deps.db, ability)) : []
  const types = isForm
    ? cachedTypes(kinds, lang, () =>
        buildSortedOptions(listFilterableEventTypes(kinds.values()), (type) => describeEventType(type, t), lang),
      )
    : []
  const withChosen = (options: Option[], value: string | null, labelOf: (value: string) => string) =>
    value === null || options.some((option) => option.value === value)
      ? options
      : [{value, label: labelOf(value)}, ...options]
  const describeSubject = (subject: string) => t(kinds.get(subject)?.label ?? 'trail.otherKind')
  const accountName = filter.account === actor.accountId ? t('trail.mine') : (event?.who ?? t('trail.oneAccount'))
  return [
    filter.id === null
      ? {
          name: 'subject',
          label: 'trail.kind',
          options: withChosen(buildSortedOptions(subjects, describeSubject, lang), filter.subject, describeSubject),
        }
      : {
          name: 'id',
          label: 'trail.record',
          options: [{value: filter.id, label: event?.record.name ?? t('trail.oneRecord')}],
        },
    {name: 'type', label: 'trail.type', options: withChosen(types, filter.type, (type) => describeEventType(type, t))},
    filter.account !== null && {
      name: 'account',
      label: 'trail.who',
      options: [{value: filter.account, label: accountName}],
    },
    {name: 'who', kind: 'text', label: 'trail.whoName'},
    {name: 'fromDay', kind: 'date', label: 'trail.fromDay'},
    {name: 'toDay', kind: 'date', label: 'trail.toDay'},
  ] satisfies (ListFilter | false)[]
}

export const trailList = defineList<ListedEvent>({
  path: '/trail',
  title: 'trail.title',
  allows: () => true,
  isGrouped: false,
  exports: false,
  open(request) {
    const {deps, caller, actor, ability, query, lang, t} = request
    const {filter, problems} = parseTrailFilter(query)
    let firstEvent: ListedEvent | undefined
    return {
      columns: buildColumns(request),
      problems,
      async readPage({before}, limit) {
        const page = await readTrailPage(deps, caller, lang, {filter, before: parseBeforeCursor(before), limit})
        firstEvent = page.rows[0]
        return page
      },
      href: (event) => event.href,
      filters: () => listFilters(request, filter, query.panel === 'filters' || problems.length > 0, firstEvent),
      page: () => ({
        lead: t(filter.id === null ? 'trail.lead' : 'trail.leadRecord'),
        links: [
          filter.account === null &&
            actor.accountId && {
              label: t('trail.onlyMine'),
              href: trailPath([...trailFilterParameters(filter), ['account', actor.accountId]]),
            },
          canSome(ability, 'read', 'Seal') && {label: t('seal.title'), href: '/seals'},
        ],
        empty: {why: t('trail.none'), todo: t('trail.noneWhy')},
      }),
    }
  },
})
