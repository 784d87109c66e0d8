// Seeds an approved disposal list of the Damrongtham centre's oldest cases, one of which is then placed under a legal
// hold.

import type {Deps} from '#core'
import {createDisposalList, listDisposalCandidates} from '#modules/privacy/retention/disposal.actions.ts'
import {placeHold} from '#modules/privacy/retention/hold.actions.ts'
import {disposalSubject} from '#modules/privacy/retention/retention.ts'
import {findOpenDecision, signApprovalRequest} from '#services/approvals'
import {runAsAccount} from '../acting.ts'
import {privacyText as text} from './texts/index.ts'

export async function demo(deps: Deps): Promise<void> {
  const {records} = await runAsAccount(deps, 'centre-head', (tx) => listDisposalCandidates(deps, tx, 'matter'))
  const listed = {records: records.slice(0, -1).map(({id}) => id), note: null}
  const id = await runAsAccount(deps, 'centre-head', (tx) => createDisposalList(tx, deps, 'matter', listed))
  for (const [account, outcome] of [
    ['head-of-office', 'agree'],
    ['governor', 'approve'],
  ] as const)
    await runAsAccount(deps, account, async (tx) => {
      const {id: paper = '', version = 0} = (await findOpenDecision(tx.db, disposalSubject, id)) ?? {}
      await signApprovalRequest(tx, deps, paper, {outcome, words: null, returnTo: null, version})
    })
  const hold = {kind: 'matter', reference: records[1]?.reference ?? '', reason: text.holdReason}
  await runAsAccount(deps, 'centre-head', (tx) => placeHold(tx, deps, 'record', hold))
}
