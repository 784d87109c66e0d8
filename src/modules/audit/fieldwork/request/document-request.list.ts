// The list of the documents that were requested in all engagements.

import {canSome} from '#core'
import {type UnitDirectory, unitColumn, unitDirectory} from '#modules/personnel'
import {defineList, type ListColumn, type ListRequest, notApplicable, translatedCodes} from '#services/lists'
import {createStartDateFinder} from '#services/settings'
import {buildTranslatedOptions} from '#web'
import {choiceFilter, readFilters} from '#web/fields'
import {earliestAuditDatesSource} from '../../records-begin.store.ts'
import {engagementsPath} from '../engagement/engagement.ts'
import {listVisibleDocumentRequests} from './document-request.store.ts'
import {
  allDocumentRequestsPath,
  documentRequestStatus,
  documentRequestStatusTones,
  documentRequestSubject,
  documentRequestsPath,
} from './document-request.ts'

type Row = Awaited<ReturnType<typeof listVisibleDocumentRequests>>[number]

const states = ['late', 'due', 'lapsed', 'delivered', 'withdrawn']

function buildColumns(directory: UnitDirectory, {today, t}: ListRequest): ListColumn<Row>[] {
  const statusOf = (row: Row) => documentRequestStatus(row, row.engagementState, today)
  return [
    {name: 'what', label: t('auditee.request.what'), value: (row) => row.what, sortOnly: true, width: 'widest'},
    {name: 'engagement', label: t('auditee.request.from'), value: (row) => row.engagementTitle, under: 'what'},
    unitColumn(directory, t, {name: 'agency', label: t('audit.agency'), unitOf: (row: Row) => row.agencyId}),
    {name: 'askedOn', label: t('auditee.request.askedOn'), kind: 'day', value: (row) => row.askedOn},
    {name: 'dueOn', label: t('auditee.request.dueOn'), kind: 'day', value: (row) => row.dueOn},
    {
      name: 'state',
      label: t('auditee.request.state'),
      value: (row) => statusOf(row).state,
      ...translatedCodes(states, 'requestList.state', t),
      tone: (row) => documentRequestStatusTones[statusOf(row).state],
    },
    {
      name: 'deliveredOn',
      label: t('requestList.deliveredOn'),
      kind: 'day',
      value: (row) => row.deliveredOn ?? notApplicable,
    },
    {
      name: 'daysLate',
      label: t('requestList.daysLate'),
      kind: 'number',
      value: (row) => (['late', 'delivered'].includes(statusOf(row).state) ? statusOf(row).days : notApplicable),
      sortOnly: true,
      averagedOnly: true,
      bands: [1, 8, 31],
    },
  ]
}

export const documentRequestList = defineList<Row>({
  path: allDocumentRequestsPath,
  title: 'requestList.title',
  allows: (ability) => canSome(ability, 'read', documentRequestSubject) && canSome(ability, 'read', 'Engagement'),
  isGrouped: true,
  exports: true,
  area: 'audit',
  liftedDefaults: {show: ['deliveredOn']},
  recordsBegin: createStartDateFinder(earliestAuditDatesSource),
  async open(request) {
    const {deps, ability, query, t} = request
    const {show} = readFilters(query, {show: choiceFilter(['all'])})
    return {
      columns: buildColumns(await unitDirectory(deps.db), request),
      shown: ['what', 'engagement', 'agency', 'askedOn', 'dueOn', 'state'],
      readAll: () => listVisibleDocumentRequests(deps.db, ability, show === 'all'),
      href: ({engagementId}) => documentRequestsPath(engagementId),
      filters: () => [
        {
          name: 'show',
          label: 'requestList.shown',
          options: buildTranslatedOptions(['all'], 'requestList.show', t),
          blank: 'requestList.outstanding',
        },
      ],
      uncounted: {column: 'state', label: t('requestList.withdrawnOnes'), test: (row) => row.withdrawnReason !== null},
      page: () => ({
        above: [{label: t('engagement.many'), href: engagementsPath}],
        lead: show ? null : t('requestList.outstanding'),
        empty: {why: t('requestList.none')},
      }),
    }
  },
})
