// The register of disposal lists, the newest first.
import {defineList, notApplicable, translatedCodes} from '#services/lists'
import {bangkokDay} from '#thai'
import {disposals} from './retention.store.ts'
import {
  activeDisposalStates,
  buildRetentionPageParts,
  canReadRetention,
  type DisposalTable,
  disposalBadge,
  disposalPath,
  disposalsPath,
  formatDisposalNumber,
  retentionKinds,
  retentionPath,
} from './retention.ts'

const kinds = retentionKinds.map(({kind}) => kind)
const states = [...activeDisposalStates, 'destroyed', 'rejected', 'given-up']

export const disposalList = defineList<DisposalTable>({
  path: disposalsPath,
  title: 'disposal.many',
  allows: canReadRetention,
  isGrouped: false,
  exports: false,
  open({deps, ability, t}) {
    const named = (name: string) => ({name, label: t(`disposal.field.${name}`)})
    return {
      columns: [
        {
          name: 'name',
          label: t('disposal.one'),
          value: (row) => `${row.year} ${String(row.number).padStart(6, '0')}`,
          text: (row) => t('disposal.title', {number: formatDisposalNumber(row)}),
          sortOnly: true,
        },
        {...named('kind'), value: (row) => row.kind, ...translatedCodes(kinds, 'retention.kind', t), under: 'name'},
        {name: 'listedOn', label: t('disposal.listedOn'), kind: 'day', value: (row) => bangkokDay(row.recordedAt)},
        {
          ...named('state'),
          value: (row) => row.state,
          ...translatedCodes(states, 'disposal.state', t),
          tone: (row) => disposalBadge(row, t).tone,
        },
        {...named('approvedOn'), kind: 'day', value: (row) => row.approvedOn ?? notApplicable},
        {...named('destroyedOn'), kind: 'day', value: (row) => row.destroyedOn ?? notApplicable},
      ],
      shown: ['name', 'kind', 'listedOn', 'state'],
      readAll: () => disposals.all(deps.db, ability).orderBy('id', 'desc').execute(),
      href: ({id}) => disposalPath(id),
      page: () => ({
        ...buildRetentionPageParts('disposal', t),
        empty: {
          why: t('disposal.none'),
          todo: t('disposal.todo'),
          action: {label: t('retention.many'), href: retentionPath},
        },
      }),
    }
  },
})
