// The docket page's section on people: who is assigned, who is barred, and links to the forms that change this.

import {buildNormalisedSearchText} from '#thai'
import {hasAccusedBeenServed} from '../../own/own.ts'
import {collectOfficialIds, isBarredFromDocket, isSameDocketPerson, mentionsFullName} from '../concern.ts'
import {listDocketOfficeHolders} from '../guard.store.ts'
import type {DocketPageContext, DocketSection} from '../section.ts'
import {
  addAccusedForm,
  addUnregisteredAccusedForm,
  canChangeAccused,
  confirmAccusedAccountForm,
  removeAccusedForm,
} from './accused.actions.ts'
import {barPersonFromDocketForm, docketRecusalForm, isAccused, removeAccessBarForm} from './bar.actions.ts'
import {canReinstateDocket, docketCorrectionForm, docketReinstatementForm} from './correction.actions.ts'
import {
  assignOfficerForm,
  confirmAssigneeAccountForm,
  endAssignmentForm,
  grantDocketReadAccessForm,
  isDocketAssignmentExpired,
} from './duty.actions.ts'
import {canRewordDocket, canWithdrawDocket, docketRewordingForm, docketWithdrawalForm} from './entry.actions.ts'
import {listAssignmentsWithUnconfirmedAccount, listOpenOfficialAccounts} from './people.store.ts'
import {type DocketPeopleFormDefinition, docketPeopleFormPath} from './people.ts'

/** Creates a function that returns a form's link if `when` is truthy and the user may use the form. */
const createFormLinker =
  ({opened: {docket, allowed}, t}: DocketPageContext) =>
  (form: DocketPeopleFormDefinition, when: unknown, row?: string) =>
    when && (form.by === 'read' || allowed[form.by])
      ? [{form: form.name, label: t(`dockets.${form.name}.title`), href: docketPeopleFormPath(form, docket.id, row)}]
      : []

/**
 * Builds the links to the forms that manage the accused and correct the docket. The link for confirming an accused's
 * account appears only after a document has been served on that person. Confirming means contacting the accused, who
 * must not learn of the case any earlier.
 */
export async function buildAccusedActionLinks(reading: DocketPageContext) {
  const {opened, deps} = reading
  const link = createFormLinker(reading)
  const served = opened.accused.filter((who) => opened.allowed.edit && hasAccusedBeenServed({...opened, who}))
  const accounts = served.length > 0 ? await listOpenOfficialAccounts(deps.db, collectOfficialIds(served)) : []
  const of = opened.accused.map(({id, officialId, accountId}) => {
    const awaits = accounts.some((account) => account.officialId === officialId && account.id !== accountId)
    return [
      id,
      [...link(removeAccusedForm, canChangeAccused(opened), id), ...link(confirmAccusedAccountForm, awaits, id)],
    ] as const
  })
  return {
    of: new Map(of),
    add: [addAccusedForm, addUnregisteredAccusedForm].flatMap((form) => link(form, canChangeAccused(opened))),
    correct: link(docketCorrectionForm, true)[0] ?? null,
    reword: link(docketRewordingForm, await canRewordDocket(deps.db, opened))[0] ?? null,
    reinstate: link(docketReinstatementForm, canReinstateDocket(reading.caller.ability, opened.docket))[0] ?? null,
    withdraw:
      link(docketWithdrawalForm, opened.allowed.assign && (await canWithdrawDocket(deps.db, opened)))[0] ?? null,
  }
}

/**
 * Lists the office holders who are named in a statement in this case but are not yet excluded from it. The case manager
 * decides whether to exclude them.
 */
async function listMentionedOfficeHolders({opened, deps}: DocketPageContext): Promise<string[]> {
  const statements = opened.steps.flatMap(({kind, words: text}) =>
    kind === 'statement' || kind === 'heard' ? (text ?? []) : [],
  )
  if (statements.length === 0 || !opened.allowed.assign) return []
  const written = buildNormalisedSearchText(...statements)
  const watchers = await listDocketOfficeHolders(deps.db, deps.clock.today())
  return watchers
    .filter((one) => mentionsFullName(written, one) && !isBarredFromDocket(opened, one))
    .map(({name}) => name)
}

export const docketPeopleSection: DocketSection = async (reading) => {
  const {opened, deps, caller, t} = reading
  const {docket, allowed} = opened
  const link = createFormLinker(reading)
  const duties = opened.duties.filter((duty) => !isDocketAssignmentExpired(duty, deps.clock.today()))
  const isShut = duties.some(({accountId, restedOn}) => accountId === null || restedOn !== null)
  const toAdmit =
    isShut && allowed.assign
      ? await listAssignmentsWithUnconfirmedAccount(deps.db, caller.ability, {docketId: docket.id})
      : []
  const barred = opened.bars
    .filter((bar) => bar.liftedReason === null && !isAccused(opened, bar))
    .filter((bar, at, all) => all.findIndex((other) => other === bar || isSameDocketPerson(other, bar)) === at)
  const names = await listMentionedOfficeHolders(reading)
  const model = {
    duties: duties.map(({id, name, duty, letter, untilOn, accountId, restedOn}) => {
      const account = toAdmit.find((each) => each.id === id)?.accountName
      const shut = accountId === null ? t('dockets.noAccount') : restedOn && t('dockets.rests', {day: restedOn})
      return {
        id,
        name,
        duty,
        what: untilOn ? t('dockets.readsUntil', {letter: letter ?? '-', day: untilOn}) : t(`docket.duty.${duty}`),
        shut: account ? t('dockets.toAdmit', {account}) : shut,
        ways: [
          ...link(confirmAssigneeAccountForm, account, id),
          ...link(endAssignmentForm, duty !== 'investigator', id),
        ],
      }
    }),
    bars: barred.map(({id, name, why}) => ({
      id,
      name,
      why,
      what: t(why === 'accused' ? 'dockets.onceAccused' : `docket.why.${why}`),
      ways: link(removeAccessBarForm, true, id),
    })),
    mentioned: names.length > 0 ? t('dockets.mentioned', {names: names.join(', ')}) : null,
    assigning: [...link(assignOfficerForm, true), ...link(grantDocketReadAccessForm, true)],
    barring: [...link(barPersonFromDocketForm, true), ...link(docketRecusalForm, true)],
  }
  return {view: 'integrity/docket/_people', model}
}
