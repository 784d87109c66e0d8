// The list of the No Gift Policies, the newest first.
import {type Ability, can, canSome, type Reader} from '#core'
import {decisionPath, findOpenDecision} from '#services/approvals'
import {defineList, notApplicable, translatedCodes} from '#services/lists'
import {listPaperEntries} from '#services/signatures'
import {giftTabs} from './gift.page.ts'
import {giftPolicies} from './gift.store.ts'
import {giftPoliciesPath, giftPolicySubject, giftPolicyTones, noGiftPolicyPath} from './gift.ts'
import type {GiftPolicyTable} from './tables.ts'

/** A row opens the request that awaits a signature, or the policy's page if that says more than its announcement. */
async function findPolicyAddress(db: Reader, ability: Ability, {id, state}: GiftPolicyTable): Promise<string> {
  const request = state === 'proposed' ? await findOpenDecision(db, giftPolicySubject, id) : null
  if (request && can(ability, 'read', 'Decision', request)) return decisionPath(request.id)
  const hasMark = (await listPaperEntries(db, {subject: giftPolicySubject, id})).length > 0
  return `${noGiftPolicyPath(id)}${hasMark || state === 'draft' ? '' : '/print'}`
}

export const giftPolicyList = defineList<GiftPolicyTable & {href: string}>({
  path: giftPoliciesPath,
  title: 'giftPolicy.one',
  allows: (ability) => canSome(ability, 'read', giftPolicySubject),
  isGrouped: false,
  exports: false,
  open(request) {
    const {deps, ability, t} = request
    const canPropose = canSome(ability, 'propose', giftPolicySubject)
    return {
      columns: [
        {
          name: 'name',
          label: t('giftPolicy.field.fiscalYear'),
          value: ({fiscalYear}) => t('giftPolicy.year', {year: fiscalYear}),
          sortOnly: true,
        },
        {
          name: 'declaredOn',
          label: t('giftPolicy.field.declaredOn'),
          kind: 'day',
          value: (row) => (row.state === 'declared' ? row.declaredOn : notApplicable),
        },
        {
          name: 'state',
          label: t('gift.standing'),
          value: (row) => row.state,
          ...translatedCodes(Object.keys(giftPolicyTones), 'giftPolicy.state', t),
          tone: (row) => giftPolicyTones[row.state],
        },
      ],
      async readAll() {
        const all = giftPolicies.all(deps.db, ability).orderBy('fiscalYear', 'desc').orderBy('id', 'desc')
        return Array.fromAsync(await all.execute(), async (row) => ({
          ...row,
          href: await findPolicyAddress(deps.db, ability, row),
        }))
      },
      href: (row) => row.href,
      page: () => ({
        lead: t('giftPolicy.lead'),
        add: canPropose && {label: t('giftPolicy.add'), href: `${giftPoliciesPath}/new`},
        links: [canPropose && {label: t('giftPolicy.fromPaper.title'), href: noGiftPolicyPath('from-paper')}],
        tabs: giftTabs(giftPoliciesPath, request).tabs,
        empty: {why: t('giftPolicy.none')},
      }),
    }
  },
})
