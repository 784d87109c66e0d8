// Who may have signed on paper for each side of an agreement.
import type {Deps, Tx} from '#core'
import {invalidField, orNotFound} from '#lib'
import {namedOfficials} from '#modules/personnel'
import {approvalPower, officePower} from '#services/approvals'
import {
  type ActedOn,
  identifySigner,
  noteSignature,
  type Person,
  type Power,
  type Stake,
  type Typing,
  typingIn,
  withdrawSignatures,
} from '#services/from-paper'
import type {Day} from '#thai'
import {frameworkOf} from '../framework/framework.ts'
import type {AgreementTable} from '../tables.ts'
import {agreementById} from './agreement.store.ts'
import {isOutside, agreementMatter as matter} from './agreement.ts'

const offices = {outside: [], governor: ['governor'], head: ['unit-head', 'head-of-office']} as const

async function withMakers({db}: Typing, id: string) {
  const row = orNotFound(await agreementById(db, id))
  const makers: Person[] = row.officialId ? await namedOfficials(db, [row.officialId]) : [{name: row.makerName}]
  return {...row, makers}
}

/** The route of an agreement with the ministry has only its maker's signature. */
export async function agreementStake(typing: Typing, id: string): Promise<Stake> {
  const row = await withMakers(typing, id)
  return isOutside(row) ? {} : {concerned: row.makers}
}

export async function receiverPower(typing: Typing, {subjectId}: ActedOn): Promise<Power> {
  const {framework, fiscalYear, unitId, makers} = await withMakers(typing, subjectId)
  const {side} = frameworkOf(framework, fiscalYear).receiver
  // a head gives his own agreement to the governor
  const able = side === 'head' ? [...offices.head, ...offices.governor] : offices[side]
  return {
    ...(await approvalPower(matter)(typing, {subjectId, unitId})),
    ...officePower(typing, {offices: able, unitId, matter}),
    concerned: makers,
    isOutside: side === 'outside',
  }
}

/** He also signs the reports. */
export async function makerPower(typing: Typing, {subjectId}: ActedOn): Promise<Power> {
  const {level, unitId, officialId, makers} = await withMakers(typing, subjectId)
  const power = officialId
    ? {holders: async () => makers.map((each) => ({...each, id: officialId}))}
    : officePower(typing, {offices: offices[level === 'province' ? 'governor' : 'head'], unitId, matter})
  return {...power, allowsTypist: true}
}

/** His name is typed among the terms, so the refusal says where to correct it. @throws Refusal invalid at `field` */
export async function noteMaker(tx: Tx, deps: Deps, row: AgreementTable, doneOn: Day, field: string): Promise<void> {
  const typing = typingIn(tx, deps)
  const on = {subjectId: row.id, unitId: row.unitId}
  const name = (await withMakers(typing, row.id)).makers[0]?.name ?? row.makerName
  const power = await makerPower(typing, on)
  const {holder, problem} = await identifySigner(typing, power, name, doneOn)
  if (problem) throw invalidField(field, 'agreement.fromPaper.makerPowerless', {name, day: doneOn})
  await noteSignature(tx, deps, 'agreement-made', on, {doneOn, signer: name, paperNumber: null}, {power, holder})
}

type Received = {receiverName: string; signedOn: Day}

/** For the side above the province. `partId`: the change that was signed, or else the agreement. @throws Refusal invalid */
export async function noteReceiver(tx: Tx, deps: Deps, row: AgreementTable, partId: string, input: Received) {
  const on = {subjectId: row.id, unitId: row.unitId, partId}
  const paper = {doneOn: input.signedOn, signer: input.receiverName, paperNumber: null}
  await withdrawSignatures(tx, on)
  await noteSignature(tx, deps, 'agreement-signed', on, paper, {field: 'receiverName'})
}
