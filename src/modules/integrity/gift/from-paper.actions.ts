// A report of a gift and the No Gift Policy, where they were signed on paper before anybody typed them.
import {type Ability, can, type Deps, type Reader, type Tx} from '#core'
import {conflict, invalid, invalidField, notFound} from '#lib'
import {postsHeldOn, provinceOfUnit} from '#modules/personnel'
import {approvalPower, correctEarlierApproval, officePower, withdrawEarlierApproval} from '#services/approvals'
import {markFromPaper, type PaperAct} from '#services/from-paper'
import type {Day} from '#thai'
import type {Input} from '#web'
import {attach, columnsOf} from './gift.actions.ts'
import type {paperReportFields} from './gift.fields.ts'
import {giftById, gifts, isRuledOnPaper, policies} from './gift.store.ts'
import {countsFrom, giftSubject, policyMatter, policySubject} from './gift.ts'
import {policyDayProblems} from './policy.actions.ts'

/** An official as he was posted on that day, for somebody who may record his gifts. @throws Refusal not-found */
export async function reporterOn(db: Reader, ability: Ability, officialId: string, day: Day) {
  const [official] = await postsHeldOn(db, [officialId], day)
  if (!official) throw notFound()
  const {name: reporter, post, agency, agencyId} = official
  const owner = {unitId: await provinceOfUnit(db, agencyId), accountId: null, officialId}
  if (!can(ability, 'record', giftSubject, owner)) throw notFound()
  return {...owner, reporter, post, agency, ofGovernor: post?.startsWith('ผู้ว่าราชการจังหวัด') ? 1 : 0}
}

/** @returns the gift's id */
export async function recordGiftReport(tx: Tx, deps: Deps, officialId: string, input: Input<typeof paperReportFields>) {
  const {doneOn, paperNumber, scans, ...report} = input
  const reporter = await reporterOn(tx.db, tx.ability, officialId, doneOn)
  const {unitId} = reporter
  const id = await gifts.add(
    tx,
    null,
    {...reporter, ...columnsOf(report), reportedOn: doneOn, state: 'reported'},
    'reported',
  )
  await markFromPaper(tx, deps, 'gift-reported', {subjectId: id, unitId}, {doneOn, paperNumber, scans, signer: null})
  await attach(tx, {id, unitId}, report.files)
  return id
}

export const giftReported: PaperAct = {
  label: 'gift.one',
  subject: giftSubject,
  async mayKeep(db, ability, {subjectId}) {
    const gift = await gifts.one(db, ability, subjectId)
    return gift !== undefined && can(ability, 'record', giftSubject, gift)
  },
  async correct(tx, {subjectId}, {doneOn}) {
    const gift = await gifts.locked(tx, subjectId, null)
    const next = gift.sentUpOn ?? gift.decidedOn
    if (doneOn < countsFrom(gift)) throw invalidField('doneOn', 'gift.problem.tooEarly', {day: countsFrom(gift)})
    if (next && doneOn > next) throw invalidField('doneOn', 'gift.problem.tooLate', {day: next})
    await gifts.change(tx, gift, {reportedOn: doneOn})
  },
  async withdraw(tx, {subjectId}, reason) {
    const gift = await gifts.locked(tx, subjectId, null)
    if (gift.ruling && !(await isRuledOnPaper(tx.db, subjectId))) throw conflict('gift.problem.rulingFirst')
    await gifts.change(tx, gift, {state: 'withdrawn'}, 'withdrawn', {reason})
  },
}

/** Nobody in the province rules on the governor's own gift. */
export const giftRuled: PaperAct = {
  label: 'gift.field.ruling',
  subject: giftSubject,
  async power(typing, {subjectId, unitId}) {
    const {reporter: name, accountId, officialId, ofGovernor, ruling} = await giftById(typing.db, subjectId)
    return {
      ...officePower(typing, {offices: ofGovernor ? [] : ['governor'], unitId, matter: 'gift-ruled'}),
      concerned: [{name, accountId, officialId}],
      facts: ruling ? [{label: 'gift.field.ruling', value: {key: `gift.ruling.${ruling}`}}] : [],
    }
  },
}

export const policyDeclared: PaperAct = {
  label: 'giftPolicy.state.declared',
  subject: policySubject,
  power: approvalPower(policyMatter),
  mayKeep: async (_, ability, {unitId}) => can(ability, 'propose', policySubject, {unitId}),
  async correct(tx, entry, facts, deps) {
    const policy = await policies.locked(tx, entry.subjectId, null)
    const problems = policyDayProblems({...policy, ...facts}, tx.today)
    if (problems.length > 0) throw invalid(problems)
    const signature = JSON.stringify(JSON.parse(policy.signature ?? '[]').with(0, `(${facts.signer})`))
    await policies.change(tx, policy, {declaredOn: facts.doneOn, signature})
    await correctEarlierApproval(tx, deps, entry, facts)
  },
  async withdraw(tx, entry, reason) {
    const policy = await policies.locked(tx, entry.subjectId, null)
    await withdrawEarlierApproval(tx, entry, reason)
    await policies.change(tx, policy, {state: 'draft', declaredOn: null, signature: null}, 'changed', {reason})
  },
}
