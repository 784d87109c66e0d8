// The register of the resolutions that the reader may see, the latest first.

import {canSome, type Translate} from '#core'
import {
  buildUncountedListExportEvent,
  defineList,
  type ListColumn,
  notApplicable,
  translatedCodes,
} from '#services/lists'
import {listSearchReadings} from '#services/search'
import {createStartDateFinder} from '#services/settings'
import {buildTranslatedOptions} from '#web'
import {choiceFilter, idFilter, readFilters} from '#web/fields'
import {agendaItemKinds, agendaItemPath} from '../agenda/agenda-item.ts'
import {committeeColumn, loadCommitteeFilter, meetingNumberColumn, pageByDate} from '../meeting/list-parts.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import {formatResolutionText, hasVoteCount} from '../resolution/resolution-wording.ts'
import {earliestMeetingDatesSource} from '../statistics/statistics.store.ts'
import {type ResolutionRow, visibleResolutions} from './register.store.ts'
import {buildRegisterTabs, isSecretMatter, resolutionsPath} from './register.ts'

const outcomeLabels: Record<string, string> = {
  carried: 'resolutions.carried',
  lost: 'resolutions.lost',
  minutes: 'resolution.outcome.minutes',
}

/** Paper minutes do not say whether a motion was carried. */
const outcomeOf = ({way, carried}: ResolutionRow) => (way === 'minutes' ? way : carried === 1 ? 'carried' : 'lost')

const buildColumns = (t: Translate): ListColumn<ResolutionRow>[] => [
  {name: 'title', label: t('resolutions.matter'), value: (row) => row.title, sortOnly: true, width: 'widest'},
  committeeColumn(t),
  meetingNumberColumn(t),
  {name: 'resolvedOn', label: t('resolutions.resolvedOn'), kind: 'day', value: (row) => row.resolvedOn},
  {
    name: 'outcome',
    label: t('resolutions.outcome'),
    value: outcomeOf,
    valueLabel: (key) => (Object.hasOwn(outcomeLabels, key) ? t(outcomeLabels[key] ?? '') : key),
    order: Object.keys(outcomeLabels),
    tone: (row) => (outcomeOf(row) === 'carried' ? 'good' : 'neutral'),
  },
  {
    name: 'text',
    label: t('resolutions.wording'),
    value: (row) => formatResolutionText(row, t),
    under: 'title',
    sortOnly: true,
  },
  {
    name: 'kind',
    label: t('resolutions.kind'),
    value: (row) => row.kind,
    ...translatedCodes(agendaItemKinds, 'agenda.kind', t),
  },
  ...(['votesFor', 'votesAgainst', 'abstained'] as const).map(
    (name): ListColumn<ResolutionRow> => ({
      name,
      label: t(`resolutions.votes.${name}`),
      kind: 'number',
      value: (row) => (hasVoteCount(row) ? row[name] : row.way === 'minutes' ? null : notApplicable),
      sortOnly: true,
      averagedOnly: true,
    }),
  ),
]

export const resolutionList = defineList<ResolutionRow>({
  path: resolutionsPath,
  title: 'resolutions.title',
  allows: (ability) => canSome(ability, 'read', resolutionSubject),
  isGrouped: true,
  exports: true,
  area: 'committees',
  coverage: {wholeFor: ['committee-secretary'], note: 'list.covers.committees'},
  recordsBegin: createStartDateFinder(earliestMeetingDatesSource),
  reports: [
    {
      title: 'resolutions.reports.byOutcome',
      query: {'in.resolvedOn': 'thisFiscalYear', countBy: 'committee,outcome'},
      keywords: 'มติที่ประชุม เห็นชอบ ไม่ผ่าน carried defeated',
    },
  ],
  async open(request) {
    const {deps, ability, query, purpose, t} = request
    const {committee, kind} = readFilters(query, {committee: idFilter, kind: choiceFilter(agendaItemKinds)})
    const filter = {
      readings: await listSearchReadings(deps, ability, query.q?.trim().slice(0, 200) ?? ''),
      ...(committee && {committeeId: committee}),
      ...(kind && {kind}),
      // A program never gets the resolution of a secret item.
      ...(purpose === 'api' && {secrecy: 'open'}),
    }
    const read = (range: {limit: number}) => visibleResolutions(deps.db, ability, {...filter, ...range})
    const searchesPeople = canSome(ability, 'edit', resolutionSubject)
    return {
      columns: buildColumns(t),
      shown: ['title', 'text', 'committee', 'meeting', 'resolvedOn', 'outcome'],
      readAll: () => read({limit: Number.MAX_SAFE_INTEGER}),
      readPage: pageByDate('after', read, ({resolvedOn}) => resolvedOn),
      isSecretRow: isSecretMatter,
      href: ({itemId, meetingId}) => agendaItemPath({id: itemId, meetingId}),
      search: {hint: searchesPeople ? 'resolutions.searchPeopleHelp' : 'resolutions.searchHelp', isOwn: true},
      filters: async () => [
        await loadCommitteeFilter(request),
        {name: 'kind', label: 'resolutions.kind', options: buildTranslatedOptions(agendaItemKinds, 'agenda.kind', t)},
      ],
      page: () => ({
        lead: t('resolutions.lead'),
        tabs: buildRegisterTabs(resolutionsPath, t),
        empty: {why: t('resolutions.none'), todo: t('resolutions.noneTodo')},
      }),
      ...(purpose === 'export' && {
        exportEventOf: await buildUncountedListExportEvent(deps.db, 'committee.resolution.exported'),
      }),
    }
  },
})
