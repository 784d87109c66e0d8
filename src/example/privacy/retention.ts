// Seeds an approved disposal list of the Damrongtham centre's oldest cases, one of which is then placed under a legal
// hold.

import type {Deps} from '#core'
import {listForDisposal, runOut} from '#modules/privacy/retention/disposal.actions.ts'
import {placeHold} from '#modules/privacy/retention/hold.actions.ts'
import {disposalSubject} from '#modules/privacy/retention/retention.ts'
import {openDecision, sign} from '#services/approvals'
import {as} from '../acting.ts'
import {privacyText as text} from './texts/index.ts'

export async function demo(deps: Deps): Promise<void> {
  const {records} = await as(deps, 'centre-head', (tx) => runOut(deps, tx, 'matter'))
  const listed = {records: records.slice(0, -1).map(({id}) => id), note: null}
  const id = await as(deps, 'centre-head', (tx) => listForDisposal(tx, deps, 'matter', listed))
  for (const [account, outcome] of [
    ['head-of-office', 'agree'],
    ['governor', 'approve'],
  ] as const)
    await as(deps, account, async (tx) => {
      const {id: paper = '', version = 0} = (await openDecision(tx.db, disposalSubject, id)) ?? {}
      await sign(tx, deps, paper, {outcome, words: null, returnTo: null, version})
    })
  const hold = {kind: 'matter', reference: records[1]?.reference ?? '', reason: text.holdReason}
  await as(deps, 'centre-head', (tx) => placeHold(tx, deps, 'record', hold))
}
