// Seeds the example province's No Gift Policy for two years, some gift declarations, and an auditor's private interest.

import {type Deps, type Tx, transact} from '#core'
import {archiveGiftReport} from '#modules/integrity/gift/archive.actions.ts'
import {
  recordGiftReturnOrHandover,
  recordGiftRuling,
  reportGift,
  sendGiftReportToMinistry,
} from '#modules/integrity/gift/gift.actions.ts'
import {giftReportFields, loadGiverAgencyOptions} from '#modules/integrity/gift/gift.fields.ts'
import {defaultGiftPolicyText, proposeGiftPolicy} from '#modules/integrity/gift/policy.actions.ts'
import {declareInterest} from '#modules/integrity/interest/interest.actions.ts'
import {signApprovalRequest} from '#services/approvals'
import {addDays, type Day, fiscalYearOf, fiscalYearStart} from '#thai'
import {parseFields, type RequestState} from '#web'
import {createBackdatedDeps, loadDemoCallerByUsername} from '../acting.ts'
import {giftsText as text} from './texts/index.ts'

type Typed = RequestState['body']

export async function seedGiftDeclarations(deps: Deps, provinceId: string): Promise<void> {
  const today = deps.clock.today()
  const ago = (days: number) => addDays(today, -days)

  /** Runs `act` as an account on a past date, with the roles that the account has today. */
  async function as<T>(account: string, day: Day, act: (tx: Tx, then: Deps) => Promise<T>): Promise<T> {
    const then = createBackdatedDeps(deps, day)
    const caller = await loadDemoCallerByUsername(deps, account)
    return transact(then, caller, (tx) => act(tx, then))
  }
  const report = (account: string, day: Day, typed: Typed) =>
    as(account, day, (tx, then) => {
      const body = {giverIs: 'connected', receivedOn: day, occasion: text.occasion, ...typed}
      return reportGift(tx, then, parseFields(giftReportFields, body))
    })

  for (const year of [fiscalYearOf(today) - 1, fiscalYearOf(today)]) {
    const day = fiscalYearStart(year)
    const input = {fiscalYear: year, words: defaultGiftPolicyText, route: 'governor'}
    const approvalRequestId = await as('hr-officer', day, (tx, then) => proposeGiftPolicy(tx, then, provinceId, input))
    await as('governor', day, (tx, then) =>
      signApprovalRequest(tx, then, approvalRequestId, {outcome: 'approve', words: null, returnTo: null, version: 1}),
    )
  }

  const basket = await report('official', ago(375), {what1: text.fruit.what, value1: '1,200', giver: text.fruit.giver})
  await as('governor', ago(373), (tx, then) =>
    recordGiftRuling(tx, then, basket, {ruling: 'kept', rulingWords: null, version: 1}),
  )
  await as('hr-officer', ago(373), (tx, then) => archiveGiftReport(tx, then, basket, {letter: 'มห 0017.1/36'}))
  const silk = await report('unit-head', ago(370), {
    ...{what1: text.silk.what, value1: '6,500', giver: text.silk.giver},
    ...{receiver: text.silk.receiver, relation: text.silk.relation},
  })
  await as('governor', ago(368), (tx, then) =>
    recordGiftRuling(tx, then, silk, {ruling: 'returned', rulingWords: null, version: 1}),
  )
  await as('unit-head', ago(367), (tx, then) =>
    recordGiftReturnOrHandover(tx, then, silk, {
      outcome: 'returned',
      settledOn: ago(367),
      settledWords: null,
      files: [],
      version: 2,
    }),
  )

  const clock = await report('governor', ago(10), {
    what1: text.clock.what,
    value1: '8,000',
    giver: text.clock.giver,
  })
  const letter = {sentUpTo: text.clock.sentUpTo, sentUpLetter: 'มห 0017.5/112', sentUpOn: ago(8)}
  await as('hr-officer', ago(8), (tx, then) =>
    sendGiftReportToMinistry(tx, then, clock, {
      ...letter,
      scan: null,
      signerChanges: null,
      files: [],
      version: 1,
    }),
  )
  await report('official', ago(3), {
    ...{what1: text.hamper.what, value1: '1,500', giver: text.hamper.giver},
    ...{what2: text.hamper.voucher, kind2: 'travel', value2: '4,000'},
  })

  const agencyId =
    (await loadGiverAgencyOptions(deps.db)).find(({label}) => label.startsWith('สำนักงานคลัง'))?.value ?? null
  const interest = {
    nature: 'other',
    heldBy: 'spouse',
    party: text.interest.party,
    agencyId,
    words: text.interest.business,
  } as const
  await as('auditor-2', ago(60), (tx) => declareInterest(tx, tx.actor.officialId ?? '', interest))
}
