// The list of data subject requests: all that await an answer, and then the others, the newest first.
import {canSome} from '#core'
import {parseBeforeCursor} from '#services/history'
import {defineList, type ListColumn, type ListRequest, notApplicable, translatedCodes} from '#services/lists'
import {daysBetween} from '#thai'
import {privacyCrumb} from '../privacy.ts'
import {type ListedDataRequest, listFileCorrectionRows} from './request.page.ts'
import {dataRequests} from './request.store.ts'
import {
  dataRequestPath,
  ownDataRequestLinks,
  requestBadge,
  requestKinds,
  requestSubject,
  requestsPath,
} from './request.ts'

function buildColumns({today, t}: ListRequest): ListColumn<ListedDataRequest>[] {
  const named = (name: string) => ({name, label: t(`dataRequest.field.${name}`)})
  const states = translatedCodes(['waiting', 'granted', 'refused', 'withdrawn'], 'dataRequest.state', t)
  return [
    {...named('applicant'), value: (row) => row.applicant, sortOnly: true},
    {
      ...named('kind'),
      value: (row) => row.kind,
      ...translatedCodes([...requestKinds, 'file'], 'dataRequest.kind', t),
      under: 'applicant',
    },
    {...named('receivedOn'), kind: 'day', value: (row) => row.receivedOn},
    {...named('dueOn'), kind: 'day', value: (row) => row.dueOn},
    {
      name: 'state',
      label: t('privacy.state'),
      value: ({state, dueOn}) => (state === 'waiting' && dueOn < today ? 'late' : state),
      order: ['late', ...states.order],
      valueLabel: (code) => (code === 'late' ? t('privacy.late') : states.valueLabel(code)),
      tone: (row) => requestBadge(row, today, t).tone,
    },
    {
      ...named('channel'),
      value: (row) => row.channel,
      ...translatedCodes(['page', 'letter'], 'dataRequest.channel', t),
    },
    {...named('answeredOn'), kind: 'day', value: (row) => row.answeredOn ?? notApplicable},
    {
      name: 'daysToAnswer',
      label: t('dataRequest.daysToAnswer'),
      kind: 'number',
      value: ({receivedOn, answeredOn}) => (answeredOn ? daysBetween(receivedOn, answeredOn) : notApplicable),
      sortOnly: true,
      averagedOnly: true,
    },
  ]
}

export const dataRequestList = defineList<ListedDataRequest>({
  path: requestsPath,
  title: 'dataRequest.many',
  allows: (ability) => canSome(ability, 'know', requestSubject),
  isGrouped: true,
  exports: false,
  view: 'privacy/requests',
  open(request) {
    const {deps, ability, actor, t} = request
    const all = dataRequests.all(deps.db, ability)
    const answered = all.where('state', '<>', 'waiting').orderBy('id', 'desc')
    const listWaiting = async () => [
      ...(await all.where('state', '=', 'waiting').orderBy('dueOn').orderBy('id').execute()),
      ...(await listFileCorrectionRows(deps, ability)),
    ]
    return {
      columns: buildColumns(request),
      shown: ['applicant', 'kind', 'receivedOn', 'dueOn', 'state'],
      readAll: async () => [...(await listWaiting()), ...(await answered.execute())],
      async readPage(position, limit) {
        const before = parseBeforeCursor(position.before)
        const rows = await (before ? answered.where('id', '<', before) : answered).limit(limit + 1).execute()
        const last = rows.length > limit && rows[limit - 1]
        return {
          rows: [...(before ? [] : await listWaiting()), ...rows.slice(0, limit)],
          next: last ? {before: last.id} : null,
        }
      },
      href: ({id}) => id && dataRequestPath(id),
      // Corrections of a personnel file leave the list once they are answered, so a count of them would be too low.
      uncounted: {
        column: 'state',
        label: t('dataRequest.uncounted'),
        test: ({state, kind}) => state === 'withdrawn' || kind === 'file',
      },
      page: () => ({
        above: [privacyCrumb(t)],
        lead: t('dataRequest.lead'),
        add: canSome(ability, 'record', requestSubject) && {
          label: t('dataRequest.form.new.title'),
          href: `${requestsPath}/new`,
        },
        empty: {why: t('dataRequest.none')},
        slots: {own: actor.officialId && {...ownDataRequestLinks(actor.officialId), all: null}},
      }),
    }
  },
})
