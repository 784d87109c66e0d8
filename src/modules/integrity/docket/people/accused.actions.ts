// Whom a docket is against, and what it is called.

import {differs} from '#core'
import {conflict} from '#lib'
import {administrations, levelsOf, personnelTypes} from '#modules/personnel'
import {bareName, isCalled} from '#thai'
import {plainOptions} from '#web'
import * as ask from '../../step/ask.ts'
import type {At} from '../../step/step.ts'
import {writeStep} from '../../step/step-write.ts'
import {addAccused} from '../docket.actions.ts'
import {accusedRows, dockets} from '../docket.store.ts'
import {categories} from '../docket.ts'
import type {Dossier} from '../dossier.ts'
import {accountOfOfficial} from '../guard.store.ts'
import {restand} from '../lock.ts'
import {ministriesKnown} from './people.store.ts'
import {peopleForm, problem, rowAmong} from './people.ts'
import {inRegister, requireEditable, requireKeeper} from './whom.ts'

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

/** Once something was done about him, only a decision ends it. */
export const mayRemove = (dossier: Dossier, id: string): boolean =>
  takesAccused(dossier) &&
  ![...dossier.steps, ...dossier.proposed].some(
    ({accusedId, details}) => accusedId === id || ('accusedIds' in details && [details.accusedIds].flat().includes(id)),
  )

export const removal = peopleForm({
  name: 'removal',
  path: 'accused/:row/removal',
  by: 'edit',
  about: ({accused, row}) => rowAmong(accused, row).name,
  asks: () => ({reason: ask.lines(1000, {label: 'docket.field.removedReason'})}),
  async act(tx, at, {reason}) {
    const {accused, row, docket} = at
    if (!mayRemove(at, row)) throw conflict('dockets.problem.proceeded')
    await accusedRows.change(tx, rowAmong(accused, row), {removedReason: reason}, 'unaccused', {
      unitId: docket.unitId,
    })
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

/** What it was called before stays in the daily log, as the trail keeps no words of a complaint. */
export const correction = peopleForm({
  name: 'correction',
  path: 'correction',
  by: 'edit',
  versioned: true,
  asks: ({docket}) => ({
    title: ask.text(240, {label: 'docket.field.title', first: docket.title}),
    category: ask.one(ask.worded('docket.category', categories), {
      label: 'docket.field.category',
      first: docket.category,
    }),
    reason: ask.lines(1000, {label: 'dockets.field.reason'}),
  }),
  problems: ({docket}, {title, category}) =>
    differs(docket, {title, category}) ? [] : [problem('title', 'unchanged')],
  async act(tx, at, {reason, ...changes}) {
    const {title, category} = at.docket
    await dockets.change(tx, at.docket, changes, 'corrected')
    const summary = [
      ...(title === changes.title ? [] : [{label: 'dockets.correction.titleWas', value: title}]),
      ...(category === changes.category
        ? []
        : [{label: 'dockets.correction.categoryWas', value: {key: `docket.category.${category}`}}]),
    ]
    await writeStep(tx, at, {kind: 'note', details: {}, words: reason, said: summary})
    await requireEditable(tx, at)
  },
})
