// The forms that add and remove a docket's accused, and confirm an accused's account.

import {conflict, pluckIds} from '#lib'
import {administrationLevels, levelsByPositionType, personnelTypes} from '#modules/personnel'
import {isSameFullName, nameWithoutTitle} from '#thai'
import {toUntranslatedOptions} from '#web'
import {withdrawMistakenDocketSteps} from '../../correction/correction.actions.ts'
import * as ask from '../../step/ask.ts'
import type {DocketStepContext} from '../../step/step.ts'
import {addAccused} from '../docket.actions.ts'
import {accusedWriter} from '../docket.store.ts'
import type {DocketStep, Dossier} from '../dossier.ts'
import {findOpenAccountIdOfOfficial} from '../guard.store.ts'
import {refreshDocketState} from '../lock.ts'
import {listKnownMinistries} from './people.store.ts'
import {buildDocketFieldError, defineDocketPeopleForm, requireRowInList} from './people.ts'
import {assertDocketStillStaffed, officialLookupContext} from './person-choice.ts'

export const canChangeAccused = ({docket}: Pick<Dossier, 'docket'>) =>
  docket.kind === 'complaint' && docket.closedOn === null

function requireOpen(at: DocketStepContext): void {
  if (!canChangeAccused(at)) throw conflict('dockets.problem.ended')
}

const ranks = Object.entries(levelsByPositionType).flatMap(([type, levels]) =>
  levels.map((level) => `${type} ${level}`),
)

export const addAccusedForm = defineDocketPeopleForm({
  name: 'accusation',
  path: 'accused/new',
  by: 'edit',
  asks: (at) => ({official: ask.officialPickerQuestion(officialLookupContext(at))}),
  problems: ({accused}, {official}) =>
    official && accused.some(({officialId}) => officialId === official.officialId)
      ? [buildDocketFieldError('official', 'accusedAlready', {name: official.name})]
      : [],
  async act(tx, at, {official}) {
    requireOpen(at)
    assertDocketStillStaffed(at, await addAccused(tx, at, official))
  },
})

export const addUnregisteredAccusedForm = defineDocketPeopleForm({
  name: 'outsider',
  path: 'accused/outside',
  by: 'edit',
  asks: async ({db}) => ({
    name: ask.text(240, {label: 'dockets.field.fullName'}),
    post: ask.text(240, {label: 'docket.field.post'}),
    personnelType: ask.optionalSingleChoice(toUntranslatedOptions(personnelTypes), {
      label: 'docket.field.personnelType',
    }),
    rank: ask.optionalSingleChoice(toUntranslatedOptions(ranks), {label: 'position.rank'}),
    agency: ask.optionalText(240, {label: 'docket.field.agency'}),
    ministry: ask.optionalText(240, {label: 'docket.field.ministry', suggestions: await listKnownMinistries(db)}),
    department: ask.optionalText(240, {label: 'docket.field.department'}),
    administration: ask.optionalSingleChoice(ask.translatedChoices('position.administration', administrationLevels), {
      label: 'docket.field.administration',
    }),
  }),
  problems({accused}, {name}) {
    if (name === undefined) return []
    if (!nameWithoutTitle(name).includes(' ')) return [buildDocketFieldError('name', 'surname')]
    const isThere = accused.some((each) => each.officialId === null && isSameFullName(each.name, name))
    return isThere ? [buildDocketFieldError('name', 'accusedAlready', {name})] : []
  },
  async act(tx, at, {rank, personnelType, ...typed}) {
    requireOpen(at)
    const [positionType = null, positionLevel = null] = rank?.split(' ') ?? []
    const person = {...typed, positionType, positionLevel, ...(personnelType && {personnelType})}
    assertDocketStillStaffed(at, await addAccused(tx, at, person))
  },
})

const stepAccusedIds = ({accusedId, details}: DocketStep): unknown[] =>
  'accusedIds' in details ? (details.accusedIds ?? []) : [accusedId]

/** The form that removes an accused who was entered by mistake, and withdraws the steps about that person alone. */
export const removeAccusedForm = defineDocketPeopleForm({
  name: 'removal',
  path: 'accused/:row/removal',
  by: 'edit',
  about: ({accused, row}) => requireRowInList(accused, row).name,
  isCorrection: true,
  asks: () => ({reason: ask.multilineTextQuestion(1000, {label: 'docket.field.removedReason'})}),
  async act(tx, at, {reason}) {
    const {accused, row, docket} = at
    requireOpen(at)
    const own = [...at.steps, ...at.proposed].filter((step) => stepAccusedIds(step).includes(row))
    if (own.some((step) => step.state === 'proposed' || stepAccusedIds(step).length > 1))
      throw conflict('dockets.problem.proceeded')
    await withdrawMistakenDocketSteps(tx, at.deps, docket.id, pluckIds(own), reason)
    const who = requireRowInList(accused, row)
    const alert = {key: 'dockets.alert.unaccused', values: {name: who.name}, concerns: who.accountId}
    await accusedWriter.change(tx, who, {removedReason: reason}, 'unaccused', {unitId: docket.unitId, alert})
    await refreshDocketState(tx, docket.id)
  },
})

export const confirmAccusedAccountForm = defineDocketPeopleForm({
  name: 'ownAdmission',
  path: 'accused/:row/admission',
  by: 'edit',
  about: ({accused, row}) => requireRowInList(accused, row).name,
  asks: () => ({reason: ask.text(240, {label: 'dockets.field.checked'})}),
  async act(tx, {accused, row, docket}, {reason}) {
    const who = requireRowInList(accused, row)
    const accountId = who.officialId && (await findOpenAccountIdOfOfficial(tx.db, who.officialId))
    if (!accountId || accountId === who.accountId) throw conflict('dockets.problem.nothingToAdmit')
    await accusedWriter.change(tx, who, {accountId}, 'admitted', {unitId: docket.unitId, reason})
  },
})
