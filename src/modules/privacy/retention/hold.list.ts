// The list of legal holds: those in force, and then the released ones.
import type {LegalHoldTable} from '#services/jobs'
import {defineList, type ListRequest, notApplicable, translatedCodes} from '#services/lists'
import {bangkokDay} from '#thai'
import {legalHoldScopes, listHoldKindChoices} from './hold.actions.ts'
import {legalHolds} from './retention.store.ts'
import {
  buildRetentionPageParts,
  canReadRetention,
  formatLegalHoldName,
  legalHoldBadge,
  legalHoldPath,
  legalHoldsPath,
  newLegalHoldPath,
} from './retention.ts'

async function listNewHoldLinks({deps, ability, t}: ListRequest) {
  const links = []
  for (const scope of legalHoldScopes)
    if (await listHoldKindChoices(deps, ability, scope))
      links.push({label: t(`hold.new.${scope}`), href: newLegalHoldPath(scope)})
  return links
}

export const legalHoldList = defineList<LegalHoldTable>({
  path: legalHoldsPath,
  title: 'hold.many',
  allows: canReadRetention,
  isGrouped: false,
  exports: false,
  open(request) {
    const {deps, ability, t} = request
    return {
      columns: [
        {name: 'name', label: t('hold.what'), value: (hold) => formatLegalHoldName(hold, t), sortOnly: true},
        {name: 'reason', label: t('hold.field.reason'), value: (hold) => hold.reason, sortOnly: true, under: 'name'},
        {name: 'placedOn', label: t('hold.placedOn'), kind: 'day', value: (hold) => bangkokDay(hold.recordedAt)},
        {
          name: 'state',
          label: t('disposal.field.state'),
          value: (hold) => (hold.releasedOn ? 'released' : 'held'),
          ...translatedCodes(['held', 'released'], 'hold.state', t),
          tone: (hold) => legalHoldBadge(hold, t).tone,
        },
        {
          name: 'releasedOn',
          label: t('hold.field.releasedOn'),
          kind: 'day',
          value: (it) => it.releasedOn ?? notApplicable,
        },
      ],
      shown: ['name', 'reason', 'placedOn', 'state'],
      async readAll() {
        const holds = await legalHolds.all(deps.db, ability).orderBy('id', 'desc').execute()
        return holds.toSorted((one, other) => Number(one.releasedOn !== null) - Number(other.releasedOn !== null))
      },
      href: ({id}) => legalHoldPath(id),
      async page() {
        const [add = null, ...links] = await listNewHoldLinks(request)
        return {...buildRetentionPageParts('hold', t), add, links, empty: {why: t('hold.none')}}
      },
    }
  },
})
