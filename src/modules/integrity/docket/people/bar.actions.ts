// The forms for adding and lifting a docket's access bars by hand. Other bars are derived from the records
// automatically.

import {conflict} from '#lib'
import {invalidateAllAbilities} from '#services/accounts'
import * as ask from '../../step/ask.ts'
import {isBarredFromDocket, isSameDocketPerson} from '../concern.ts'
import {docketAccessBarWriter} from '../docket.store.ts'
import type {Dossier} from '../dossier.ts'
import {addDocketAccessBar, refreshDocketAccess} from '../guard.ts'
import {raiseDocketAlert} from '../oversight.ts'
import type {PersonReference} from '../tables.ts'
import {buildDocketFieldError, defineDocketPeopleForm, requireRowInList} from './people.ts'
import {
  buildPersonChoiceFields,
  listPotentialDocketReaders,
  refreshAccessAndAssertStaffed,
  resolveChosenPerson,
  validateChosenPerson,
} from './person-choice.ts'

const reason = () => ask.multilineTextQuestion(1000, {label: 'dockets.field.reason'})

export const barPersonFromDocketForm = defineDocketPeopleForm({
  name: 'barring',
  path: 'bars/new',
  by: 'assign',
  asks: async (at) => ({
    ...(await buildPersonChoiceFields(
      at,
      ['hr-officer'],
      await listPotentialDocketReaders(at),
      (person) => !isBarredFromDocket(at, person),
    )),
    why: ask.singleChoice(ask.translatedChoices('docket.why', ['named', 'kin', 'recused']), {
      label: 'docket.field.why',
    }),
    reason: reason(),
  }),
  problems: (at, input) =>
    validateChosenPerson(
      at,
      input,
      (person, field) =>
        isBarredFromDocket(at, person) && buildDocketFieldError(field, 'barredAlready', {name: person.name}),
    ),
  async act(tx, at, {why, reason, ...input}) {
    await addDocketAccessBar(tx, at.docket, (await resolveChosenPerson(at, input)) as PersonReference, why, reason)
    await refreshAccessAndAssertStaffed(tx, at)
  },
})

export const docketRecusalForm = defineDocketPeopleForm({
  name: 'recusal',
  path: 'recusal',
  by: 'read',
  asks: () => ({reason: reason()}),
  async act(tx, at, {reason}) {
    await addDocketAccessBar(tx, at.docket, tx.actor, 'recused', reason)
    await refreshAccessAndAssertStaffed(tx, at)
  },
})

export const isAccused = ({accused}: Pick<Dossier, 'accused'>, person: PersonReference): boolean =>
  accused.some((each) => isSameDocketPerson(each, person))

export const removeAccessBarForm = defineDocketPeopleForm({
  name: 'lifting',
  path: 'bars/:row/lifting',
  by: 'assign',
  about: ({bars, row}) => requireRowInList(bars, row).name,
  asks: () => ({reason: ask.multilineTextQuestion(1000, {label: 'docket.field.liftedReason'})}),
  async act(tx, at, {reason}) {
    const bar = requireRowInList(at.bars, at.row)
    const {id, unitId} = at.docket
    if (isAccused(at, bar)) throw conflict('dockets.problem.isAccused')
    if (bar.liftedReason !== null) throw conflict('dockets.problem.liftedAlready')
    for (const each of at.bars.filter(
      (other) => other.liftedReason === null && (other === bar || isSameDocketPerson(other, bar)),
    ))
      await docketAccessBarWriter.change(tx, each, {liftedReason: reason}, 'unbarred', {unitId})
    await raiseDocketAlert(tx, at, {key: 'dockets.alert.lifted', values: {name: bar.name}, concerns: bar.accountId})
    await refreshDocketAccess(tx, id)
    await invalidateAllAbilities(tx)
  },
})
