// The proposed agenda items that the secretary has not yet put on an agenda.
import {canSome} from '#core'
import {defineList, type ListColumn} from '#services/lists'
import {bangkokDay} from '#thai'
import {committeeColumn} from '../meeting/list-parts.ts'
import {meetingsPath} from '../meeting/meeting.ts'
import {listAgendaProposalsForSecretary} from './offer.actions.ts'
import type {OfferRow} from './offer.store.ts'
import {getAgendaProposalKinds, offerPath, offersPath} from './offer.ts'

export const offerList = defineList<OfferRow>({
  path: offersPath,
  title: 'offer.many',
  allows: (ability) => canSome(ability, 'edit', 'Committee'),
  isGrouped: false,
  // Disciplinary cases and complaints are proposed here too.
  exports: false,
  open({deps, caller, today, t}) {
    const kinds = getAgendaProposalKinds(deps.modules)
    const underTitle = (name: string, label: string, value: ListColumn<OfferRow>['value']): ListColumn<OfferRow> => ({
      name,
      label: t(label),
      value,
      sortOnly: true,
      under: 'title',
    })
    return {
      columns: [
        {name: 'title', label: t('offer.one'), value: (row) => row.title, sortOnly: true, width: 'widest'},
        underTitle('background', 'agenda.field.background', (row) => row.background),
        underTitle('proposal', 'agenda.field.proposal', (row) => (row.memberName ? row.proposal : null)),
        underTitle('note', 'offer.field.note', (row) => row.note),
        {
          name: 'kind',
          label: t('resolutions.kind'),
          value: (row) => t(kinds.get(row.subject)?.label ?? (row.memberName ? 'memberProposal.one' : 'offer.one')),
          sortOnly: true,
        },
        committeeColumn(t),
        {name: 'by', label: t('offer.by'), value: (row) => row.memberName ?? row.recordedByName, sortOnly: true},
        {
          name: 'proposedOn',
          label: t('offer.proposedOn'),
          kind: 'day',
          value: (row) => bangkokDay(row.recordedAt),
          under: 'by',
        },
      ],
      readAll: () => listAgendaProposalsForSecretary({db: deps.db, today}, caller),
      rowActions: ({id}) => [
        {label: t('offer.placing.title'), href: `${offerPath(id)}/placing`},
        {label: t('offer.refusal.title'), href: `${offerPath(id)}/refusal`},
      ],
      page: ({total}) => ({
        above: [{label: t('meeting.many'), href: meetingsPath}],
        lead: t('offer.lead', {count: total ?? 0}),
        empty: {why: t('offer.none'), todo: t('offer.noneTodo')},
      }),
    }
  },
})
