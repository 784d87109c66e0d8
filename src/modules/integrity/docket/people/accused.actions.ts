// The forms that add and remove a docket's accused, and confirm an accused's account.

import {conflict, idsOf} from '#lib'
import {administrations, levelsOf, personnelTypes} from '#modules/personnel'
import {bareName, isCalled} from '#thai'
import {plainOptions} from '#web'
import {withdrawSteps} from '../../correction/correction.actions.ts'
import * as ask from '../../step/ask.ts'
import type {At} from '../../step/step.ts'
import {addAccused} from '../docket.actions.ts'
import {accusedRows} from '../docket.store.ts'
import type {Dossier, Step} from '../dossier.ts'
import {accountOfOfficial} from '../guard.store.ts'
import {restand} from '../lock.ts'
import {ministriesKnown} from './people.store.ts'
import {peopleForm, problem, rowAmong} from './people.ts'
import {inRegister, requireKeeper} from './whom.ts'

export const takesAccused = ({docket}: Pick<Dossier, 'docket'>) =>
  docket.kind === 'complaint' && docket.closedOn === null

function requireOpen(at: At): void {
  if (!takesAccused(at)) throw conflict('dockets.problem.ended')
}

const ranks = Object.entries(levelsOf).flatMap(([type, levels]) => levels.map((level) => `${type} ${level}`))

export const accusation = peopleForm({
  name: 'accusation',
  path: 'accused/new',
  by: 'edit',
  asks: (at) => ({official: ask.official(inRegister(at))}),
  problems: ({accused}, {official}) =>
    official && accused.some(({officialId}) => officialId === official.officialId)
      ? [problem('official', 'accusedAlready', {name: official.name})]
      : [],
  async act(tx, at, {official}) {
    requireOpen(at)
    requireKeeper(at, await addAccused(tx, at, official))
  },
})

export const outsider = peopleForm({
  name: 'outsider',
  path: 'accused/outside',
  by: 'edit',
  asks: async ({db}) => ({
    name: ask.text(240, {label: 'dockets.field.fullName'}),
    post: ask.text(240, {label: 'docket.field.post'}),
    personnelType: ask.optionalOne(plainOptions(personnelTypes), {label: 'docket.field.personnelType'}),
    rank: ask.optionalOne(plainOptions(ranks), {label: 'position.rank'}),
    agency: ask.optionalText(240, {label: 'docket.field.agency'}),
    ministry: ask.optionalText(240, {label: 'docket.field.ministry', suggestions: await ministriesKnown(db)}),
    department: ask.optionalText(240, {label: 'docket.field.department'}),
    administration: ask.optionalOne(ask.worded('position.administration', administrations), {
      label: 'docket.field.administration',
    }),
  }),
  problems({accused}, {name}) {
    if (name === undefined) return []
    if (!bareName(name).includes(' ')) return [problem('name', 'surname')]
    const isThere = accused.some((each) => each.officialId === null && isCalled(each.name, name))
    return isThere ? [problem('name', 'accusedAlready', {name})] : []
  },
  async act(tx, at, {rank, personnelType, ...typed}) {
    requireOpen(at)
    const [positionType = null, positionLevel = null] = rank?.split(' ') ?? []
    const person = {...typed, positionType, positionLevel, ...(personnelType && {personnelType})}
    requireKeeper(at, await addAccused(tx, at, person))
  },
})

const accusedOf = ({accusedId, details}: Step): unknown[] =>
  'accusedIds' in details ? (details.accusedIds ?? []) : [accusedId]

/** The form that removes an accused who was entered by mistake, and withdraws the steps about that person alone. */
export const removal = peopleForm({
  name: 'removal',
  path: 'accused/:row/removal',
  by: 'edit',
  about: ({accused, row}) => rowAmong(accused, row).name,
  isCorrection: true,
  asks: () => ({reason: ask.lines(1000, {label: 'docket.field.removedReason'})}),
  async act(tx, at, {reason}) {
    const {accused, row, docket} = at
    requireOpen(at)
    const own = [...at.steps, ...at.proposed].filter((step) => accusedOf(step).includes(row))
    if (own.some((step) => step.state === 'proposed' || accusedOf(step).length > 1))
      throw conflict('dockets.problem.proceeded')
    await withdrawSteps(tx, at.deps, docket.id, idsOf(own), reason)
    const who = rowAmong(accused, row)
    const alert = {key: 'dockets.alert.unaccused', values: {name: who.name}, concerns: who.accountId}
    await accusedRows.change(tx, who, {removedReason: reason}, 'unaccused', {unitId: docket.unitId, alert})
    await restand(tx, docket.id)
  },
})

export const ownAdmission = peopleForm({
  name: 'ownAdmission',
  path: 'accused/:row/admission',
  by: 'edit',
  about: ({accused, row}) => rowAmong(accused, row).name,
  asks: () => ({reason: ask.text(240, {label: 'dockets.field.checked'})}),
  async act(tx, {accused, row, docket}, {reason}) {
    const who = rowAmong(accused, row)
    const accountId = who.officialId && (await accountOfOfficial(tx.db, who.officialId))
    if (!accountId || accountId === who.accountId) throw conflict('dockets.problem.nothingToAdmit')
    await accusedRows.change(tx, who, {accountId}, 'admitted', {unitId: docket.unitId, reason})
  },
})
