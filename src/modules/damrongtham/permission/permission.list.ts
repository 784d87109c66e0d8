// The lists of permit applications and of citizens' manuals.

import {canSome} from '#core'
import {idPattern} from '#lib'
import {defineList, type ListColumn, type ListRequest, notApplicable, translatedCodes} from '#services/lists'
import {createStartDateFinder} from '#services/settings'
import {daysBetween, sortInThaiOrder} from '#thai'
import {buildTranslatedOptions} from '#web'
import {choiceFilter, readFilters} from '#web/fields'
import {matterNumber} from '../matter/matter.ts'
import {centreRecordKeepingStartSource} from '../records-begin.store.ts'
import {buildPermitTabs, permitListCrumb} from './permission.page.ts'
import {type ListedPermitRequest, permitManuals, selectListedPermitRequests} from './permission.store.ts'
import {
  getPermitProgress,
  manualBadge,
  manualsPath,
  permitManualPath,
  permitManualSubject,
  permitProgressCodes,
  permitRequestBadge,
  permitRequestPath,
  permitRequestSubject,
  permitRequestsPath,
} from './permission.ts'
import type {PermitManualTable} from './tables.ts'

function buildRequestColumns({today, t}: ListRequest): ListColumn<ListedPermitRequest>[] {
  const named = (name: string) => ({name, label: t(`permission.field.${name}`)})
  return [
    {name: 'name', label: t('permission.one'), value: (row) => `${matterNumber(row)} ${row.applicant}`, sortOnly: true},
    {name: 'permit', label: t('manual.field.title'), value: (row) => row.title, under: 'name'},
    {...named('receivedOn'), kind: 'day', value: (row) => row.receivedOn},
    {...named('dueOn'), kind: 'day', value: (row) => row.dueOn ?? notApplicable},
    {
      ...named('state'),
      value: (row) => getPermitProgress(row, today),
      ...translatedCodes(permitProgressCodes, 'permission', t),
      tone: (row) => permitRequestBadge(row, today, t).tone,
    },
    {name: 'approver', label: t('manual.field.agency'), value: (row) => row.agency},
    {...named('completeOn'), kind: 'day', value: (row) => row.completeOn ?? notApplicable},
    {...named('decidedOn'), kind: 'day', value: (row) => row.decidedOn ?? notApplicable},
    {
      name: 'daysToDecide',
      label: t('permission.list.daysToDecide'),
      kind: 'number',
      value: ({completeOn, decidedOn, decision}) =>
        completeOn && decidedOn && (decision === 'granted' || decision === 'refused')
          ? daysBetween(completeOn, decidedOn)
          : notApplicable,
      sortOnly: true,
      averagedOnly: true,
      bands: [8, 16, 31, 61],
    },
  ]
}

const shelves = ['ended', 'all'] as const

export const permitRequestList = defineList<ListedPermitRequest>({
  path: permitRequestsPath,
  title: 'permission.many',
  allows: (ability) => canSome(ability, 'read', permitRequestSubject),
  isGrouped: true,
  exports: false,
  area: 'complaints',
  liftedDefaults: {show: ['decidedOn', 'daysToDecide']},
  recordsBegin: createStartDateFinder(centreRecordKeepingStartSource),
  open(request) {
    const {deps, ability, query, t} = request
    const shelf = readFilters(query, {show: choiceFilter(shelves)}).show ?? 'open'
    const requests = selectListedPermitRequests(deps.db, ability, shelf)
    return {
      columns: buildRequestColumns(request),
      shown: ['name', 'permit', 'receivedOn', 'dueOn', 'state'],
      readAll: () => requests.execute(),
      async readPage({before = ''}, limit) {
        const rest = idPattern.test(before) ? requests.where('permissionRequest.id', '<', before) : requests
        const rows = await rest.limit(limit + 1).execute()
        const last = rows.length > limit && rows[limit - 1]
        return {rows: rows.slice(0, limit), next: last ? {before: last.id} : null}
      },
      href: ({id}) => permitRequestPath(id),
      filters: () => [
        {
          name: 'show',
          label: 'permission.one',
          options: buildTranslatedOptions(shelves, 'permission.tab', t),
          blank: 'permission.tab.open',
        },
      ],
      uncounted: {column: 'state', label: t('permission.list.uncounted'), test: (row) => row.decision === 'mistaken'},
      page: () => ({
        lead: query.sort ? null : t(`permission.lead.${shelf}`),
        add: canSome(ability, 'edit', permitRequestSubject) && {
          label: t('permission.receive.title'),
          href: manualsPath,
        },
        tabs: buildPermitTabs(shelf, t),
        empty: {why: t('permission.none')},
      }),
    }
  },
})

export const permitManualList = defineList<PermitManualTable>({
  path: manualsPath,
  title: 'manual.many',
  allows: (ability) => canSome(ability, 'read', permitManualSubject),
  isGrouped: false,
  exports: false,
  open({deps, ability, t}) {
    const named = (name: string) => ({name, label: t(`manual.field.${name}`)})
    const canEdit = canSome(ability, 'edit', permitManualSubject)
    const manuals = permitManuals.all(deps.db, ability).where('state', '<>', 'replaced')
    return {
      columns: [
        {...named('title'), value: (row) => row.title, sortOnly: true},
        {...named('agency'), value: (row) => row.agency, under: 'title'},
        {...named('days'), kind: 'number', value: (row) => row.days, sortOnly: true},
        {name: 'fee', label: t('manual.feeInBaht'), kind: 'money', value: (row) => row.fee},
        {
          ...named('state'),
          value: (row) => row.state,
          ...translatedCodes(['current', 'withdrawn'], 'manual.state', t),
          tone: (row) => manualBadge(row, t).tone,
        },
      ],
      readAll: async () => sortInThaiOrder(await manuals.execute(), ({title}) => title),
      href: ({id}) => permitManualPath(id),
      page: () => ({
        above: [permitListCrumb(t)],
        lead: canEdit ? t('manual.lead') : null,
        add: canEdit && {label: t('manual.add'), href: `${manualsPath}/new`},
        tabs: buildPermitTabs('manuals', t),
        empty: {why: t('manual.none')},
      }),
    }
  },
})
