// Finds who gives and who receives an agreement, as far as this program knows who holds their offices, and which way
// the agreement goes to be signed.

import type {Deps, Office, Reader} from '#core'
import {idsOf} from '#lib'
import {departedAmong, officialsCalled, provinceOfUnit} from '#modules/personnel'
import {type RouteTemplate, signersOf} from '#services/approvals'
import type {Day} from '#thai'
import {frameworkOf} from '../framework/framework.ts'
import type {AgreementTable} from '../tables.ts'
import {agreementMatter} from './agreement.ts'

export type Party = {name: string; post: string}

export const heads = ['unit-head', 'head-of-office'] as const

/** Who holds the office over a unit today, as their signature names them; null if nobody does. */
async function holderOf(deps: Deps, db: Reader, unitId: string, office: Office): Promise<Party | null> {
  const [signer] = await signersOf(deps, db, {offices: [office], unitId, matter: agreementMatter})
  // a signer without a person has an id without a dot, and only the post in their lines
  if (!signer?.id.includes('.')) return null
  return {name: (signer.lines[0] ?? '').replace(/^\(|\)$/g, ''), post: signer.lines.at(-1) ?? ''}
}

/** Who heads a unit: its own head, or for the Provincial Office its Chief. */
async function headOf(deps: Deps, db: Reader, unitId: string): Promise<(Party & {office: Office}) | null> {
  for (const office of heads) {
    const party = await holderOf(deps, db, unitId, office)
    if (party) return {...party, office}
  }
  return null
}

type Sides = Pick<AgreementTable, 'framework' | 'fiscalYear' | 'level' | 'unitId'>

/** The office holder who gives an agreement that is not a person's. */
export async function makerOf(deps: Deps, db: Reader, {level, unitId}: Sides): Promise<Party> {
  const found = level === 'province' ? await holderOf(deps, db, unitId, 'governor') : await headOf(deps, db, unitId)
  return found ? {name: found.name, post: found.post} : {name: '', post: ''}
}

export async function receiverOf(deps: Deps, db: Reader, of: Sides): Promise<Party> {
  const {side, post} = frameworkOf(of.framework, of.fiscalYear).receiver
  if (side === 'outside') return {name: '', post}
  const found =
    side === 'governor' ? await holderOf(deps, db, of.unitId, 'governor') : await headOf(deps, db, of.unitId)
  return found ? {name: found.name, post: found.post} : {name: '', post}
}

/** Whether the official whom a draft names for an office has left it by a day. */
export async function hasDeparted(db: Reader, row: AgreementTable, side: 'maker' | 'receiver', day: Day) {
  const name = row[`${side}Name`]
  const isOffice =
    side === 'maker' ? row.officialId === null : frameworkOf(row.framework, row.fiscalYear).receiver.side !== 'outside'
  if (!isOffice || name === '') return false
  const called = (await officialsCalled(db, await provinceOfUnit(db, row.unitId), [name])).get(name) ?? []
  const departed = await departedAmong(db, idsOf(called), day, {since: row.recordedAt, awayFrom: row.unitId})
  return called.length > 0 && called.every(({id}) => departed.has(id))
}

/** A draft of September is often signed in October, by the successors of those whom it names. */
export async function newParties(deps: Deps, db: Reader, row: AgreementTable, day: Day) {
  const maker = (await hasDeparted(db, row, 'maker', day)) && (await makerOf(deps, db, row))
  const receiver = (await hasDeparted(db, row, 'receiver', day)) && (await receiverOf(deps, db, row))
  return {
    ...(maker && {makerName: maker.name, makerPost: maker.post}),
    ...(receiver && {receiverName: receiver.name, receiverPost: receiver.post}),
  }
}

const signs = (office: Office) => ({office, kind: 'signature' as const})

/**
 * The ways an agreement can go to be signed. Officials sign their own agreement by sending it, so they are no step
 * here.
 */
export const signingRoutes: [RouteTemplate, ...RouteTemplate[]] = [
  {id: 'unit-head-governor', label: 'agreement.route.governor', steps: [signs('unit-head'), signs('governor')]},
  {
    id: 'head-of-office-governor',
    label: 'agreement.route.governor',
    steps: [signs('head-of-office'), signs('governor')],
  },
  {id: 'governor', label: 'agreement.route.outside', steps: [signs('governor')]},
  {id: 'unit-head', label: 'agreement.route.head', steps: [signs('unit-head')]},
  {id: 'head-of-office', label: 'agreement.route.head', steps: [signs('head-of-office')]},
]

export async function signingRoute(deps: Deps, db: Reader, of: Sides): Promise<string> {
  const {side} = frameworkOf(of.framework, of.fiscalYear).receiver
  if (side === 'outside') return 'governor'
  const office = (await headOf(deps, db, of.unitId))?.office ?? 'unit-head'
  return side === 'governor' ? `${office}-governor` : office
}
