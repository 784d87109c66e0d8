// The forms for adding and lifting a docket's access bars by hand. Other bars are derived from the records
// automatically.

import {conflict} from '#lib'
import {renewAbilities} from '#services/accounts'
import * as ask from '../../step/ask.ts'
import {isBarred, isSame} from '../concern.ts'
import {bars} from '../docket.store.ts'
import type {Dossier} from '../dossier.ts'
import {addBar, guard} from '../guard.ts'
import {raiseAlert} from '../oversight.ts'
import type {Somebody} from '../tables.ts'
import {peopleForm, problem, rowAmong} from './people.ts'
import {askWhom, reaching, requireEditable, whoIs, whomProblems} from './whom.ts'

const reason = () => ask.lines(1000, {label: 'dockets.field.reason'})

export const barring = peopleForm({
  name: 'barring',
  path: 'bars/new',
  by: 'assign',
  asks: async (at) => ({
    ...(await askWhom(at, ['hr-officer'], await reaching(at))),
    why: ask.one(ask.worded('docket.why', ['named', 'kin', 'recused']), {label: 'docket.field.why'}),
    reason: reason(),
  }),
  problems: (at, input) =>
    whomProblems(
      at,
      input,
      (person, field) => isBarred(at, person) && problem(field, 'barredAlready', {name: person.name}),
    ),
  async act(tx, at, {why, reason, ...input}) {
    await addBar(tx, at.docket, (await whoIs(at, input)) as Somebody, why, reason)
    await requireEditable(tx, at)
  },
})

export const recusal = peopleForm({
  name: 'recusal',
  path: 'recusal',
  by: 'read',
  asks: () => ({reason: reason()}),
  async act(tx, at, {reason}) {
    await addBar(tx, at.docket, tx.actor, 'recused', reason)
    await requireEditable(tx, at)
  },
})

export const isAccused = ({accused}: Pick<Dossier, 'accused'>, person: Somebody): boolean =>
  accused.some((each) => isSame(each, person))

export const lifting = peopleForm({
  name: 'lifting',
  path: 'bars/:row/lifting',
  by: 'assign',
  about: ({bars, row}) => rowAmong(bars, row).name,
  asks: () => ({reason: ask.lines(1000, {label: 'docket.field.liftedReason'})}),
  async act(tx, at, {reason}) {
    const bar = rowAmong(at.bars, at.row)
    const {id, unitId} = at.docket
    if (isAccused(at, bar)) throw conflict('dockets.problem.isAccused')
    if (bar.liftedReason !== null) throw conflict('dockets.problem.liftedAlready')
    for (const each of at.bars.filter((other) => other.liftedReason === null && (other === bar || isSame(other, bar))))
      await bars.change(tx, each, {liftedReason: reason}, 'unbarred', {unitId})
    await raiseAlert(tx, at, {key: 'dockets.alert.lifted', values: {name: bar.name}, concerns: bar.accountId})
    await guard(tx, id)
    await renewAbilities(tx)
  },
})
